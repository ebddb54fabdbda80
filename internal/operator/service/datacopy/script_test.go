package datacopy_test

import (
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/operator/pgload"
	"zaentrum.io/zae/internal/operator/service/datacopy"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/test/postgrestest"
	"zaentrum.io/zae/internal/test/tier"
)

const canary = "c4n4ry"

// sampleData has what a text filter could mistake for a statement, and what only its owner may restore.
const sampleData = `
CREATE EXTENSION citext;
CREATE SCHEMA "odd name";
CREATE TYPE mood AS ENUM ('good', 'bad');
CREATE TABLE notes (id serial PRIMARY KEY, mood mood, title citext);
CREATE TABLE "odd name".lines (line text);
CREATE TABLE tags (note int REFERENCES notes) PARTITION BY HASH (note);
CREATE TABLE tags_0 PARTITION OF tags FOR VALUES WITH (MODULUS 1, REMAINDER 0);
CREATE PROCEDURE flush() LANGUAGE plpgsql AS $$BEGIN
COMMIT;
END$$;
COMMENT ON TABLE notes IS 'Notizen, größer';
INSERT INTO notes (mood, title) SELECT 'good', 'note ' || n FROM generate_series(1, 1000) n;
INSERT INTO tags VALUES (1);
INSERT INTO "odd name".lines VALUES ('COMMIT;'), ('\.'), ('BEGIN;'), ('SET transaction_timeout = 0;'), (repeat('ü', 100000));
CREATE MATERIALIZED VIEW shares AS SELECT 1000 / count(*) AS share FROM notes;
SELECT lo_from_bytea(4711, 'large');`

const summarizeData = `SELECT (SELECT md5(string_agg(notes::text, '' ORDER BY id)) FROM notes), (SELECT last_value FROM notes_id_seq),
	(SELECT md5(string_agg(line, '' ORDER BY line)) FROM "odd name".lines), (SELECT count(*) FROM tags), (SELECT share FROM shares), lo_get(4711),
	obj_description('notes'::regclass), (SELECT prosrc FROM pg_proc WHERE proname = 'flush'), (SELECT count(*) FROM pg_constraint WHERE contype = 'f')`

// scriptFixture runs copy.sh between two databases of a real server, each with an owner who is not a superuser.
type scriptFixture struct {
	*testing.T
	server *postgrestest.Server
	bin    string
	path   string   // directories that come first in PATH
	env    []string // added to the environment
}

func (f *scriptFixture) uri(name string, superuser bool) string {
	u, err := url.Parse(f.server.Address())
	if err != nil {
		f.Fatal(err)
	}
	if u.Path = "/" + name; !superuser {
		u.User, u.RawQuery = url.UserPassword(name, canary+" &'%"), "sslmode=disable&pool_max_conns=4"
	}
	return u.String()
}

func (f *scriptFixture) create(name string) {
	f.server.Do(f, `CREATE ROLE "`+name+`" LOGIN PASSWORD '`+canary+` &''%'`)
	f.server.Do(f, `CREATE DATABASE "`+name+`" OWNER "`+name+`"`)
}

func (f *scriptFixture) query(database, statements string) string {
	f.Helper()
	output, err := exec.Command(f.bin+"/psql", "-XAtqd", f.uri(database, true), "-c", statements).CombinedOutput()
	if err != nil {
		f.Fatalf("%v: %s", err, output)
	}
	return strings.TrimSpace(string(output))
}

// run returns what the script reports in the pod's status.
func (f *scriptFixture) run(job, source, target string, wantExit int) string {
	f.Helper()
	cmd := exec.Command("sh", "-c", datacopy.Script(), "copy", job)
	cmd.Dir, cmd.Env = f.TempDir(), []string{"PATH=" + f.path + f.bin + ":" + os.Getenv("PATH")}
	report := filepath.Join(cmd.Dir, "report")
	cmd.Env = slices.Concat(cmd.Env, []string{"WORK=" + cmd.Dir, "REPORT=" + report, "DELETES_SOURCE=false", "LOCALE_CHOSEN=false"}, f.env)
	for side, name := range map[string]string{"SOURCE": source, "TARGET": target} {
		c, err := connection.Postgres.Parse(f.uri(name, false))
		if err != nil {
			f.Fatal(err)
		}
		conninfo, err := connection.PostgresConninfo(c)
		if err != nil || strings.Contains(conninfo, canary) {
			f.Fatalf("conninfo = %q, %v", conninfo, err)
		}
		cmd.Env = append(cmd.Env, side+"="+conninfo, side+"_PASSWORD="+c.Password)
	}
	output, _ := cmd.CombinedOutput()
	if got := cmd.ProcessState.ExitCode(); got != wantExit || strings.Contains(string(output), canary) {
		f.Fatalf("%s from %s to %s: exit code %d, want %d and no password:\n%s", job, source, target, got, wantExit, output)
	}
	reported, _ := os.ReadFile(report) // most exits report nothing
	return strings.TrimSpace(string(reported))
}

// afterData runs a shell command each time pg_dump has written the table data. Its exit code replaces pg_dump's.
func (f *scriptFixture) afterData(command string) {
	dir := f.TempDir()
	wrapper := "#!/bin/sh\n" + f.bin + `/pg_dump "$@" || exit` + "\n" + `case "$*" in *"--section data"*) ` + command + ";; esac\n"
	if err := os.WriteFile(dir+"/pg_dump", []byte(wrapper), 0o700); err != nil {
		f.Fatal(err)
	}
	f.path = dir + ":"
}

func TestCopyScript(t *testing.T) {
	tier.Slow(t)
	f := &scriptFixture{T: t, server: postgrestest.Start(t)}
	f.bin = filepath.Dir(f.server.Program("psql"))
	const source, target = "old", "new db"
	f.create(source)
	f.create(target)
	f.query(source, `SET ROLE "old";`+sampleData)
	f.query(target, "CREATE EXTENSION citext") // as an administrator would
	fails := func(job string, wantExit int) {
		t.Helper()
		f.run(job, source, target, wantExit)
		const leftovers = "SELECT count(*) + (SELECT count(*) FROM pg_largeobject_metadata) FROM pg_class WHERE relowner <> 10"
		if got := f.query(target, leftovers); got != "0" {
			t.Fatalf("%s with exit code %d left %s objects", job, wantExit, got)
		}
	}
	fails("check", 0)
	f.run("check", "missing", target, 10)
	f.run("check", source, "missing", 11)
	f.run("copy", source, source, 12)

	f.afterData("exit 1")
	fails("copy", 14)
	f.afterData(`psql -Xqd '` + f.uri(source, true) + `' -c "UPDATE notes SET mood = 'bad' WHERE id = 7" >&2`)
	fails("copy", 16)
	f.path = ""
	f.query(source, "CREATE EXTENSION pageinspect") // only a superuser can create it
	fails("check", 15)
	if got := pgload.Rejection(f.run("check", source, target, 15)); !strings.HasPrefix(got, "extension pageinspect: SQLSTATE 42501") {
		t.Errorf("the rejection is %q, want the object and the SQLSTATE", got)
	}
	f.query(source, "DROP EXTENSION pageinspect; ALTER TABLE notes ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY")
	if got := f.run("check", source, target, 20); got != "notes" {
		t.Errorf("reported %q, want the table with row security", got)
	}
	f.query(source, "ALTER TABLE notes NO FORCE ROW LEVEL SECURITY")

	f.run("copy", source, target, 0)
	if got, want := f.query(target, summarizeData), f.query(source, summarizeData); got != want {
		t.Errorf("the copy has %q, want %q", got, want)
	}
	if got := f.query(target, "SELECT tableowner FROM pg_tables WHERE tablename = 'notes'"); got != target {
		t.Errorf("the copied table belongs to %q", got)
	}
	f.run("copy", source, target, 12)
}

func TestCopyScript_RefusesToLeaveOtherDatabases(t *testing.T) {
	f := &scriptFixture{T: t, server: postgrestest.Start(t), env: []string{"DELETES_SOURCE=true"}}
	f.bin = filepath.Dir(f.server.Program("psql"))
	f.create("shop")
	f.server.Do(t, "CREATE DATABASE wiki OWNER shop")
	if got := f.run("check", "shop", "shop", 17); got != "wiki" {
		t.Errorf("reported %q, want wiki", got)
	}
	f.server.Do(t, "DROP DATABASE wiki")
	f.run("check", "shop", "shop", 21) // the other databases were reported first
	f.server.Do(t, "CREATE TABLE pages ()")
	if got := f.run("copy", "shop", "shop", 17); got != "postgres" {
		t.Errorf("reported %q, want postgres", got)
	}
}

func TestCopyScript_RefusesASourceWithoutTables(t *testing.T) {
	f := &scriptFixture{T: t, server: postgrestest.Start(t)}
	f.bin = filepath.Dir(f.server.Program("psql"))
	f.create("stock")
	f.create("app")
	f.run("check", "stock", "app", 21)
	f.query("stock", "SET ROLE stock; CREATE TABLE items ()")
	f.run("check", "stock", "app", 0)
}

func TestCopyScript_KeepsLocaleAndSettings(t *testing.T) {
	tier.Slow(t)
	f := &scriptFixture{T: t, server: postgrestest.Start(t)}
	f.bin = filepath.Dir(f.server.Program("psql"))
	recreate := func(name, locale string) {
		f.server.Do(t, "DROP DATABASE "+name)
		f.server.Do(t, "CREATE DATABASE "+name+" OWNER "+name+" TEMPLATE template0 "+locale)
	}
	const german = "LOCALE_PROVIDER icu ICU_LOCALE 'de-DE'"
	f.create("legacy")
	f.create("app")
	recreate("legacy", german)
	f.query("legacy", `SET ROLE legacy; CREATE SCHEMA "Sales, 1"; CREATE TABLE "Sales, 1".people (name text);
		INSERT INTO "Sales, 1".people VALUES ('Zoe'), ('Ärger'), ('adam'), ('Émile');
		ALTER DATABASE legacy SET search_path = "Sales, 1", public; ALTER DATABASE legacy SET timezone = 'Asia/Tokyo';
		ALTER ROLE legacy SET timezone = 'Europe/Berlin'; RESET ROLE; ALTER DATABASE legacy SET app.tenant = 'a=b'`)

	recreate("app", "LOCALE_PROVIDER libc LOCALE 'C'")
	if got := f.run("check", "legacy", "app", 18); !strings.Contains(got, "ICU de-DE") || !strings.Contains(got, "collation C") {
		t.Errorf("reported %q, want both locales", got)
	}
	f.env = []string{"LOCALE_CHOSEN=true"}
	f.run("check", "legacy", "app", 19)
	f.env = nil
	recreate("app", german)
	if got := f.run("check", "legacy", "app", 19); got != "app.tenant" {
		t.Errorf("reported %q, want app.tenant", got)
	}
	f.server.Do(t, "ALTER DATABASE app SET app.tenant = 'a=b'")
	f.run("check", "legacy", "app", 0)
	f.run("copy", "legacy", "app", 0)
	const answers = `SELECT string_agg(name, ',' ORDER BY name), count(*) FILTER (WHERE name ILIKE 'ärger'), current_setting('timezone') FROM people`
	uri, _, _ := strings.Cut(f.uri("app", false), "?")
	if got, err := exec.Command(f.bin+"/psql", "-XAtqd", uri, "-c", answers).CombinedOutput(); string(got) != "adam,Ärger,Émile,Zoe|1|Europe/Berlin\n" {
		t.Errorf("the copy answers %q, %v", got, err)
	}
}
