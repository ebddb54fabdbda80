package connection

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/ClickHouse/clickhouse-go/v2"
)

// ClickHouse is ClickHouse's native or HTTP protocol.
var ClickHouse = &Protocol{
	schemes: append([]scheme{{"clickhouse", "9000"}, {"clickhouses", "9440"}, {"tcp", "9000"}}, httpSchemes...),
	parse:   parseClickHouse,
	ping: func(ctx context.Context, dial Dialer, c Connection) error {
		_, err := identifyClickHouse(ctx, dial, c)
		return err
	},
	distinct: distinctClickHouse,
}

// clickHouseOptions makes TLS explicit where the scheme implies it, as clickhouse-go requires.
func clickHouseOptions(uri string) (*clickhouse.Options, error) {
	if name, _, _ := strings.Cut(strings.ToLower(uri), ":"); name == "https" || name == "clickhouses" {
		base, query, _ := strings.Cut(uri, "?")
		uri = base + "?" + query + "&secure=true"
	}
	return clickhouse.ParseDSN(uri)
}

func parseClickHouse(uri string, s scheme) (Connection, bool) {
	options, err := clickHouseOptions(uri)
	if err != nil {
		c, ok := parseURL(uri, s) // other clients have other options
		c.unchecked = "the URI has a parameter that the controller's ClickHouse client does not support"
		return c, ok
	}
	_, rest, _ := strings.Cut(uri, "://")
	if i := strings.IndexAny(rest, "/?#"); i >= 0 {
		if tail, err := url.Parse("//host" + rest[i:]); err != nil || hasUnescapedPassword(tail) {
			return Connection{}, false
		}
	}
	c := Connection{Username: options.Auth.Username, Password: options.Auth.Password, Database: options.Auth.Database}
	c.setAddresses(options.Addr, s.port)
	if options.HTTPProxyURL != nil {
		c.unchecked = "the controller cannot use the URI's parameter http_proxy"
	}
	return c, !slices.Contains(c.hosts, "")
}

// identifyClickHouse returns the UUID of the server at each host.
func identifyClickHouse(ctx context.Context, dial Dialer, c Connection) (ids []string, _ error) {
	parsed, err := clickHouseOptions(c.URI)
	if err != nil {
		return nil, err
	}
	if parsed.Protocol == clickhouse.Native {
		dial = dial.withTLS(parsed.TLS)
	}
	ports := strings.Split(c.Port, ",")
	for i, host := range c.hosts {
		// The URI's other options are not passed on: debug, for one, prints to standard output.
		id, err := queryClickHouse(ctx, &clickhouse.Options{
			Protocol: parsed.Protocol, TLS: parsed.TLS, HttpUrlPath: parsed.HttpUrlPath,
			Addr:        []string{net.JoinHostPort(host, ports[i%len(ports)])},
			Auth:        clickhouse.Auth{Username: cmp.Or(c.Username, "default"), Password: c.Password, Database: c.Database},
			DialContext: func(ctx context.Context, address string) (net.Conn, error) { return dial(ctx, "tcp", address) },
			TransportFunc: func(t *http.Transport) (http.RoundTripper, error) {
				t.Proxy = nil // it would come from the environment, and hide the address from the guard
				return t, nil
			},
		})
		if err != nil {
			return nil, clickHouseError(err)
		}
		ids = append(ids, id)
	}
	return ids, nil
}

func queryClickHouse(ctx context.Context, options *clickhouse.Options) (id string, _ error) {
	conn, err := clickhouse.Open(options)
	if err != nil {
		return "", err
	}
	defer func() { _ = conn.Close() }()
	err = conn.QueryRow(ctx, "SELECT toString(serverUUID())").Scan(&id)
	return id, err
}

// clickHouseAuthenticationCodes are UNKNOWN_USER, WRONG_PASSWORD, REQUIRED_PASSWORD and AUTHENTICATION_FAILED.
var clickHouseAuthenticationCodes = []int32{192, 193, 194, 516}

func clickHouseError(err error) error {
	switch e, ok := errors.AsType[*clickhouse.Exception](err); {
	case !ok:
		return err
	case slices.Contains(clickHouseAuthenticationCodes, e.Code):
		return errAuthentication
	default:
		return failure("the server returned error code %d", e.Code)
	}
}

func distinctClickHouse(ctx context.Context, dial Dialer, next, old Connection) error {
	nextIDs, err := identifyClickHouse(ctx, dial, next)
	if err != nil {
		return err
	}
	oldIDs, err := identifyClickHouse(ctx, dial, old)
	if err != nil {
		return oldServerError(err)
	}
	if slices.Contains(nextIDs, oldIDs[0]) {
		return ErrSameServer
	}
	return distinctByCredentials(ctx, dial, next, old)
}
