package addon

import (
	"context"
	"errors"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// maxReplans limits how often an install is retried without a new confirmation when the operator replans with the same
// result.
const maxReplans = 5

// reviewPlan shows the plan and installs it. If the operator replans meanwhile, because the tag moved or the cluster
// changed, a plan that differs must be confirmed again.
func (ch *change) reviewPlan(ctx context.Context) error {
	replanned, announced, confirmedPlan, replans := ch.confirmedPreview != "", false, "", 0
	for {
		got, err := ch.waitForPlan(ctx)
		if err != nil {
			return err
		}
		v := planview.New(&got.Doc, ch.before, ch.values)
		if ran := v.LoadDeployed(ctx, ch.c); ran != nil {
			ch.deployed = ran
		}
		v.CanCreateServices = ch.canCreateServices
		v.LoadKeptSecrets(ctx, ch.c)
		ch.planned = &got.Doc
		resent, err := ch.resendFromKept(ctx, got.Doc.Plan)
		if err != nil {
			return err
		}
		if resent {
			continue
		}
		if changed := ch.values.Retype(v.Schema); len(changed) > 0 {
			if err := ch.resendRetyped(ctx, &got.Doc, changed); err != nil {
				return err
			}
			continue
		}
		if ch.repeatsSecrets(&got.Doc) { // its plan would announce a revision
			return ch.discardNoop(ctx)
		}
		previewed := confirmedPlan == "" && got.Doc.PlanDigest == ch.confirmedPreview
		confirmed := replanned && replans < maxReplans && (previewed || v.Fingerprint() == confirmedPlan)
		asksFirst := v.OnlyMissing() && ch.mayPrompt()
		if confirmed {
			replanned, replans = false, replans+1
		} else if !asksFirst {
			if replanned && !announced {
				ch.a.Err.Printf("the plan has changed; the new plan is:\n")
			}
			announced = replanned
			ch.printPlan(v)
		}
		if err := ch.checkPrinted(); err != nil {
			return err
		}
		if err := ch.checkValues(v.Schema, "nothing was installed"); err != nil {
			return ch.blockedIfCreated(err)
		}
		refusal := v.Refusal()
		if err := ch.checkDataDeletion(&got.Doc); err != nil && refusal == nil {
			return err
		}
		switch {
		case refusal == nil && ch.flags.planOnly:
			return nil
		case refusal == nil && ch.isNoopPlan(&got.Doc):
			return ch.discardNoop(ctx)
		case refusal == nil && replanned && ch.flags.yes:
			return ch.planChangedError()
		case refusal == nil:
			if replanned, err = ch.install(ctx, got.ETag, confirmed); !replanned || err != nil {
				return err
			}
			announced, confirmedPlan = false, v.Fingerprint()
		case !asksFirst:
			ch.refused = true
			return refusal
		default:
			answers, err := ch.askMissing(ctx, v)
			if err != nil {
				return err
			}
			if err := ch.patch(ctx, answers); err != nil {
				return err
			}
		}
	}
}

// discardNoop restores the spec after a write that turned out to change nothing.
func (ch *change) discardNoop(ctx context.Context) error {
	ch.noop = true
	return ch.patch(ctx, restorePatch(ch.planned, ch.before))
}

// mayPrompt reports whether the command can ask for what the flags leave open.
func (ch *change) mayPrompt() bool { return !ch.flags.yes && ch.a.Interactive() }

// checkPrinted prevents installing a plan that the user could not see.
func (ch *change) checkPrinted() error {
	if err := ch.a.Out.Err(); err != nil {
		return fault.New(fault.Internal, "cannot print the plan; nothing was installed").WithCause(err)
	}
	return nil
}

// checkValues checks the value flags against the planned chart. outcome is appended to the error message.
func (ch *change) checkValues(schema *inputs.Schema, outcome string) error {
	if err := ch.values.CheckPaths(schema, outcome); err != nil {
		return err
	}
	return ch.values.CheckPlainSecrets(schema, outcome)
}

// blockedIfCreated changes a usage error to PlanBlocked if a new addon now exists, since exit code 2 implies that
// nothing changed.
func (ch *change) blockedIfCreated(err error) error {
	if ch.before != nil {
		return err
	}
	blocked := *fault.From(err)
	blocked.Code = fault.PlanBlocked
	if d, ok := errors.AsType[*ui.DetailedError](err); ok {
		return &ui.DetailedError{Fault: &blocked, Details: d.Details}
	}
	return &blocked
}

// resendRetyped sends --set values again with the right types, which for a new chart are unknown until the first plan.
func (ch *change) resendRetyped(ctx context.Context, doc *apitype.AddonChart, changed [][]string) error {
	tree, err := valueflags.Normalize(doc.Values)
	if err != nil {
		return err
	}
	ch.values.Reapply(tree, changed)
	ch.a.Err.Notef("adjusted %s to the chart's keys and types; planning again", fault.JoinFirst(cmdutil.Names(changed, values.JoinPath)))
	return ch.patch(ctx, apitype.PatchRequest{Values: &tree})
}

// planChangedError reports that the plan changed under --yes, which covers only the plan that was printed.
func (ch *change) planChangedError() error {
	f := fault.New(fault.Conflict, "the plan for addon %s changed after it was shown and was not installed", ch.name)
	if ch.reached(stageWritten) && ch.before != nil {
		return f.WithHint("review the new plan and run the command again")
	}
	return f.WithHint("review the new plan, then run: zae addon install %s", ch.name)
}

// askMissing prompts for missing inputs, and returns the patch that sets them.
func (ch *change) askMissing(ctx context.Context, v *planview.View) (patch apitype.PatchRequest, _ error) {
	ch.a.Err.Printf("Required values are missing (%s)\n", ch.a.Prompter().KeyHelp())
	tree, err := valueflags.Normalize(v.Doc.Values)
	if err != nil {
		return patch, err
	}
	patch.SecretValues = map[string]string{}
	for _, in := range v.MissingInputs() {
		q := prompt.NewQuestion(in)
		if ref := v.Kept[in.Path]; ref != "" {
			ch.a.Err.Notef("%s was kept from a previous install; to reuse it, cancel and pass %s",
				in.Path, ui.CommandLine("--secret-ref", ref))
		}
		if in.Secret {
			text, err := ch.a.AskSecret(ctx, q)
			if err != nil {
				return patch, err
			}
			patch.SecretValues[in.Path] = text
			ch.values.Secrets[in.Path] = text
			continue
		}
		value, err := ch.a.AskValue(ctx, in, q)
		if err != nil {
			return patch, err
		}
		values.Set(tree, strings.Split(in.Path, "."), value)
		patch.Values = &tree
	}
	return patch, nil
}
