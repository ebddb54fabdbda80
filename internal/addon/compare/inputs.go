package compare

import (
	"encoding/base64"
	"maps"
	"reflect"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// DroppedGenerated returns the finding for an input that stops using its stored generated value.
func DroppedGenerated(path string) Finding {
	const problem = "the stored generated value is no longer used, so whatever it encrypts or signs may become unusable"
	return Finding{ID: GeneratedDropped, Object: Chart, Path: path, Problem: problem}
}

// input is an input of one version, with the source of its value.
type input struct {
	inputs.Input
	state        v1alpha1.InputState
	chartDefault string
}

func (v *Version) inputs() map[string]input {
	all, states := map[string]input{}, v.Schema.AlignStates(v.States)
	for i, in := range v.Schema.Inputs() {
		all[in.Path] = input{in, states[i].State, states[i].ChartValue}
	}
	return all
}

// compareInputs compares the schemas and defaults. objectsHeld is set if a change to an object needs review.
func (c *comparer) compareInputs(objectsHeld bool) {
	all, allAfter := c.before.inputs(), c.after.inputs()
	for _, path := range allKeys(all, allAfter) {
		before, existed := all[path]
		after, exists := allAfter[path]
		add := func(id, problem string) { c.add(Finding{ID: id, Path: path, Problem: problem}) }
		switch newlyMissing := after.state == v1alpha1.InputMissing && before.state != v1alpha1.InputMissing; {
		case before.state == v1alpha1.InputGenerated && (after.state != v1alpha1.InputGenerated || c.stopsRendering(path)):
			c.add(DroppedGenerated(path))
		case newlyMissing && (before.Required || before.RequiredInGroup):
			add(InputRequired, "required input no longer has a usable default")
		case newlyMissing:
			add(InputRequired, "input is newly required")
		case !exists && !c.stillAccepts(before.Input):
			add(InputRemoved, "input was removed since the previous version")
		case !exists:
			add(InputCompatible, "input is now declared differently")
		case !existed && after.state == v1alpha1.InputGenerated:
			add(GeneratedAdded, "generated input is added")
		case !existed:
			add(InputCompatible, "input is added")
		case !reflect.DeepEqual(handling(before.Input), handling(after.Input)):
			add(InputChanged, "input changes whether it is secret, how it is generated, or which service it expects")
		case after.state != v1alpha1.InputSet && before.chartDefault != after.chartDefault:
			c.addDefault(before, after, objectsHeld)
		case !reflect.DeepEqual(before.Input, after.Input):
			add(InputCompatible, "description or constraints change")
		}
	}

	known := c.before.Schema.UnknownKeys(c.after.Values)
	for _, path := range c.after.Schema.UnknownKeys(c.after.Values) {
		if _, isInput := all[path]; !isInput && !slices.Contains(known, path) {
			c.add(Finding{ID: InputRemoved, Path: path, Problem: "value is set, but the chart no longer declares it"})
		}
	}
}

// handling returns an input without the fields that only describe or validate its value. Changing those is harmless,
// because a plan is refused unless its values are valid.
func handling(in inputs.Input) inputs.Input {
	in.Title, in.Description, in.Default = "", "", nil
	in.Examples = nil
	in.Required, in.RequiredInGroup, in.RequiredWhen, in.Conditional = false, false, "", false
	in.Type, in.ListOf, in.MapOf, in.Enum, in.Format, in.Pattern = "", "", "", nil, "", ""
	in.MinLength, in.MaxLength, in.MultipleOf = "", "", ""
	in.Minimum, in.Maximum, in.ExclusiveMinimum, in.ExclusiveMaximum = "", "", "", ""
	return in
}

// stillAccepts reports whether the new version declares a former input as a group, inside another input or in values.yaml.
func (c *comparer) stillAccepts(in inputs.Input) bool {
	if in.Secret || in.HoldsSecrets {
		return false
	}
	return c.after.Schema.InDefaults(strings.Split(in.Path, ".")) || slices.ContainsFunc(c.after.Schema.Inputs(), func(other inputs.Input) bool {
		return strings.HasPrefix(other.Path, in.Path+".") || strings.HasPrefix(in.Path, other.Path+".")
	})
}

// addDefault reports a changed default that the addon uses. It matters only through the objects, which are compared
// too, so it needs review only as the possible cause of a change to them.
func (c *comparer) addDefault(before, after input, objectsHeld bool) {
	isImageTag := slices.ContainsFunc(c.findings, func(f Finding) bool {
		value := strings.Trim(after.chartDefault, `"`)
		return f.ID == ImageTag && value != "" && strings.HasSuffix(f.To, value)
	})
	f := changed(InputCompatible, Chart, after.Path, before.chartDefault, after.chartDefault)
	if objectsHeld && !isImageTag {
		f.ID = DefaultChanged
	}
	f.Problem = "default " + f.Problem
	c.add(f)
}

// stopsRendering reports whether a generated value appears only in the objects of the previous version.
func (c *comparer) stopsRendering(path string) bool {
	return c.after.Objects != nil && c.before.renders(c.before.Generated[path]) && !c.after.renders(c.after.Generated[path])
}

func (v *Version) renders(value string) bool {
	for _, o := range v.Objects {
		for _, text := range values.Strings(o.Tree) {
			if value != "" && (strings.Contains(text, value) || strings.Contains(decodeBase64(text), value)) {
				return true
			}
		}
	}
	return false
}

// isNewlyGenerated reports whether a Secret's value is that of an input which only the new version generates.
func (c *comparer) isNewlyGenerated(value any) bool {
	text, _ := value.(string)
	for path, generated := range c.after.Generated {
		if _, existed := c.before.Schema.Input(path); !existed && generated != "" && (text == generated || decodeBase64(text) == generated) {
			return true
		}
	}
	return false
}

// decodeBase64 returns "" if text is not base64.
func decodeBase64(text string) string {
	decoded, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return ""
	}
	return string(decoded)
}

// allKeys returns the sorted keys of both maps.
func allKeys[V any](a, b map[string]V) []string {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(keys)
	return slices.Compact(keys)
}
