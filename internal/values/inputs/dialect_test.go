package inputs

import (
	"bytes"
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const (
	as2019 = `{"$schema":"https://json-schema.org/draft/2019-09/schema",`
	as2020 = `{"$schema":"https://json-schema.org/draft/2020-12/schema",`
)

func TestValidate_Dialects(t *testing.T) {
	for name, tc := range map[string]struct {
		schema, values string
		want           []string
	}{
		"draft-04 bounds": {`{"$schema":"http://json-schema.org/draft-04/schema#","properties":{"n":{"minimum":1,"exclusiveMinimum":true}}}`,
			`{"n":1}`, []string{"n: must be more than 1"}},
		"siblings of $ref": {as2020 + `"properties":{"a":{"$ref":"#/$defs/s","maxLength":2}},"$defs":{"s":{"pattern":"^x"}}}`,
			`{"a":"c4n4ry"}`, []string{"a: does not match the required pattern", "a: must be at most 2 characters long"}},
		"tuples": {as2020 + `"properties":{"l":{"prefixItems":[{"type":"string"}],"items":false}}}`,
			`{"l":[1,2]}`, []string{"l[0]: must be a string, not a number", "l[1]: is not allowed"}},
		"dependentRequired": {as2019 + `"dependentRequired":{"user":["password"]}}`, `{"user":"u"}`, []string{"password: is required because user is set"}},
		"dependentSchemas":  {as2019 + `"dependentSchemas":{"tls":{"required":["key"]}}}`, `{"tls":true}`, []string{"key: is required"}},
		"unevaluated":       {as2020 + `"allOf":[{"properties":{"a":true}}],"unevaluatedProperties":false}`, `{"a":1,"b":1,"zaentrum":{}}`, []string{"b: is not allowed"}},
		"formats are notes": {as2020 + `"properties":{"a":{"format":"ipv4"}}}`, `{"a":"x"}`, nil},
		"embedded resource": {as2020 + `"$id":"https://example.test/a","properties":{"p":{"$ref":"b#port"}},"$defs":{"b":{"$id":"b","$defs":{"p":{"$anchor":"port","maximum":9}}}}}`,
			`{"p":10}`, []string{"p: must be at most 9"}},
		"dynamic reference": {as2020 + `"$id":"https://example.test/a","$ref":"list","$defs":{"own":{"$dynamicAnchor":"item","type":"string"},
			"list":{"$id":"list","additionalProperties":{"$dynamicRef":"#item"},"$defs":{"any":{"$dynamicAnchor":"item"}}}}}`,
			`{"x":1}`, []string{"x: must be a string, not a number"}},
	} {
		s, err := Parse([]byte(tc.schema))
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		var values map[string]any
		if err := json.Unmarshal([]byte(tc.values), &values); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(tc.want, s.Validate(values).Strings()); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestParse_ModernSchemaErrors(t *testing.T) {
	for schema, want := range map[string]string{
		as2020 + `"properties":{"a":{"items":[true]}}}`:                      "#/properties/a/items: must be a boolean or an object, not an array: not a 2020-12 schema",
		as2020 + `"$ref":"file:///etc/hostname"}`:                            "external document",
		as2020 + `"$dynamicRef":"https://example.test/other#a"}`:             "external document",
		as2020 + `"$defs":{"a":{"$ref":"#"}},"$ref":"#/$defs/a"}`:            "circular",
		as2020 + `"unevaluatedProperties":{"pattern":"((a{999}){999}){9}"}}`: "not a 2020-12 schema",
	} {
		if _, err := Parse([]byte(schema)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", schema, err, want)
		}
	}
}

func TestPlainSecrets_ModernKeywords(t *testing.T) {
	s, err := Parse([]byte(as2020 + `"$defs":{"s":{"type":"string"}},"properties":{"a":{"$ref":"#/$defs/s","writeOnly":true},
		"l":{"prefixItems":[true,{"writeOnly":true}]},"m":{"properties":{"open":true},"unevaluatedProperties":{"writeOnly":true}}}}`))
	if err != nil {
		t.Fatal(err)
	}
	got := s.PlainSecrets(map[string]any{"a": "x", "l": []any{"x", "y"}, "m": map[string]any{"open": "x", "other": "y"}})
	if diff := cmp.Diff([]string{"a", "l[1]", "m.other"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

var suiteDir = flag.String("suite", "", "the tests directory of the public JSON Schema Test Suite")

// TestValidate_PublicSuite compares verdicts with the JSON Schema Test Suite, except for cases with remote references.
func TestValidate_PublicSuite(t *testing.T) {
	if *suiteDir == "" {
		t.Skip("pass -suite DIR")
	}
	for dir, uri := range map[string]string{
		"draft4": "draft-04", "draft6": "draft-06", "draft7": "draft-07", "draft2019-09": "draft/2019-09", "draft2020-12": "draft/2020-12",
	} {
		files, _ := filepath.Glob(filepath.Join(*suiteDir, dir, "*.json"))
		cases, remote := 0, 0
		for _, file := range files {
			for _, group := range readSuite(t, file) {
				doc, _ := read(group.Schema)
				_, known := dialectOf(doc)
				s, err := load(group.Schema, dialects["json-schema.org/"+uri+"/schema"], true)
				if !known || (err != nil && strings.Contains(err.Error(), "external document")) {
					remote += len(group.Tests)
					continue
				}
				if err != nil {
					t.Errorf("%s: %s: %v", file, group.Description, err)
					continue
				}
				for _, tc := range group.Tests {
					cases++
					s.meter.start(0)
					if valid := s.compiled.schema.Validate(tc.Data) == nil; valid != tc.Valid {
						t.Errorf("%s: %s: %s: valid is %t", file, group.Description, tc.Description, valid)
					}
				}
			}
		}
		if t.Logf("%s: %d cases, and %d skipped for remote references", dir, cases, remote); cases == 0 {
			t.Errorf("%s has no cases", dir)
		}
	}
}

type suiteGroup struct {
	Description string
	Schema      json.RawMessage
	Tests       []struct {
		Description string
		Data        any
		Valid       bool
	}
}

func readSuite(t *testing.T, file string) (groups []suiteGroup) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	dec := json.NewDecoder(bytes.NewReader(text))
	dec.UseNumber()
	if err := dec.Decode(&groups); err != nil {
		t.Fatal(err)
	}
	return groups
}
