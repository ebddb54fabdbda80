package valuecheck

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

const chartDefaults = `
image: {tag: "1.0"}
sidecar: {image: {}}
branch: main
country: DE
blank: ""
fileMode: ""
textMode: "0644"
count: 1
guests: {enabled: false}
either: false
storage: {persistent: true, size: 1Gi}
annotations: {}
env: [{name: A, value: a}, {name: B, value: b}]
mixed: [{value: true}, {value: a}]
`

const chartSchema = `{"additionalProperties": true, "properties": {
	"name": {"type": "string"}, "ratio": {"type": "number"}, "either": {"type": ["boolean", "string"]}}}`

func decode(t *testing.T, text string) map[string]any {
	t.Helper()
	tree, err := values.DecodeFile([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return tree
}

func describe(t *testing.T, schema string, defaults map[string]any) *inputs.Schema {
	t.Helper()
	described, err := inputs.DescribeWithOutline([]byte(schema), values.Outline(defaults))
	if err != nil {
		t.Fatal(err)
	}
	return described
}

func fileInput(t *testing.T, text string, schema *inputs.Schema) Input {
	t.Helper()
	written := values.AsWritten([]byte(text))
	return Input{Values: Retype(decode(t, text), written, nil, schema), Written: written}
}

func paths(problems []Problem) string {
	var found []string
	for _, problem := range problems {
		found = append(found, problem.Path.String())
	}
	return strings.Join(found, " ")
}

func TestRetype(t *testing.T) {
	schema := describe(t, chartSchema, decode(t, chartDefaults))
	for file, want := range map[string]string{
		"image: {tag: 7.40}":                      `image: {tag: "7.40"}`,
		`{"image": {"tag": 7.40}}`:                `image: {tag: "7.40"}`,
		"sidecar: {image: {tag: 1.10}}":           `sidecar: {image: {tag: "1.10"}}`,
		"branch: 0215":                            `branch: "0215"`,
		"blank: 0049":                             `blank: "0049"`,
		"name: 8080":                              `name: "8080"`,
		"env: [{}, {}, {value: 1.0}]":             `env: [{}, {}, {value: "1.0"}]`,
		"x: &x {branch: 1.10}\n<<: *x":            `{x: {branch: 1.1}, branch: "1.10"}`,
		"branch: 1.10\n---\nbranch: 1.20":         `branch: "1.20"`,
		"textMode: 0600":                          `textMode: "0600"`,
		`guests: {enabled: "false"}`:              "guests: {enabled: false}",
		"guests: {enabled: tRuE}":                 "guests: {enabled: true}",
		"blank: 8080":                             "",
		"blank: false":                            "",
		"branch: 7":                               "",
		"branch: false":                           "",
		"branch: !!int 0215":                      "",
		"country: NO":                             "",
		"fileMode: 0600":                          "",
		"count: 010":                              "",
		"ratio: 1.50":                             "",
		"unknown: 1.50":                           "",
		`branch: "false"`:                         "",
		`either: "false"`:                         "",
		`guests: {enabled: "no"}`:                 "",
		`mixed: [{value: "false"}, {value: 1.0}]`: "",
	} {
		if want == "" {
			want = file
		}
		if diff := cmp.Diff(decode(t, want), fileInput(t, file, schema).Values); diff != "" {
			t.Errorf("%s (-want +got):\n%s", file, diff)
		}
	}
}

func TestRetype_WithoutADefault(t *testing.T) {
	const schemaText = `{"properties": {"tuningEnv": {"additionalProperties": {"type": "number"}}}}`
	schema := describe(t, schemaText, decode(t, "{podAnnotations: {}, extraEnv: [], env: {UMASK: 2}, config: {}, minVersion: 1.2}"))
	for file, want := range map[string]string{
		"podAnnotations: {example.org/v: 1.10}": `podAnnotations: {example.org/v: "1.10"}`,
		"commonLabels: {room: 022}":             `commonLabels: {room: "022"}`,
		"env: {UMASK: 022, FILE_MODE: 0644}":    `env: {UMASK: "022", FILE_MODE: "0644"}`,
		"env: {API: {value: 1.10}}":             `env: {API: {value: "1.10"}}`,
		"extraEnv: [{name: A, value: 022}]":     `extraEnv: [{name: A, value: "022"}]`,
		"extraArgs: [--api, 1.10]":              `extraArgs: [--api, "1.10"]`,
		"config: {apiVersion: 1.10, pin: 0123}": `config: {apiVersion: "1.10", pin: "0123"}`,

		"env: {PORT: 8080, RATIO: 0.5}":                     "",
		"env: {tuning: {ratio: 0.50}}":                      "",
		"tuningEnv: {RATIO: 0.50}":                          "",
		"config: {ratio: 0.50, conversion: 1.10, hour: 03}": "",
		"config: {umask: 022, permissions: {dir: 0755}}":    "",
		"volumes: [{secret: {defaultMode: 0644}}]":          "",
		"minVersion: 1.30":                                  "",
	} {
		if want == "" {
			want = file
		}
		if diff := cmp.Diff(decode(t, want), fileInput(t, file, schema).Values); diff != "" {
			t.Errorf("%s (-want +got):\n%s", file, diff)
		}
	}
}

func TestRetype_KeepsUnchangedText(t *testing.T) {
	stored := decode(t, `guests: {enabled: "false"}`)
	got := Retype(stored, nil, stored, describe(t, "", decode(t, chartDefaults)))
	if diff := cmp.Diff(stored, got); diff != "" {
		t.Error(diff)
	}
}

func TestCheck_Scalars(t *testing.T) {
	schema := describe(t, chartSchema, decode(t, chartDefaults))
	for file, want := range map[string]string{
		"country: NO":                    "country",
		"env: [{name: A, value: off}]":   "env[0].value",
		"storage:\n  # size: 5Gi":        "storage",
		`country: "NO"`:                  "",
		"country: false":                 "",
		"blank: no":                      "",
		"guests: {enabled: off}":         "",
		"storage: null":                  "",
		"storage: ~":                     "",
		"annotations:":                   "",
		"branch:":                        "",
		"storage:\n---\nstorage: {a: 1}": "",
		chartDefaults:                    "",
	} {
		if got := paths(Check(fileInput(t, file, schema), schema, nil)); got != want {
			t.Errorf("%s: got problems at %q, want %q", file, got, want)
		}
	}
}

func TestCheck_BareKeyAmongRemovedEntries(t *testing.T) {
	schema := describe(t, "", decode(t, "{jobs: {a: {x: 1}, b: {x: 1}}, app: {name: x, a: {x: 1}, b: {x: 1}}}"))
	for file, want := range map[string]string{
		"jobs:\n  a: null\n  b:": "",
		"jobs:\n  a:\n  b:":      "jobs.a jobs.b",
		"app:\n  a: null\n  b:":  "app.b",
		"jobs: null\napp:":       "app",
	} {
		if got := paths(Check(fileInput(t, file, schema), schema, nil)); got != want {
			t.Errorf("%s: got problems at %q, want %q", file, got, want)
		}
	}
}

func TestSuspects(t *testing.T) {
	defaults := decode(t, chartDefaults)
	for file, want := range map[string]string{
		"storag: {persistent: true}":    "storage",
		"storage: {Persistent: true}":   "persistent",
		"storage.persistent: true":      "storage persistent",
		"annotations.team: a":           "annotations team",
		"annotations: {example.org: a}": "",
		"storage.unknown: true":         "",
		"storage: {side: a}":            "",
		"storage: {szie: a}":            "size",
		"storage: {siz: a}":             "size",
		"storage: {Size: a}":            "size",
		"{images: [], image: {}}":       "image",
		".storage: {}":                  "",
		"BRANCH: a":                     "",
		"unrelated: a":                  "",
	} {
		var got []string
		for _, suspect := range Suspects(decode(t, file), defaults, nil) {
			got = append(got, suspect.Meant...)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got the suggestion %q, want %q", file, got, want)
		}
	}
}

func TestCheck_RefusesOnlyNewIgnoredKeys(t *testing.T) {
	schema := describe(t, "", decode(t, chartDefaults))
	in := fileInput(t, "{storag: {size: 2Gi}, countri: NL}", schema)
	if got := paths(Check(in, schema, []string{"storag"})); got != "storag" {
		t.Errorf("got problems at %q, want storag", got)
	}
	in.Stored = decode(t, "storag: {size: 2Gi}")
	if got := paths(Check(in, schema, []string{"storag"})); got != "" {
		t.Errorf("got problems at %q for a stored key", got)
	}
}

func TestCheck_MistypedKeyBesideTheRightOne(t *testing.T) {
	schema := describe(t, "", decode(t, "{worker: {replicas: 1, level: a}, smtpPassword: ''}"))
	stored := decode(t, "worker: {replicas: 2, level: b}")
	typo := [][]string{{"smptPassword"}}
	for name, tc := range map[string]struct {
		in   Input
		want string
	}{
		"a file":                     {Input{Values: decode(t, "worker: {replcas: 3}"), Stored: stored}, "worker.replcas"},
		"merged with stored values":  {Input{Values: decode(t, "worker: {replcas: 3, replicas: 2, level: b}"), Stored: stored}, "worker.replcas"},
		"beside a part of them":      {Input{Values: decode(t, "{wroker: {level: c}, worker: {level: b}}"), Stored: stored}, "wroker"},
		"a file that sets both keys": {Input{Values: decode(t, "worker: {replcas: 3, replicas: 4}"), Stored: stored}, ""},
		"a secret":                   {Input{Secrets: typo, StoredSecrets: []string{"smtpPassword"}}, "smptPassword"},
		"beside the right secret":    {Input{Values: decode(t, "smptPassword: a"), Secrets: [][]string{{"smtpPassword"}}}, "smptPassword"},
		"a secret that is stored":    {Input{Secrets: typo, StoredSecrets: []string{"smptPassword"}}, ""},
	} {
		if got := paths(Check(tc.in, schema, []string{"worker.replcas", "wroker", "smptPassword"})); got != tc.want {
			t.Errorf("%s: got problems at %q, want %q", name, got, tc.want)
		}
		if got := paths(Check(tc.in, schema, []string{"other"})); got != "" {
			t.Errorf("%s: got problems at %q, although the key changes the render", name, got)
		}
	}
}

func TestRetype_DropsEmptySecrets(t *testing.T) {
	schema := describe(t, `{"properties": {"seed": {"type": "string", "writeOnly": true}, "name": {"type": "string"}}}`, nil)
	for file, want := range map[string]string{`{seed: "", name: ""}`: `name: ""`, "seed: a": "seed: a"} {
		if diff := cmp.Diff(decode(t, want), fileInput(t, file, schema).Values); diff != "" {
			t.Errorf("%s (-want +got):\n%s", file, diff)
		}
	}
}

func TestCheck_WrapperPrefix(t *testing.T) {
	defaults := decode(t, "{own: 1, web: {own: 1, tags: {a: true}, global: {a: 1}, auth: {open: true, password: ''}}}")
	wrapper := describe(t, "", values.Marks{Wraps: "web"}.AddTo(defaults))
	const unprefixed = "auth: {open: false}"
	for name, tc := range map[string]struct {
		in     Input
		schema *inputs.Schema
		want   string
	}{
		"no prefix":         {Input{Values: decode(t, unprefixed)}, wrapper, "auth.open"},
		"a secret":          {Input{Secrets: [][]string{{"auth", "password"}}}, wrapper, "auth.password"},
		"both paths":        {Input{Values: decode(t, unprefixed+"\nweb: {"+unprefixed+"}")}, wrapper, ""},
		"global and tags":   {Input{Values: decode(t, "{global: {a: 2}, tags: {a: false}}")}, wrapper, ""},
		"an anchor":         {Input{Values: decode(t, "auth: &a {open: false}\nweb: {admin: *a}")}, wrapper, ""},
		"the wrapper's key": {Input{Values: decode(t, "own: 2")}, wrapper, ""},
		"a stored key":      {Input{Values: decode(t, unprefixed), Stored: decode(t, unprefixed)}, wrapper, ""},
		"an ordinary chart": {Input{Values: decode(t, unprefixed)}, describe(t, "", defaults), ""},
	} {
		if got := paths(Check(tc.in, tc.schema, nil)); got != tc.want {
			t.Errorf("%s: got problems at %q, want %q", name, got, tc.want)
		}
	}
}

func TestSeparateSecrets(t *testing.T) {
	schema := describe(t, `{"properties": {
		"seed": {"type": "string", "writeOnly": true}, "tokenMode": {"type": "string"},
		"users": {"type": "array", "items": {"properties": {"key": {"writeOnly": true}}}}}}`, nil)
	guesses := decode(t, "{tokenMode: true, smtp: {password: true, pin: true}, accounts: [{password: true}], a.b: true}")
	for file, want := range map[string]string{
		"{seed: some words, tokenMode: jwt}": "map[tokenMode:jwt] map[seed:some words] [] 0",
		"seed: 012345":                       "map[] map[seed:012345] [] 0",
		"seed: no":                           "map[] map[seed:no] [] 0",
		"seed: ''":                           "map[seed:] map[] [] 0",
		"{stored: 7, typed: x}":              "map[] map[stored:7 typed:x] [] 0",
		"smtp: {password: x, host: h}":       "map[smtp:map[host:h]] map[smtp.password:x] [] 0",
		"smtp: {pin: 1234}":                  "map[smtp:map[pin:1234]] map[] [smtp.pin] 0",
		"accounts: [{password: x}]":          "map[accounts:[map[password:x]]] map[] [accounts[0].password] 0",
		"a.b: x":                             `map[a.b:x] map[] [a\.b] 0`,
		"users: [{key: x}]":                  "map[users:[map[key:x]]] map[] [] 1",
	} {
		in := Input{Values: decode(t, file), Written: values.AsWritten([]byte(file)), Secrets: [][]string{{"typed"}}, StoredSecrets: []string{"stored"}}
		out := in.SeparateSecrets(schema, guesses)
		if got := fmt.Sprint(out.Plain, out.Secrets, out.Suspected, len(out.Problems)); got != want {
			t.Errorf("%s: got %s, want %s", file, got, want)
		}
	}
}
