package store_test

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/portal/store"
)

func TestAudit_FiltersByResource(t *testing.T) {
	eachDatabase(t, func(t *testing.T, where string) {
		s := open(t, where)
		const want = `{"resource":"services/postgres/main","deletesData":true}`
		for _, changes := range []string{want, `{"resource":"services/postgres/main2"}`, `{"note":"\"resource\":\"services/postgres/main\""}`, ""} {
			if _, err := s.AddAudit(t.Context(), store.AuditEntry{At: noon(), Outcome: store.AuditDone, Changes: []byte(changes)}); err != nil {
				t.Fatal(err)
			}
		}
		got, err := s.Audit(t.Context(), store.AuditQuery{Resource: "services/postgres/main", Limit: 10})
		if err != nil || len(got) != 1 || string(got[0].Changes) != want {
			t.Errorf("got %+v, %v, want only %s", got, err, want)
		}
	})
}

func TestAudit_Pagination(t *testing.T) {
	eachDatabase(t, func(t *testing.T, where string) {
		stores := []store.Store{open(t, where), open(t, where)}
		var want []store.AuditEntry
		for i := range 7 {
			e := store.AuditEntry{
				At: noon(), Subject: "s", Client: "zae", Username: "Ä", Verb: "patchAddonChart", Addon: []string{"example", "other"}[i%2],
				Outcome: store.AuditBegun, Trace: "t",
			}
			// Two replicas write with the same timestamp.
			id, err := stores[i%2].AddAudit(t.Context(), e)
			if err != nil {
				t.Fatal(err)
			}
			e.ID, e.Outcome, e.Code, e.Status, e.Changes = id, store.AuditFailed, "conflict", 409, []byte(fmt.Sprintf(`{"before":{"inputs":["a%d"]}}`, i))
			if err := stores[(i+1)%2].EndAudit(t.Context(), e); err != nil {
				t.Fatal(err)
			}
			want = append([]store.AuditEntry{e}, want...)
		}
		read := func(q store.AuditQuery) []store.AuditEntry {
			t.Helper()
			got, err := stores[0].Audit(t.Context(), q)
			if err != nil {
				t.Fatal(err)
			}
			return got
		}
		all := read(store.AuditQuery{Limit: 100})
		ids := map[int64]bool{}
		for i, e := range all {
			ids[e.ID] = true
			if i > 0 && e.ID >= all[i-1].ID {
				t.Error("not sorted newest first")
			}
		}
		if len(all) != 7 || len(ids) != 7 {
			t.Fatalf("%+v", all)
		}
		byID := map[int64]store.AuditEntry{}
		for _, e := range want {
			byID[e.ID] = e
		}
		for _, e := range all {
			if diff := cmp.Diff(byID[e.ID], e); diff != "" {
				t.Error(diff)
			}
		}
		var pages []store.AuditEntry
		for before := int64(0); ; before = pages[len(pages)-1].ID {
			page := read(store.AuditQuery{Before: before, Limit: 3})
			if len(page) == 0 {
				break
			}
			pages = append(pages, page...)
		}
		if diff := cmp.Diff(all, pages); diff != "" {
			t.Error(diff)
		}
		if got := read(store.AuditQuery{Addon: "example", Limit: 100}); len(got) != 4 || got[0].Addon != "example" {
			t.Errorf("%+v", got)
		}
	})
}

func TestAudit_Trim(t *testing.T) {
	each(t, func(t *testing.T, s store.Store) {
		add := func(n int, at time.Time, outcome store.Outcome) {
			t.Helper()
			for range n {
				if _, err := s.AddAudit(t.Context(), store.AuditEntry{At: at, Verb: "v", Outcome: outcome}); err != nil {
					t.Fatal(err)
				}
			}
		}
		count := func() map[store.Outcome]int {
			t.Helper()
			all, err := s.Audit(t.Context(), store.AuditQuery{Limit: 1000})
			if err != nil {
				t.Fatal(err)
			}
			n := map[store.Outcome]int{}
			for _, e := range all {
				n[e.Outcome]++
			}
			return n
		}
		trim := func(before time.Time, most int) {
			t.Helper()
			if err := s.TrimAudit(t.Context(), before, most); err != nil {
				t.Fatal(err)
			}
		}
		add(3, noon(), store.AuditDone)
		add(5, noon().Add(time.Hour), store.AuditDone)
		add(40, noon().Add(2*time.Hour), store.AuditForbidden)
		trim(noon(), 100)
		if diff := cmp.Diff(map[store.Outcome]int{store.AuditDone: 8, store.AuditForbidden: 10}, count()); diff != "" {
			t.Error(diff)
		}
		trim(noon().Add(time.Minute), 100)
		if diff := cmp.Diff(map[store.Outcome]int{store.AuditDone: 5, store.AuditForbidden: 10}, count()); diff != "" {
			t.Error(diff)
		}
		add(9, noon().Add(3*time.Hour), store.AuditRefused)
		trim(noon(), 10)
		if diff := cmp.Diff(map[store.Outcome]int{store.AuditRefused: 9, store.AuditForbidden: 1}, count()); diff != "" {
			t.Error(diff)
		}
		trim(noon(), 0)
		if diff := cmp.Diff(map[store.Outcome]int{}, count()); diff != "" {
			t.Error(diff)
		}
	})
}

func TestAudit_ConcurrentWriters(t *testing.T) {
	eachDatabase(t, func(t *testing.T, where string) {
		stores := []store.Store{open(t, where), open(t, where)}
		var group sync.WaitGroup
		for w := range 8 {
			group.Go(func() {
				for range 10 {
					id, err := stores[w%2].AddAudit(t.Context(), store.AuditEntry{At: noon(), Verb: "v", Outcome: store.AuditBegun})
					if err == nil {
						err = stores[w%2].EndAudit(t.Context(), store.AuditEntry{ID: id, Outcome: store.AuditDone})
					}
					if err != nil {
						t.Error(err)
					}
				}
			})
		}
		group.Wait()
		all, err := stores[0].Audit(t.Context(), store.AuditQuery{Limit: 1000})
		if err != nil || len(all) != 80 {
			t.Errorf("%d, %v", len(all), err)
		}
		for _, e := range all {
			if e.Outcome != store.AuditDone {
				t.Errorf("%+v", e)
			}
		}
	})
}
