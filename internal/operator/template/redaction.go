package template

import (
	"reflect"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/redact"
)

// safeFields lists the types, and the fields as Type.Field, that a status stores as they are.
var safeFields = sets.New(
	// Constants, times and digests.
	"Phase", "Action", "Time", "Condition.Type", "Condition.Status", "Condition.Reason", "ObjectFailure.Reason",
	"TemplateInstanceStatus.ChartDigest", "HeldPrune.Digest", "KeptObjects.Reason", "ObservedTemplate",
	// Identifiers that are read back. The renderer refuses one that depends on a secret.
	"RenderedKind", "Change.APIVersion", "Change.Kind", "TemplateInstanceStatus.NeedsDeletion",
	"RandomFields.Kind", "RandomFields.Namespace", "RandomFields.Name", "BrakeStatus",
	// Redacted before their size is limited.
	"TemplateInstanceStatus.Outputs",
)

// redactStatus redacts every string in the status that is not declared safe.
func (s *instanceStore) redactStatus() {
	redact.Fields(s.status, s.events.redact, func(name string, _ reflect.Value, edit redact.Edit) redact.Edit {
		if safeFields.Has(name) {
			return nil
		}
		return edit
	})
}
