package portal_test

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/portal"
)

// proxiedApp is a fake app behind one of the proxy's mounts.
type proxiedApp struct {
	*fixture
	app *backend
	// host, path and authorization address it.
	host, path, authorization string
}

// inBothModes runs a test with a shared and with an isolated addon. The proxy needs a new connection for each request.
func inBothModes(t *testing.T, test func(*testing.T, proxiedApp)) {
	newApp := func(t *testing.T) *backend {
		app := newBackend(t)
		app.server.Config.SetKeepAlivesEnabled(false)
		return app
	}
	t.Run("shared", func(t *testing.T) {
		t.Parallel()
		app := newApp(t)
		b := newProxyFixture(t, map[string]string{"example": app.address()})
		test(t, proxiedApp{b, app, "media.example.org", apiBase + "/x", "Bearer " + b.token})
	})
	t.Run("isolated", func(t *testing.T) {
		t.Parallel()
		app := newApp(t)
		h := newHostFixture(t, func(o *portal.Options) { o.Resolve = map[string]string{"*": app.address()} })
		test(t, proxiedApp{h.fixture, app, "notes." + appsDomain, "/v1", "Bearer own.key.here"})
	})
}

// put uploads a chunked body, and returns the status and the response's body.
func (p proxiedApp) put(client *http.Client, body io.Reader) (int, string) {
	p.t.Helper()
	r, err := http.NewRequestWithContext(p.t.Context(), http.MethodPut, p.url+p.path, struct{ io.Reader }{body})
	p.must(err)
	r.Host = p.host
	r.Header.Set("Authorization", p.authorization)
	response, err := client.Do(r)
	p.must(err)
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	p.must(err)
	return response.StatusCode, string(text)
}

// head returns the head of a PUT request. Each header is a whole line.
func (p proxiedApp) head(headers ...string) string {
	return fmt.Sprintf("PUT %s HTTP/1.1\nHost: %s\nAuthorization: %s\n%s\n\n", p.path, p.host, p.authorization, strings.Join(headers, "\n"))
}

// readResponse reads the next response on a connection, and discards its body.
func (p proxiedApp) readResponse(from *bufio.Reader) (status int, closes bool) {
	p.t.Helper()
	response, err := http.ReadResponse(from, nil)
	p.must(err)
	p.must(response.Body.Close())
	return response.StatusCode, response.Close
}

func newUploadClient(t *testing.T) *http.Client {
	transport := &http.Transport{}
	t.Cleanup(transport.CloseIdleConnections)
	return &http.Client{Transport: transport}
}

func TestProxy_UploadArrivesWholeAfterAnEarlyResponse(t *testing.T) {
	t.Parallel()
	upload := make([]byte, 20_000_000)
	_, _ = rand.NewChaCha8([32]byte{}).Read(upload)
	want := fmt.Sprintf("started, got %d bytes: %x", len(upload), sha256.Sum256(upload))

	inBothModes(t, func(t *testing.T, p proxiedApp) {
		p.app.with(func(w http.ResponseWriter, r *http.Request) {
			control := http.NewResponseController(w)
			_ = control.EnableFullDuplex()
			fmt.Fprint(w, "started, ")
			_ = control.Flush()
			sum := sha256.New()
			n, _ := io.Copy(sum, r.Body)
			fmt.Fprintf(w, "got %d bytes: %x", n, sum.Sum(nil))
		})
		if status, got := p.put(newUploadClient(t), bytes.NewReader(upload)); status != http.StatusOK || got != want {
			t.Errorf("got %d %q, want %q", status, got, want)
		}
	})
}

func TestProxy_EarlyRefusalReachesTheClient(t *testing.T) {
	t.Parallel()
	inBothModes(t, func(t *testing.T, p proxiedApp) {
		client := newUploadClient(t)
		for _, refusal := range []int{http.StatusUnauthorized, http.StatusRequestEntityTooLarge} {
			p.app.with(func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "refused", refusal) })
			// The body does not end before the response has arrived.
			rest, sender := io.Pipe()
			status, text := p.put(client, io.MultiReader(strings.NewReader("the start"), rest))
			p.must(sender.Close())
			if status != refusal || text != "refused\n" {
				t.Errorf("got %d %q, want the app's %d", status, text, refusal)
			}

			p.app.with(nil)
			if status, text := p.put(client, strings.NewReader("small")); status != http.StatusOK || text != "hello" {
				t.Errorf("the request after a %d got %d %q", refusal, status, text)
			}
		}
	})
}

func TestProxy_KeepsTheClientsConnection(t *testing.T) {
	t.Parallel()
	inBothModes(t, func(t *testing.T, p proxiedApp) {
		conn, responses := p.raw("")
		write := func(text string) {
			_, err := io.WriteString(conn, strings.ReplaceAll(text, "\n", "\r\n"))
			p.must(err)
		}
		expect := func(what string, want int) {
			if status, closes := p.readResponse(responses); status != want || closes {
				t.Fatalf("%s: got %d, want %d; the connection closes: %t", what, status, want, closes)
			}
		}

		write(p.head("Content-Length: 0"))
		expect("no body", http.StatusOK)
		write(p.head("Content-Length: 4") + "text")
		expect("a body with a length", http.StatusOK)
		write(p.head("Transfer-Encoding: chunked") + "4\ntext\n0\n\n")
		expect("a chunked body", http.StatusOK)

		write(p.head("Content-Length: 4", "Expect: 100-continue"))
		expect("the expectation", http.StatusContinue)
		write("text")
		expect("the expected body", http.StatusOK)

		p.app.server.Close()
		for range 2 {
			write(p.head("Content-Length: 4") + "text")
			expect("the app is down", http.StatusServiceUnavailable)
		}
	})
}

func TestProxy_RefusalSparesAnExpectedBody(t *testing.T) {
	t.Parallel()
	inBothModes(t, func(t *testing.T, p proxiedApp) {
		p.app.with(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusRequestEntityTooLarge) })
		_, responses := p.raw(p.head("Content-Length: 20000000", "Expect: 100-continue"))
		status, _ := p.readResponse(responses)
		if status == http.StatusContinue { // the proxy waits only a second for the app
			status, _ = p.readResponse(responses)
		}
		if status != http.StatusRequestEntityTooLarge {
			t.Errorf("got %d, want the app's 413 without sending the body", status)
		}
	})
}
