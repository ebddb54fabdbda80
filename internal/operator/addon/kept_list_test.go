package addon

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// withKeptClaims returns a cluster in which the addon notes has left PVCs.
func withKeptClaims(claims int) *fake.ClientBuilder {
	builder := fake.NewClientBuilder().WithScheme(operator.Scheme())
	builder.WithIndex(&corev1.Secret{}, resources.IndexAddon, func(client.Object) []string { return nil })
	for i := range claims {
		builder.WithObjects(&corev1.PersistentVolumeClaim{
			Namespace:   "zaentrum",
			Name:        "data-" + string(rune('a'+i)),
			Labels:      map[string]string{v1alpha1.LabelAddon: "notes", v1alpha1.LabelManagedBy: v1alpha1.ManagedBy},
			Annotations: map[string]string{v1alpha1.AnnotationOwner: v1alpha1.OwnerKept},
		})
	}
	return builder
}

func TestListKept_NamesTheChart(t *testing.T) {
	const record = `{"formatVersion":1,"updatedAt":"2026-01-02T03:04:05Z","revision":{"chartName":"memos","version":"1.2.0","valuesLeftOut":true}}`
	cluster := withKeptClaims(1).WithObjects(&corev1.ConfigMap{
		Namespace: "zaentrum", Name: v1alpha1.RecordName("notes"),
		Data: map[string]string{"record.json": record},
	}).Build()
	r := &reconciler{planner: &planner{live: cluster, client: cluster}}

	status, err := r.listKept(t.Context(), "zaentrum")
	if err != nil {
		t.Fatal(err)
	}
	if len(status.Kept) != 1 || status.Kept[0].ChartName != "memos" {
		t.Errorf("listed %+v, want one object of the chart memos", status.Kept)
	}
}

// keptName returns the PVCs and the record that a removed addon left.
func keptName(name, chart string) []client.Object {
	labels := map[string]string{v1alpha1.LabelAddon: name, v1alpha1.LabelManagedBy: v1alpha1.ManagedBy}
	record := `{"formatVersion":1,"updatedAt":"2026-01-02T03:04:05Z","addonUID":"1","services":["postgres/db"],"revision":{"chartName":"` + chart + `","version":"1.2.0","valuesLeftOut":true}}`
	objects := []client.Object{&corev1.ConfigMap{
		Namespace: "zaentrum", Name: v1alpha1.RecordName(name), Labels: labels,
		Data: map[string]string{"record.json": record},
	}}
	for _, suffix := range []string{"-a", "-b"} {
		objects = append(objects, &corev1.PersistentVolumeClaim{
			Namespace:   "zaentrum",
			Name:        name + suffix,
			Labels:      labels,
			Annotations: map[string]string{v1alpha1.AnnotationOwner: v1alpha1.OwnerKept},
		})
	}
	return objects
}

func TestListKept_SendsTheSameRequestsForAnyNumberOfNames(t *testing.T) {
	requestsFor := func(names int) (requests int) {
		builder := withKeptClaims(0)
		for i := range names {
			builder.WithObjects(keptName(fmt.Sprint("notes", i), "memos")...)
		}
		cache := builder.Build()
		live := interceptor.NewClient(cache, interceptor.Funcs{
			Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
				requests++
				return c.Get(ctx, key, into, opts...)
			},
			List: func(ctx context.Context, c client.WithWatch, into client.ObjectList, opts ...client.ListOption) error {
				requests++
				return c.List(ctx, into, opts...)
			},
		})
		r := &reconciler{planner: &planner{live: live, client: cache}}

		status, err := r.listKept(t.Context(), "zaentrum")
		if err != nil {
			t.Fatal(err)
		}
		if len(status.Kept) != 2*names || status.Kept[0].ChartName != "memos" {
			t.Errorf("listed %+v, want %d objects of the chart memos", status.Kept, 2*names)
		}
		return requests
	}
	if one, many := requestsFor(1), requestsFor(20); many != one {
		t.Errorf("sent %d requests for one name, and %d for 20", one, many)
	}
}

func TestListKept_IgnoresAnOutdatedCache(t *testing.T) {
	current := keptName("notes", "memos")
	current[0].SetResourceVersion("2")
	live := withKeptClaims(0).WithObjects(current...).Build()
	for name, cached := range map[string][]client.Object{"an older record": keptName("notes", "older"), "no record": nil} {
		cache := withKeptClaims(0).WithObjects(cached...).Build()
		r := &reconciler{planner: &planner{live: live, client: cache}}

		status, err := r.listKept(t.Context(), "zaentrum")
		if err != nil {
			t.Fatal(err)
		}
		if len(status.Kept) != 2 || status.Kept[0].ChartName != "memos" {
			t.Errorf("with %s in the cache: listed %+v, want two objects of the chart memos", name, status.Kept)
		}
	}
}
