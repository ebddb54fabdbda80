package planview

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/lint"
	"zaentrum.io/zae/internal/values"
)

// Refusal says why a plan cannot be installed, all of it, with the ways out. It is nil when it can.
func (v *View) Refusal() error {
	plan := v.Doc.Plan
	if !plan.Blocked() {
		switch v.Doc.Phase {
		case v1alpha1.PhasePlanFailed, v1alpha1.PhaseFailed:
		default:
			if plan != nil {
				return nil
			}
		}
		why := v.Doc.Message
		if why == "" {
			why = "the operator gave no reason"
		}
		return blockedError("addon %s cannot be planned: %s", v.Doc.Name, why)
	}
	lines := violationDetails(plan)
	shown := map[string]bool{}
	for _, text := range plan.ValuesErrors {
		place, _, _ := strings.Cut(text, ": ")
		lines = append(lines, ui.Detail{Message: text, Fix: v.templateErrorHint(text)})
		for _, in := range v.Inputs {
			if shown[in.Path] || in.Path != place && (!v.missing(in) || !strings.HasPrefix(in.Path, place+".")) {
				continue
			}
			shown[in.Path] = true
			lines = append(lines, ui.Detail{Message: "  " + v.inputHint(in)})
		}
	}
	n := len(plan.Violations) + len(plan.ValuesErrors)
	return &ui.DetailedError{Fault: blockedError("the plan is refused (%d)", n), Details: lines}
}

// violationDetails are the violations of a plan, each with its guardrail and the way out. What the cluster itself does not accept is of no
// guardrail, and neither is anything in a plan of an operator that does not tell.
func violationDetails(plan *v1alpha1.Plan) []ui.Detail {
	left := slices.DeleteFunc(slices.Clone(plan.Findings), func(f v1alpha1.Finding) bool { return f.Level != v1alpha1.FindingRefuses })
	var out []ui.Detail
	for _, text := range plan.Violations {
		line := ui.Detail{Message: text}
		// Both are in one order, and either may be cut.
		if len(left) > 0 && strings.HasPrefix(text, guard.Finding{Kind: left[0].Object.Kind, Name: left[0].Object.Name}.String()) {
			rule, _ := guard.RuleByID(left[0].ID)
			line.Rule, line.Fix = left[0].ID, cmp.Or(rule.Fix, left[0].Title)
			left = left[1:]
		}
		out = append(out, line)
	}
	return out
}

// templateErrorHint says, of an error of a template without the chart's own words, why, and how to see them; empty for other
// errors.
func (v *View) templateErrorHint(text string) string {
	const why = "what the chart says there is hidden, for it may quote "
	switch {
	case !IsTemplateError(text) || strings.Contains(text, ": "):
		return ""
	case v.Rendered:
		return why + "a secret"
	}
	args := []string{ui.DisplayRef(v.Doc.Chart.Ref)}
	if v.Doc.Chart.Version != "" && strings.HasPrefix(v.Doc.Chart.Ref, "oci://") {
		args = append(args, "--version", v.Doc.Chart.Version)
	}
	return why + "values; to see it, with the same inputs: " + ui.CommandLine("zae addon render", args...)
}

// blockedError is a plan that cannot be installed.
func blockedError(format string, args ...any) *fault.Fault {
	return fault.New(fault.PlanBlocked, format, args...)
}

// inputHint are the flags that give an input, fit to be copied, and what may stand in them.
func (v *View) inputHint(in inputs.Input) string {
	if in.Secret {
		way := "give --set-secret " + in.Path + " (prompt), " + valueflags.SecretSources
		if ref := v.Kept[in.Path]; ref != "" {
			way += "; an earlier addon of this name left one: to use it, give " + ui.CommandLine("--secret-ref", ref)
		}
		return way
	}
	_, plain := values.Get(v.Doc.Values, strings.Split(in.Path, "."))
	if in.Generate != "" && !plain && !slices.Contains(v.Doc.SecretKeys, in.Path) {
		return "the schema refuses what " + in.Generate + " generates for " + in.Path + ": the chart's author has to change one or the other"
	}
	flags := v.FlagFor(in)
	limits := strings.Join(prompt.Constraints(in), ", ")
	if strings.HasSuffix(flags[1], "="+noExample) && in.Pattern != "" {
		limits += ", matching " + in.Pattern
	}
	return "give " + ui.CommandLine(flags[0], flags[1:]...) + " (" + limits + ")"
}

// noExample stands where no value could be made up.
const noExample = "VALUE"

// FlagFor is the flag that gives an input, with a value that the schema takes.
func (v *View) FlagFor(in inputs.Input) []string {
	if in.Secret {
		return []string{"--set-secret", in.Path}
	}
	if v.compiled == nil { // what could be described can be compiled, or the plan says why not
		v.compiled, _ = inputs.Parse(v.SchemaText)
	}
	value, ok := lint.Example(v.compiled, in)
	if !ok {
		return []string{"--set", in.Path + "=" + noExample}
	}
	return []string{"--set", in.Path + "=" + valueflags.FormatValue(value)}
}

// IsTemplateError tells an error of which the chart's own words may be kept back.
func IsTemplateError(text string) bool { return strings.HasPrefix(text, "template error") }
