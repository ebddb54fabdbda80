package store

import (
	"context"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"zaentrum.io/zae/internal/fault"
)

// Callers serve cached rows only after a fault.Database.
func TestTransact_TimeoutBeforeCommitIsAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, err := openSQLite(filepath.Join(t.TempDir(), "portal.db"))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = s.Close() })
		err = s.view(t.Context(), func(context.Context, querier) error {
			time.Sleep(2 * callTimeout)
			return nil
		})
		if fault.CodeOf(err) != fault.Database {
			t.Errorf("got %s: %v", fault.CodeOf(err), err)
		}
	})
}
