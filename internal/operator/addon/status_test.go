package addon

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/redaction"
	"zaentrum.io/zae/internal/test/fields"
)

func TestSummarizeSecrets_KeepsNewest(t *testing.T) {
	t.Parallel()
	var list []unstructured.Unstructured
	for i := range 100 {
		keys := map[string]any{}
		for k := range 20 {
			keys[fmt.Sprintf("k%02d", k)] = "eA=="
		}
		u := unstructured.Unstructured{Object: map[string]any{"data": keys}}
		u.SetName(fmt.Sprintf("zaentrum-addon-example-values-%03d", i))
		u.SetCreationTimestamp(metav1.NewTime(time.Unix(int64(i), 0)))
		list = append(list, u)
	}
	got := summarizeSecrets(list, "example")
	keys := 0
	for _, s := range got {
		keys += len(s.Keys)
	}
	if len(got) != 32 || got[0].Name != "zaentrum-addon-example-values-068" || got[31].Name != "zaentrum-addon-example-values-099" || keys != 256 || len(got[31].Keys) != 20 {
		t.Errorf("%d Secrets from %s with %d keys", len(got), got[0].Name, keys)
	}
}

// Redaction edits the computed status in place, which must not affect the status that it is compared with.
func TestComputeStatus_SharesNoMemory(t *testing.T) {
	t.Parallel()
	a := &v1alpha1.ZaentrumAddon{}
	fields.Fill(reflect.ValueOf(&a.Status).Elem(), "c4n4ry-value")
	before := a.DeepCopy()
	known := &redaction.Secrets{}
	known.Add("c4n4ry-value")
	for _, o := range []*outcome{{waiting: "waiting"}, {phase: v1alpha1.PhaseReady, plan: a.Status.Plan}} {
		status := computeStatus(a, o, a.Status.ValuesSecrets, metav1.Now())
		known.RedactStatus(&status)
		if !reflect.DeepEqual(a, before) {
			t.Errorf("outcome %+v modified the addon", o)
		}
	}
}
