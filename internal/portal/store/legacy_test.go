package store

import (
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/pressly/goose/v3"

	"zaentrum.io/zae/internal/fault"
)

func TestMigrate_LeavesDefaultVersionTable(t *testing.T) {
	released := fstest.MapFS{}
	for _, name := range []string{"00001_rows.sql", "00010_requests.sql", "00011_audit.sql"} {
		data, err := migrations.ReadFile("migrations/" + name)
		if err != nil {
			t.Fatal(err)
		}
		released[name] = &fstest.MapFile{Data: data}
	}
	other := func(version string) fs.FS {
		return fstest.MapFS{version + "_other.sql": {Data: []byte("-- +goose Up\nCREATE TABLE other (id BIGINT);")}}
	}
	for name, tc := range map[string]struct {
		earlier []fs.FS // applied with goose's default table
		working bool    // whether the earlier release could store rows
	}{
		"schema 11":                    {[]fs.FS{released}, true},
		"schema 11, then another user": {[]fs.FS{released, other("20300101")}, true},
		"another user":                 {[]fs.FS{other("1")}, false},
		"first migration skipped":      {[]fs.FS{other("1"), released}, false},
	} {
		t.Run(name, func(t *testing.T) {
			each(t, func(t *testing.T, where string) {
				must := func(err error) {
					t.Helper()
					if err != nil {
						t.Fatal(err)
					}
				}
				s, err := open(where, readWrite)
				must(err)
				defer func() { _ = s.Close() }()
				for _, files := range tc.earlier {
					p, err := goose.NewProvider(s.dialect.goose, s.db, files)
					must(err)
					_, err = p.Up(t.Context())
					must(err)
				}
				history := func() []string {
					rows, err := s.db.QueryContext(t.Context(), "SELECT version_id FROM goose_db_version ORDER BY id")
					return rowTexts(t, "", rows, err)
				}
				before, want := history(), 0
				copies := func() {
					t.Helper()
					if rows, err := Copy(t.Context(), where, filepath.Join(t.TempDir(), "copy.db")); err != nil || rows != want {
						t.Errorf("copied %d rows, want %d: %v", rows, want, err)
					}
				}
				if tc.working {
					must(s.Fail(t.Context(), "example", "unreachable", time.Now()))
					want = 1
					copies()
				}
				for range 2 {
					must(s.migrate(t.Context()))
				}
				copies()
				if after := history(); !slices.Equal(before, after) {
					t.Errorf("goose_db_version changed from %v to %v", before, after)
				}
			})
		})
	}
}

func TestStartupError_ExplainsTransactionPooling(t *testing.T) {
	for _, code := range []string{"42P05", "26000"} {
		f := fault.From((&sqlStore{name: "db"}).startupError(&pgconn.PgError{Code: code}))
		if f.Code != fault.Database || !strings.Contains(f.Message, code) || !strings.Contains(f.Hint, "pool_mode = session") {
			t.Errorf("got %+v", *f)
		}
	}
}
