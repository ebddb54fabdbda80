package planview

import (
	"reflect"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	addonplan "zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/cli/shared/prompt"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

func (v *View) printInputs(p *ui.Printer) {
	t := ui.Table{Indent: "  "}
	for _, in := range v.Inputs {
		if !v.showsInput(in) {
			continue
		}
		kind := ""
		if in.Secret {
			kind = "secret"
		} else if in.Generate != "" {
			kind = "generated"
		}
		state := v.State(in)
		if len(v.entries(func(e addonplan.Entry) bool { return generates(e, in) })) > 0 {
			state = "generated now" // rather than kept from an earlier install
		}
		t.Row(in.Path, kind, state)
	}
	printTable(p, "Inputs", t)
}

// hasEntry reports whether one of the plan's effects is about an input.
func (v *View) hasEntry(in inputs.Input) bool {
	return len(v.entries(func(e addonplan.Entry) bool { return e.Subject == in.Path })) > 0
}

// showsInput reports whether an input needs attention or changes. A first install omits only the defaults.
func (v *View) showsInput(in inputs.Input) bool {
	path := strings.Split(in.Path, ".")
	value, isPlain := values.Get(v.Doc.Values, path)
	exposed := in.Secret && isPlain
	setNow := v.Values != nil && v.Values.Secrets[in.Path] != ""
	if v.Details || v.missing(in) || exposed || setNow {
		return true
	}
	isSet := isPlain || slices.Contains(v.Doc.SecretKeys, in.Path) || v.planInput(in.Path).State == v1alpha1.InputSet
	if v.isFirstInstall() {
		return isSet || in.Generate != ""
	}
	if !v.deployedKnown {
		return true
	}
	deployed, _ := values.Get(v.deployed, path)
	return !reflect.DeepEqual(value, deployed) || v.Doc.SecretRefs[in.Path] != v.deployedRefs[in.Path]
}

// State describes an input's value or, for a secret, only whether it is set.
func (v *View) State(in inputs.Input) any {
	if in.Secret {
		return v.secretState(in)
	}
	return v.plainState(in)
}

func (v *View) secretState(in inputs.Input) any {
	if b, ok := v.Doc.SecretRefs[in.Path].Binding(v.Doc.Name, in.Path); ok {
		return "bound to " + b.Source()
	}
	set := slices.Contains(v.Doc.SecretKeys, in.Path)
	_, plain := values.Get(v.Doc.Values, strings.Split(in.Path, "."))
	now := v.Values != nil && v.Values.Secrets[in.Path] != ""
	switch {
	case set && now:
		return "set now"
	case set:
		return "set"
	case plain:
		return ui.Style(ui.Changed, "exposed in the plain values; pass it with --set-secret "+in.Path)
	case in.Generate != "":
		return "generated"
	case v.missing(in):
		return ui.Style(ui.Bad, "missing")
	default:
		return "not set"
	}
}

func (v *View) planInput(path string) v1alpha1.PlanInput {
	if v.Doc.Plan != nil {
		for _, in := range v.Doc.Plan.Inputs {
			if in.Path == path {
				return in
			}
		}
	}
	return v1alpha1.PlanInput{}
}

// chartValue returns the chart's default for an input, if known.
func (v *View) chartValue(in inputs.Input) (any, bool) {
	if v.ChartValues {
		return in.Default, in.Default != nil
	}
	text := v.planInput(in.Path).ChartValue
	has, err := prompt.ParseValue(text)
	return has, err == nil && text != ""
}

// plainState describes a plain input's value and how it differs from the deployed one.
func (v *View) plainState(in inputs.Input) any {
	path := strings.Split(in.Path, ".")
	now, isSet := values.Get(v.Doc.Values, path)
	fromSecret := slices.Contains(v.Doc.SecretKeys, in.Path)
	if !isSet && !fromSecret && v.missing(in) {
		return ui.Style(ui.Bad, "missing")
	}

	was, wasSet := values.Get(v.deployed, path)
	isChanged := wasSet && (!isSet || display.JSON(was) != display.JSON(now))
	isNew := v.deployedKnown && !wasSet && isSet && !v.isFirstInstall()
	if !isChanged && !isNew {
		return v.describeValue(in, brief(in))
	}

	chart, _ := v.chartValue(in)
	if !wasSet {
		was = chart
	}
	if !isSet {
		now = chart
	}

	change := formatChange(in, was, now)
	text := v.describeValue(in, change.format)
	if isNew {
		text += "   (new)"
	} else {
		text = change.from + " → " + text
	}
	return ui.Style(ui.Changed, strings.Join(ui.NonEmpty(text, change.note), "   "))
}

// describeValue describes the value that a plain input has in the plan, and where it comes from.
func (v *View) describeValue(in inputs.Input, format func(any) string) string {
	now, isSet := values.Get(v.Doc.Values, strings.Split(in.Path, "."))
	chart, inChart := v.chartValue(in)
	switch {
	case slices.Contains(v.Doc.SecretKeys, in.Path):
		return "set, from a Secret"
	case isSet && inChart:
		return format(now) + "   (chart: " + format(chart) + ")"
	case isSet:
		return format(now)
	case inChart:
		return format(chart) + "   (chart)"
	case v.planInput(in.Path).State == v1alpha1.InputFromChart:
		return "chart default"
	case v.planInput(in.Path).State == v1alpha1.InputDefault:
		return "not set   (suggested: " + format(in.Default) + ")"
	case in.Generate != "":
		return "generated"
	}
	return "not set"
}

// missing reports whether the plan lists a required input, or its whole group, as missing.
func (v *View) missing(in inputs.Input) bool {
	return slices.ContainsFunc(v.summary().ValuesErrors, func(e addonplan.ValuesError) bool {
		inGroup := in.Required && in.Generate == "" && strings.HasPrefix(in.Path, e.Path+".")
		return e.Missing && (e.Path == in.Path || inGroup)
	})
}

// MissingInputs returns the required inputs that have no value.
func (v *View) MissingInputs() []inputs.Input {
	return slices.DeleteFunc(slices.Clone(v.Inputs), func(in inputs.Input) bool { return !v.missing(in) })
}

// OnlyMissing reports whether missing inputs are all that blocks the plan.
func (v *View) OnlyMissing() bool {
	if v.Doc.Plan == nil || len(v.Doc.Plan.Violations) > 0 || len(v.MissingInputs()) == 0 {
		return false
	}
	for _, e := range v.summary().ValuesErrors {
		if !slices.ContainsFunc(v.MissingInputs(), func(in inputs.Input) bool {
			return in.Path == e.Path || strings.HasPrefix(in.Path, e.Path+".")
		}) {
			return false
		}
	}
	return true
}

// Secrecy labels an input as secret, generated or both.
func Secrecy(in inputs.Input) string {
	var parts []string
	switch {
	case in.Secret:
		parts = append(parts, "secret")
	case in.HoldsSecrets:
		parts = append(parts, "contains secrets")
	}
	if in.Generate != "" {
		parts = append(parts, "generated")
	}
	return strings.Join(parts, ", ")
}
