package connection

import (
	"fmt"
	"net/url"
	"os/exec"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"zaentrum.io/zae/internal/test/postgrestest"
)

func secret(uri, username, password, database string) map[string][]byte {
	return map[string][]byte{"uri": []byte(uri), "username": []byte(username), "password": []byte(password), "database": []byte(database)}
}

func TestFromSecret(t *testing.T) {
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String("postgres://app:pw@db/app\r\n")
	for _, test := range []struct {
		protocol *Protocol
		data     map[string][]byte
		want     string // the URI, username, password and database, or the error
	}{
		{Postgres, secret("postgres://db:5432", "app", "pw", "app"), "postgres://app:pw@db:5432/app app pw app"},
		{Postgres, secret("\ufeffpostgres://db/\r\n", "\ufeffapp\n", " p@w \r\n", "a/b\n"), "postgres://app:%20p%40w%20@db/a%2Fb app  p@w  a/b"},
		{Postgres, secret(utf16, "", "", ""), "postgres://app:pw@db/app app pw app"},
		{Postgres, secret("postgres://me:mine@db?dbname=own", "app", "pw", "app"), "postgres://me:mine@db?dbname=own me mine own"},
		{Postgres, secret("postgres://me@a:1,b?sslmode=require", "", "pw", "app"), "postgres://me:pw@a:1,b/app?sslmode=require me pw app"},
		{Postgres, secret("postgres:///app?host=db&user=me@org", "", "pw", ""), "postgres://me%40org:pw@/app?host=db&user=me@org me@org pw app"},
		{Postgres, secret("postgres://db?password=", "", "pw", ""), "the separate keys cannot be added"},
		{Postgres, secret("postgres://a\npostgres://b", "", "", ""), "key uri has more than one line"},
		{Postgres, secret("postgres://app:p@ss@db/app", "", "", ""), "key uri must have the form"},
		{Postgres, secret("postgres://db", "", "\xff", ""), "key password: line 1: not UTF-8"},
		{Redis, secret("rediss://cache", "", "p/w", "2"), "rediss://:p%2Fw@cache/2  p/w 2"},
		{Redis, secret("redis://cache?db=3", "", "", "2"), "redis://cache?db=3   3"},
		{Redis, secret("redis://cache", "", "", "app"), "key database must be a number"},
		{ClickHouse, secret("clickhouse://a,b?secure=true", "me", "pw", "olap"), "clickhouse://me:pw@a,b/olap?secure=true me pw olap"},
		{ClickHouse, secret("https://a:8443", "me", "pw", "olap"), "https://me:pw@a:8443?database=olap me pw olap"},
		{Meilisearch, secret("https://search\n", "", "key\n", ""), "https://search  key "},
	} {
		c, err := test.protocol.FromSecret(test.data)
		got := strings.Join([]string{c.URI, c.Username, c.Password, c.Database}, " ")
		if got != test.want && !strings.HasPrefix(fmt.Sprint(err), test.want) {
			t.Errorf("%q: got %q, %v; want %q", test.data, got, err, test.want)
		}
	}
}

// TestFromSecret_AgreesWithLibpq logs in to a real server with psql, through the URI and through the separate keys.
func TestFromSecret_AgreesWithLibpq(t *testing.T) {
	t.Parallel()
	const user, password, database = "me@org", `p@ss/w?rd#%41 +&=:é"`, "my db?"
	server := postgrestest.Start(t)
	server.Do(t, `CREATE ROLE "`+user+`" LOGIN PASSWORD '`+password+`'`)
	server.Do(t, `CREATE DATABASE "`+database+`"`)
	address, err := url.Parse(server.Address())
	if err != nil {
		t.Fatal(err)
	}
	for _, rest := range []string{address.Host, "127.0.0.1/?port=" + address.Port(), "/?host=127.0.0.1&user=me%40org&port=" + address.Port()} {
		c, err := Postgres.FromSecret(secret("postgres://"+rest+"\r\n", user+"\n", "\ufeff"+password+"\r\n", database))
		if err != nil {
			t.Fatal(err)
		}
		keys := []string{"PGHOST=" + c.Host, "PGPORT=" + c.Port, "PGUSER=" + c.Username, "PGPASSWORD=" + c.Password, "PGDATABASE=" + c.Database}
		for uri, env := range map[string][]string{c.URI: nil, "": keys} {
			psql := exec.CommandContext(t.Context(), server.Program("psql"), "-XAtwd", uri, "-c", "SELECT current_user, current_database()")
			psql.Env = append(env, "HOME="+t.TempDir(), "LC_ALL=C")
			if out, err := psql.CombinedOutput(); string(out) != user+"|"+database+"\n" {
				t.Errorf("%s, with the URI %q: got %s, %v", rest, uri, out, err)
			}
		}
	}
}

func FuzzFromSecret(f *testing.F) {
	f.Add("db:1/?sslmode=require", "me@org", "p/w?#", "1")
	f.Add("me@[::1],b", "", " ", "a b")
	f.Fuzz(func(t *testing.T, rest, username, password, database string) {
		for _, p := range []*Protocol{Postgres, Redis, ClickHouse} {
			uri := p.schemes[0].name + "://" + rest
			c, err := p.FromSecret(secret(uri, username, password, database))
			alone, aloneErr := p.FromSecret(secret(uri, "", "", ""))
			if err == nil && (aloneErr != nil || c.Host != alone.Host || c.Port != alone.Port) {
				t.Errorf("the separate keys changed the address of %q: %q", uri, c.URI)
			}
		}
	})
}
