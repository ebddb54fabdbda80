package apply_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/wait"
)

// startCache starts an informer cache configured like the operator's.
func startCache(t *testing.T, b *fixture, config *rest.Config) cache.Cache {
	t.Helper()
	has, err := labels.NewRequirement(v1alpha1.LabelAddon, selection.Exists, nil)
	if err != nil {
		t.Fatal(err)
	}
	c, err := cache.New(config, cache.Options{
		DefaultNamespaces:    map[string]cache.Config{b.owner.Namespace: {}},
		DefaultLabelSelector: labels.NewSelector().Add(*has),
		DefaultTransform:     apply.Pack(v1alpha1.ReservedPrefix, v1alpha1.LabelAddon),
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	var done sync.WaitGroup
	done.Go(func() {
		if err := c.Start(ctx); err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(func() {
		cancel()
		done.Wait()
	})
	for _, k := range kinds {
		u := &unstructured.Unstructured{}
		u.SetGroupVersionKind(k)
		if _, err := c.GetInformer(b.ctx, u); err != nil {
			t.Fatal(err)
		}
	}
	if !c.WaitForCacheSync(b.ctx) {
		t.Fatal("no sync")
	}
	return c
}

func TestApply_NoRequestsWhenIdle(t *testing.T) {
	b := newFixture(t)
	b.cluster.Cache = startCache(t, b, clustertest.Config(t))
	b.mustApply(example)
	// The first rounds may read uncached objects from the API server, but must not write.
	wait.For(t, func() error {
		b.requests.reset()
		b.mustApply(example)
		if w := b.requests.writes(); len(w) > 0 {
			t.Fatalf("a lagging cache makes writes: %q", w)
		}
		return wait.Equal("requests", b.requests.all(), "[]")
	})
	for name, c := range map[string]func(){
		"in a running process": func() {},
		"after a restart": func() {
			fresh := b.newCluster(b.cluster.Client)
			fresh.Cache = b.cluster.Cache
			b.cluster = fresh
		},
	} {
		t.Run(name, func(t *testing.T) {
			c()
			b.requests.reset()
			r := b.mustApply(example)
			b.prune(example)
			if got := b.requests.all(); len(got) > 0 {
				t.Errorf("sent %q", got)
			}
			if d := cmp.Diff(everything, names(r.Unchanged)); d != "" {
				t.Error(d)
			}
		})
	}
}

// frozenCache keeps returning the first result of each list.
type frozenCache struct {
	apply.Lister
	mu    sync.Mutex
	lists map[string]*unstructured.UnstructuredList
}

func (f *frozenCache) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	u := list.(*unstructured.UnstructuredList)
	if old, ok := f.lists[u.GetKind()]; ok {
		old.DeepCopyInto(u)
		return nil
	}
	if err := f.Lister.List(ctx, list, opts...); err != nil {
		return err
	}
	f.lists[u.GetKind()] = u.DeepCopy()
	return nil
}

func TestApply_StaleCacheCausesNoSecondWrite(t *testing.T) {
	b := newFixture(t)
	live := b.cluster.Cache
	freeze := func() {
		b.cluster.Cache = &frozenCache{Lister: live, lists: map[string]*unstructured.UnstructuredList{}}
	}
	noWrite := func(t *testing.T, text string) {
		t.Helper()
		b.requests.reset()
		b.mustApply(text)
		if w := b.requests.writes(); len(w) > 0 {
			t.Errorf("wrote %q", w)
		}
	}
	newer := strings.NewReplacer("example:1", "example:2", "postgres://c4n4ry", "new").Replace(example)

	t.Run("of what was created", func(t *testing.T) {
		freeze()
		b.observe(nil)
		b.mustApply(example)
		noWrite(t, example)
	})
	t.Run("of what was changed", func(t *testing.T) {
		freeze()
		b.observe(nil)
		b.mustApply(newer)
		noWrite(t, newer)
		// Our recorded write must not hide a later edit.
		b.cluster.Cache = live
		b.patch(b.get("v1", "ConfigMap", "config"), `{"data":{"a":"theirs"}}`)
		if got := names(b.mustApply(newer).Applied); fmt.Sprint(got) != "[ConfigMap/config]" {
			t.Errorf("applied %v", got)
		}
	})
	t.Run("of what was pruned", func(t *testing.T) {
		freeze()
		b.observe(nil)
		docs := strings.Split(newer, "---\n")
		kept := strings.Join(docs[1:3], "---\n")
		if got := b.prune(kept); len(got) != 5 {
			t.Errorf("pruned %v", got)
		}
		b.requests.reset()
		if got := b.prune(kept); len(got) > 0 || len(b.requests.all()) > 0 {
			t.Errorf("pruned %v again: %q", got, b.requests.all())
		}
		b.patch(b.get("v1", "PersistentVolumeClaim", "data"), `{"metadata":{"finalizers":null}}`)
		b.mustApply(newer) // recreates the pruned objects
		b.get("v1", "Service", "example")
		b.cluster.Cache = live
		noWrite(t, newer)
	})
}
