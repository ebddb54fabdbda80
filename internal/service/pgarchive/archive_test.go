package pgarchive

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/test/postgrestest"
	"zaentrum.io/zae/internal/test/s3test"
	"zaentrum.io/zae/internal/test/tier"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func open(t *testing.T, s3 *s3test.Server) *Store {
	store, err := Open(servicesv1.ObjectStorage{Destination: "s3://bucket/", Endpoint: s3.URL}, func(key string) string {
		return map[string]string{KeyAccessKeyID: "id", KeySecretAccessKey: "secret"}[key]
	}, &http.Transport{})
	must(t, err)
	return store
}

func TestDescribe(t *testing.T) {
	s3 := s3test.Start(t, t.TempDir())
	for id, status := range map[string]string{"1": "DONE", "2": "DONE", "3": "FAILED", "4": "STARTED"} {
		must(t, s3.Put("bucket/main/base/"+id+"/backup.info", []byte("status="+status+"\nsystemid=77\nversion=150018\n")))
	}
	store := open(t, s3)
	if a, err := store.Describe(t.Context(), "main"); err != nil || a.Backup != "2" || a.Version != "15.18" || a.SystemID != "77" {
		t.Errorf("without a manifest: got %+v, %v", a, err)
	}
	must(t, store.WriteManifest(t.Context(), "main", Manifest{Storage: "5Gi", Database: &servicesv1.Database{Name: "shop"}}))
	if a, err := store.Describe(t.Context(), "main"); err != nil || a.Storage != "5Gi" || a.Database.Name != "shop" {
		t.Errorf("with a manifest: got %+v, %v", a, err)
	}
	if _, err := store.Describe(t.Context(), "other"); !errors.Is(err, ErrNoBackup) {
		t.Errorf("a missing archive: got %v", err)
	}
	s3.Down.Store(true)
	if _, err := store.Describe(t.Context(), "main"); err == nil || errors.Is(err, ErrNoBackup) {
		t.Errorf("an outage: got %v", err)
	}
}

func TestFindEnd_ReportsATime(t *testing.T) {
	s3 := s3test.Start(t, t.TempDir())
	committed := time.Date(2026, 1, 30, 12, 0, 0, 0, time.UTC)
	name := func(n int) string { return fmt.Sprintf("00000001%08X%08X", n/256, n%256) }
	for n := 245; n < 265; n++ {
		segment := s3test.WALSegment(committed)
		if n > 245 {
			segment[40+17] = 0 // another resource manager, so not a commit
		}
		must(t, s3.Put("bucket/main/wals/"+name(n)[:16]+"/"+name(n), segment))
	}
	store := open(t, s3)
	for first, want := range map[int]time.Time{245: committed, 250: time.Date(2026, 1, 31, 2, 0, 5, 250000000, time.UTC)} {
		must(t, s3.Put("bucket/main/base/1/backup.info", []byte("begin_wal="+name(first)+"\nend_time=2026-01-31 03:00:05.250000+01:00\nstatus=DONE\n")))
		a, err := store.Describe(t.Context(), "main")
		must(t, err)
		if end, err := store.FindEnd(t.Context(), a); err != nil || !end.Time.Equal(want) {
			t.Errorf("with a backup from file %d: got %v, %v; want %v", first, end.Time, err, want)
		}
	}
}

// TestFindEnd_RecoveryHasAllRowsOrFails recovers a real PostgreSQL from its archived WAL, of which each file in turn is
// unavailable or truncated.
func TestFindEnd_RecoveryHasAllRowsOrFails(t *testing.T) {
	tier.Slow(t)
	server := postgrestest.Start(t)
	query := func(statement string) string {
		t.Helper()
		output, err := exec.Command(server.Program("psql"), "-XAtqd", server.Address(), "-c", statement).CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v: %s", statement, err, output)
		}
		return strings.TrimSpace(string(output))
	}
	dir := filepath.Dir(query("SHOW data_directory"))
	shell := func(script string) (string, error) {
		info, err := os.Stat(dir)
		must(t, err)
		cmd := exec.Command("sh", "-ec", script)
		if owner := info.Sys().(*syscall.Stat_t); os.Geteuid() == 0 {
			cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: owner.Uid, Gid: owner.Gid}}
		}
		cmd.Dir = dir
		output, err := cmd.CombinedOutput()
		return string(output), err
	}
	const wals = "bucket/main/wals/0000000100000000"
	for _, setting := range []string{"archive_mode = on", "track_commit_timestamp = on", "autovacuum = off", "archive_command = 'gzip -1 <%p >../" + wals + "/%f.gz'"} {
		query("ALTER SYSTEM SET " + setting)
	}
	server.Stop(t)
	_, err := shell("mkdir -p " + wals + "; cp -a data backup")
	must(t, err)
	server.Resume(t)
	query("CREATE TABLE entries (n int, payload text)")
	for range 4 {
		query("INSERT INTO entries SELECT n, repeat(md5(random()::text), n % 50) FROM generate_series(1, 1000) n")
		query("SELECT pg_logical_emit_message(false, 'spans pages', repeat('x', 30000)), pg_switch_wal()")
	}
	const summary = "SELECT count(*) || ' ' || md5(string_agg(payload, '' ORDER BY n, payload)) FROM entries"
	want, committed := query(summary), query("SELECT (extract(epoch FROM timestamp) * 1e6)::bigint FROM pg_last_committed_xact()")
	query("SELECT pg_create_restore_point('a file without a commit')")
	server.Stop(t) // it archives the last file

	store := open(t, s3test.Start(t, dir))
	end, err := store.FindEnd(t.Context(), Archive{Name: "main"})
	must(t, err)
	if got := strconv.FormatInt(end.Time.UnixMicro(), 10); got != committed {
		t.Errorf("the last commit is at %s, want %s", got, committed)
	}
	target := fmt.Sprintf("-c recovery_target_lsn=%s -c recovery_target_timeline=%d -c recovery_target_action=promote", end.Position.LSN, end.Position.Timeline)
	restore := func(target, file, fault string) (complete bool, _ error) {
		output, err := shell(fmt.Sprintf(`rm -rf copy; cp -a backup copy; rm copy/pg_wal/0*; touch copy/recovery.signal
			echo "%s" | %s --single -D copy -c fsync=off -c archive_mode=off %s \
			-c 'restore_command=gunzip <../%s/%%f.gz >%%p && { [ %%f != %s ] || %s; }' postgres`, summary, server.Program("postgres"), target, wals, file, fault))
		if err != nil {
			err = fmt.Errorf("%w: %s", err, output)
		}
		return strings.Contains(output, want), err
	}
	if complete, err := restore(target, "none", "true"); !complete || err != nil {
		t.Fatalf("an undisturbed recovery: complete %t, %v", complete, err)
	}
	var files []string
	for file, err := range store.segments(t.Context(), "main") {
		must(t, err)
		files = append(files, file)
	}
	if len(files) != 5 {
		t.Fatalf("the archive has %v; want five files", files)
	}
	if complete, err := restore("", files[2][:walNameLength], "false"); complete || err != nil {
		t.Errorf("without a target, recovery should lose rows silently: complete %t, %v", complete, err)
	}
	for _, file := range files {
		for _, fault := range []string{"false", "truncate -s 8192 %p"} {
			if complete, err := restore(target, file[:walNameLength], fault); !complete && err == nil {
				t.Errorf("%s for %s: recovery succeeded without all rows", fault, file)
			}
		}
	}

	last := filepath.Join(dir, wals, files[0])
	must(t, os.Truncate(last, 200))
	if _, err := store.FindEnd(t.Context(), Archive{Name: "main"}); !errors.Is(err, errTruncated) {
		t.Errorf("a truncated last file: got %v", err)
	}
	must(t, os.Remove(last))
	if _, err := store.FindEnd(t.Context(), Archive{Name: "main", LastWAL: files[0][:walNameLength]}); !errors.Is(err, ErrDamaged) {
		t.Errorf("a deleted last file: got %v", err)
	}
}

func FuzzScanSegment(f *testing.F) {
	f.Add(s3test.WALSegment(time.Now())[:128])
	f.Fuzz(func(t *testing.T, data []byte) {
		found, _ := scanSegment(io.MultiReader(bytes.NewReader(data), bytes.NewReader(make([]byte, pageSize))))
		if found.last == 0 && !found.lastCommit.IsZero() {
			t.Error("a commit without a record")
		}
	})
}
