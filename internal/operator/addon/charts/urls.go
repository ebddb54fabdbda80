package charts

import (
	"context"
	"encoding/base64"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// URLs holds one addon's chart URLs that have a query. A query may be a credential, so the status holds an identifier in
// its place (v1alpha1.HideQuery). A Secret maps the identifiers to the full URLs, so that an earlier revision can still be
// fetched.
type URLs struct {
	cached map[string]string // nil until the Secret is read
}

// chartURLSecret returns the empty Secret. It has no addon label, because it is not a values Secret.
func chartURLSecret(a *v1alpha1.ZaentrumAddon) *unstructured.Unstructured {
	u := resources.New(resources.SecretKind)
	u.SetNamespace(a.Namespace)
	u.SetName(v1alpha1.ValuesObjectPrefix(a.Name) + "urls-" + resources.KeyedDigest(string(a.UID), ""))
	return u
}

// readChartURLs returns the stored URLs by identifier. It ignores an entry that was edited.
func readChartURLs(ctx context.Context, live client.Reader, a *v1alpha1.ZaentrumAddon) (map[string]string, error) {
	u := chartURLSecret(a)
	if err := live.Get(ctx, client.ObjectKeyFromObject(u), u); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	urls := map[string]string{}
	data, _, _ := unstructured.NestedMap(u.Object, "data")
	for id := range data {
		if ref, _ := resources.DataValue(u, id); queryID(ref) == id {
			urls[id] = ref
		}
	}
	return urls, nil
}

// queryID identifies a URL with a query, hidden or not. It returns "" for other references.
func queryID(ref string) string { return v1alpha1.HiddenQueryID(v1alpha1.HideQuery(ref)) }

// get is readChartURLs, cached so that an idle addon causes no requests.
func (s *URLs) get(ctx context.Context, live client.Reader, a *v1alpha1.ZaentrumAddon) (_ map[string]string, err error) {
	if s.cached == nil {
		s.cached, err = readChartURLs(ctx, live, a)
	}
	return s.cached, err
}

// Restore restores a hidden query.
func (s *URLs) Restore(ctx context.Context, live client.Reader, a *v1alpha1.ZaentrumAddon, src v1alpha1.ChartSource) (v1alpha1.ChartSource, error) {
	id := v1alpha1.HiddenQueryID(src.Ref)
	if id == "" {
		return src, nil
	}
	urls, err := s.get(ctx, live, a)
	if err != nil {
		return src, err
	}
	if urls[id] == "" {
		return src, fault.New(fault.Chart, "chart %s: the URL's query is not stored for this addon", DisplayRef(src)).
			WithHint("set the full URL again, with its original query")
	}
	src.Ref = urls[id]
	return src, nil
}

// Write makes the Secret hold exactly those of refs that have a query.
func (s *URLs) Write(ctx context.Context, c client.Client, live client.Reader, a *v1alpha1.ZaentrumAddon, refs []string) error {
	refs = slices.DeleteFunc(refs, func(ref string) bool { return queryID(ref) == "" })
	if len(refs) == 0 && len(s.cached) == 0 {
		return nil
	}
	stored, err := s.get(ctx, live, a)
	if err != nil {
		return err
	}
	desired := map[string]string{}
	for _, ref := range refs {
		id := queryID(ref)
		if v1alpha1.HiddenQueryID(ref) != "" {
			ref = stored[id]
		}
		if ref != "" {
			desired[id] = ref
		}
	}
	if maps.Equal(desired, stored) {
		return nil
	}
	if err := writeChartURLs(ctx, c, a, desired); err != nil {
		return err
	}
	s.cached = desired
	return nil
}

// writeChartURLs replaces the stored URLs, and deletes the Secret if there are none.
func writeChartURLs(ctx context.Context, c client.Client, a *v1alpha1.ZaentrumAddon, urls map[string]string) error {
	u := chartURLSecret(a)
	if len(urls) == 0 {
		return client.IgnoreNotFound(c.Delete(ctx, u))
	}
	data := map[string]any{}
	for id, ref := range urls {
		data[id] = base64.StdEncoding.EncodeToString([]byte(ref))
	}
	u.SetOwnerReferences([]metav1.OwnerReference{resources.OwnerReference(a)})
	u.Object["data"] = data
	return c.Apply(ctx, client.ApplyConfigurationFromUnstructured(u), client.FieldOwner(v1alpha1.FieldManager), client.ForceOwnership)
}
