package apply_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// cached returns the owner's cached objects and fails if writes are pending.
func (b *fixture) cached() manifest.Set {
	b.t.Helper()
	b.observe(b.decorate(example)) // marks our writes as seen
	owned, ok, err := b.cluster.Cached(b.ctx, b.owner)
	if err != nil || !ok {
		b.t.Fatalf("ok %v, error %v", ok, err)
	}
	return owned
}

// matches compares earlier hashes with the current objects, in both modes.
func (b *fixture) matches(p apply.Fingerprint) (same, exact bool) {
	b.t.Helper()
	owned := b.cached()
	exact = maps.Clone(p).Matches(b.cluster, owned, true)
	same = maps.Clone(p).Matches(b.cluster, owned, false)
	if !same && exact {
		b.t.Error("matches exactly but not loosely")
	}
	return same, exact
}

func TestCached_ReturnsOwnedObjects(t *testing.T) {
	b := newFixture(t)
	b.mustApply(example)
	if _, ok, err := b.cluster.Cached(b.ctx, b.owner); ok || err != nil {
		t.Errorf("ok with pending writes: %v, %v", ok, err)
	}
	b.create(`{apiVersion: v1, kind: ConfigMap, metadata: {name: theirs, labels: {zaentrum.io/addon: example}}}`)
	b.create(`{apiVersion: v1, kind: Secret, metadata: {name: zaentrum-addon-example-values, labels: {zaentrum.io/addon: example}}}`)
	if d := cmp.Diff(everything, names(b.cached().IDs())); d != "" {
		t.Error(d)
	}
}

func TestFingerprint_IgnoresForeignFields(t *testing.T) {
	b := newFixture(t)
	b.mustApply(example)
	p := b.cluster.Fingerprint(b.cached())
	if same, exact := b.matches(p); !same || !exact {
		t.Fatalf("same %v, exact %v for untouched objects", same, exact)
	}

	b.patch(b.get("apps/v1", "Deployment", "example"), `{"metadata":{"annotations":{"theirs":"1"}},"spec":{"revisionHistoryLimit":3}}`)
	b.patch(b.get("v1", "ConfigMap", "config"), `{"data":{"theirs":"1"}}`)
	d := b.get("apps/v1", "Deployment", "example")
	d.Object["status"] = map[string]any{"observedGeneration": int64(1), "replicas": int64(2)}
	if err := b.other.Status().Update(b.ctx, d); err != nil {
		t.Fatal(err)
	}
	if same, exact := b.matches(p); !same || exact {
		t.Errorf("same %v, exact %v after foreign fields changed", same, exact)
	}

	// One object added or removed.
	owned := b.cached()
	if p.Matches(b.cluster, owned[1:], false) || b.cluster.Fingerprint(owned[1:]).Matches(b.cluster, owned, false) {
		t.Error("a missing object not detected")
	}
}

func TestFingerprint_DetectsHandEdits(t *testing.T) {
	edits := maps.Clone(handEdits)
	for name, patch := range map[string]string{
		"the owner":   `{"metadata":{"ownerReferences":null}}`,
		"a prune key": `{"metadata":{"labels":{"app.kubernetes.io/managed-by":"Helm"}}}`,
		"terminating": `{"metadata":{"finalizers":["example.org/stays"]}}`,
	} {
		e := edits["a changed value"]
		e.patch = patch
		edits[name] = e
	}
	for _, name := range slices.Sorted(maps.Keys(edits)) {
		t.Run(name, func(t *testing.T) {
			b := newFixture(t)
			b.mustApply(example)
			p := b.cluster.Fingerprint(b.cached())
			tc := edits[name]
			u := b.get(tc.apiVersion, tc.kind, tc.name)
			b.patch(u, tc.patch)
			if name == "terminating" {
				if err := b.other.Delete(b.ctx, u); err != nil {
					t.Fatal(err)
				}
			}
			if same, _ := b.matches(p); same {
				t.Error("not detected")
			}
		})
	}
}
