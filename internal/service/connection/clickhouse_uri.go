package connection

import (
	"cmp"
	"crypto/tls"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
)

// splitClickHouseURI separates the comma-separated addresses, which net/url does not accept, from the rest of a URI.
func splitClickHouseURI(uri string) (_ *url.URL, addresses []string, err error) {
	name, rest, _ := strings.Cut(uri, "://")
	end := strings.IndexAny(rest+"/", "/?#")
	start := strings.LastIndex(rest[:end], "@") + 1
	for address := range strings.SplitSeq(rest[start:end], ",") {
		u, err := url.Parse("//" + address)
		if err != nil {
			return nil, nil, err
		}
		addresses = append(addresses, u.Host)
	}
	u, err := url.Parse(name + "://" + rest[:start] + "host" + rest[end:])
	return u, addresses, err
}

// parseClickHouse reads a URI as clickhouse-go does.
func parseClickHouse(uri string, s scheme) (Connection, bool) {
	u, addresses, err := splitClickHouseURI(uri)
	if err != nil || hasUnescapedPassword(u) {
		return Connection{}, false
	}
	if !isClickHouseGoURI(u) {
		c, ok := parseURL(uri, s) // other clients have other options
		c.unchecked = "the URI has a parameter that the controller's ClickHouse client does not support"
		return c, ok
	}
	query := u.Query()
	parameter := func(name, fallback string) string {
		if query.Has(name) {
			return query.Get(name)
		}
		return fallback
	}
	password, _ := u.User.Password()
	c := Connection{
		Username: parameter("username", u.User.Username()),
		Password: parameter("password", password),
		Database: parameter("database", strings.TrimPrefix(u.Path, "/")),
	}
	c.setAddresses(slices.Concat(splitHosts(query.Get("hosts")), addresses, splitHosts(query.Get("alt_hosts"))), s.port)
	if query.Has("http_proxy") {
		c.unchecked = "the controller cannot use the URI's parameter http_proxy"
	}
	return c, !slices.Contains(c.hosts, "")
}

func splitHosts(list string) (hosts []string) {
	for host := range strings.SplitSeq(list, ",") {
		if host = strings.TrimSpace(host); host != "" {
			hosts = append(hosts, host)
		}
	}
	return hosts
}

// isClickHouseGoURI reports whether clickhouse-go accepts the parameters of a URI.
func isClickHouseGoURI(u *url.URL) bool {
	query := u.Query()
	for name := range query {
		if !isClickHouseGoParameter(name, query.Get(name)) {
			return false
		}
	}
	if clickHouseTLS(u) == nil {
		return u.Scheme != "https" && !query.Has("tls_server_name")
	}
	return u.Scheme != "http"
}

func isClickHouseGoParameter(name, value string) bool {
	var err error
	switch name {
	case "secure", "skip_verify":
		_, err = strconv.ParseBool(cmp.Or(value, "true"))
	case "dial_timeout", "read_timeout", "conn_max_lifetime":
		_, err = time.ParseDuration(value)
	case "max_compression_buffer", "max_open_conns", "max_idle_conns":
		_, err = strconv.Atoi(value)
	case "compress_level":
		_, err = strconv.ParseInt(value, 10, 8)
	case "block_buffer_size":
		size, err := strconv.ParseUint(value, 10, 8)
		return err == nil && size > 0
	case "http_proxy":
		_, err = url.Parse(value)
	case "tls_server_name":
		return strings.TrimSpace(value) != ""
	}
	return err == nil
}

// clickHouseTLS returns nil if the URI does not ask for TLS. The parameter secure overrides the scheme.
func clickHouseTLS(u *url.URL) *tls.Config {
	query := u.Query()
	flag := func(name string, fallback bool) bool {
		if !query.Has(name) {
			return fallback
		}
		on, _ := strconv.ParseBool(cmp.Or(query.Get(name), "true"))
		return on
	}
	if !flag("secure", u.Scheme == "https" || u.Scheme == "clickhouses") {
		return nil
	}
	return &tls.Config{
		ServerName:         strings.TrimSpace(query.Get("tls_server_name")),
		InsecureSkipVerify: flag("skip_verify", false),
	}
}
