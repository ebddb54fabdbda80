package valueflags

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/strvals"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

const (
	testSchema = `{"properties": {
		"title": {"type": "string"}, "replicas": {"type": "integer"}, "ratio": {"type": "number"},
		"surge": {"type": ["string", "integer"]}, "mode": {"enum": ["1", 2]},
		"worker": {"properties": {"count": {"type": "integer"}}},
		"env": {"type": "array", "items": {"properties": {"value": {"type": "string"}}}},
		"labels": {"type": "object", "additionalProperties": {"type": "string"}}}}`
	testDefaults = `{image: {tag: "1.0"}, version: 1.2, blank: "", dsn: x, debug: false, args: [--quiet], ann: {}, worker: {}, surge: 25%,
		probe: {port: http}, maxSurge: 25%, transport: tcp}`
)

func decode(t testing.TB, text string) map[string]any {
	t.Helper()
	tree, err := values.Decode([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return tree
}

func describe(t testing.TB, schema, defaults string) *inputs.Schema {
	t.Helper()
	s, err := inputs.DescribeWithOutline([]byte(schema), values.Outline(decode(t, defaults)))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func applied(t testing.TB, schema *inputs.Schema, settings ...setting) *Values {
	t.Helper()
	parsed, err := (&Flags{set: settings}).Parse()
	if err != nil {
		t.Fatalf("%q: %v", settings, err)
	}
	g := &Values{}
	g.Layer(parsed.Set)
	g.Retype(schema)
	return g
}

func TestSet(t *testing.T) {
	t.Parallel()
	schema := describe(t, testSchema, testDefaults)
	for _, tc := range []struct{ arg, want, note string }{
		{`--set title=a,replicas=3`, `{title: a, replicas: 3}`, ""},
		{`--set title=a\,b`, `{title: "a,b"}`, ""},
		{`--set title=a,b`, `{title: "a,b"}`, ""},
		{`--set title={a,b}`, `{title: "{a,b}"}`, ""},
		{`--set title={"a":1,"b":2}`, `{title: '{"a":1,"b":2}'}`, ""},
		{`--set title="a,replicas=3"`, `{title: "a,replicas=3"}`, ""},
		{`--set title=null`, `{title: null}`, ""},
		{`--set title=^\d+$`, `{title: '^\d+$'}`, "backslash"},
		{`--set dsn=host=a,port=5`, `{dsn: "host=a,port=5"}`, "part of the value"},
		{`--set dsn=host=a,debug=true`, `{dsn: host=a, debug: true}`, "debug was read as a separate key"},
		{`--set replicas=3,x=1,debug=True,`, `{replicas: 3, x: 1, debug: true}`, ""},
		{`--set ratio=1.50`, `{ratio: 1.5}`, ""},
		{`--set probe.port=8080,maxSurge=1,transport=1`, `{probe: {port: 8080}, maxSurge: 1, transport: "1"}`, ""},
		{`--set surge=1,mode=1`, `{surge: 1, mode: "1"}`, ""},
		{`--set image.tag=2`, `{image: {tag: "2"}}`, ""},
		{`--set image.tag=v2,typo=3`, `{image: {tag: v2}, typo: 3}`, ""},
		{`--set title=public,max-age=60`, `{title: "public,max-age=60"}`, "part of the value"},
		{`--set version=1.30`, `{version: "1.30"}`, ""},
		{`--set blank=false`, `{blank: false}`, ""},
		{`--set blank=1.5`, `{blank: "1.5"}`, ""},
		{`--set x={1.30,007,1e3,+49,99999999999999999999,1.5,-1}`, `{x: ["1.30", "007", "1e3", "+49", "99999999999999999999", 1.5, -1]}`, ""},
		{`--set x={"a":[1,2]},z=[1]`, `{x: {a: [1, 2]}, z: [1]}`, ""},
		{`--set x={"a":1,}`, `{x: '{"a":1,}'}`, "read as a string"},
		{`--set x={{ .Release.Name }}`, `{x: "{{ .Release.Name }}"}`, "read as a string"},
		{`--set args={},ann={}`, `{args: [], ann: {}}`, ""},
		{`--set args[0]=--port,args[1]=80`, `{args: [--port, "80"]}`, ""},
		{`--set env[0].name=A,env[0].value=5`, `{env: [{name: A, value: "5"}]}`, ""},
		{`--set labels.prometheus\.io/scrape=true`, `{labels: {prometheus.io/scrape: "true"}}`, ""},
		{`--set-string replicas=3,args={1,null}`, `{replicas: "3", args: ["1", "null"]}`, ""},
		{`--set-literal x={a\,b},replicas=3`, `{x: '{a\,b},replicas=3'}`, ""},
		{`--set-json title=1,x[0]= {"a":null} `, `{title: 1, x: [{a: null}]}`, ""},
	} {
		flag, text, _ := strings.Cut(tc.arg, " ")
		g := applied(t, schema, setting{flag, text})
		if d := cmp.Diff(decode(t, tc.want), g.Merged); d != "" {
			t.Errorf("%s: %s", tc.arg, d)
		}
		if notes := strings.Join(g.Notes(schema), "\n"); !strings.Contains(notes, tc.note) || (tc.note == "" && notes != "") {
			t.Errorf("%s: notes %q, want %q", tc.arg, notes, tc.note)
		}
	}
}

func TestSet_Errors(t *testing.T) {
	t.Parallel()
	for arg, want := range map[string]string{
		"--set hunter2":                         "needs PATH=VALUE",
		"--set a[x]=hunter2":                    "invalid path",
		"--set a[-1]=hunter2":                   "invalid path",
		"--set a[0]b=hunter2":                   "invalid path",
		"--set a[99999999999999999999]=hunter2": "over the limit",
		"--set a..b=hunter2":                    "empty segment",
		`--set zaen\trum[0]=hunter2`:            "reserved",
		"--set a=hunter2\xe9":                   "not UTF-8",
		"--set-json a=1 hunter2":                "not JSON",
		`--set-json a={"b":1,"b":"hunter2"}`:    "duplicate key b",
		"--set-json a=1e999":                    "number is out of range",
		"--set-file a=":                         "missing file name",
		"--set-file a=-,b=-":                    "stdin",
	} {
		flag, text, _ := strings.Cut(arg, " ")
		_, err := (&Flags{set: []setting{{flag, text}}}).Parse()
		if fault.CodeOf(err) != fault.Usage || !strings.Contains(err.Error(), want) || strings.Contains(err.Error()+fault.From(err).Hint, "hunter2") {
			t.Errorf("%s: got %v, want %q", arg, err, want)
		}
	}
}

func TestCheckPaths_AcceptsPathsInDefaults(t *testing.T) {
	t.Parallel()
	schema := describe(t, testSchema, testDefaults)
	for text, hint := range map[string]string{
		"image.tag=2": "", "ann.any=1": "", "args[0]=a": "",
		"image.tag=v2,replica=3": "did you mean replicas?",
		"title=a,image.tga=2":    "did you mean image.tag?", "worker.cuont=1": "did you mean worker.count?",
	} {
		err := applied(t, nil, setting{flagSet, text}).CheckPaths(schema, NothingSent)
		if (err == nil) != (hint == "") || (err != nil && fault.From(err).Hint != hint) {
			t.Errorf("%s: got %#v, want hint %q", text, err, hint)
		}
	}
}

func TestApplyTo_EditsStoredList(t *testing.T) {
	t.Parallel()
	const before = `{env: [{name: A, value: a}, {name: B}], title: t}`
	stored := decode(t, before)
	got := applied(t, nil, setting{flagSet, "env[0].value=b"}).ApplyTo(stored)
	if d := cmp.Diff(decode(t, `{env: [{name: A, value: b}, {name: B}], title: t}`), got) + cmp.Diff(decode(t, before), stored); d != "" {
		t.Error(d)
	}
}

func TestReapply_FollowsTheNewChart(t *testing.T) {
	t.Parallel()
	g := applied(t, describe(t, "", `{old: 0, kept: 0}`), setting{flagSet, "a=x,old=1,kept=2,new=3"})
	sent := g.ApplyTo(decode(t, `{kept: 9}`))
	next := describe(t, "", `{new: x}`)
	g.Reapply(sent, g.Retype(next))
	if d := cmp.Diff(decode(t, `{a: "x,old=1,kept=2", kept: 9, new: "3"}`), sent); d != "" {
		t.Error(d)
	}
	if again := g.Retype(next); again != nil {
		t.Errorf("a second Retype changed %v", again)
	}
}

func TestUnset_EscapedKeys(t *testing.T) {
	t.Parallel()
	parsed, err := (&Flags{unset: []string{`ann.a\.io/b`, "args[0]"}}).Parse()
	if err != nil {
		t.Fatal(err)
	}
	got, err := (&Values{Unset: parsed.unset}).ApplyUnset(decode(t, `{ann: {a.io/b: 1}, "args[0]": x}`), "the values")
	if err != nil || len(got) != 0 {
		t.Errorf("got %v, %v", got, err)
	}
}

func TestDecodeSecret(t *testing.T) {
	t.Parallel()
	for data, want := range map[string]string{
		"pw": "pw", "pw\n": "pw", "\ufeffpw\r\n": "pw", " pw \n": " pw ",
		"\xff\xfep\x00\xe4\x00\r\x00\n\x00": "pä", "\xfe\xff\x00p\x00w": "pw",
		"a\nb\n": "a\nb\n", "a\r\nb\r\n": "a\r\nb\r\n", "a\nb": "a\nb", "pw\n\n": "pw\n\n",
		"p\xe4": "", "p\x00w\x00": "", "\xff\xfep": "", "\xff\xfe\x00\x00p\x00\x00\x00": "",
	} {
		if got, err := decodeSecret([]byte(data)); got != want || (err != nil) != (want == "") {
			t.Errorf("%q: got %q, %v, want %q", data, got, err, want)
		}
	}
}

// The chart declares the top-level keys but no types. The deliberate differences from Helm (JSON, fractions, a plus
// sign and unknown escapes) are covered by TestSet.
func TestSet_MatchesHelm(t *testing.T) {
	t.Parallel()
	schema := describe(t, "", `{a: null, b: null, c: null, d.e: null}`)
	helm := map[string]func(string, map[string]any) error{
		flagSet: strvals.ParseInto, flagSetString: strvals.ParseIntoString, flagSetJSON: strvals.ParseJSON, flagSetLiteral: strvals.ParseLiteralInto,
	}
	seeds, compared := tier.Pick(3000, 100_000), 0
	for seed := range seeds {
		r := rand.New(rand.NewPCG(uint64(seed), 1))
		settings := []setting{randomSetting(r), randomSetting(r)}
		want := map[string]any{}
		if slices.ContainsFunc(settings, func(s setting) bool { return helm[s.flag](s.text, want) != nil }) {
			continue // Helm cannot index into a scalar
		}
		compared++
		want, _ = Normalize(want)
		if d := cmp.Diff(want, applied(t, schema, settings...).Merged); d != "" {
			t.Fatalf("seed %d: %q (-helm +zae):\n%s", seed, settings, d)
		}
	}
	if t.Logf("Helm accepted %d of %d", compared, seeds); compared < seeds/3 {
		t.Error("too few comparisons")
	}
}

func randomSetting(r *rand.Rand) setting {
	pick := func(options ...string) string { return options[r.IntN(len(options))] }
	scalar := func() string {
		return pick("x", "0", "12", "-3", "007", "1.30", "1e3", "0x1F", "true", "FALSE", "null", "Null", "yes", "a b", " 1", "k=v", "ä",
			`a\,b`, `a\,b=c`, `a\\b`, `\{a\}`, "http://h:1/p?q=1", "a[0]", "9223372036854775807", "9223372036854775808")
	}
	flag := pick(flagSet, flagSet, flagSetString, flagSetJSON, flagSetLiteral)
	var pairs []string
	for range 1 + r.IntN(3) {
		path := pick("a", "b", "c", `d\.e`)
		for range r.IntN(4) {
			path += pick(".x", ".y", ".0", `.k\.io/n`, `.p\,q`, `.m\[0]`, "[0]", "[2]")
		}
		value := pick(scalar(), scalar(), "{"+scalar()+"}", fmt.Sprintf("{%s,,%s}", scalar(), scalar()))
		switch {
		case flag == flagSetJSON:
			value = pick("1", "1.5", `"a,b=c"`, "null", "[1, {}]", ` {"x": true} `)
		case flag == flagSetLiteral:
			path = pick("a", "b.x", "c[1].y") // Helm has no escapes in these paths
		case r.IntN(8) == 0 && !strings.Contains(path, "["): // Helm drops a trailing empty value inside a list
			value = ""
		}
		pairs = append(pairs, path+"="+value)
	}
	return setting{flag, strings.Join(pairs, ",")}
}

func FuzzSet(f *testing.F) {
	for _, seed := range []string{`title=a\,b,replicas=3`, `env[1].value={a,b},x\.y=1`, `x={"a":[1e999]}`, `title={,replicas=}`, `a=\`, `mode={1}`, "a=\n"} {
		f.Add(seed)
	}
	schema := describe(f, testSchema, testDefaults)
	f.Fuzz(func(t *testing.T, text string) {
		for flag := range setFlags {
			settings := []setting{{flag, text}}
			_, early := parseSettings(settings, nil, nil)
			assigned, err := parseSettings(settings, schema, nil)
			if (early == nil) != (err == nil) || (err != nil && fault.CodeOf(err) != fault.Usage) {
				t.Fatalf("%s: %v without the schema, %v with it", flag, early, err)
			}
			for _, a := range assigned {
				if again, err := parsePath(flag, a.path.String()); err != nil || !slices.Equal(again, a.path) {
					t.Fatalf("path %s parses as %v, %v", a.path, again, err)
				}
				if _, err := json.Marshal(setIn(nil, a.path, a.value)); err != nil {
					t.Fatal(err)
				}
			}
		}
		if utf8.ValidString(text) {
			if got := applied(t, schema, setting{flagSet, "x=" + FormatValue(text)}).Merged; len(got) != 1 || got["x"] != text {
				t.Fatalf("%q is formatted as %s and read as %v", text, FormatValue(text), got)
			}
		}
	})
}
