package addon

import (
	"context"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
)

// A chart URL's query may be a credential, so the status holds an identifier in its place (v1alpha1.HideQuery). A Secret
// maps the identifiers to the full URLs, so that an earlier revision can still be fetched.

const reasonURLNotStored = "ChartURLNotStored"

// chartURLSecret returns the empty Secret. It has no addon label, because it is not a values Secret.
func chartURLSecret(a *v1alpha1.ZaentrumAddon) *unstructured.Unstructured {
	u := object(secretKind)
	u.SetNamespace(a.Namespace)
	u.SetName(v1alpha1.ValuesObjectPrefix(a.Name) + "urls-" + keyedDigest(string(a.UID), ""))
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
		if ref, _ := dataValue(u, id); queryID(ref) == id {
			urls[id] = ref
		}
	}
	return urls, nil
}

// queryID identifies a URL with a query, hidden or not. It returns "" for other references.
func queryID(ref string) string { return v1alpha1.HiddenQueryID(v1alpha1.HideQuery(ref)) }

// chartURLs is readChartURLs, cached so that an idle addon causes no requests.
func (r *reconciler) chartURLs(ctx context.Context, a *v1alpha1.ZaentrumAddon) (_ map[string]string, err error) {
	state := r.state(a)
	if state.chartURLs == nil {
		state.chartURLs, err = readChartURLs(ctx, r.live, a)
	}
	return state.chartURLs, err
}

// chartSource returns the chart to fetch. After a rollback, the spec has a reference from the status.
func (r *reconciler) chartSource(ctx context.Context, a *v1alpha1.ZaentrumAddon) (v1alpha1.ChartSource, error) {
	return withQuery(a.Spec.Chart, func() (map[string]string, error) { return r.chartURLs(ctx, a) })
}

// withQuery restores a hidden query.
func withQuery(src v1alpha1.ChartSource, stored func() (map[string]string, error)) (v1alpha1.ChartSource, error) {
	id := v1alpha1.HiddenQueryID(src.Ref)
	if id == "" {
		return src, nil
	}
	urls, err := stored()
	if err == nil && urls[id] == "" {
		return src, fault.New(fault.Chart, "chart %s: the URL's query is not stored for this addon", displayRef(src)).
			WithHint("set the full URL again, with its original query")
	}
	src.Ref = urls[id]
	return src, err
}

// storeChartURLs moves the queries from status to the Secret, and reports whether that succeeded. If not, a URL that an
// earlier release wrote to the status stays there, because it is the only copy.
func (r *reconciler) storeChartURLs(ctx context.Context, a *v1alpha1.ZaentrumAddon, status *v1alpha1.ZaentrumAddonStatus) bool {
	refs := []string{a.Spec.Chart.Ref}
	for _, c := range slices.Concat(a.Status.Charts(), status.Charts()) { // the write of the new status may fail
		refs = append(refs, c.Ref)
	}
	err := r.writeChartURLs(ctx, a, slices.DeleteFunc(refs, func(ref string) bool { return queryID(ref) == "" }))
	if err != nil {
		r.warnOnce(ctx, a, reasonURLNotStored, fmt.Sprintf("cannot store the chart URL in a Secret, so a rollback cannot restore its query: %s", reasonOf(err)))
	}
	for _, c := range status.Charts() {
		if err == nil || c.Ref == a.Spec.Chart.Ref {
			c.Ref = v1alpha1.HideQuery(c.Ref)
		}
	}
	return err == nil
}

// writeChartURLs makes the Secret hold exactly the URLs of refs.
func (r *reconciler) writeChartURLs(ctx context.Context, a *v1alpha1.ZaentrumAddon, refs []string) error {
	if len(refs) == 0 && len(r.state(a).chartURLs) == 0 {
		return nil
	}
	stored, err := r.chartURLs(ctx, a)
	if err != nil {
		return err
	}
	desired, data := map[string]string{}, map[string]any{}
	for _, ref := range refs {
		id := queryID(ref)
		if v1alpha1.HiddenQueryID(ref) != "" {
			ref = stored[id]
		}
		if ref != "" {
			desired[id], data[id] = ref, base64.StdEncoding.EncodeToString([]byte(ref))
		}
	}
	u := chartURLSecret(a)
	switch {
	case maps.Equal(desired, stored):
	case len(desired) == 0:
		err = client.IgnoreNotFound(r.client.Delete(ctx, u))
	default:
		u.SetOwnerReferences([]metav1.OwnerReference{ownerReference(a)})
		u.Object["data"] = data
		err = r.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(u), client.FieldOwner(v1alpha1.FieldManager), client.ForceOwnership)
	}
	if err == nil {
		r.state(a).chartURLs = desired
	}
	return err
}
