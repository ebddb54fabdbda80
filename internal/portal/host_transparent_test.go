package portal_test

import (
	"bufio"
	"crypto/sha256"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/test/tier"
)

// addedHeaders are the documented headers that the proxy adds to a signed-in user's request.
var addedHeaders = []string{
	"Remote-User", "Remote-Subject", "Remote-Email", "Remote-Name", "Remote-Groups", "X-Zaentrum-Token",
	"X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto",
}

// observed is everything that the application and the client can tell about one request.
type observed struct {
	Method, Target, Host string
	RequestHeader        http.Header
	RequestBody          string
	Status               int
	ResponseHeader       http.Header
	ResponseBody         [sha256.Size]byte
}

func TestHost_IsTransparent(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	session := h.signIn("notes", h.userToken("ada", "editor"))
	content := strings.Repeat("0123456789", 10_000)
	received := make(chan observed, 1)
	h.app.with(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		r.RequestURI = strings.TrimPrefix(r.RequestURI, "http://"+r.Host) // the absolute form means the same
		received <- observed{Method: r.Method, Target: r.RequestURI, Host: r.Host, RequestHeader: r.Header, RequestBody: string(body)}
		random := rand.New(rand.NewPCG(1, uint64(len(r.RequestURI)+len(body))))
		for _, line := range some(random, oddResponseHeaders) {
			name, value, _ := strings.Cut(line, ": ")
			w.Header().Add(name, value)
		}
		if r.Header.Get("Range") != "" {
			w.Header().Set("Content-Type", "application/x-digits")
			http.ServeContent(w, r, "", time.Unix(1e9, 0), strings.NewReader(content))
			return
		}
		if w.Header().Get("Content-Type") == "" {
			w.Header()["Content-Type"] = nil
		}
		w.WriteHeader(pick(random, []int{200, 201, 204, 207, 301, 304, 401, 403, 404, 418, 500, 503, 599}))
		_, _ = io.WriteString(w, "<html>"+content[:pick(random, []int{0, 10, 70_000})])
	})
	send := func(address, method, text string) observed {
		conn, err := net.Dial("tcp", address)
		h.must(err)
		defer func() { _ = conn.Close() }()
		_, err = io.WriteString(conn, text)
		h.must(err)
		response, err := http.ReadResponse(bufio.NewReader(conn), &http.Request{Method: method})
		h.must(err)
		defer func() { _ = response.Body.Close() }()
		body, err := io.ReadAll(response.Body)
		h.must(err)
		var seen observed
		select {
		case seen = <-received:
		default:
			t.Fatalf("%s answered %s %s to\n%.500s", address, response.Status, body, text)
		}
		response.Header.Del("Date")
		if response.StatusCode != http.StatusPartialContent { // the proxy may choose another framing
			response.Header.Del("Content-Length")
		}
		// A range response has a random boundary.
		_, boundary, multipart := strings.Cut(response.Header.Get("Content-Type"), "boundary=")
		if multipart {
			body = []byte(strings.ReplaceAll(string(body), boundary, ""))
			response.Header.Del("Content-Type")
		}
		seen.Status, seen.ResponseHeader, seen.ResponseBody = response.StatusCode, response.Header, sha256.Sum256(body)
		return seen
	}
	for seed := range uint64(tier.Pick(300, 5000)) {
		random := rand.New(rand.NewPCG(43, seed))
		method := pick(random, oddMethods)
		target := "/" + strings.Join(some(random, oddSegments), "/") + pick(random, oddQueries)
		headers, body := some(random, oddRequestHeaders), ""
		switch size := pick(random, []int{1, 5000, 70_000}); random.IntN(3) {
		case 0:
			headers, body = append(headers, fmt.Sprint("Content-Length: ", size)), content[:size]
		case 1:
			headers, body = append(headers, "Transfer-Encoding: chunked"), fmt.Sprintf("%x\r\n%s\r\n0\r\n\r\n", size, content[:size])
		}
		text := func(more ...string) string {
			return strings.ReplaceAll(request("notes", method, target, slices.Concat(headers, more)...), "\n", "\r\n") + body
		}
		direct, proxied := send(h.app.address(), method, text()), send(strings.TrimPrefix(h.url, "http://"), method, text(session))
		maps.DeleteFunc(proxied.RequestHeader, func(name string, values []string) bool {
			emptyBody := name == "Content-Length" && values[0] == "0"
			return slices.Contains(addedHeaders, name) || emptyBody
		})
		makePrivate(direct)
		if diff := cmp.Diff(direct, proxied); diff != "" {
			t.Fatalf("seed %d, %s %s (-direct +proxied):\n%s", seed, method, target, diff)
		}
	}
}

// makePrivate applies the documented change to the response to a signed-in user.
func makePrivate(direct observed) {
	directives := direct.ResponseHeader["Cache-Control"]
	if len(directives) > 0 || direct.Status != http.StatusNotModified {
		direct.ResponseHeader.Set("Cache-Control", strings.Join(append([]string{"private"}, directives...), ", "))
	}
}

func pick[T any](random *rand.Rand, from []T) T { return from[random.IntN(len(from))] }

// some returns up to five different items.
func some(random *rand.Rand, from []string) (items []string) {
	for _, i := range random.Perm(len(from))[:random.IntN(6)] {
		items = append(items, from[i])
	}
	return items
}

var (
	oddMethods  = []string{"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "TRACE", "PROPFIND", "MKCALENDAR", "REPORT", "MOVE", "QUERY", "get", "M-SEARCH"}
	oddSegments = []string{
		"a", "", ".", "..", "%2e%2e", "a%2Fb", "a%2fb", "%41", "%00", "%25", "a;b=c", "a:b", "@", "~", "+", "*", "é", "%C3%A9", "%FF", `a\b`, "a|b", "[1]", "{x}", `"`,
		"api/portal/me", "healthz", "metrics", "portal/app/x", "v1",
	}
	oddQueries        = []string{"", "", "?", "?a=1&a=2", "?a;b", "?x=%zz", "?é=|", "?a=b?c", "?code=1"}
	oddRequestHeaders = []string{
		"Range: bytes=0-9", "Range: bytes=-5", "Range: bytes=10-19,50000-", "Range: bytes=999999-", `If-None-Match: "x"`, "Accept-Encoding: gzip, br", "Accept: text/html",
		"Authorization: Basic dXNlcjpwYXNz", "Authorization: Bearer own.key.here", "Cookie: a=1;b=\"2\";  c", "Cookie: zae.notes.x=1; é=ü", "X-Auth-Token: key",
		"Depth: infinity", "Destination: https://notes.apps.example.org/b", "api_key: 1", "X-Empty: ", "X-Twice: 1", "X-Twice: 2", "User-Agent: DAVx5", "Via: 1.1 cache",
		"X-HTTP-Method-Override: PUT", "X-Client-Version: 3", "X-Requested-With: XMLHttpRequest", "Origin: https://notes.apps.example.org",
		"Traceparent: 00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01", "Service-Worker: script", "X-Long: " + strings.Repeat("x", 9000),
	}
	oddResponseHeaders = []string{
		"Content-Type: text/html", "Location: /login", "Location: https://example.org/", "Www-Authenticate: Basic realm=\"x\"", "Set-Cookie: csrftoken=abc; Path=/",
		"Set-Cookie: __Host-own=\"a b\";Secure;Path=/;Partitioned", "Content-Security-Policy: script-src 'unsafe-inline'", "Access-Control-Allow-Origin: *",
		"Cache-Control: max-age=60", "X-Frame-Options: SAMEORIGIN", "Content-Encoding: gzip", "Dav: 1, 2, calendar-access", "Service-Worker-Allowed: /",
		"Refresh: 5", "Strict-Transport-Security: max-age=1", "Permissions-Policy: camera=(self)", "Etag: W/\"x\"",
	}
)
