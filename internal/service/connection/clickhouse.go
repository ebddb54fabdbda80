package connection

import (
	"cmp"
	"context"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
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

const serverUUIDQuery = "SELECT toString(serverUUID())"

// identifyClickHouse returns the UUID of the server at each host.
func identifyClickHouse(ctx context.Context, dial Dialer, c Connection) (ids []string, _ error) {
	u, _, err := splitClickHouseURI(c.URI)
	if err != nil {
		return nil, err
	}
	dial, c.Username = dial.withTLS(clickHouseTLS(u)), cmp.Or(c.Username, "default")
	ports := strings.Split(c.Port, ",")
	for i, host := range c.hosts {
		var id string
		if u.Host = net.JoinHostPort(host, ports[i%len(ports)]); strings.HasPrefix(u.Scheme, "http") {
			id, err = queryClickHouseHTTP(ctx, dial, u, c, serverUUIDQuery)
		} else {
			id, err = queryClickHouseNative(ctx, dial, u.Host, c, serverUUIDQuery)
		}
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}

// queryClickHouseHTTP runs a query whose result is one string. dial starts TLS if necessary.
func queryClickHouseHTTP(ctx context.Context, dial Dialer, uri *url.URL, c Connection, query string) (string, error) {
	u := url.URL{Scheme: "http", Host: uri.Host, Path: uri.Query().Get("http_path")}
	if c.Database != "" {
		u.RawQuery = url.Values{"database": {c.Database}}.Encode()
	}

	request, err := http.NewRequestWithContext(ctx, http.MethodPost, u.String(), strings.NewReader(query+" FORMAT RowBinary"))
	if err != nil {
		return "", err
	}

	if uri.Scheme == "https" { // as clickhouse-go does
		request.Header.Set("X-ClickHouse-User", c.Username)
		request.Header.Set("X-ClickHouse-Key", c.Password)
	} else {
		request.SetBasicAuth(c.Username, c.Password)
	}

	response, err := (&http.Transport{DialContext: dial, DisableKeepAlives: true}).RoundTrip(request)
	if err != nil {
		return "", err
	}
	defer func() { _ = response.Body.Close() }()

	if code, err := strconv.Atoi(response.Header.Get("X-ClickHouse-Exception-Code")); err == nil {
		return "", clickHouseError(code)
	}

	body, err := io.ReadAll(io.LimitReader(response.Body, maxClickHouseString))
	switch status := response.StatusCode; {
	case status == http.StatusUnauthorized, status == http.StatusForbidden:
		return "", errAuthentication
	case status != http.StatusOK:
		return "", failure("the server returned HTTP status %d", status)
	case err != nil || len(body) == 0 || int(body[0]) != len(body)-1: // a short string follows its length
		return "", failure("the server's response is not from the expected API")
	}

	return string(body[1:]), nil
}

// clickHouseAuthenticationCodes are UNKNOWN_USER, WRONG_PASSWORD, REQUIRED_PASSWORD and AUTHENTICATION_FAILED.
var clickHouseAuthenticationCodes = []int{192, 193, 194, 516}

func clickHouseError(code int) error {
	if slices.Contains(clickHouseAuthenticationCodes, code) {
		return errAuthentication
	}
	return failure("the server returned error code %d", code)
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
