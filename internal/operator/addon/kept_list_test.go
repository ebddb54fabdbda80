package addon

import (
	"context"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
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
		builder.WithObjects(&corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
			Namespace:   "zaentrum",
			Name:        "data-" + string(rune('a'+i)),
			Labels:      map[string]string{v1alpha1.LabelAddon: "notes", v1alpha1.LabelManagedBy: v1alpha1.ManagedBy},
			Annotations: map[string]string{v1alpha1.AnnotationOwner: v1alpha1.OwnerKept},
		}})
	}
	return builder
}

func TestListKept_NamesTheChart(t *testing.T) {
	const record = `{"formatVersion":1,"updatedAt":"2026-01-02T03:04:05Z","revision":{"chartName":"memos","version":"1.2.0","valuesLeftOut":true}}`
	cluster := withKeptClaims(1).WithObjects(&corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Namespace: "zaentrum", Name: v1alpha1.RecordName("notes")},
		Data:       map[string]string{"record.json": record},
	}).Build()
	r := &reconciler{planner: &planner{environment: environment{live: cluster}, client: cluster}}

	status, err := r.listKept(t.Context(), "zaentrum")
	if err != nil {
		t.Fatal(err)
	}
	if len(status.Kept) != 1 || status.Kept[0].ChartName != "memos" {
		t.Errorf("listed %+v, want one object of the chart memos", status.Kept)
	}
}

func TestListKept_ReadsEachAddonOnce(t *testing.T) {
	const claims = 5
	builder := withKeptClaims(claims)
	reads := 0
	builder.WithInterceptorFuncs(interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
			if _, isAddon := into.(*v1alpha1.ZaentrumAddon); isAddon {
				reads++
			}
			return c.Get(ctx, key, into, opts...)
		},
	})
	cluster := builder.Build()
	r := &reconciler{planner: &planner{environment: environment{live: cluster}, client: cluster}}

	status, err := r.listKept(t.Context(), "zaentrum")
	if err != nil {
		t.Fatal(err)
	}
	if len(status.Kept) != claims || reads != 1 {
		t.Errorf("listed %d objects with %d reads of their addon, want %d with one read", len(status.Kept), reads, claims)
	}
}
