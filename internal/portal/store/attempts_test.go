package store_test

import (
	"testing"
	"time"

	"zaentrum.io/zae/internal/portal/store"
)

func TestAttempt_KeepsFirstResultPerRevision(t *testing.T) {
	each(t, func(t *testing.T, s store.Store) {
		attempt := func(revision string, registered bool, minute time.Duration) store.Attempt {
			return store.Attempt{Revision: revision, Registered: registered, Since: noon().Add(minute * time.Minute).UTC()}
		}
		for _, step := range []struct{ record, want store.Attempt }{
			{attempt("1", false, 0), attempt("1", false, 0)},
			{attempt("1", false, 1), attempt("1", false, 0)},
			{attempt("1", true, 2), attempt("1", true, 2)},
			{attempt("1", false, 3), attempt("1", true, 2)},
			{attempt("2", false, 4), attempt("2", false, 4)},
		} {
			if err := s.RecordAttempt(t.Context(), "example", step.record); err != nil {
				t.Fatal(err)
			}
			if got, err := s.Attempt(t.Context(), "example"); err != nil || got != step.want {
				t.Errorf("after recording %+v: got %+v, %v; want %+v", step.record, got, err, step.want)
			}
		}
		if _, err := s.Remove(t.Context(), "example", store.SourceChart); err != nil {
			t.Fatal(err)
		}
		if all, err := s.Attempts(t.Context()); err != nil || len(all) != 0 {
			t.Errorf("after Remove: got %+v, %v; want none", all, err)
		}
	})
}
