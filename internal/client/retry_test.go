package client

import (
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// keyRecorder records the idempotency keys that a server receives.
type keyRecorder struct {
	mu  sync.Mutex
	all []string
}

// client returns a client for a server that sends the responses in order.
func (k *keyRecorder) client(t *testing.T, answers ...http.HandlerFunc) *Client {
	t.Helper()
	n := 0
	return newTestClient(t, func(w http.ResponseWriter, r *http.Request) {
		k.mu.Lock()
		k.all = append(k.all, r.Header.Get("Idempotency-Key"))
		answer := answers[min(n, len(answers)-1)]
		n++
		k.mu.Unlock()
		answer(w, r)
	}, func(o *Options) {
		made := 0
		o.NewKey = func() string { made++; return fmt.Sprintf("key-%d", made) }
	})
}

func (k *keyRecorder) want(t *testing.T, keys ...string) {
	t.Helper()
	k.mu.Lock()
	defer k.mu.Unlock()
	if strings.Join(k.all, " ") != strings.Join(keys, " ") {
		t.Errorf("keys %v, want %v", k.all, keys)
	}
}

func cutOff(w http.ResponseWriter, _ *http.Request) {
	conn, _, err := http.NewResponseController(w).Hijack()
	if err == nil {
		_ = conn.Close()
	}
}

const accepted = `{"name":"example","generation":7,"observedGeneration":1,"chart":{"ref":"oci://x/y"}}`

func TestRetry_AfterLostResponse(t *testing.T) {
	t.Parallel()
	for name, first := range map[string]http.HandlerFunc{
		"nothing": cutOff,
		"a truncated response": func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Length", "999")
			send(202, "application/json", `{"na`)(w, r)
		},
		"a gateway error": send(502, "text/html", "<html>bad gateway"),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var k keyRecorder
			c := k.client(t, first, send(409, apitype.ProblemType, `{"status":409,"code":"in-flight"}`), send(202, "application/json", accepted))
			c.answered.Store(true)
			got, err := c.Create(t.Context(), apitype.CreateRequest{Chart: "oci://x/y"})
			if err != nil || got.Doc.Generation != 7 {
				t.Errorf("got %+v, %v", got, err)
			}
			k.want(t, "key-1", "key-1", "key-1")
		})
	}
}

func TestRetry_ReadAfterGatewayError(t *testing.T) {
	t.Parallel()
	var k keyRecorder
	c := k.client(t, send(502, "text/html", "<html>"), send(502, "application/json", `{"message":"no upstream"}`), send(200, "application/json", accepted))
	if _, err := c.Get(t.Context(), "example"); err != nil {
		t.Error(err)
	}
	k.want(t, "", "", "")
}

func TestRetry_NewKeyPerWrite(t *testing.T) {
	t.Parallel()
	var k keyRecorder
	c := k.client(t, send(202, "application/json", accepted))
	for range 2 {
		if _, err := c.Patch(t.Context(), "example", apitype.PatchRequest{}); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := c.Get(t.Context(), "example"); err != nil {
		t.Fatal(err)
	}
	k.want(t, "key-1", "key-2", "")
}

func TestRetry_NotAfterResponse(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		answer http.HandlerFunc
		code   fault.Code
	}{
		"refused":    {send(409, apitype.ProblemType, `{"status":409,"code":"no-current-plan"}`), fault.NoPlan},
		"broken":     {send(500, apitype.ProblemType, `{"status":500,"code":"internal"}`), fault.Internal},
		"busy":       {send(503, apitype.ProblemType, `{"status":503,"code":"busy"}`), fault.Busy},
		"in flight":  {send(409, apitype.ProblemType, `{"status":409,"code":"in-flight"}`), fault.InFlight},
		"a page":     {send(200, "text/html", "<html>sign in"), fault.Unreachable},
		"a redirect": {send(302, "text/html", ""), fault.Unreachable},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var k keyRecorder
			_, err := k.client(t, tc.answer).Install(t.Context(), "example", "")
			if fault.CodeOf(err) != tc.code {
				t.Errorf("got %v", err)
			}
			k.want(t, "key-1")
		})
	}
}
