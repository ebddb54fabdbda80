package addon

import (
	"errors"
	"slices"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/planview"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/cli/shared/valueflags"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values/inputs"
)

// checkPreviewed refuses a secret among the plain values, and a mistaken value.
func checkPreviewed(flagValues *valueflags.Values, v *planview.View, before *apitype.AddonChart) error {
	if err := flagValues.CheckPlainSecrets(v.Schema, "nothing was installed"); err != nil {
		return blockedIfCreated(err, before) // the same exit code as without a preview
	}
	return refuseMistakes(flagValues, v, "nothing was changed")
}

// checkValues checks the value flags against the planned chart. outcome is appended to the error message.
func checkValues(flagValues *valueflags.Values, schema *inputs.Schema, outcome string) error {
	if err := flagValues.CheckPaths(schema, outcome); err != nil {
		return err
	}
	return flagValues.CheckPlainSecrets(schema, outcome)
}

// refuseMistakes refuses the values that would have no effect in a planned chart, or an unintended one.
func refuseMistakes(flagValues *valueflags.Values, v *planview.View, outcome string) error {
	if v.Schema == nil {
		return nil
	}
	return flagValues.Check(v.Schema, v.Doc.Plan.IgnoredKeys, outcome)
}

// blockedIfCreated changes a usage error to PlanBlocked if a new addon now exists, since exit code 2 implies that
// nothing changed.
func blockedIfCreated(err error, before *apitype.AddonChart) error {
	if before != nil {
		return err
	}
	blocked := *fault.From(err)
	blocked.Code = fault.PlanBlocked
	if d, ok := errors.AsType[*ui.DetailedError](err); ok {
		return &ui.DetailedError{Fault: &blocked, Details: d.Details}
	}
	return &blocked
}

// needsValuesPreview reports whether the values for an existing addon are likely to be retyped or refused.
func needsValuesPreview(flagValues *valueflags.Values, before *apitype.AddonChart, changesChart bool) bool {
	return (changesChart && flagValues.Guessed()) || flagValues.HasSuspects(valueflags.SchemaOf(before))
}

// checkClearSecrets rejects unknown --clear-secret paths, since a typo would leave the intended secret in place. A
// declared secret that is not set is accepted.
func checkClearSecrets(stderr *ui.Printer, flagValues *valueflags.Values, schema *inputs.Schema, before *apitype.AddonChart) error {
	for _, path := range flagValues.Clear {
		if slices.Contains(before.SecretKeys, path) {
			continue
		}
		if in, _ := schema.Input(path); in.Secret {
			stderr.Notef("%s is not set", path)
			continue
		}
		refusal := fault.New(fault.Usage, "--clear-secret %s: no such secret input is set; %s", path, valueflags.NothingSent)
		return valueflags.SuggestSet(refusal, path, "secret inputs", before.SecretKeys)
	}
	return nil
}
