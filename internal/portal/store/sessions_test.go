package store_test

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"zaentrum.io/zae/internal/portal/store"
)

func begun(id, subject string, expires time.Time) store.Session {
	return store.Session{ID: id, AddonUID: "uid", Subject: subject, UserID: subject, Challenge: "challenge", ReturnTo: "/to", Expires: expires}
}

func TestSession_CompletesOnce(t *testing.T) {
	each(t, func(t *testing.T, s store.Store) {
		code := begun("code", "ada", noon().Add(time.Minute))
		if err := s.BeginSession(t.Context(), code, noon()); err != nil {
			t.Fatal(err)
		}
		if got, err := s.Session(t.Context(), "code"); got != nil || err != nil {
			t.Errorf("before it is complete: got %+v, %v; want none", got, err)
		}
		var completed atomic.Int32
		var group sync.WaitGroup
		for range 8 {
			group.Go(func() {
				done, err := s.CompleteSession(t.Context(), store.Completion{
					Code: "code", AddonUID: "uid", Challenges: []string{"other", "challenge"}, ID: "session", Now: noon(), Expires: noon().Add(time.Hour),
				})
				if err != nil {
					t.Error(err)
				}
				if done != nil && done.ReturnTo == "/to" {
					completed.Add(1)
				}
			})
		}
		group.Wait()
		got, err := s.Session(t.Context(), "session")
		want := store.Session{ID: "session", AddonUID: "uid", Subject: "ada", UserID: "ada", Started: noon(), Expires: noon().Add(time.Hour)}
		if completed.Load() != 1 || err != nil || got == nil || *got != want {
			t.Errorf("completed %d times: got %+v, %v; want %+v once", completed.Load(), got, err, want)
		}
	})
}

func TestSession_LimitsEachUser(t *testing.T) {
	each(t, func(t *testing.T, s store.Store) {
		all := []store.Session{begun("expired", "bo", noon()), begun("other", "bo", noon().Add(time.Second))}
		for i := range 205 {
			all = append(all, begun(fmt.Sprint(i), "ada", noon().Add(time.Duration(i+1)*time.Second)))
		}
		for _, session := range all {
			if err := s.BeginSession(t.Context(), session, noon()); err != nil {
				t.Fatal(err)
			}
		}
		for subject, want := range map[string]int{"ada": 200, "bo": 1} {
			if got, err := s.EndSessions(t.Context(), subject, subject); len(got) != want || err != nil {
				t.Errorf("%s had %d sessions, %v; want %d", subject, len(got), err, want)
			}
		}
	})
}

func TestPublicKeys_Expire(t *testing.T) {
	each(t, func(t *testing.T, s store.Store) {
		for i, id := range []string{"old", "new"} {
			if err := s.PublishKey(t.Context(), id, id, noon(), noon().Add(time.Duration(i+1)*time.Hour)); err != nil {
				t.Fatal(err)
			}
		}
		for after, want := range map[time.Duration][]string{0: {"new", "old"}, time.Hour: {"new"}} {
			if got, err := s.PublicKeys(t.Context(), noon().Add(after)); err != nil || !slices.Equal(got, want) {
				t.Errorf("after %s: got %v, %v; want %v", after, got, err, want)
			}
		}
	})
}

func TestSignIns_DisplaceNoAuditEntry(t *testing.T) {
	each(t, func(t *testing.T, s store.Store) {
		for _, verb := range []string{"patchUser", store.VerbSignIn, store.VerbSignOut, store.VerbSignIn, store.VerbOmitGroups} {
			if _, err := s.AddAudit(t.Context(), store.AuditEntry{At: noon(), Verb: verb, Outcome: store.AuditDone}); err != nil {
				t.Fatal(err)
			}
		}
		if err := s.TrimAudit(t.Context(), noon(), 2); err != nil {
			t.Fatal(err)
		}
		if got, err := s.Audit(t.Context(), store.AuditQuery{Limit: 9}); err != nil || len(got) != 3 || got[2].Verb != "patchUser" {
			t.Errorf("got %+v, %v; want two events and the admin's change", got, err)
		}
	})
}
