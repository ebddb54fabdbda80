package portal_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
)

// countListCalls counts addon list requests, except the informer's.
func (b *fixture) countListCalls() *atomic.Int64 {
	n := &atomic.Int64{}
	b.transport.intercept(func(r *http.Request) *http.Response {
		asked := r.URL.Query()
		if r.Method == http.MethodGet && strings.HasSuffix(r.URL.Path, "/zaentrumaddons") &&
			!asked.Has("watch") && !asked.Has("limit") && !asked.Has("resourceVersion") {
			n.Add(1)
		}
		return nil
	})
	return n
}

func (b *fixture) listed() []string {
	b.t.Helper()
	var all apitype.Addons
	b.expect(http.MethodGet, apitype.PathAddons, nil, http.StatusOK, &all)
	names := []string{}
	for _, a := range all.Addons {
		names = append(names, a.Name)
	}
	return names
}

// waitForCachedList waits until the list is served from the informer's cache.
func (b *fixture) waitForCachedList() {
	b.t.Helper()
	asked := b.countListCalls()
	b.eventually("the list comes from the watch", func() error {
		before := asked.Load()
		b.listed()
		if asked.Load() != before {
			return fmt.Errorf("the API server was asked")
		}
		return nil
	})
}

func TestList_UsesCache(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createAddon("one", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	if got := b.listed(); !slices.Equal(got, []string{"one"}) { // before the watch starts
		t.Errorf("got %v", got)
	}
	stop := b.run()
	b.waitForCachedList()
	asked := b.countListCalls()
	b.createAddon("two", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus("two", planned)
	b.eventually("the list shows what others did", func() error {
		var all apitype.Addons
		b.expect(http.MethodGet, apitype.PathAddons, nil, http.StatusOK, &all)
		if len(all.Addons) != 2 || all.Addons[1].Phase != v1alpha1.PhasePlanned {
			return fmt.Errorf("got %+v", all.Addons)
		}
		return nil
	})
	if n := asked.Load(); n > 0 {
		t.Errorf("the API server was asked %d times", n)
	}
	stop()
	if got := b.listed(); len(got) != 2 {
		t.Errorf("when nothing is watched any more: %v", got)
	}
}

func TestList_ReadsOwnWrites(t *testing.T) {
	t.Parallel()
	b := newFixture(t, func(o *portal.Options) { o.WriteBurst = 1000 })
	b.run()
	b.waitForCachedList()
	for i := range 20 {
		name := fmt.Sprintf("addon-%d", i)
		b.expect(http.MethodPost, apitype.PathAddonCharts, apitype.CreateRequest{Name: name, Chart: exampleRef, Version: "1.2.0"}, http.StatusAccepted, &apitype.WriteAnswer{})
		if got := b.listed(); !slices.Contains(got, name) {
			t.Fatalf("%s is not in %v", name, got)
		}
		b.expect(http.MethodDelete, chartPath(name), nil, http.StatusOK, &apitype.DeleteAnswer{})
		if got := b.listed(); slices.Contains(got, name) {
			t.Fatalf("%s is still in %v", name, got)
		}
	}
}

// A lagging watch delivers the creation after this replica has already deleted the addon.
func TestList_DeletedAddonDoesNotReappear(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.run()
	b.waitForCachedList()
	made, deleted := make(chan struct{}), make(chan struct{})
	deliverAdded, deliverDeleted := sync.OnceFunc(func() { close(made) }), sync.OnceFunc(func() { close(deleted) })
	defer deliverDeleted()
	defer deliverAdded()
	b.transport.onWatchEvent(func(event string) {
		switch {
		case strings.Contains(event, `"type":"ADDED"`):
			<-made
		case strings.Contains(event, `"type":"DELETED"`):
			<-deleted
		}
	})
	b.expect(http.MethodPost, apitype.PathAddonCharts, apitype.CreateRequest{Name: "example", Chart: exampleRef, Version: "1.2.0"}, http.StatusAccepted, &apitype.WriteAnswer{})
	b.createAddon("other", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.expect(http.MethodDelete, chartPath("example"), nil, http.StatusOK, &apitype.DeleteAnswer{})
	if got := b.listed(); len(got) > 0 {
		t.Errorf("got %v before any watch event", got)
	}
	deliverAdded()
	b.eventually("the watch delivers both creations", func() error {
		if got := b.listed(); !slices.Equal(got, []string{"other"}) {
			if slices.Contains(got, "example") {
				t.Fatalf("got %v", got)
			}
			return fmt.Errorf("got %v", got)
		}
		return nil
	})
}

// The list fails instead of serving a cache that may be stale.
func TestList_FailsDuringClusterOutage(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createAddon("one", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.run()
	b.waitForCachedList()
	b.transport.intercept(func(*http.Request) *http.Response {
		return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError)
	})
	b.transport.closeWatches()
	b.eventually("the list fails", func() error {
		if r := b.do(http.MethodGet, apitype.PathAddons, nil); r.status != http.StatusBadGateway {
			return fmt.Errorf("got %s", r)
		}
		return nil
	})
	b.transport.intercept(nil)
	b.eventually("the list is back", func() error {
		if r := b.do(http.MethodGet, apitype.PathAddons, nil); r.status != http.StatusOK {
			return fmt.Errorf("got %s", r)
		}
		return nil
	})
	b.waitForCachedList()
}
