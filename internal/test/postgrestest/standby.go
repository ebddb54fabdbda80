package postgrestest

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// Address returns the superuser's URL for the postgres database.
func (s *Server) Address() string { return s.address("postgres") }

// StartStandby starts a streaming replica of s. It is removed on cleanup.
func (s *Server) StartStandby(tb testing.TB) *Server {
	tb.Helper()
	must := func(err error) {
		tb.Helper()
		if err != nil {
			tb.Fatal(err)
		}
	}
	dir, err := os.MkdirTemp("", "postgrestest-") //nolint:usetesting // the server's user cannot enter tb.TempDir
	must(err)
	standby := &Server{bin: s.bin, dir: dir, credential: s.credential}
	tb.Cleanup(func() { must(standby.remove()) })
	if s.credential != nil {
		must(os.Chown(dir, int(s.credential.Uid), int(s.credential.Gid)))
	}
	cmd := exec.CommandContext(tb.Context(), filepath.Join(s.bin, "pg_basebackup"), "--dbname", s.Address(), "--pgdata", standby.data(),
		"--write-recovery-conf", "--checkpoint=fast", "--no-sync")
	standby.prepare(cmd)
	if out, err := cmd.CombinedOutput(); err != nil {
		tb.Fatalf("pg_basebackup: %v\n%s", err, out)
	}
	standby.port, err = freePort()
	must(err)
	must(standby.run())
	return standby
}

// SwitchOver stops s, promotes its standby, and starts s again as a standby of that server.
func (s *Server) SwitchOver(tb testing.TB, standby *Server) {
	tb.Helper()
	s.Do(tb, "ALTER SYSTEM SET primary_conninfo = '"+standby.Address()+"'")
	s.Stop(tb)
	standby.Do(tb, "SELECT pg_promote()")
	signal := filepath.Join(s.data(), "standby.signal")
	if err := os.WriteFile(signal, nil, 0o600); err != nil {
		tb.Fatal(err)
	}
	if s.credential != nil {
		if err := os.Chown(signal, int(s.credential.Uid), int(s.credential.Gid)); err != nil {
			tb.Fatal(err)
		}
	}
	s.Resume(tb)
}
