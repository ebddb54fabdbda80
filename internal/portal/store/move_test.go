package store

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"zaentrum.io/zae/internal/test/postgrestest"
)

// moveTest has a database that a release wrote, and an empty one.
type moveTest struct {
	*testing.T
	from, to string
}

func newMoveTest(t *testing.T, release string) moveTest {
	m := moveTest{t, filepath.Join(t.TempDir(), "registry.db"), postgrestest.URL(t)}
	data, err := os.ReadFile("../../test/compat/testdata/" + release + "/people-sqlite.db")
	m.must(err)
	m.must(os.WriteFile(m.from, data, 0o600))
	return m
}

func (m moveTest) must(err error) {
	m.Helper()
	if err != nil {
		m.Fatal(err)
	}
}

func (m moveTest) wantError(err error, want string) {
	m.Helper()
	if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), postgrestest.Password) {
		m.Fatalf("got %v, want %q", err, want)
	}
}

// with opens a database without any check.
func (m moveTest) with(dsn string, do func(*sqlStore)) {
	s, err := open(dsn, readWrite)
	m.must(err)
	do(s)
	m.must(s.Close())
}

func (m moveTest) exec(dsn, query string) {
	m.with(dsn, func(s *sqlStore) { m.must(s.exec(m.Context(), query)) })
}

func (m moveTest) dump(dsn string) (text string) {
	m.with(dsn, func(s *sqlStore) { text = content(m.T, s) })
	return text
}

func (m moveTest) move(serviceUID string) error {
	_, err := Move(m.Context(), m.from, m.to, serviceUID)
	return err
}

func (m moveTest) serveSource() error {
	s, err := Open(m.Context(), m.from)
	if err != nil {
		return err
	}
	return s.Close()
}

func (m moveTest) serveTarget(serviceUID string) error {
	s, _, err := OpenService(m.Context(), m.to, serviceUID)
	if err != nil {
		return err
	}
	return s.Close()
}

func (m moveTest) interruptAfter(count int) {
	started, err := openMove(m.Context(), m.from, m.to, "uid")
	m.must(err)
	defer started.close()
	steps, err := started.remainingSteps(m.Context())
	m.must(err)
	for _, step := range steps[:count] {
		m.must(step(m.Context()))
	}
}

func TestMove_Interrupted(t *testing.T) {
	t.Parallel()
	type served struct{ source, target bool }
	for count, want := range []served{{source: true}, {source: true}, {source: true}, {}, {target: true}} {
		t.Run(fmt.Sprint("after ", count, " steps"), func(t *testing.T) {
			m := newMoveTest(t, "ed07d9c7")
			m.interruptAfter(count)
			if got := (served{m.serveSource() == nil, m.serveTarget("uid") == nil}); got != want {
				t.Fatalf("can be served: %+v, want %+v", got, want)
			}
			current := m.from
			if want.target {
				current = m.to
			}
			if want.source || want.target {
				m.exec(current, "DELETE FROM credentials WHERE name = 'ci'")
			}
			rows := m.dump(current)
			m.must(m.move("uid"))
			m.must(m.serveTarget("uid"))
			m.wantError(m.serveSource(), "was moved")
			if got := m.dump(m.to); got != rows {
				t.Errorf("got:\n%s\nwant:\n%s", got, rows)
			}
		})
	}
}

func TestMove_FailureLeavesTheSource(t *testing.T) {
	t.Parallel()
	m := newMoveTest(t, "2146646c")
	version := func() (v int64) {
		m.with(m.from, func(s *sqlStore) { v, _ = s.schemaVersion(t.Context()) })
		return v
	}
	before := version()
	m.exec(m.to, "CREATE TABLE users (name TEXT)")
	m.wantError(m.serveTarget("uid"), "none of zae's data")
	m.wantError(m.move("uid"), "is not empty: it has the table users")
	m.exec(m.to, "DROP TABLE users")

	m.interruptAfter(1)
	m.exec(m.to, "INSERT INTO public_keys VALUES ('id', 'jwk', 0)")
	m.wantError(m.move("uid"), "1 rows in public_keys")
	m.exec(m.to, "DELETE FROM public_keys")

	m.exec(m.to, "ALTER TABLE sessions ADD CONSTRAINT broken CHECK (FALSE)")
	m.wantError(m.move("uid"), "23514")
	if rows := m.dump(m.to); rows != "" || version() != before {
		t.Errorf("the source has schema %d instead of %d, or the target has rows: %s", version(), before, rows)
	}
	m.exec(m.to, "ALTER TABLE sessions DROP CONSTRAINT broken")

	m.with(m.from, func(server *sqlStore) {
		m.must(server.Ping(t.Context()))
		m.wantError(m.move("uid"), "is in use")
	})
	m.must(m.move("uid"))
	m.must(m.serveTarget("uid"))
}

func TestMove_NothingRevivesCredentials(t *testing.T) {
	t.Parallel()
	m := newMoveTest(t, "ed07d9c7")
	wantCredentials := func(when string, want bool) {
		t.Helper()
		rows := m.dump(m.to)
		for table, want := range map[string]bool{"users": true, "credentials": want, "sessions": want, "passwords": want} {
			if got := strings.Contains(rows, "\n"+table+"|"); got != want {
				t.Errorf("%s, %s has rows: %t", when, table, got)
			}
		}
	}
	m.must(m.move("uid"))
	m.with(m.from, func(s *sqlStore) { m.wantError(s.migrate(t.Context()), "newer than this release") }) // an earlier release's check
	m.must(m.serveTarget(""))
	m.must(m.serveTarget("uid"))
	wantCredentials("after the move", true)
	m.must(m.serveTarget("restored"))
	wantCredentials("in a restored service", false)

	m.to = postgrestest.URL(t)
	m.wantError(m.move("other"), "already moved")
	m.wantError(m.move("uid"), "no longer has the data")
	_, err := Copy(t.Context(), m.from, m.to)
	m.must(err)
	m.must(m.serveTarget("other"))
	wantCredentials("in a copy of the retired file", false)
}

func TestService_AwaitsSwitchover(t *testing.T) {
	t.Parallel()
	s, err := connectService(t.Context(), postgrestest.URL(t))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = s.Close() }()
	attempts := 0
	err = s.query(t.Context(), func(context.Context, querier) error {
		if attempts++; attempts <= maxConnects {
			return &pgconn.PgError{Code: "57P03"} // shutting down
		}
		return nil
	})
	if err != nil {
		t.Errorf("failed after %d attempts: %v", attempts, err)
	}
}
