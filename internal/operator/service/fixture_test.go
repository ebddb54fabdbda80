package service_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	chartregistry "zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/operator/service"
	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/s3test"
	"zaentrum.io/zae/internal/test/upstreamtest"
	"zaentrum.io/zae/internal/test/wait"
)

// cluster is the state that a top-level test shares with its subtests.
type cluster struct {
	options               service.Options
	catalogFile, registry string
	metrics               *prometheus.Registry
	stop                  func()
	s3                    *s3test.Server // at http://s3.test
	secrets               sync.Map       // passwords that must not appear in any output
	hosts                 sync.Map       // the loopback address of each host name that resolves
	denied                sync.Map       // "METHOD PATH" of requests that receive a fake 403
}

// fixture is one namespace. Its methods refer to objects as KIND/NAME.
type fixture struct {
	testing.TB
	*cluster
	namespace string
}

// newCluster prepares a controller and the fake operators. When the test ends, it checks that the controller wrote to
// no foreign object and revealed no credential.
func newCluster(tb testing.TB) *fixture {
	setupServer(tb)
	f := (&cluster{stop: func() {}}).in(tb)
	f.catalogFile, f.registry = upstreamtest.StandIns(tb)
	catalog, err := capability.LoadCatalog(f.catalogFile)
	f.must(err)
	log, err := os.Create(filepath.Join(tb.TempDir(), "log"))
	f.must(err)
	f.options = service.Options{
		MetricsAddr: "0", ProbeAddr: "0", SkipNameValidation: true, Log: telemetry.NewLog(log, false),
		Capabilities: capability.Options{Catalog: catalog, Fetcher: f.fetcher(f.registry), RetryInterval: 200 * time.Millisecond},
		Dial:         f.fakeDial,
	}
	upstreamtest.FakeRollouts(tb, clustertest.Config(tb))
	f.fakeOperators()
	f.s3 = s3test.Start(tb, tb.TempDir())
	f.hosts.Store("s3.test", f.s3.Listener.Addr().String())
	f.secrets.Store(canary, true)
	audit := f.audit()
	tb.Cleanup(func() {
		defer func() {
			f.stop()
			logged, err := os.ReadFile(log.Name())
			f.must(errors.Join(err, log.Close()))
			requests, bodies := audit()
			f.checkOutput(requests, append(bodies, logged...))
			if tb.Failed() {
				tb.Logf("end of the controller's log:\n%s", logged[max(0, len(logged)-4000):])
			}
		}()
		f.deleteEverything()
	})
	return f
}

func startCluster(t *testing.T) *fixture {
	f := newCluster(t)
	f.start(nil)
	return f
}

func (f *fixture) checkOutput(requests []request, output []byte) {
	if !slices.ContainsFunc(requests, request.isWrite) {
		f.Error("the audit log recorded no writes")
	}
	for _, r := range requests {
		if r.isWrite() && (strings.HasPrefix(r.ObjectRef.Name, foreign) || strings.Contains(r.ObjectRef.Name, ".v1."+foreign)) {
			f.Errorf("write to a foreign object: %+v", r)
		}
	}
	for secret := range f.secrets.Range {
		if bytes.Contains(output, []byte(secret.(string))) {
			f.Errorf("the log, a status or an event contains the credential %s", secret)
		}
	}
}

func (f *fixture) fetcher(registry string) *chartregistry.Fetcher {
	fetcher, err := chartregistry.NewFetcher(chartregistry.FetcherOptions{CacheDir: f.TempDir(), AllowLoopback: []string{registry}})
	f.must(err)
	f.Cleanup(func() { _ = fetcher.Close() })
	return fetcher
}

func (c *cluster) in(tb testing.TB) *fixture {
	return &fixture{tb, c, clustertest.Namespace(tb, server.admin)}
}

// parallel runs each test in a namespace of its own.
func (f *fixture) parallel(tests map[string]func(*fixture)) {
	for name, test := range tests {
		f.TB.(*testing.T).Run(name, func(t *testing.T) {
			t.Parallel()
			test(f.in(t))
		})
	}
}

// start replaces the running controller with a new one. wrap may be nil.
func (f *fixture) start(wrap func(http.RoundTripper) http.RoundTripper) {
	f.stop()
	f.metrics = prometheus.NewRegistry()
	o := f.options
	o.Config, o.Metrics = rest.CopyConfig(server.user.Config()), f.metrics
	o.Config.Wrap(f.fakeDenials)
	o.Config.Wrap(wrap)
	f.stop = f.background(func(ctx context.Context) error { return service.Run(ctx, o) })
}

func (f *fixture) background(run func(context.Context) error) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() {
		if err := run(ctx); ctx.Err() == nil {
			f.Errorf("the controller exited: %v", err)
		}
	})
	return func() {
		cancel()
		running.Wait()
	}
}

// deleteEverything deletes all services and upstream resources, and waits for the operators to be uninstalled.
func (f *fixture) deleteEverything() {
	for _, kinds := range []string{"chatui gateway postgres clickhouse redis meilisearch", upstreamKinds} {
		for kind := range strings.FieldsSeq(kinds) {
			for _, u := range f.list(kind) {
				if v1alpha1.DeletionKeepsData(&u) { // a kept release would not be deleted below
					unmark := f.mergePatch(`metadata: {annotations: {zaentrum.io/keep-data: "false"}}`)
					f.must(client.IgnoreNotFound(server.admin.Patch(context.Background(), &u, unmark)))
				}
				f.must(client.IgnoreNotFound(server.admin.Delete(context.Background(), &u)))
			}
		}
		for kind := range strings.FieldsSeq(kinds) {
			wait.For(f, func() error { return wait.Equal("remaining "+kind, len(f.list(kind)), 0) })
		}
	}
	wait.For(f, func() error { return wait.Equal("operator releases", f.releases(), "[]") })
}

// releases returns the operators' Helm records as NAME:STATUS, and fails if one lacks the ownership marks.
func (f *fixture) releases() (names []string) {
	for _, u := range f.list("Secret", client.MatchingLabels{"owner": "helm"}) {
		if strings.HasPrefix(u.GetNamespace(), "test-") {
			continue
		}
		if !helmrelease.DefaultMarks().Owns(&u) {
			f.Fatalf("release record %s is not marked", u.GetName())
		}
		names = append(names, u.GetLabels()["name"]+":"+u.GetLabels()["status"])
	}
	return names
}

func (f *fixture) must(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

func (f *fixture) equal(what string, want, got any) {
	f.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		f.Errorf("%s = %v, want %v", what, got, want)
	}
}
