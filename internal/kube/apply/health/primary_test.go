package health_test

import (
	"fmt"
	"testing"

	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/manifest"
)

func TestCheckPrimary(t *testing.T) {
	const objects = `apiVersion: v1
kind: Service
metadata: {name: notes}
spec: {selector: {app: notes}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notes}
spec: {replicas: %d, template: {metadata: {labels: {app: %s, tier: web}}}}`
	for _, tc := range []struct {
		replicas int
		app      string
		want     health.State
	}{{1, "notes", health.Ready}, {1, "board", health.Degraded}, {0, "notes", health.Ready}, {0, "board", health.Ready}} {
		documents, err := manifest.Decode(fmt.Appendf(nil, objects, tc.replicas, tc.app))
		if err != nil {
			t.Fatal(err)
		}
		var live manifest.Set
		for _, document := range documents {
			live = append(live, manifest.Object{Tree: document.(map[string]any)})
		}
		var status health.Status
		status.CheckPrimary(live, "notes")
		if status.State != tc.want {
			t.Errorf("%+v: got %+v", tc, status)
		}
	}
}
