package capability

import (
	"encoding/json"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/clientcmd"

	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/upstreamtest"
)

func TestStandInCharts_InstallAndUninstall(t *testing.T) {
	t.Parallel()
	f := connect(t, clustertest.Config(t))
	file, host := upstreamtest.StandIns(t)
	catalog, err := LoadCatalog(file)
	f.check(err)
	f.allowRegistry(host)
	f.opts.Catalog, f.d = catalog, &Descriptor{ID: "stand-ins"}
	f.start()
	for _, d := range catalog.Capabilities {
		upstreamtest.FakeRollouts(t, f.config, d.Release.Namespace)
	}
	f.until(func() (bool, any) {
		var pending []Status
		for _, d := range catalog.Capabilities {
			s, err := f.m.Ensure(t.Context(), d.ID)
			f.check(err)
			if !s.Ready || s.Controller == nil {
				pending = append(pending, s)
			}
		}
		return len(pending) == 0, pending
	})
	for _, entry := range catalog.Workloads {
		w := Workload{Chart: entry.ID, Release: types.NamespacedName{Namespace: CertManager, Name: entry.ID}}
		f.ensureWorkload(w, ReasonReady)
		f.removeWorkload(w)
	}
	for _, d := range catalog.Capabilities {
		f.until(func() (bool, any) {
			result, err := f.m.Release(t.Context(), d.ID)
			return result.Done, err
		})
	}
	for _, d := range catalog.Capabilities {
		f.expect(&d, Absent)
	}
}

// ZAE_REAL_CHARTS is a directory of unpacked charts named by capability ID, which must include cert-manager.
// ZAE_TESTBED_KUBECONFIG points to a running testbed, because hook Jobs and webhook endpoints need pods.
func TestRealCharts(t *testing.T) {
	tier.Slow(t)
	dir, kubeconfig := os.Getenv("ZAE_REAL_CHARTS"), os.Getenv("ZAE_TESTBED_KUBECONFIG")
	if dir == "" || kubeconfig == "" {
		t.Skip("set ZAE_REAL_CHARTS and ZAE_TESTBED_KUBECONFIG")
	}
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	if server, err := url.Parse(config.Host); err != nil || !net.ParseIP(server.Hostname()).IsLoopback() {
		t.Fatalf("%s is not a local testbed", config.Host)
	}
	f := connect(t, config)
	entries, err := os.ReadDir(dir)
	f.check(err)
	f.opts.Catalog = &Catalog{}
	for _, entry := range entries {
		d := builtin(t, entry.Name())
		ref, version := f.registry.Push(filepath.Join(dir, d.ID))
		d.Chart = Chart{Ref: ref, Name: d.Chart.Name, Version: version}
		f.opts.Catalog.Capabilities = append(f.opts.Catalog.Capabilities, *d)
	}
	for _, d := range f.opts.Catalog.Capabilities {
		f.stop()
		f.d, f.events = &d, nil
		f.cycleRealChart("without CRDs")

		// The user installs the chart elsewhere, and leaves its CRDs behind.
		for _, name := range d.CRDs {
			f.patch(crdMetadata(name), `{"metadata":{"annotations":{"meta.helm.sh/release-name":"theirs","meta.helm.sh/release-namespace":"default"}}}`)
		}
		args := []string{"install", "theirs", filepath.Join(dir, d.ID), "--no-hooks", "--disable-openapi-validation"}
		for key, value := range d.Values {
			encoded, err := json.Marshal(value)
			f.check(err)
			args = append(args, "--set-json", key+"="+string(encoded))
		}
		upstreamtest.Helm(t, config, args...)
		t.Logf("adopted: %q", f.expect(f.d, Adopted).Evidence)
		upstreamtest.Helm(t, config, "uninstall", "theirs")

		f.cycleRealChart("over orphaned CRDs")
		f.expectOnce("CRDsReclaimed")
	}
}

func (f *fixture) cycleRealChart(situation string) {
	f.expect(f.d, Absent)
	f.start()
	f.ensureUntil(func(s Status) bool {
		if s.Reason == ReasonInstallFailed {
			f.Fatal(s.Message)
		}
		if strings.Contains(s.Message, "no CA bundle") {
			f.fakeCAInjection("webhook.cert-manager.io")
		}
		return s.Ready
	})
	s := f.expect(f.d, Owned)
	f.Logf("installed %s: %q", situation, s.Evidence)
	if s.Controller == nil || len(s.Warnings) > 0 {
		f.Errorf("got %+v", s)
	}
	f.expectContains(f.helm("list", "--deployed"), f.d.Chart.Name+"-"+f.d.Chart.Version)
	manifest := f.helm("get", "manifest", f.d.Release.Name)
	if !strings.Contains(manifest, "WebhookConfiguration") || !strings.Contains(manifest, "-leader-elect") || strings.Contains(manifest, "leader-elect=false") {
		f.Errorf("%s: webhooks or leader election are disabled", f.d.ID)
	}
	f.release()
	for _, d := range f.opts.Catalog.Capabilities {
		f.expect(&d, Absent)
	}
	for _, name := range f.d.CRDs {
		if !f.exists(crdMetadata(name)) {
			f.Errorf("CRD %s was not kept", name)
		}
	}
}
