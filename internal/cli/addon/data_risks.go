package addon

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/cli/shared/planview"
	"zaentrum.io/zae/internal/cli/shared/valueflags"
	"zaentrum.io/zae/internal/fault"
)

// riskPolicy decides which risks to data a command may install.
type riskPolicy struct {
	flags  *changeFlags
	before *apitype.AddonChart // nil for a new addon
	values *valueflags.Values
}

func (ch *change) riskPolicy() riskPolicy {
	return riskPolicy{flags: &ch.flags, before: ch.before, values: ch.values}
}

// checkLosses refuses a plan that puts data at risk, as far as --yes, --delete-data and --no-delete-data rule that out.
func (p riskPolicy) checkLosses(doc *apitype.AddonChart) error {
	if p.flags.refuseDeletion {
		return p.refuseAnyLoss(doc)
	}
	return p.refuseSideEffects(doc)
}

// refuseAnyLoss implements --no-delete-data.
func (p riskPolicy) refuseAnyLoss(doc *apitype.AddonChart) error {
	const refusal = "--no-delete-data refuses the plan: %s"
	if loss := plan.DataLoss(doc.Plan); loss != "" {
		fix := "replace the flag with --delete-data"
		if p.flags.rollback {
			fix = "omit the flag"
		}
		return fault.New(fault.PlanBlocked, refusal, loss).WithHint("to accept that, %s", fix)
	}
	if missing := planview.New(doc, p.before, p.values).MissingSecrets(); len(missing) > 0 {
		return fault.New(fault.PlanBlocked, refusal, missing[0].Message).
			WithHint("%s; to accept the plan, omit --no-delete-data", missing[0].Hint)
	}
	return nil
}

// acceptsRisks reports whether the command accepts every risk to data. A rollback must stay available in an outage.
func (f *changeFlags) acceptsRisks() bool { return f.acceptDeletion || f.rollback }

// refusesSideEffects reports whether the command installs only the risks to data that it asks for. --plan-only installs
// nothing, and --all has a stricter check.
func (f *changeFlags) refusesSideEffects() bool {
	exempt := f.planOnly || f.bulk
	return f.yes && !f.acceptsRisks() && !f.refuseDeletion && !exempt
}

// unacceptedRisks returns the risks to data that the command neither asks for nor accepts.
func (p riskPolicy) unacceptedRisks(doc *apitype.AddonChart) (risks []string) {
	if p.flags.acceptsRisks() {
		return nil
	}
	for _, e := range doc.Summary().Entries {
		if e.Kind == effect.Data && !p.asksFor(e) {
			risks = append(risks, e.Message)
		}
	}
	return risks
}

// refuseSideEffects keeps --yes from confirming a risk to data that the command did not ask for.
func (p riskPolicy) refuseSideEffects(doc *apitype.AddonChart) error {
	if !p.flags.refusesSideEffects() {
		return nil
	}

	risks := p.unacceptedRisks(doc)
	if len(risks) == 0 {
		return nil
	}

	// With -o, the plan is not printed, so the error names every risk.
	return fault.New(fault.PlanBlocked, "--yes does not confirm a plan that puts data at risk: %s", strings.Join(risks, "; ")).
		WithHint("if that is intended, pass --delete-data")
}

// asksFor reports whether a risk to data is the purpose of the command, or comes with every plan of the chart.
func (p riskPolicy) asksFor(risk plan.Entry) bool {
	switch risk.ID {
	case v1alpha1.DetailKeyNotKept:
		return true
	case v1alpha1.DetailDatastoreReplaced: // only a user changes a binding, and the old datastore keeps its data
		return true
	case v1alpha1.DetailKeyReplaced, v1alpha1.DifferenceGeneratedDropped:
		return slices.Contains(p.values.ChangedSecrets(), risk.Subject)
	}
	return false
}
