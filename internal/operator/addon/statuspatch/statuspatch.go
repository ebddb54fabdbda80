// Package statuspatch builds the patch for an addon's status, in zae's format or the platform's.
package statuspatch

import (
	"encoding/json"
	"errors"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

// Format is the format in which a status is stored.
type Format struct {
	// Platform selects the platform's format, which stores plan.changes as strings.
	Platform bool
}

// Normalize removes what the format cannot store, so that the status compares equal once it is read back.
func (f Format) Normalize(status *v1alpha1.ZaentrumAddonStatus) {
	if f.Platform && status.Plan != nil {
		for i := range status.Plan.Changes.Images {
			status.Plan.Changes.Images[i].Container = ""
		}
	}
}

// Type implements client.Patch. A merge patch would drop the nulls in a revision's values, and keep the fields that could
// not be decoded.
func (Format) Type() types.PatchType { return types.JSONPatchType }

// Data returns a patch that replaces the whole status, and conflicts if the addon has changed since it was read.
func (f Format) Data(o client.Object) ([]byte, error) {
	type plan struct {
		*v1alpha1.Plan
		Changes v1alpha1.PlatformChanges `json:"changes"`
	}
	s := &o.(*v1alpha1.ZaentrumAddon).Status
	var status any = s
	if f.Platform && s.Plan != nil {
		status = struct {
			*v1alpha1.ZaentrumAddonStatus
			Plan plan `json:"plan"`
		}{s, plan{s.Plan, s.Plan.Changes.Platform()}}
	}
	return json.Marshal([]map[string]any{
		{"op": "replace", "path": "/metadata/resourceVersion", "value": o.GetResourceVersion()},
		{"op": "add", "path": "/status", "value": status},
	})
}

// ExplainRejection describes an Invalid error from a patch. It names a field but never its value.
func (f Format) ExplainRejection(err error) string {
	field := ""
	if e, ok := errors.AsType[*apierrors.StatusError](err); ok && e.ErrStatus.Details != nil {
		for _, cause := range e.ErrStatus.Details.Causes {
			// The causes come in no fixed order, and some have no field.
			if path, _, _ := strings.Cut(strings.TrimPrefix(cause.Field, "status."), "["); path != "" && path != "<nil>" {
				field = max(field, "."+path)
			}
		}
	}
	message := "the installed ZaentrumAddon CRD rejects status" + field + "; install this version's CRD"
	switch {
	case !strings.HasPrefix(field, ".plan.changes"):
		return message
	case f.Platform:
		return message + ", or run the operator without --compat=platform"
	}
	return message + ", or run the operator with --compat=platform if the CRD is the platform's"
}
