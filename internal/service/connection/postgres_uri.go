package connection

import (
	"net"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
)

// The query parameters that pgx receives. It reads files for some others, and sends unknown ones to the server.
var (
	addressParameters = []string{"host", "port", "user", "password", "dbname"}
	sessionParameters = []string{
		"ssl", "sslmode", "sslsni", "sslnegotiation", "channel_binding", "require_auth", "target_session_attrs", "options",
	}
)

// consumerParameters change where or how a client connects in ways that the controller cannot reproduce.
var consumerParameters = []string{"hostaddr", "service", "servicefile", "passfile", "sslcert", "sslkey", "sslrootcert", "sslcrl", "sslcrldir"}

// noUser stands for a missing user name, for which pgx would substitute the controller's.
const noUser = "\x01"

// postgresURI is a URI split where libpq splits it. Decoding is left to pgx.
type postgresURI struct {
	userinfo, hosts, database string
	parameters                []string // KEY=VALUE
}

func splitPostgresURI(uri string) (u postgresURI) {
	_, rest, _ := strings.Cut(uri, "://")
	if i := strings.IndexAny(rest, "@/"); i >= 0 && rest[i] == '@' {
		u.userinfo, rest = rest[:i], rest[i+1:]
	}
	rest, query, _ := strings.Cut(rest, "?")
	u.hosts, u.database, _ = strings.Cut(rest, "/")
	u.parameters = strings.FieldsFunc(query, func(r rune) bool { return r == '&' })
	return u
}

func parameterKey(parameter string) string {
	key, _, _ := strings.Cut(parameter, "=")
	decoded, _ := url.PathUnescape(strings.Trim(key, " "))
	return decoded
}

// only returns the parameters with one of the keys.
func (u postgresURI) only(keys ...string) []string {
	return slices.DeleteFunc(slices.Clone(u.parameters), func(p string) bool { return !slices.Contains(keys, parameterKey(p)) })
}

// value returns the value of the last parameter with a key, which is the one that applies, or fallback.
func (u postgresURI) value(key, fallback string) string {
	for _, parameter := range u.only(key) {
		_, fallback, _ = strings.Cut(parameter, "=")
	}
	return fallback
}

func (u postgresURI) hasUser() bool {
	user, _, _ := strings.Cut(u.userinfo, ":")
	return strings.Trim(u.value("user", user), " ") != ""
}

// ambiguous reports whether the URI appears to have an unescaped "@", "/", "?" or "#" in its credentials. Clients
// disagree about where the host of such a URI begins.
func (u postgresURI) ambiguous() bool {
	misplaced := slices.ContainsFunc(u.parameters, func(p string) bool { return strings.Contains(parameterKey(p), "@") })
	return misplaced || strings.ContainsAny(u.userinfo, "?#") || strings.Contains(u.hosts+u.database, "@")
}

// config has pgx parse the URI with only the listed parameters.
func (u postgresURI) config(keys ...string) (*pgconn.Config, error) {
	clearPostgresEnvironment()
	// The empty values replace the defaults, which are files in the controller's home directory.
	parameters := append(u.only(keys...), "passfile=", "sslcert=", "sslkey=", "sslrootcert=")
	if slices.Contains(u.parameters, systemRoots) {
		parameters = append(parameters, systemRoots)
	}
	if !u.hasUser() {
		parameters = append(parameters, "user="+url.PathEscape(noUser))
	}
	config, err := pgconn.ParseConfig("postgres://" + u.userinfo + "@" + u.hosts + "/" + u.database + "?" + strings.Join(parameters, "&"))
	if err == nil && config.User == noUser {
		config.User = ""
	}
	return config, err
}

// systemRoots is the one value of sslrootcert that does not name a file.
const systemRoots = "sslrootcert=system"

// clearPostgresEnvironment removes libpq's variables from the process. pgx has no option to ignore them, and would send
// the controller's PGPASSWORD to any host that a user names.
func clearPostgresEnvironment() {
	for _, variable := range os.Environ() {
		if name, _, _ := strings.Cut(variable, "="); strings.HasPrefix(name, "PG") {
			_ = os.Unsetenv(name) // cannot fail for a name that is set
		}
	}
}

func parsePostgres(uri string, s scheme) (Connection, bool) {
	u := splitPostgresURI(uri)
	config, err := u.config(addressParameters...)
	if err != nil || u.ambiguous() || !u.namesEveryHost() {
		return Connection{}, false
	}

	c := Connection{Username: config.User, Password: config.Password, Database: config.Database}
	var addresses []string
	for _, server := range postgresServers(config) {
		addresses = append(addresses, net.JoinHostPort(server.Host, strconv.Itoa(int(server.Port))))
		if network, _ := pgconn.NetworkAddress(server.Host, server.Port); network != "tcp" {
			c.unchecked = "the URI names a Unix socket, which the controller cannot reach"
		}
	}

	c.setAddresses(addresses, s.port)
	for _, parameter := range u.only(consumerParameters...) {
		if parameter != systemRoots {
			c.unchecked = "the controller cannot use the URI's parameter " + parameterKey(parameter)
		}
	}

	// Clients that ignore the host parameter use the hosts before the path, and libpq prefers hostaddr to both.
	for _, hosts := range []string{u.hosts, u.value("hostaddr", "")} {
		if other, err := (postgresURI{hosts: hosts}).config(); err == nil && hosts != "" {
			for _, server := range postgresServers(other) {
				if !slices.Contains(c.hosts, server.Host) {
					c.hosts = append(c.hosts, server.Host)
				}
			}
		}
	}

	return c, true
}

// namesEveryHost reports whether no host is left to libpq's default, which is a local socket.
func (u postgresURI) namesEveryHost() bool {
	decoded, _ := url.PathUnescape(u.value("host", u.hosts))
	return !slices.ContainsFunc(strings.Split(decoded, ","), func(host string) bool {
		return strings.TrimSpace(host) == "" || (strings.HasPrefix(host, ":") && !strings.HasPrefix(host, "::"))
	})
}

// postgresAttempts lists what pgx tries, in order. A server appears twice if TLS is optional.
func postgresAttempts(config *pgconn.Config) []*pgconn.FallbackConfig {
	return append([]*pgconn.FallbackConfig{{Host: config.Host, Port: config.Port, TLSConfig: config.TLSConfig}}, config.Fallbacks...)
}

func sameServer(a, b *pgconn.FallbackConfig) bool { return a.Host == b.Host && a.Port == b.Port }

func postgresServers(config *pgconn.Config) []*pgconn.FallbackConfig {
	return slices.CompactFunc(postgresAttempts(config), sameServer)
}
