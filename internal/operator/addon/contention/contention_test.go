package contention

import (
	"strconv"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// deployment returns a version of one object. All versions were applied in the same second.
func deployment(version int, annotations map[string]any) manifest.Set {
	return manifest.Set{{Tree: map[string]any{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": map[string]any{
		"name": "web", "uid": "1", "resourceVersion": strconv.Itoa(version), "annotations": annotations,
		"managedFields": []any{map[string]any{"manager": v1alpha1.FieldManager, "operation": "Apply", "time": "2026-01-01T00:00:00Z"}},
	}}}}
}

func TestCheck_CountsOnlyLossesAfterItsOwnApply(t *testing.T) {
	var d Detector
	now := time.Now()
	for round := 1; round <= repeatLimit; round++ {
		applied := 10 * round
		d.Record(deployment(applied, map[string]any{v1alpha1.AnnotationApplied: "digest"}))
		if err := d.Check(deployment(applied-1, nil), 1, now); err != nil {
			t.Fatalf("round %d: a stale read caused %v", round, err)
		}
		if err := d.Check(deployment(applied+1, nil), 1, now); (err != nil) != (round == repeatLimit) {
			t.Fatalf("loss %d of %d: got %v", round, repeatLimit, err)
		}
	}
}
