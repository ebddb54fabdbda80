package portal_test

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
)

func TestRateLimit_PerCaller(t *testing.T) {
	t.Parallel()
	var frozen atomic.Pointer[time.Time] // freezes the clock once set
	b := newMemoryFixture(t, func(o *portal.Options) {
		o.WritesPerSecond, o.WriteBurst = 0.5, 3
		o.Now = func() time.Time {
			if at := frozen.Load(); at != nil {
				return *at
			}
			return time.Now()
		}
	})
	now := time.Now()
	frozen.Store(&now)
	for range 3 { // invalid requests count too
		b.expectProblem(b.do(http.MethodPost, apitype.PathAddonCharts, `{"chart":"nonsense"}`), http.StatusBadRequest, "invalid")
	}
	for method, path := range map[string]string{
		http.MethodPost: apitype.PathAddonCharts, http.MethodPatch: chartPath("example"), http.MethodDelete: chartPath("example"),
	} {
		b.transport.takeWrites()
		r := b.do(method, path, `{"chart":"`+exampleRef+`","version":"1.2.0","secretValues":{"a":"`+canary+`"}}`)
		p := b.expectProblem(r, http.StatusTooManyRequests, "rate-limited")
		if after, err := strconv.Atoi(r.header.Get("Retry-After")); err != nil || after < 1 || after > 2 {
			t.Errorf("Retry-After is %q", r.header.Get("Retry-After"))
		}
		if p.Hint == "" || len(b.transport.takeWrites()) > 0 {
			t.Errorf("%s: got %s", method, r)
		}
	}
	var all apitype.Addons
	b.expect(http.MethodGet, apitype.PathAddons, nil, http.StatusOK, &all) // reads are not limited
	other := b.issuer.token(map[string]any{"sub": "another-user"})
	b.expectProblem(b.do(http.MethodPost, apitype.PathAddonCharts, `{"chart":"nonsense"}`, func(r *http.Request) {
		r.Header.Set("Authorization", "Bearer "+other)
	}), http.StatusBadRequest, "invalid")
	later := now.Add(time.Minute)
	frozen.Store(&later) // the bucket has refilled
	b.expectProblem(b.do(http.MethodPost, apitype.PathAddonCharts, `{"chart":"nonsense"}`), http.StatusBadRequest, "invalid")
}

func TestBody_ReadTimeout(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	front := httptest.NewUnstartedServer(nil)
	front.Config = b.portal.HTTPServer("")
	front.Config.ReadTimeout = 300 * time.Millisecond
	front.Start()
	defer front.Close()
	conn, err := (&net.Dialer{}).DialContext(t.Context(), "tcp", front.Listener.Addr().String())
	b.must(err)
	defer func() { _ = conn.Close() }()
	_, err = fmt.Fprintf(conn, "POST %s HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\nContent-Length: 100\r\n\r\n{",
		apitype.PathAddonCharts, b.token)
	b.must(err)
	b.must(conn.SetReadDeadline(time.Now().Add(2 * time.Minute)))
	got, err := io.ReadAll(conn)
	b.must(err)
	if text := string(got); !strings.Contains(text, " 400 ") || !strings.Contains(text, `"code":"malformed"`) {
		t.Errorf("got %s", text)
	}
}
