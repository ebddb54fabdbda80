package connection

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestParse(t *testing.T) {
	const invalid = "invalid"
	for _, test := range []struct {
		protocol  *Protocol
		uri, want string // host, port, username, password, database, hosts
		unchecked bool
	}{
		{Postgres, "postgres://app:12%2F34@db/app", "db 5432 app 12/34 app [db]", false},
		{Postgres, "postgres://db/app?user=me@org&schema=public", "db 5432 me@org  app [db]", false},
		{Postgres, "postgres://db", "db 5432    [db]", false},
		{Postgres, "postgres://[2001:db8::1]:6432/app", "2001:db8::1 6432   app [2001:db8::1]", false},
		{Postgres, "postgresql://app:pw@a,b/app?target_session_attrs=read-write", "a,b 5432 app pw app [a b]", false},
		{Postgres, "postgres://a:5433,b/app", "a,b 5433,5432   app [a b]", false},
		{Postgres, "postgres://a%2Cb/app", "a,b 5432   app [a b]", false},
		{Postgres, "postgres://a/app?%68ost=b&port=6432&dbname=other", "b 6432   other [b a]", false},
		{Postgres, "postgres:///app?host=b", "b 5432   app [b]", false},
		{Postgres, "postgres://a/app?hostaddr=192.0.2.1,192.0.2.2", "a 5432   app [a 192.0.2.1 192.0.2.2]", true},
		{Postgres, "postgres://a/app?host=/run/db", "/run/db 5432   app [/run/db a]", true},
		{Postgres, "postgres://a/app?sslmode=verify-full&sslrootcert=/missing.crt", "a 5432   app [a]", true},
		{Postgres, "postgres://a/app?sslrootcert=system", "a 5432   app [a]", false},
		{Postgres, "postgres://a/app?sslmode=no-verify", "a 5432   app [a]", false},
		{Postgres, "postgres://app:12/34@db/app", invalid, false},
		{Postgres, "postgres://app:#word@db/app", invalid, false},
		{Postgres, "postgres://app:?word@db/app", invalid, false},
		{Postgres, "postgres://app:123?a=b@db/app", invalid, false},
		{Postgres, "postgres://app:a@b/c@db/app", invalid, false},
		{Postgres, "postgres://app:p@ss@db/app", invalid, false},
		{Postgres, "postgres://app:%@db/app", invalid, false},
		{Postgres, "postgres:///app", invalid, false},
		{Postgres, "postgres://a,:5433/app", invalid, false},
		{Postgres, "host=db", invalid, false},
		{Redis, "rediss://:pw@cache/2", "cache 6379  pw 2 [cache]", false},
		{Redis, "redis://cache?family=6", "cache 6379    [cache]", true},
		{Redis, "redis://cache/1?db=3&dial_timeout=5s", "cache 6379   3 [cache]", false},
		{Redis, "redis://cache/name", "cache 6379   name [cache]", true},
		{Redis, "redis://cache?skip_verify=true", "cache 6379    [cache]", true},
		{Redis, "redis://a,b", invalid, false},
		{Redis, "redis://:12/34@cache", invalid, false},
		{ClickHouse, "clickhouse://me:pw@a:9001,b:9001/db?alt_hosts=c:9001", "a,b,c 9001 me pw db [a b c]", false},
		{ClickHouse, "https://a?username=me&password=pw", "a 443 me pw  [a]", false},
		{ClickHouse, "http://a?http_proxy=http://proxy", "a 80    [a]", true},
		{ClickHouse, "clickhouse://a?dial_timeout=5", "a 9000    [a]", true},
		{ClickHouse, "clickhouse://me:pw@a/db?dial_timeout=5s&password=&database=", "a 9000 me   [a]", false},
		{ClickHouse, "clickhouse://a?secure=yes&username=me", "a 9000    [a]", true},
		{ClickHouse, "clickhouse://a?tls_server_name=b", "a 9000    [a]", true},
		{ClickHouse, "http://a?secure", "a 80    [a]", true},
		{ClickHouse, "https://a?secure=false", "a 443    [a]", true},
		{ClickHouse, "tcp://[::1]:9001,b/db?hosts=c&database=olap", "c,::1,b 9000,9001,9000   olap [c ::1 b]", false},
		{ClickHouse, "clickhouse://a,,b", invalid, false},
		{ClickHouse, "clickhouse://a:port", invalid, false},
		{ClickHouse, "clickhouse://me:12/34@a", invalid, false},
		{Meilisearch, "https://search", "search 443    [search]", false},
		{Meilisearch, "redis://search", invalid, false},
	} {
		got := invalid
		c, err := test.protocol.Parse(test.uri)
		if err == nil {
			got = strings.TrimSpace(fmt.Sprintln(c.Host, c.Port, c.Username, c.Password, c.Database, c.Hosts()))
		}
		if got != test.want || (c.unchecked != "") != test.unchecked {
			t.Errorf("%s: got %q (unchecked: %q), want %q", test.uri, got, c.unchecked, test.want)
		}
	}
}

func TestParse_IgnoresEnvironmentAndFiles(t *testing.T) {
	home := t.TempDir()
	if err := os.Mkdir(filepath.Join(home, ".postgresql"), 0o700); err != nil {
		t.Fatal(err)
	}
	for name, content := range map[string]string{
		".pgpass": "*:*:*:*:from-file", ".pg_service.conf": "[mine]\npassword=from-file", ".postgresql/root.crt": "not a certificate",
	} {
		if err := os.WriteFile(filepath.Join(home, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("HOME", home)
	for _, query := range []string{"", "service=mine", "passfile=" + home + "/.pgpass", "%70assfile=" + home + "/.pgpass", "user="} {
		for name, value := range map[string]string{"PGPASSWORD": "env", "PGUSER": "env", "PGPORT": "1", "PGDATABASE": "env", "PGSERVICE": "mine"} {
			t.Setenv(name, value)
		}
		c, err := Postgres.Parse("postgres://db?" + query)
		if got := c.Username + c.Password + c.Database + c.Port; err != nil || got != "5432" {
			t.Errorf("%s: got %q, %v; want only the default port", query, got, err)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, rest := range []string{"u:p@a,b:1/db?host=c&sslcert=x", "[::1]?%68ostaddr=", "a?alt_hosts=b", ":@/?&="} {
		f.Add(rest)
	}
	f.Fuzz(func(t *testing.T, rest string) {
		for _, p := range []*Protocol{Postgres, Redis, ClickHouse, Meilisearch} {
			if c, err := p.Parse(p.schemes[0].name + "://" + rest); err == nil && len(c.Hosts()) == 0 {
				t.Errorf("%q: accepted without a host", rest)
			}
		}
	})
}
