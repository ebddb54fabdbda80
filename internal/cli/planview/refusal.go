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

// Refusal returns every reason why the plan cannot be installed, with fixes, or nil.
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

// violationDetails pairs violations with their guardrails and fixes. Rejections by the cluster have no guardrail, and
// older operators report none.
func violationDetails(plan *v1alpha1.Plan) []ui.Detail {
	left := slices.DeleteFunc(slices.Clone(plan.Findings), func(f v1alpha1.Finding) bool { return f.Level != v1alpha1.FindingRefuses })
	var out []ui.Detail
	for _, text := range plan.Violations {
		line := ui.Detail{Message: text}
		// Both lists have the same order, but either may be truncated.
		if len(left) > 0 && strings.HasPrefix(text, guard.Finding{Kind: left[0].Object.Kind, Name: left[0].Object.Name}.String()) {
			rule, _ := guard.RuleByID(left[0].ID)
			line.Rule, line.Fix = left[0].ID, cmp.Or(rule.Fix, left[0].Title)
			left = left[1:]
		}
		out = append(out, line)
	}
	return out
}

// templateErrorHint explains why a template's message was withheld and how to see it. It is empty for other errors.
func (v *View) templateErrorHint(text string) string {
	const why = "the chart's error message is hidden because it may contain "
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
	return why + "values; to see it, run with the same inputs: " + ui.CommandLine("zae addon render", args...)
}

func blockedError(format string, args ...any) *fault.Fault {
	return fault.New(fault.PlanBlocked, format, args...)
}

// inputHint explains which flag sets an input and what it accepts.
func (v *View) inputHint(in inputs.Input) string {
	if in.Secret {
		way := "pass --set-secret " + in.Path + " (prompt), " + valueflags.SecretSources
		if ref := v.Kept[in.Path]; ref != "" {
			way += "; to reuse the value kept from a previous install, pass " + ui.CommandLine("--secret-ref", ref)
		}
		return way
	}
	_, plain := values.Get(v.Doc.Values, strings.Split(in.Path, "."))
	if in.Generate != "" && !plain && !slices.Contains(v.Doc.SecretKeys, in.Path) {
		return "the " + in.Generate + " value generated for " + in.Path + " does not match the schema; the chart must be fixed"
	}
	flags := v.FlagFor(in)
	limits := strings.Join(prompt.Constraints(in), ", ")
	if strings.HasSuffix(flags[1], "="+noExample) && in.Pattern != "" {
		limits += ", matching " + in.Pattern
	}
	return "pass " + ui.CommandLine(flags[0], flags[1:]...) + " (" + limits + ")"
}

// noExample is the placeholder used when no valid example can be derived.
const noExample = "VALUE"

// FlagFor returns the flag that sets an input, with a valid example value.
func (v *View) FlagFor(in inputs.Input) []string {
	if in.Secret {
		return []string{"--set-secret", in.Path}
	}
	if v.compiled == nil { // a schema that does not compile is reported by the plan
		v.compiled, _ = inputs.Parse(v.SchemaText)
	}
	value, ok := lint.Example(v.compiled, in)
	if !ok {
		return []string{"--set", in.Path + "=" + noExample}
	}
	return []string{"--set", in.Path + "=" + valueflags.FormatValue(value)}
}

// IsTemplateError reports whether a values error came from a template, whose message may be withheld.
func IsTemplateError(text string) bool { return strings.HasPrefix(text, "template error") }
