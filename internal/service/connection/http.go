package connection

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"strings"
)

var httpSchemes = []scheme{{"http", "80"}, {"https", "443"}}

const modelsPath = "v1/models"

// The HTTP protocols. The password of their connections is a bearer token.
var (
	Meilisearch = &Protocol{schemes: httpSchemes, bearer: true, parse: parseURL, ping: get("version", "application/json"), distinct: distinctByCredentials}
	LiteLLM     = &Protocol{schemes: httpSchemes, bearer: true, parse: parseURL, ping: get(modelsPath, "application/json")}
	LibreChat   = &Protocol{schemes: httpSchemes, bearer: true, parse: parseURL, ping: get("health", "text/")}
)

// get returns a check that requests a path. It uses no proxy and follows no redirect. The content type tells the API
// from a web page that answers any path.
func get(path, contentType string) func(context.Context, Dialer, Connection) error {
	return func(ctx context.Context, dial Dialer, c Connection) error {
		u, err := url.Parse(c.URI)
		if err != nil {
			return err
		}

		request, err := http.NewRequestWithContext(ctx, http.MethodGet, u.JoinPath(path).String(), nil)
		if err != nil {
			return err
		}
		if c.Password != "" {
			request.Header.Set("Authorization", "Bearer "+c.Password)
		}

		response, err := (&http.Transport{DialContext: dial, DisableKeepAlives: true}).RoundTrip(request)
		if err != nil {
			return err
		}
		defer func() { _ = response.Body.Close() }()
		switch code := response.StatusCode; {
		case code == http.StatusUnauthorized, code == http.StatusForbidden:
			return errAuthentication
		case code != http.StatusOK:
			return failure("the server returned HTTP status %d", code)
		case !strings.HasPrefix(response.Header.Get("Content-Type"), contentType):
			return failure("the server's response is not from the expected API")
		case path == modelsPath:
			var list struct{ Data []json.RawMessage }
			if json.NewDecoder(io.LimitReader(response.Body, 1<<20)).Decode(&list) == nil && list.Data != nil && len(list.Data) == 0 {
				return &Error{ReasonNoModels, "the gateway has no models, so it cannot answer; create a LiteLLMModel for it"}
			}
		}

		return nil
	}
}
