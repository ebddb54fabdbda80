package store

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/fault"
)

// smallDisk is an SQLite database whose size can be limited. At the limit, SQLite returns the error of a full disk.
type smallDisk struct {
	*sqlStore
	t *testing.T
}

func newSmallDisk(t *testing.T) smallDisk {
	t.Helper()
	opened, err := Open(t.Context(), filepath.Join(t.TempDir(), "registry.db"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = opened.Close() })
	d := smallDisk{opened.(*sqlStore), t}
	d.db.SetMaxOpenConns(1) // the limit and the count of changes belong to a connection
	return d
}

func (d smallDisk) number(query string) (n int) {
	d.t.Helper()
	if err := d.db.QueryRowContext(d.t.Context(), query).Scan(&n); err != nil {
		d.t.Fatal(err)
	}
	return n
}

func (d smallDisk) allowMorePages(n int) {
	d.t.Helper()
	d.number(fmt.Sprintf("PRAGMA max_page_count = %d", d.number("PRAGMA page_count")+n))
}

func (d smallDisk) write(size int) error {
	return d.Fail(d.t.Context(), "notes", strings.Repeat("x", size), time.Now())
}

func TestCheckDisk_ReportsAFailedWriteUntilSpaceIsFreed(t *testing.T) {
	d := newSmallDisk(t)
	d.allowMorePages(2)
	wantFull := func(call string, err error) {
		t.Helper()
		f := fault.From(err)
		if f == nil || f.Code != fault.Database || f.Message != "the disk of zae's database is full" || !strings.Contains(f.Hint, "PVC zae-api-registry") {
			t.Errorf("%s: got %#v, want a full disk and its PVC", call, f)
		}
	}
	wantFull("the write", d.write(32<<10))
	wantFull("the check", d.CheckDisk(t.Context()))

	if err := d.write(1); err != nil {
		t.Errorf("a write that needs no page: %v", err)
	}
	wantFull("the check after a tiny write", d.CheckDisk(t.Context()))
	if err := d.Ping(t.Context()); err != nil {
		t.Errorf("the readiness probe fails: %v", err)
	}

	d.allowMorePages(1000)
	if err := d.CheckDisk(t.Context()); err != nil {
		t.Errorf("with free space: %v", err)
	}
	if n := d.number("SELECT COUNT(*) FROM requests"); n != 0 {
		t.Errorf("the check left %d rows", n)
	}
	d.checkWritesNothing()
}

func TestCheckDisk_WritesNothingWhileHealthy(t *testing.T) { newSmallDisk(t).checkWritesNothing() }

func (d smallDisk) checkWritesNothing() {
	d.t.Helper()
	before := d.number("SELECT total_changes()")
	if err := d.CheckDisk(d.t.Context()); err != nil {
		d.t.Error(err)
	}
	if n := d.number("SELECT total_changes()") - before; n != 0 {
		d.t.Errorf("the check changed %d rows of a healthy database", n)
	}
}
