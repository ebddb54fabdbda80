package engine

import (
	"fmt"
	"strings"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// manualFieldWarnings names what kubectl has added to the pod templates. An apply keeps those fields, so no diff has them.
func (e *Engine) manualFieldWarnings(desired, live manifest.Set) (warnings []string) {
	for _, want := range desired {
		if !object.IsDeployment(want) {
			continue
		}
		current, exists := live.Find(want.ID())
		if !exists {
			continue
		}
		paths := e.Cluster.ManualFields(want, current)
		if len(paths) == 0 {
			continue
		}
		for i, path := range paths {
			paths[i] = strings.TrimPrefix(path, "spec.template.")
		}
		warnings = append(warnings, fmt.Sprintf(
			"the pods of %s have fields that were added with kubectl, and that zae keeps: %s; to remove them, use kubectl edit",
			want.ID(), fault.JoinFirst(paths)))
	}
	return warnings
}
