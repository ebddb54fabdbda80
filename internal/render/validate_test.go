package render

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chartutil"

	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// withSubcharts returns a chart with the subchart db, also aliased as replica, which has the subchart deep.
func withSubcharts(files ...string) map[string]string {
	m := exampleChart(
		"charts/db/Chart.yaml", "apiVersion: v2\nname: db\nversion: 1.0.0\n",
		"charts/db/values.yaml", "port: 5432\nexports: {x: {fromDB: yes}}\n",
		"charts/db/charts/deep/Chart.yaml", "apiVersion: v2\nname: deep\nversion: 1.0.0\n",
	)
	m["Chart.yaml"] = "apiVersion: v2\nname: example\nversion: 1.0.0\ndependencies:\n" +
		"- {name: db, version: 1.x, condition: db.enabled, import-values: [x]}\n" +
		"- {name: db, version: 1.x, alias: replica, condition: replica.enabled}\n"
	for i := 0; i+1 < len(files); i += 2 {
		m[files[i]] = files[i+1]
	}
	return m
}

func TestValidate_SubchartSchemas(t *testing.T) {
	const db = "charts/db/values.schema.json"
	for rule, tc := range map[string]struct {
		files map[string]string
		given map[string]any
		want  []string
	}{
		"no schema":                                {withSubcharts(), nil, nil},
		"a subchart's own default":                 {withSubcharts(db, `{"required":["port"],"properties":{"port":{"type":"integer"}}}`), nil, nil},
		"a required value":                         {withSubcharts(db, `{"required":["name"]}`), nil, []string{"db.name: is required", "replica.name: is required"}},
		"a chart that is switched off":             {withSubcharts(db, `{"required":["name"]}`), map[string]any{"replica": map[string]any{"enabled": false}}, []string{"db.name: is required"}},
		"a value that is given":                    {withSubcharts(db, `{"properties":{"port":{"maximum":10}}}`), map[string]any{"db": map[string]any{"port": int64(11)}, "replica": map[string]any{"port": int64(1)}}, []string{"db.port: must be at most 10"}},
		"a chart inside a subchart":                {withSubcharts("charts/db/charts/deep/values.schema.json", `{"required":["a"]}`), map[string]any{"replica": map[string]any{"enabled": false}}, []string{"db.deep.a: is required"}},
		"the values as a whole":                    {withSubcharts(db, `{"minProperties":9}`), map[string]any{"replica": map[string]any{"enabled": false}}, []string{"db: must have at least 9 keys"}},
		"globals count as subchart values":         {withSubcharts(db, `{"additionalProperties":false,"properties":{"port":true,"exports":true,"deep":true}}`), map[string]any{"global": map[string]any{"a": canary}, "replica": map[string]any{"enabled": false}}, []string{"db.global: is not in the schema (additionalProperties)"}},
		"a closed schema without globals":          {withSubcharts(db, `{"additionalProperties":false,"properties":{"port":true,"exports":true}}`), map[string]any{"replica": map[string]any{"enabled": false}}, []string{"db.deep: is not in the schema (additionalProperties)"}},
		"a schema that requires globals":           {withSubcharts(db, `{"required":["global"]}`), nil, nil},
		"invalid schema":                           {withSubcharts(db, `{"type":"`+canary+`"}`), nil, []string{"charts/db/values.schema.json #/type: must be array, boolean, integer, null, number, object or string: not a draft-07 schema", "charts/replica/values.schema.json #/type: must be array, boolean, integer, null, number, object or string: not a draft-07 schema"}},
		"parent schema accepts subchart defaults":  {withSubcharts("values.schema.json", `{"properties":{"db":{"required":["port"]},"fromDB":{"type":"boolean"}},"required":["db","fromDB"]}`), nil, nil},
		"parent schema rejects a subchart default": {withSubcharts("values.schema.json", `{"properties":{"db":{"properties":{"port":{"maximum":10}}}}}`), nil, []string{"db.port: must be at most 10"}},
		"both":          {withSubcharts("values.schema.json", `{"required":["zz"]}`, db, `{"required":["name"]}`), map[string]any{"replica": map[string]any{"enabled": false}}, []string{"db.name: is required", "zz: is required"}},
		"not an object": {withSubcharts(), map[string]any{"db": canary}, []string{"values: db must be an object: it holds subchart values"}},
	} {
		t.Run(rule, func(t *testing.T) {
			silenceHelm(t)
			c := chartOf(t, tc.files)
			schema, err := inputs.Parse(c.Schema)
			if err != nil {
				t.Fatal(err)
			}
			in := inputOf(c, tc.given)
			before := values.CloneTree(in.Values)
			if d := cmp.Diff(tc.want, Validate(in, schema).Strings()); d != "" {
				t.Error(d)
			}
			if d := cmp.Diff(before, in.Values); d != "" {
				t.Errorf("the values changed: %s", d)
			}
			h := cloneChart(c.Helm())
			overrides := values.CloneTree(tc.given)
			overrides["zaentrum"] = platform
			err = chartutil.ProcessDependenciesWithMerge(h, overrides)
			if err == nil {
				_, err = chartutil.ToRenderValuesWithSchemaValidation(h, overrides, chartutil.ReleaseOptions{}, capabilities(), false)
			}
			if (err == nil) != (len(tc.want) == 0) {
				t.Errorf("Helm returned %v", err)
			}
		})
	}
}

func TestValidate_UnsupportedSubchartSchemas(t *testing.T) {
	const (
		db     = "charts/db/values.schema.json"
		secret = `"properties": {"password": {"type": "string", "writeOnly": true}}`
	)
	for cause, keyword := range map[string]string{
		"over the limit":    `"description": "` + strings.Repeat("x", inputs.MaxSchemaBytes) + `"`,
		"external document": `"allOf": [{"$ref": "other.json"}]`,
		"subschemas":        `"allOf": [` + strings.Repeat("{},", 6000) + `{}]`,
	} {
		plain := "{" + keyword + "}"
		with := func(other string) string { return "{" + keyword + "," + other + "}" }

		for name, tc := range map[string]struct {
			files   map[string]string
			skipped bool
		}{
			"no secret":           {withSubcharts(db, plain), true},
			"secret":              {withSubcharts(db, with(secret)), false},
			"escaped keyword":     {withSubcharts(db, with(strings.ReplaceAll(secret, "O", `\u004f`))), false},
			"generated input":     {withSubcharts(db, with(`"properties": {"a": {"x-zaentrum-generate": "random-hex-32"}}`)), false},
			"secret in JSON file": {withSubcharts(db, plain, "charts/db/other.json", "{"+secret+"}"), false},
		} {
			t.Run(cause+"/"+name, func(t *testing.T) {
				in := inputOf(chartOf(t, tc.files), map[string]any{"replica": map[string]any{"enabled": false}})
				if errs := Validate(in, nil); len(errs) != 1 {
					t.Errorf("without a receiver for the warning: got %v, want one error", errs)
				}

				var warnings []string
				in.OnSkippedSchema = func(note Note) { warnings = append(warnings, note.String()) }
				errs := Validate(in, nil).Strings()
				if skipped := len(errs) == 0; skipped != tc.skipped {
					t.Errorf("skipped = %t, want %t", skipped, tc.skipped)
				}
				if all := append(errs, warnings...); len(all) != 1 || !strings.Contains(all[0], cause) {
					t.Errorf("got %q, want one message with the cause", all)
				}
			})
		}

		t.Run(cause+"/nested subchart", func(t *testing.T) {
			nested := `{"required": ["password"], ` + secret + "}"
			c := chartOf(t, withSubcharts(db, plain, "charts/db/charts/deep/values.schema.json", nested))
			schema, err := inputs.Parse(Schema(c))
			if err != nil {
				t.Fatal(err)
			}
			if input, _ := schema.Input("db.deep.password"); !input.Secret {
				t.Error("db.deep.password is not a secret input")
			}

			in := inputOf(c, nil)
			in.OnSkippedSchema = func(Note) {}
			want := []string{"db.deep.password: is required", "replica.deep.password: is required"}
			if d := cmp.Diff(want, Validate(in, schema).Strings()); d != "" {
				t.Error(d)
			}
		})
	}
}
