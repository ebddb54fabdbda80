package addon_test

import (
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

func TestRegistry_OutageKeepsAddonReady(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.ready(h.example())
	h.registry.Close()
	h.stop()
	h.start() // the archive survives a restart
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { metav1.SetMetaDataAnnotation(&a.ObjectMeta, "look", "again") })
	wait.For(h, func() error {
		a := &v1alpha1.ZaentrumAddon{}
		h.must(h.Get(t.Context(), h.key("example"), a))
		if a.Status.Phase != v1alpha1.PhaseReady {
			return fmt.Errorf("%s: %s", a.Status.Phase, a.Status.Message)
		}
		if !strings.Contains(a.Status.Message, "registry") {
			return fmt.Errorf("the message does not say that the registry is down: %s", a.Status.Message)
		}
		return nil
	})
}

func TestRegistry_StandbyPrefetchesCharts(t *testing.T) {
	t.Parallel()
	h := newFixture(t, func(h *fixture) { h.elect = true })
	h.pushChart("tidy", "1.0.0", configMap("tidy"))
	h.create(h.addon("tidy", "tidy", "1.0.0"), v1alpha1.PhaseReady)
	deployed := h.waitPhase("tidy", v1alpha1.PhaseReady).Status.LastAppliedChart
	first := h.stop
	h.stop = h.startOperator(t.TempDir())
	wait.For(h, func() error {
		if h.counting.fetched.Load() == 0 {
			return errors.New("the standby replica fetched nothing")
		}
		return nil
	})
	h.registry.Close()
	first()
	h.waitMessage("tidy", v1alpha1.PhaseReady, "; using the cached archive, "+deployed.Digest)
}

func TestRegistry_SlowDoesNotBlockOthers(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newFixture(t, withDefaultFetchWait)
	for i := range 20 {
		a := h.addon(fmt.Sprintf("slow%d", i), "", "1.0.0")
		a.Spec.Chart.Ref = "oci://" + h.slow + "/charts/" + a.Name
		h.must(h.Create(t.Context(), a))
	}
	h.waitMessage("slow0", "", "waiting for the registry")
	a := h.addon("tiny", "tiny", "0.1.0")
	a.Spec.Suspend = true
	h.create(a, v1alpha1.PhasePlanned)
	if got := h.getAddon("slow0").Status; got.Phase != "" {
		t.Errorf("planned only after the slow fetches had timed out: %s", got.Message)
	}
}

// withRegistryProxy puts a proxy in front of the registry. It responds with the status that reject returns, unless
// that is 0.
func withRegistryProxy(reject func(*http.Request) int) func(*fixture) {
	return func(h *fixture) {
		proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: h.registry.Host})
		proxy.Transport = &http.Transport{DisableKeepAlives: true}
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if code := reject(r); code != 0 {
				w.Header().Set("WWW-Authenticate", `Basic realm="charts"`)
				w.WriteHeader(code)
				return
			}
			proxy.ServeHTTP(w, r)
		}))
		h.Cleanup(server.Close)
		h.registryHost = server.Listener.Addr().String()
	}
}

func TestRegistry_MissingChartIsMaintainedFromCache(t *testing.T) {
	t.Parallel()
	for _, code := range []int{http.StatusForbidden, http.StatusNotFound} {
		t.Run(http.StatusText(code), func(t *testing.T) {
			t.Parallel()
			var failure atomic.Int64
			h := newFixture(t, withRegistryProxy(func(*http.Request) int { return int(failure.Load()) }))
			h.create(h.addon("tiny", "tiny", "0.1.0"), v1alpha1.PhaseInstalling)
			h.rollout("tiny", 1, 1)
			h.waitPhase("tiny", v1alpha1.PhaseReady)

			failure.Store(int64(code))
			h.must(h.Delete(t.Context(), &corev1.Service{Namespace: h.namespace, Name: "tiny"}))
			h.waitCorrections(1)
			h.waitMessage("tiny", v1alpha1.PhaseReady, "using the cached archive")
			h.waitMessage("tiny", v1alpha1.PhaseReady, "not found")
			h.waitSteady("tiny")
			if events := h.eventsOf("tiny", "Failed"); len(events) > 0 || !h.exists(&corev1.Service{}, "tiny") {
				t.Errorf("the addon was not maintained; Failed events: %v", events)
			}

			// A new addon cannot use the cached archive.
			h.must(h.Create(t.Context(), h.addon("new", "tiny", "0.1.0")))
			h.waitMessage("new", v1alpha1.PhaseFailed, "not found")

			// The warning clears when the registry recovers.
			failure.Store(0)
			h.rollout("tiny", 1, 1) // waitSteady changed the Deployment's generation
			wait.For(h, func() error {
				return wait.Equal("message", h.getAddon("tiny").Status.Message, "1 of 1 components are ready")
			})

			// Without the archive the addon fails, and its objects stay.
			h.stop()
			failure.Store(int64(code))
			h.cacheDir = t.TempDir()
			h.start()
			h.waitMessage("tiny", v1alpha1.PhaseFailed, "not found")
			if !h.exists(&corev1.Service{}, "tiny") {
				t.Error("the Service was deleted")
			}
		})
	}
}

func TestRegistry_PrivateNeedsRegistryConfig(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withRegistryProxy(func(r *http.Request) int {
		if _, password, _ := r.BasicAuth(); password != canary {
			return http.StatusUnauthorized
		}
		return 0
	}))
	h.create(h.addon("tiny", "tiny", "0.1.0"), v1alpha1.PhaseFailed)
	h.stop()
	h.registryConfig = filepath.Join(t.TempDir(), "config.json")
	auth := base64.StdEncoding.EncodeToString([]byte("admin:" + canary))
	h.must(os.WriteFile(h.registryConfig, fmt.Appendf(nil, `{"auths":{%q:{"auth":%q}}}`, h.registryHost, auth), 0o600))
	h.start()
	h.waitPhase("tiny", v1alpha1.PhaseInstalling)
}
