package portal_test

import (
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/tier"
)

// This test needs its own API server, so it covers the missing, installed and removed CRD in one run.
func TestAvailability_FollowsCRD(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	needServer(t)
	env, config, err := clustertest.Start(nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := env.Stop(); err != nil {
			t.Error(err)
		}
	})
	scheme, err := portal.Scheme()
	if err != nil {
		t.Fatal(err)
	}
	c, err := client.NewWithWatch(config, client.Options{Scheme: scheme})
	if err != nil {
		t.Fatal(err)
	}
	p := newPrimary(t, exampleManifest)
	b := &fixture{t: t, namespace: "default", cluster: c, transport: &testTransport{}}
	b.start(func(o *portal.Options) { o.Client, o.Namespace = c, b.namespace }, resolving(map[string]*primary{"example": p}))
	b.run()

	available := func() apitype.Availability {
		var out apitype.Availability
		b.expect(http.MethodGet, apitype.PathAddonCharts, nil, http.StatusOK, &out)
		return out
	}
	if out := available(); out.Available || !strings.Contains(out.Note, "ZaentrumAddon CRD (zaentrum.io/v1alpha1) is not installed") {
		t.Errorf("%+v", out)
	}
	body := `{"chart":"` + exampleRef + `:1.2.0","secretValues":{"a":"` + canary + `"}}`
	if p := b.expectProblem(b.do(http.MethodPost, apitype.PathAddonCharts, body), http.StatusServiceUnavailable, "unavailable"); !strings.Contains(p.Note, "ZaentrumAddon CRD (zaentrum.io/v1alpha1) is not installed") {
		t.Errorf("note %q", p.Note)
	}
	var secrets corev1.SecretList
	b.must(c.List(t.Context(), &secrets, client.InNamespace(b.namespace)))
	if len(secrets.Items) != 0 {
		t.Errorf("%d Secrets", len(secrets.Items))
	}

	crds, err := envtest.InstallCRDs(config, envtest.CRDInstallOptions{Paths: []string{filepath.Join("..", "..", "deploy", "crds")}})
	b.must(err)
	b.eventually("it recovers by itself", func() error {
		if out := available(); !out.Available {
			return fmt.Errorf("%+v", out)
		}
		return nil
	})
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus("example", running)
	b.eventually("it is registered", func() error { // the watch backs off while the CRD is missing
		var got apitype.AddonChart
		b.expect(http.MethodGet, chartPath("example"), nil, http.StatusOK, &got)
		if !got.Registered {
			return fmt.Errorf("%+v", got)
		}
		return nil
	})

	b.must(envtest.UninstallCRDs(config, envtest.CRDInstallOptions{CRDs: crds}))
	b.eventually("it is unavailable again", func() error {
		r := b.do(http.MethodGet, chartPath("example"), nil)
		if r.status != http.StatusServiceUnavailable {
			return fmt.Errorf("got %s", r)
		}
		return nil
	})
	b.eventually("an addon without a resource is unregistered", func() error {
		if addon, err := b.db.Addon(t.Context(), "example"); addon != nil || err != nil {
			return fmt.Errorf("%+v, %w", addon, err)
		}
		return nil
	})
}
