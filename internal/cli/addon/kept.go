package addon

import (
	"context"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/values"
)

// keptStart is the request for a new addon, until its first plan shows whether a removed addon left a revision.
type keptStart struct {
	request     *apitype.CreateRequest
	anyVersion  bool // the user chose no version
	resetValues bool
}

// choosesVersion reports whether the flags select a version or an archive.
func (f chartFlags) choosesVersion() bool {
	if f.version != "" || f.digest != "" || strings.HasPrefix(f.ref, "https://") {
		return true
	}
	src, err := f.source()
	return err == nil && src.Version != "" // a name from the catalog is not a source
}

// startFromKept puts the kept version and values under the flags in the request for a new addon, and reports whether
// the request has to be planned again. Only the first call with a plan has an effect.
func (ch *change) startFromKept(ctx context.Context, plan *v1alpha1.Plan) (bool, error) {
	start := ch.keptStart
	if start == nil || plan == nil {
		return false, nil
	}
	ch.keptStart = nil
	var kept map[string]any
	if plan.Kept != nil && plan.Kept.Values != nil && !start.resetValues {
		decoded, err := values.DecodeJSON(plan.Kept.Values.Raw)
		if err != nil {
			return false, err
		}
		kept, _ = decoded.(map[string]any)
	}
	kept, err := ch.values.ApplyUnset(kept, "the kept values of "+ch.name)
	if err != nil {
		return false, err
	}
	changed := len(kept) > 0
	if changed {
		start.request.Values = ch.values.ApplyTo(kept)
	}
	if plan.Kept == nil || !start.anyVersion || plan.Kept.Version == plan.Chart.Version {
		return changed, nil
	}
	switched := ch.useKeptVersion(ctx, start.request, plan)
	return changed || switched, context.Cause(ctx)
}

// useKeptVersion sets the kept version in the request, unless it is no longer available.
func (ch *change) useKeptVersion(ctx context.Context, request *apitype.CreateRequest, plan *v1alpha1.Plan) bool {
	candidate := *request
	candidate.Version = plan.Kept.Version
	if _, err := ch.previewChart(ctx, apitype.PreviewRequest{Create: &candidate}); err != nil {
		ch.a.Err.Warnf("cannot use the kept version %s: %s", candidate.Version, err)
		return false
	}
	ch.a.Err.Notef("using the kept version; for the latest, pass --version %s", plan.Chart.Version)
	*request = candidate
	return true
}

// resendFromKept is startFromKept for an addon that was created without a preview.
func (ch *change) resendFromKept(ctx context.Context, plan *v1alpha1.Plan) (bool, error) {
	if ch.keptStart == nil {
		return false, nil
	}
	request := ch.keptStart.request
	version := request.Version
	changed, err := ch.startFromKept(ctx, plan)
	if err != nil || !changed {
		return false, err
	}
	var patch apitype.PatchRequest
	if request.Values != nil {
		patch.Values = &request.Values
	}
	if request.Version != version {
		patch.Repo = request.Repo
		patch.Chart = &request.Chart
		patch.Version = &request.Version
	}
	return true, ch.patch(ctx, patch)
}
