package compare_test

import (
	"encoding/base64"
	"encoding/json"
	"testing"

	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// chartInputs are the properties and required keys of a chart's schema, and its values.yaml.
type chartInputs struct{ properties, required, defaults string }

// declare sets the inputs of a version, and the values that the user set.
func declare(t *testing.T, v *compare.Version, chart chartInputs, set string) {
	t.Helper()
	defaults := decode(t, "{"+chart.defaults+"}")
	outline, err := json.Marshal(defaults)
	if err != nil {
		t.Fatal(err)
	}
	schema := `{"properties": {` + chart.properties + `}, "required": [` + chart.required + `]}`
	if v.Schema, err = inputs.DescribeWithOutline([]byte(schema), string(outline)); err != nil {
		t.Fatal(err)
	}

	v.Values = decode(t, "{"+set+"}")
	v.SetPaths = values.LeafPaths(v.Values)
	v.States = v.Schema.States(defaults, func(path []string) (any, bool) { return values.Get(v.Values, path) })
}

func TestVersions_Inputs(t *testing.T) {
	t.Parallel()
	const (
		other       = `"other": {"type": "string"}`
		text        = other + `, "a": {"type": "string"}`
		secret      = other + `, "a": {"type": "string", "writeOnly": true}`
		secrets     = other + `, "a": {"type": "array", "items": {"writeOnly": true}}`
		generated   = other + `, "a": {"type": "string", "x-zaentrum-generate": "random-hex-32"}`
		group       = other + `, "a": {"type": "object", "properties": {"b": {"type": "string"}}}`
		strictGroup = `"a": {"type": "object", "required": ["b"], "properties": {"b": {"type": "string"}}}`
		object      = other + `, "a": {"type": "object"}`
		subchart    = other + `, "sub": {"type": "object", "additionalProperties": true, "properties": {"on": {"type": "boolean"}}}`

		removed   = "input-removed: a: input was removed since the previous version"
		dropped   = "generated-value-dropped: a: the stored generated value is no longer used, so whatever it encrypts or signs may become unusable"
		different = ": input is now declared differently"
	)
	type chart = chartInputs
	for name, tc := range map[string]struct {
		before, after chart
		set, want     string
	}{
		"no change":                   {before: chart{text, "", "a: x"}, after: chart{text, "", "a: x"}},
		"an optional input":           {chart{properties: other}, chart{properties: text}, "", "input-compatible: a: input is added"},
		"a generated input":           {chart{properties: other}, chart{properties: generated}, "", "generated-value-added: a: generated input is added"},
		"the same generated input":    {before: chart{properties: generated}, after: chart{properties: generated}},
		"an input that was generated": {chart{properties: generated}, chart{properties: text}, "", dropped},
		"a removed generated input":   {chart{properties: generated}, chart{properties: other}, "", dropped},

		"a required input":              {chart{properties: other}, chart{text, `"a"`, ""}, "", "input-newly-required: a: input is newly required"},
		"a required input that is set":  {chart{properties: text}, chart{text, `"a"`, ""}, "a: x", "input-compatible: a: description or constraints change"},
		"an input that was missing too": {before: chart{text, `"a"`, ""}, after: chart{text, `"a"`, ""}},
		"a lost default":                {chart{text, `"a"`, "a: x"}, chart{text, `"a"`, ""}, "", "input-newly-required: a: required input no longer has a usable default"},
		"a lost default in a group": {
			chart{strictGroup, "", "a: {b: x}"}, chart{strictGroup, "", "a: {c: x}"}, "", "input-newly-required: a.b: required input no longer has a usable default",
		},

		"a removed input":                  {chart{properties: text}, chart{properties: other}, "", removed},
		"a removed input that is set":      {chart{properties: text}, chart{properties: other}, "a: x", removed},
		"an input in values.yaml":          {chart{properties: text}, chart{other, "", "a: x"}, "", "input-compatible: a" + different},
		"a secret input in values.yaml":    {chart{properties: secret}, chart{other, "", "a: x"}, "", removed},
		"a list of secrets in values.yaml": {chart{properties: secrets}, chart{other, "", "a: []"}, "", removed},
		"an object that becomes a group": {
			chart{properties: object}, chart{properties: group}, "", "input-compatible: a" + different + "\ninput-compatible: a.b: input is added",
		},
		"a group that becomes an object": {
			chart{properties: group}, chart{properties: object}, "", "input-compatible: a: input is added\ninput-compatible: a.b" + different,
		},

		"a changed default":     {chart{text, "", "a: x"}, chart{text, "", "a: z"}, "", `input-compatible: a: default changes from "x" to "z"`},
		"an overridden default": {chart{text, "", "a: x"}, chart{text, "", "a: z"}, "a: mine", ""},

		"a removed value that is set": {
			chart{other, "", "extra: 1"}, chart{properties: other}, "extra: 2", "input-removed: extra: value is set, but the chart no longer declares it",
		},
		"a removed value that is not set": {chart{other, "", "extra: 1"}, chart{properties: other}, "", ""},
		"a value that was never declared": {chart{properties: other}, chart{properties: other}, "extra: 2", ""},
		"a subchart's removed value": {
			chart{subchart, "", "sub: {size: 1, old: {a: 1, b: 1}}"}, chart{subchart, "", "sub: {size: 1}"}, "sub: {old: {a: 2, b: 2}}",
			"input-removed: sub.old: value is set, but this version of the chart no longer has it",
		},
		"two removed values of a subchart": {
			chart{subchart, "", "sub: {size: 1, a: 1, b: 1}"}, chart{subchart, "", "sub: {size: 1}"}, "sub: {a: 2, b: 2}",
			"input-removed: sub.a: value is set, but this version of the chart no longer has it\n" +
				"input-removed: sub.b: value is set, but this version of the chart no longer has it",
		},
		"a subchart's value":           {chart{subchart, "", "sub: {size: 1}"}, chart{subchart, "", "sub: {size: 1}"}, "sub: {size: 2}", ""},
		"a value that no subchart had": {chart{subchart, "", "sub: {size: 1}"}, chart{subchart, "", "sub: {size: 1}"}, "sub: {extra: 2}", ""},
		"a map that accepts any key":   {chart{subchart, "", "sub: {env: {A: x}}"}, chart{subchart, "", "sub: {env: {}}"}, "sub: {env: {A: z}}", ""},
		"an input without its default": {chart{text, "", "a: x"}, chart{properties: text}, "a: mine", ""},
	} {
		before, after := version("1.0.0"), version("1.0.1")
		declare(t, before, tc.before, tc.set)
		declare(t, after, tc.after, tc.set)
		if got := findingLines(before, after); got != tc.want {
			t.Errorf("%s:\n got %q\nwant %q", name, got, tc.want)
		}
	}
}

func TestVersions_DefaultIsHeldOnlyAsAPossibleCause(t *testing.T) {
	t.Parallel()
	app := func(tag, mode string) string {
		return workload("Deployment", "web", "containers: [{name: app, image: app:"+tag+", args: ["+mode+"]}]")
	}
	for name, tc := range map[string]struct{ after, newDefault, want string }{
		"no object changes":          {app("v1", "a"), "b", "input-compatible"},
		"a harmless change":          {app("v2", "a"), "b", "image-tag input-compatible"},
		"a held change":              {app("v1", "b"), "b", "default-changed field-changed"},
		"the default is the tag":     {app("v2", "b"), "v2", "field-changed image-tag input-compatible"},
		"the default is not the tag": {app("v2", "b"), "b", "default-changed field-changed image-tag"},
		"the default is empty":       {app("v2", "b"), `""`, "default-changed field-changed image-tag"},
	} {
		const input = `"a": {"type": "string"}`
		before, after := rendered(t, "1.0.0", app("v1", "a")), rendered(t, "1.0.1", tc.after)
		declare(t, before, chartInputs{properties: input, defaults: "a: old"}, "")
		declare(t, after, chartInputs{properties: input, defaults: "a: " + tc.newDefault}, "")
		if got := findingIDs(before, after); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestVersions_GeneratedValueThatIsNoLongerRendered(t *testing.T) {
	t.Parallel()
	const notRendered = "-"
	encoded := base64.StdEncoding.EncodeToString([]byte("key=stored-value"))
	for name, tc := range map[string]struct {
		before, after string
		dropped       bool
	}{
		"the same use":                 {"stored-value", "stored-value", false},
		"a use in a longer string":     {"stored-value", "key=stored-value", false},
		"an encoded use":               {"stored-value", encoded, false},
		"a value that was not used":    {"fixed", "fixed", false},
		"a chart that does not render": {"stored-value", notRendered, false},
		"a fixed value in its place":   {"stored-value", "fixed", true},
		"an encoded use that ends":     {encoded, "fixed", true},
	} {
		using := func(number, value string) *compare.Version {
			v := rendered(t, number, `{kind: Secret, metadata: {name: a}, data: {KEY: "`+value+`"}}`)
			declare(t, v, chartInputs{properties: `"key": {"type": "string", "x-zaentrum-generate": "random-hex-32"}`}, "")
			v.Generated = map[string]string{"key": "stored-value"}
			if value == notRendered {
				v.Objects = nil
			}
			return v
		}
		got := linesWithID(compare.GeneratedDropped, using("1.0.0", tc.before), using("1.0.1", tc.after))
		if (got != "") != tc.dropped {
			t.Errorf("%s: got %q, want the value to be dropped: %t", name, got, tc.dropped)
		}
	}
}
