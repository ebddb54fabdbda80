package addon

import (
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/cli/shared/planview"
	"zaentrum.io/zae/internal/fault"
)

// checkLosses refuses a plan that puts data at risk, as far as --yes, --delete-data and --no-delete-data rule that out.
func (ch *change) checkLosses(doc *apitype.AddonChart) error {
	if ch.flags.refuseDeletion {
		return ch.refuseAnyLoss(doc)
	}
	return ch.refuseSideEffects(doc)
}

// refuseAnyLoss implements --no-delete-data.
func (ch *change) refuseAnyLoss(doc *apitype.AddonChart) error {
	const refusal = "--no-delete-data refuses the plan: %s"
	if loss := plan.DataLoss(doc.Plan); loss != "" {
		fix := "replace the flag with --delete-data"
		if ch.flags.rollback {
			fix = "omit the flag"
		}
		return fault.New(fault.PlanBlocked, refusal, loss).WithHint("to accept that, %s", fix)
	}
	if missing := planview.New(doc, ch.before, ch.values).MissingSecrets(); len(missing) > 0 {
		return fault.New(fault.PlanBlocked, refusal, missing[0].Message).
			WithHint("%s; to accept the plan, omit --no-delete-data", missing[0].Hint)
	}
	return nil
}

// refusesSideEffects reports whether the command installs only the risks to data that it asks for. A rollback must stay
// available in an outage, --plan-only installs nothing, and --all has a stricter check.
func (f *changeFlags) refusesSideEffects() bool {
	exempt := f.rollback || f.planOnly || f.bulk
	return f.yes && !f.acceptDeletion && !f.refuseDeletion && !exempt
}

// refuseSideEffects keeps --yes from confirming a risk to data that the command did not ask for.
func (ch *change) refuseSideEffects(doc *apitype.AddonChart) error {
	if !ch.flags.refusesSideEffects() {
		return nil
	}

	var risks []string
	for _, e := range doc.Summary().Entries {
		if e.Kind == effect.Data && !ch.asksFor(e) {
			risks = append(risks, e.Message)
		}
	}
	if len(risks) == 0 {
		return nil
	}

	// With -o, the plan is not printed, so the error names every risk.
	return fault.New(fault.PlanBlocked, "--yes does not confirm a plan that puts data at risk: %s", strings.Join(risks, "; ")).
		WithHint("if that is intended, pass --delete-data")
}

// asksFor reports whether a risk to data is the purpose of the command, or comes with every plan of the chart.
func (ch *change) asksFor(risk plan.Entry) bool {
	switch risk.ID {
	case v1alpha1.DetailKeyNotKept:
		return true
	case v1alpha1.DetailDatastoreReplaced: // only a user changes a binding, and the old datastore keeps its data
		return true
	case v1alpha1.DetailKeyReplaced, v1alpha1.DifferenceGeneratedDropped:
		return slices.Contains(ch.values.ChangedSecrets(), risk.Subject)
	}
	return false
}

// refuseBeforeCreating runs refuseSideEffects on a preview of a new addon, whose write cannot be reverted. Its plan can
// replace the keys of kept or adopted data. An ordinary addon is spared that preview, because the stored plan is checked too.
func (ch *change) refuseBeforeCreating(ctx context.Context, body *apitype.CreateRequest) error {
	req := apitype.PreviewRequest{Create: body}
	previewsAnyway := ch.flags.dryRun || ch.asksOnPreview(req)
	if ch.before != nil || previewsAnyway || !ch.flags.refusesSideEffects() {
		return nil
	}

	mayBeRefused := body.Adopt != ""
	if ch.chartPreview != nil {
		mayBeRefused = ch.refuseSideEffects(ch.chartPreview) != nil
	}
	if !mayBeRefused {
		return nil
	}

	previewed, err := ch.previewChart(ctx, req)
	if err != nil {
		return context.Cause(ctx) // the stored plan reports any other problem
	}
	refusal := ch.refuseSideEffects(previewed.Doc)
	if refusal != nil {
		ch.printPlan(ch.previewView(ctx, *previewed.Doc))
	}
	return refusal
}
