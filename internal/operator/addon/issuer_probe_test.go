package addon_test

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/operator/addon/netpol"
	"zaentrum.io/zae/internal/test/wait"
	"zaentrum.io/zae/internal/values"
)

// withOIDCChart pushes the chart "web", which also leaks a part of its client secret into a name.
func withOIDCChart(h *fixture) {
	h.apps = route.Apps{Scheme: "https", Domain: "example.com", Issuer: "http://zae-api.test.svc", IngressIP: "192.0.2.1"}
	h.pushChart("web", "1.0.0", deployment("web", "web", "1")+`
{{- with .Values.zaentrum.oidc }}
---
apiVersion: v1
kind: Secret
metadata: {name: web}
stringData: {secret: {{ quote .clientSecret }}, client: {{ list .issuer .clientID .hostAliases | toJson | quote }} }
---
apiVersion: v1
kind: ConfigMap
metadata: {name: web-{{ trunc 20 .clientSecret }} }
{{- end }}`)
}

func (h *fixture) oidcAddon() *v1alpha1.ZaentrumAddon {
	a := h.isolated("web")
	a.Spec.Route.OIDCCallbacks, a.Spec.Route.PassThrough = []string{"/callback"}, true
	return a
}

func TestOIDC_ClientSecret(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withOIDCChart)
	status := h.create(h.oidcAddon(), v1alpha1.PhaseInstalling).Status
	data, secret := h.getSecret("web").Data, string(h.generated("web")[values.ClientSecretPath])
	if len(secret) != 64 || string(data["secret"]) != secret || status.Route.ClientSecretHash != route.SecretHash(secret) {
		t.Fatalf("stored %q, rendered %q, published %q", secret, data["secret"], status.Route.ClientSecretHash)
	}
	if want := `["https://web.example.com/.zae/oidc","web",[{"hostnames":["web.example.com"],"ip":"192.0.2.1"}]]`; string(data["client"]) != want {
		t.Errorf("the chart got %s, want %s", data["client"], want)
	}
	if text, _ := json.Marshal(status); strings.Contains(string(text)+h.log.String(), secret[:20]) {
		t.Errorf("the status or the log has a part of the secret: %s", text)
	}
	for _, want := range []string{"the application is exposed", "no pod uses zaentrum.oidc.hostAliases"} {
		h.waitWarning("web", want)
	}
	setCallbacks := func(callbacks []string, phase v1alpha1.Phase, wantHash string) {
		t.Helper()
		h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Route.OIDCCallbacks = callbacks })
		if got := h.waitPhase("web", phase).Status.Route.ClientSecretHash; got != wantHash {
			t.Errorf("with the callbacks %#v, the hash is %q, want %q", callbacks, got, wantHash)
		}
	}
	setCallbacks(nil, v1alpha1.PhaseInstalling, route.SecretHash(secret))
	setCallbacks([]string{}, v1alpha1.PhaseInstalling, "")
	setCallbacks([]string{"https://example.org/callback"}, v1alpha1.PhaseFailed, "")
}

func TestOIDC_WaitsForTheIssuer(t *testing.T) {
	t.Parallel()
	var routed atomic.Bool
	ingress := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !routed.Load() || r.Host+r.URL.Path != "web.example.com/.zae/oidc/keys" {
			http.NotFound(w, r)
			return
		}
		_, _ = io.WriteString(w, `{"keys": [{}]}`)
	}))
	t.Cleanup(ingress.Close)
	h := newFixture(t, withOIDCChart, func(h *fixture) {
		h.resync = 200 * time.Millisecond
		h.prober = &netpol.Prober{Dial: func(ctx context.Context, network, address string) (net.Conn, error) {
			if address != "192.0.2.1:443" {
				return nil, os.ErrDeadlineExceeded
			}
			return new(net.Dialer).DialContext(ctx, network, ingress.Listener.Addr().String())
		}}
	})
	waitReason := func(want string) {
		t.Helper()
		wait.For(h, func() error {
			if c := meta.FindStatusCondition(h.getAddon("web").Status.Conditions, v1alpha1.ConditionIssuerReachable); c == nil || c.Reason != want {
				return fmt.Errorf("got %+v, want %s", c, want)
			}
			return nil
		})
	}
	h.must(h.Create(t.Context(), h.oidcAddon()))
	h.waitMessage("web", v1alpha1.PhaseInstalling, "set privateCA")
	waitReason("CertificateInvalid")
	if h.exists(&appsv1.Deployment{}, "web") {
		t.Error("the pods started before the issuer had a certificate")
	}
	h.clock.step(3 * time.Minute)
	h.must(wait.Within(90*time.Second, func() error { // before the three minutes pass in real time
		return wait.Equal("the deployed route has OIDC", h.getAddon("web").DeployedRoute().HasOIDC(), true)
	}))
	waitReason("CertificateInvalid")

	h.stop()
	h.apps.SetCA(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: ingress.Certificate().Raw}))
	h.start()
	waitReason("UnexpectedResponse")
	routed.Store(true)
	waitReason("Reachable")

	h.stop()
	h.apps.IngressIP = ""
	h.start()
	waitReason("ConnectionFailed")
}
