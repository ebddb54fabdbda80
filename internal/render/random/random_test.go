package random_test

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/random"
	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/values"
)

const (
	secretHead = "kind: Secret\nmetadata: {name: s}\nstringData:\n"
	checksum   = "kind: ConfigMap\nmetadata: {name: c}\ndata:\n  sum: x{{ include `notes/templates/secret.yaml` . | sha256sum }}\n"
	helper     = `{{ define "key" }}{{ randAlpha 24 }}{{ end }}`
)

// addon renders versions of a chart, and stores their records as the operator does.
type addon struct {
	testing.TB
	state   random.State
	now     time.Time
	traces  int
	head    string // the start of the first template
	other   string // the second template
	objects manifest.Set
	outcome random.Outcome
}

func newAddon(t testing.TB) *addon {
	return &addon{TB: t, state: random.State{Record: random.Record{}}, now: time.Now(), head: secretHead, other: checksum}
}

// keeper returns a keeper for a Secret with these lines. Each setting is KEY=VALUE.
func (a *addon) keeper(lines string, settings ...string) *random.Keeper {
	a.Helper()
	dir := a.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"Chart.yaml":             {Data: []byte("apiVersion: v2\nname: notes\nversion: 1.0.0\n")},
		"values.yaml":            {Data: []byte("auth: {secretKey: ''}\n")},
		"templates/_helpers.tpl": {Data: []byte(helper)},
		"templates/secret.yaml":  {Data: []byte(a.head + "  " + strings.ReplaceAll(lines, "\n", "\n  "))},
		"templates/other.yaml":   {Data: []byte(a.other)},
	})
	if err != nil {
		a.Fatal(err)
	}
	loaded, err := chart.Load(&chart.Archive{Bytes: charttest.Package(a, dir, "notes")})
	if err != nil {
		a.Fatal(err)
	}
	tree := map[string]any{"host": "old.example.org"}
	for _, setting := range settings {
		key, value, _ := strings.Cut(setting, "=")
		tree[key] = value
	}
	return &random.Keeper{
		Input: render.Input{Chart: loaded, Name: "notes", Values: tree}, State: a.state, Now: a.now,
		ChartDigest: lines + a.other + a.head, ValuesDigest: fmt.Sprint(settings), OnTrace: func() { a.traces++ },
	}
}

// apply renders, stores the record, and returns the Secret's data.
func (a *addon) apply(lines string, settings ...string) map[string]string {
	a.Helper()
	var errs values.Errors
	a.objects, a.outcome, errs = a.keeper(lines, settings...).Render(a.Context())
	if len(errs) > 0 {
		a.Fatal(errs)
	}
	a.state = random.State{Record: maps.Clone(a.state.Record), Live: random.Fields(a.objects)}
	maps.Copy(a.state.Record, a.outcome.Record)
	return dataOf(a.objects)
}

func field(key string) random.Field { return random.Field{Kind: "Secret", Name: "s", Key: key} }

func dataOf(objects manifest.Set) map[string]string {
	data := map[string]string{}
	for field, value := range random.Fields(objects) {
		if field.Kind == "Secret" {
			data[field.Key] = value
		}
	}
	return data
}

func (a *addon) equal(what string, want, got any) {
	a.Helper()
	if d := cmp.Diff(want, got); d != "" {
		a.Errorf("%s (-want +got):\n%s", what, d)
	}
}

var idioms = map[string]string{
	"lookup":       `a: {{ (lookup "v1" "Secret" "n" "s").data | default (randAlpha 32) }}`,
	"encodings":    "a: {{ randBytes 32 | quote }}\nb: {{ randAscii 32 | b64enc | quote }}\nc: {{ printf `%x` (randAlphaNum 32) | quote }}",
	"argument":     `a: {{ default uuidv4 .Values.own | quote }}`,
	"hash":         `a: {{ randAlphaNum 32 | sha256sum | quote }}`,
	"helper":       "a: {{ include `key` . }}\nb: {{ include `key` . }}",
	"loop":         `a: "{{ range until 12 }}{{ randInt 0 16 | printf "%x" }}{{ end }}"`,
	"map order":    "{{ range keys (dict `a` 1 `b` 1 `c` 1) }}\n{{ . }}: {{ randAlpha 16 }}{{ end }}",
	"shuffle":      `a: {{ print (randAlpha 12) (randNumeric 4) | shuffle | quote }}`,
	"derived":      "{{ $p := randAlpha 20 }}\na: {{ $p }}\nb: db://app:{{ $p }}@{{ .Values.host }}\nc: x{{ sha256sum $p }}",
	"in a URL":     `a: db://app:{{ randAlpha 20 | sha1sum }}@{{ .Values.host }}`,
	"file":         "a: |\n  session={{ randAlpha 20 }}:{{ randAlpha 20 }}\n  host={{ .Values.host }}\n  cipher={{ randAlpha 20 }}",
	"two in a URL": `a: db://{{ randAlpha 20 }}:{{ randAlpha 20 }}@{{ .Values.host }}`,
	"strong":       "a: {{ print (lower (randAlpha 1)) `_` (regexReplaceAllLiteral `\\W` (randAscii 16) `@`) | shuffle | quote }}",
	"key pair":     `a: {{ genPrivateKey "ecdsa" | quote }}`,
}

func withNewHost(data map[string]string) map[string]string {
	out := map[string]string{}
	for key, value := range data {
		out[key] = strings.ReplaceAll(value, "old.example.org", "db")
	}
	return out
}

func TestKeeper_KeepsFields(t *testing.T) {
	for name, lines := range idioms {
		t.Run(name, func(t *testing.T) {
			a := newAddon(t)
			first := a.apply(lines)
			before := *a
			a.equal("kept fields", len(first), len(a.outcome.Kept))
			a.apply(lines)
			a.equal("objects and checksum after a resync", before.objects, a.objects)
			a.equal("record after a resync", before.state.Record, a.state.Record)
			a.equal("traces after a resync", before.traces, a.traces)
			a.equal("derived strings after a resync", before.outcome.Derived, a.outcome.Derived)

			upgraded := a.apply("_new: {{ include `key` . }}\n"+lines, "host=db")
			delete(upgraded, "_new")
			a.equal("after an upgrade", withNewHost(first), upgraded)
			a.equal("changed keys", 0, len(a.outcome.Changes))
			a.equal("after a rollback", first, a.apply(lines))
			a.head = strings.Replace(secretHead, "name: s", "name: other", 1)
			a.equal("after a rename", first, a.apply(lines))
			a.equal("renames", 1, len(a.outcome.Renames))
			a.equal("changed keys", 0, len(a.outcome.Changes))
			if first["a"] == first["b"] || first["a"] == newAddon(t).apply(lines)["a"] {
				t.Errorf("two fields or two addons share the key %q", first["a"])
			}
		})
	}
}

func TestKeeper_AdoptsDeployedFields(t *testing.T) {
	for name, lines := range idioms {
		t.Run(name, func(t *testing.T) {
			a := newAddon(t)
			live, errs := render.Render(t.Context(), a.keeper(lines).Input)
			if len(errs) > 0 {
				t.Fatal(errs)
			}
			a.state.Live = random.Fields(live)
			a.state.SameInputs = true
			a.equal("first render", dataOf(live), a.apply(lines))
			before := *a
			a.apply(lines)
			a.equal("objects after a resync", before.objects, a.objects)
			a.equal("record after a resync", before.state.Record, a.state.Record)
			a.equal("with another host", withNewHost(dataOf(live)), a.apply(lines, "host=db"))
		})
	}
}

func TestKeeper_AdoptsKeysWhileInputsChange(t *testing.T) {
	lines := "a: db://app:{{ randAlpha 20 }}@{{ .Values.host }}\nb: x{{ randAlpha 9 | sha256sum }}\nc: {{ randAlpha 20 }}"
	a := newAddon(t)
	deployed := a.apply(lines)
	a.state = random.State{Record: random.Record{}, Live: random.Fields(a.objects)}
	a.equal("fields", withNewHost(deployed), a.apply(lines, "host=db"))
}

func TestKeeper_ChecksumCoversTheKeptKeys(t *testing.T) {
	a := newAddon(t)
	data := a.apply(idioms["helper"])
	text := fmt.Sprintf("kind: Secret\nmetadata: {name: s}\nstringData:\n  a: %s\n  b: %s", data["a"], data["b"])
	want := fmt.Sprintf("x%x", sha256.Sum256([]byte(text)))
	a.equal("checksum", map[string]any{"sum": want}, a.objects[0].Tree["data"])
	a.equal("derived strings", []string{want}, a.outcome.Derived)
}

func TestKeeper_KeepsKeysThatAreDrawnByCharacter(t *testing.T) {
	lines := "{{ range list `a` `b` }}\n{{ . }}: x{{ range until 64 }}{{ randInt 0 16 | printf `%x` }}{{ end }}{{ end }}"
	a := newAddon(t)
	a.apply(lines)
	before := a.objects
	a.apply(lines)
	a.equal("objects and checksum after a resync", before, a.objects)
}

func TestKeeper_SharedHelperRevealsNoKey(t *testing.T) {
	a := newAddon(t)
	a.other = "kind: ConfigMap\nmetadata: {name: c}\ndata: {roll: abcdef{{ include `key` . }}}"
	key := a.apply(idioms["helper"])["a"]
	if strings.Contains(fmt.Sprint(a.objects[0].Tree), key) {
		t.Error("the ConfigMap has the Secret's key")
	}
}

func TestKeeper_OwnValueReplacesOnlyItsKey(t *testing.T) {
	lines := "a: |\n  key={{ .Values.own | default (randAlpha 20) }}\n  key={{ randAlpha 20 }}"
	a := newAddon(t)
	first := a.apply(lines)["a"]
	_, second, _ := strings.Cut(first, "\n")
	a.equal("with a value", "key=mine\n"+second, a.apply(lines, "own=mine")["a"])
	a.equal("changes", []random.Change{{Field: field("a"), Input: "own"}}, a.outcome.Changes)
	a.equal("without it again", first, a.apply(lines)["a"])
}

func TestKeeper_KeysInAFileFollowTheirNames(t *testing.T) {
	a := newAddon(t)
	before := strings.Fields(a.apply("a: one={{ randAlpha 20 }} two={{ randAlpha 20 }}")["a"])
	after := strings.Fields(a.apply("a: new={{ randAlpha 20 }} two={{ randAlpha 40 }} one={{ randAlpha 20 }}")["a"])
	a.equal("keys", before, []string{after[2], after[1]})
}

func TestKeeper_KeysFollowTheirAccounts(t *testing.T) {
	for format, parts := range map[string][3]string{
		"YAML list": {"", "- password: KEY\n  host: HOST\n  name: NAME\n"},
		"YAML map":  {"", "NAME:\n  host: HOST\n  auth:\n    secret: KEY\n"},
		"any list":  {"users:\n", "- tenant: NAME\n  secret: KEY\n"},
		"INI":       {"", "[NAME]\nhost = HOST\nsecret = KEY\n"},
		"TOML":      {"", "[[user]]\nname = 'NAME'\nsecret = 'KEY'\n"},
		"JSON":      {"[", `{"host":"HOST","name":"NAME","secret":"KEY"},`, "{}]"},
		"XML":       {"<all>\n", " <user>\n  <name>NAME</name>\n  <secret>KEY</secret>\n </user>\n", "</all>"},
		"DSN":       {"", "host=HOST password=KEY user=NAME\n"},
		"URL":       {"", "https://HOST/NAME?token=KEY\n"},
		"SQL":       {"", "CREATE USER NAME IDENTIFIED BY 'KEY';\n"},
	} {
		t.Run(format, func(t *testing.T) {
			item := strings.NewReplacer("NAME", "{{ . }}", "HOST", "{{ $.Values.host }}", "KEY", "{{ randAlpha 20 }}").Replace(parts[1])
			file := "\n" + parts[0] + "{{ range splitList ` ` .Values.names }}" + item + "{{ end }}" + parts[2]
			lines := "a: |" + strings.ReplaceAll(file, "\n", "\n  ")
			a := newAddon(t)
			apply := func(settings ...string) []string {
				return keyPattern.FindAllString(a.apply(lines, settings...)["a"], -1)
			}
			guest := apply("names=guest")[0]
			keys := apply("names=admin guest", "host=db")
			a.equal("the guest's key", guest, keys[1])
			a.equal("changes", 0, len(a.outcome.Changes))
			a.equal("a new account has an old key", false, slices.Contains(keys, apply("names=backup")[0]))
			a.equal("changes", []random.Change{{Field: field("a")}}, a.outcome.Changes)
			apply("names=admin guest")
			apply("names=guest")
			a.equal("without a new account", []random.Change{{Field: field("a"), Removed: true}}, a.outcome.Changes)
		})
	}
}

func TestKeeper_KeysSurviveReformatting(t *testing.T) {
	const file = "[auth]\n  - name: ann\n    secret: %s\n"
	a := newAddon(t)
	keyIn := func(text string) string {
		return keyPattern.FindString(a.apply(fmt.Sprintf("a: {{ printf %q (randAlpha 20) | quote }}", text))["a"])
	}
	key := keyIn(file)
	for name, variant := range map[string]string{
		"BOM":      "\uFEFF" + file,
		"CRLF":     strings.ReplaceAll(file, "\n", "\r\n"),
		"CR":       strings.ReplaceAll(file, "\n", "\r"),
		"tabs":     strings.ReplaceAll(file, "\n  ", "\n\t"),
		"comments": strings.ReplaceAll(file, "\n", " # checked\n"),
	} {
		a.equal(name, key, keyIn(variant))
		a.equal("changes", 0, len(a.outcome.Changes))
	}
}

var keyPattern = regexp.MustCompile(`[A-Za-z]{20}`)

// A key is replaced if a word before it on its line changes, or the first field of its unnamed list item. All keys that have
// the same name in one file are replaced if that file changes.
func TestKeeper_ReplacesKeysThatItCannotTellApart(t *testing.T) {
	const lines = "a: |{{ range until 2 }}\n  # {{ index (splitList ` ` $.Values.names) . }}\n  key={{ randAlpha 20 }}{{ end }}"
	a := newAddon(t)
	first := a.apply(lines, "names=x y")
	a.equal("after an unrelated change", first, a.apply(lines, "names=x y", "host=db"))
	for _, key := range keyPattern.FindAllString(a.apply(lines, "names=y x")["a"], -1) {
		a.equal("an old key is reused", false, strings.Contains(first["a"], key))
	}
	a.equal("changes", []random.Change{{Field: field("a")}}, a.outcome.Changes)
	a.equal("after a rollback", first, a.apply(lines, "names=x y"))
}

// An item is identified by its key in a map, by its name, or else by its contents. A key follows its item if that is certain,
// and is new otherwise.
func TestKeeper_UnnamedKeysFollowTheirItems(t *testing.T) {
	const head = "{{ $names := splitList ` ` .Values.names }}a: |\n  host={{ .Values.host }}\n  "
	for name, loop := range map[string]string{
		"one line":     "{{ range $i, $_ := $names -}} {{ if $i }},{{ end }}{{ randAlpha 20 }}{{ end }}",
		"one per line": "{{ range without $names `}}` }}{{ include `key` . }}\n  {{ end }}",
		"joined":       "{{ $all := list }}{{ range $names }}{{ $all = append $all (randAlpha 20) }}{{ end }}{{ join `,` $all }}",
		"objects":      "{{ range $i := until (len $names) }}{{ range list (dict `name` (index $names $i) `host` $.Values.host) }}{{ randAlpha 20 }},{{ end }}{{ end }}",
		"maps":         "{{ range $i := until (len $names) }}{{ range dict (index $names $i) $.Values.host }}{{ randAlpha 20 }},{{ end }}{{ end }}",
		"other loops":  "{{ range list .Values.host }}{{ break }}{{ end }}{{ range .Values.none }}{{ else }}{{ range $names }}{{ randAlpha 20 }},{{ end }}{{ end }}",
	} {
		t.Run(name, func(t *testing.T) {
			a := newAddon(t)
			apply := func(settings ...string) []string {
				return keyPattern.FindAllString(a.apply(head+loop, settings...)["a"], -1)
			}
			keys := apply("names=guest admin")
			a.equal("with another host and account", keys, apply("names=guest admin backup", "host=db")[:2])
			a.equal("changes", 0, len(a.outcome.Changes))
			a.equal("reordered", []string{keys[1], keys[0]}, apply("names=admin guest"))
			a.equal("alone", keys[:1], apply("names=guest"))
			a.equal("a new account has an old key", false, slices.Contains(keys, apply("names=reports")[0]))
			a.equal("changes", 1, len(a.outcome.Changes))
		})
	}
}

// Such a key lasts for one revision, so a rollback does not bring it back.
func TestKeeper_PinsKeysInObjectsWithRandomNames(t *testing.T) {
	const lines = "a: {{ $key }}"
	pinned := random.Field{Kind: "Secret", Key: "a"}
	for _, suffix := range []string{"randAlpha 8", "sha1sum $key"} {
		a := newAddon(t)
		a.head = "{{ $key := randAlpha 20 }}" + strings.Replace(secretHead, "name: s", "name: s{{ "+suffix+" }} ", 1)
		a.apply(lines)
		first := a.objects
		a.apply(lines)
		a.equal("after a resync", first, a.objects)
		a.equal("traces", 1, a.traces)
		a.equal("held", []random.Field{pinned}, a.outcome.Held)

		k := a.keeper(lines)
		k.Input.Values["zaentrum"] = "changed"
		objects, outcome, _ := k.Render(t.Context())
		a.equal("after a change of the platform", first, objects)
		a.equal("changes", 0, len(outcome.Changes))
		a.equal("unkept", []random.Unkept{{Field: pinned}}, k.FindUnkept(t.Context(), objects, objects))

		a.head = secretHead
		a.apply("a: fixed")
		a.equal("an upgrade reports the key", true, slices.Contains(a.outcome.Changes, random.Change{Field: pinned}))
		a.apply("a: fixed")
		a.equal("changes after the upgrade", 0, len(a.outcome.Changes))
	}
}

func TestKeeper_AdoptsTheChecksumsOfARandomConfigMap(t *testing.T) {
	const lines = "a: {{ randAlpha 20 }}\nhost: {{ .Values.host }}"
	a := newAddon(t)
	a.head = "kind: ConfigMap\nmetadata: {name: c}\ndata:\n"
	a.other = "{{ range list `web` `worker` }}\n---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: {{ . }} }\n" +
		"spec: {template: {metadata: {annotations: {sum: x{{ include `notes/templates/secret.yaml` $ | sha256sum }} }}}}{{ end }}"
	live, errs := render.Render(t.Context(), a.keeper(lines).Input)
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	deployed := random.PodChecksums(live)
	a.state = random.State{Record: random.Record{}, Live: random.Fields(live), Checksums: deployed, SameInputs: true}
	for _, step := range []string{"adopted", "replayed"} {
		a.apply(lines)
		a.equal(step, live, a.objects)
	}
	a.apply(lines, "host=db")
	a.equal("a changed ConfigMap has the same checksums", false, maps.Equal(deployed, random.PodChecksums(a.objects)))
}

func TestKeeper_IndependentCallsShareNoKey(t *testing.T) {
	const shared = "{{ $p := randAlpha 20 }}\na: {{ $p }}\nb: {{ $p }}"
	const split = "a: {{ randAlpha 20 }}\nb: {{ randAlpha 20 }}"
	a := newAddon(t)
	first := a.apply(shared)
	second := a.apply(split)
	a.equal("changes", []random.Change{{Field: field("b")}}, a.outcome.Changes)
	a.equal("after a rollback", first, a.apply(shared))
	a.equal("after another", second, a.apply(split))
}

func TestKeeper_ReportsTheReturnOfAReplacedKey(t *testing.T) {
	const lines = "a: {{ .Values.own | default (randAlpha 20) }}"
	a := newAddon(t)
	a.apply(lines)
	a.apply(lines, "own=mine")
	a.apply(lines, "own=other")
	a.equal("with another value", []random.Change{{Field: field("a"), Input: "own"}}, a.outcome.Changes)
	a.apply(strings.Replace(lines, "own", "renamed", 1), "own=other")
	a.equal("with a renamed value", []random.Change{{Field: field("a"), Input: "renamed"}}, a.outcome.Changes)
	a.apply(lines, "own=other")
	a.apply("b: {{ .Values.renamed | default (randAlpha 20) }}", "own=other")
	a.equal("with a renamed field", []random.Change{{Field: field("a"), Removed: true, Input: "renamed"}}, a.outcome.Changes)
}

func TestKeeper_ReportsReplacedKeys(t *testing.T) {
	const lines = "a: {{ randAlpha 20 }}"
	for _, upgraded := range []string{"b: {{ randAlpha 20 }}", "a: x{{ randAlpha 20 | sha256sum }}"} {
		a := newAddon(t)
		first := a.apply(lines)
		a.apply(upgraded)
		a.equal(upgraded, []random.Change{{Field: field("a"), Removed: upgraded[0] == 'b'}}, a.outcome.Changes)
		a.equal("after a rollback", first, a.apply(lines))
	}
}

func TestKeeper_ReissuesCertificates(t *testing.T) {
	lines := "{{ $ca := genCAWithKey `ca` 3650 (genPrivateKey `ecdsa`) }}" +
		"{{ $c := genSignedCert .Values.host nil (list `x`) 90 $ca }}\n" +
		"ca: {{ quote $ca.Cert }}\ncert: {{ quote $c.Cert }}\nkey: {{ quote $c.Key }}"
	a := newAddon(t)
	previous := a.apply(lines)
	a.equal("after a resync", previous, a.apply(lines))
	for _, days := range []int{0, 61} { // for another host, and then before it expires
		a.now = a.now.AddDate(0, 0, days)
		next := a.apply(lines, "host=db")
		if next["cert"] == previous["cert"] || next["ca"] != previous["ca"] || next["key"] != previous["key"] {
			t.Errorf("after %d days, want a new certificate with the same CA and key", days)
		}
		a.equal("changed keys", 0, len(a.outcome.Changes))
		previous = next
	}
}

func TestKeeper_ReportsUnkeptFields(t *testing.T) {
	a := newAddon(t)
	k := a.keeper("kept: {{ randAlpha 9 }}\nday: {{ .Values.own | default (now | date `Jan 2` | print (randAlpha 9) | sha1sum) }}x\n" +
		"mtime: {{ now | quote }}\nstamped: {{ now | date `Mon Jan _2 3PM` }} {{ randAlpha 9 }}\n" +
		"SECRET_KEY: {{ tpl `{{ randAlpha 20 }}` . }}")
	objects, outcome, _ := k.Render(t.Context())
	again, _ := k.Repeat(t.Context())
	a.equal("kept", []random.Field{field("kept"), field("stamped")}, outcome.Kept)
	a.equal("unkept", []random.Unkept{
		{Field: field("SECRET_KEY"), Input: "auth.secretKey"},
		{Field: field("day"), Input: "own"},
	}, k.FindUnkept(t.Context(), objects, again))
}

func TestKeeper_ErrorsKeepTheirLocation(t *testing.T) {
	a := newAddon(t)
	k := a.keeper("a: {{ randAlpha 9 }}{{ fail `no` }}")
	_, want := render.Render(t.Context(), k.Input)
	_, _, got := k.Render(t.Context())
	a.equal("errors", want, got)
}

func TestKeeper_LookupReachesNoOtherFunction(t *testing.T) {
	a := newAddon(t)
	a.equal("result", "map[]", a.apply("a: {{ randAlpha 9 }}\nb: {{ lookup `env` `RecordedFunctions` `` `x` | quote }}")["b"])
}

// storedEntry is in the format that addons have in their Secrets and backups.
const storedEntry = `{"secret":"s","key":"a","results":[{"function":"randAlpha","site":"x:1","value":"c3RvcmVkLWtleQ=="}]}`

func TestKeeper_ReadsStoredEntries(t *testing.T) {
	a := newAddon(t)
	a.state.Record[".random.s_a"] = storedEntry
	a.equal("key", "stored-key", a.apply("a: {{ randAlpha 9 }}")["a"])
	a.equal("secrets", []string{"stored-key"}, slices.Compact(a.state.Record.Secrets()))

	for name, damaged := range map[string]string{
		"truncated":        storedEntry[:40],
		"an empty value":   strings.Replace(storedEntry, "c3RvcmVkLWtleQ==", "", 1),
		"no value":         strings.Replace(storedEntry, `"value"`, `"other"`, 1),
		"unknown function": strings.Replace(storedEntry, "randAlpha", "RANDALPHA", 1),
	} {
		a.state.Record[".random.s_a"] = damaged
		_, _, errs := a.keeper("a: {{ randAlpha 9 }}").Render(t.Context())
		if len(errs) != 1 || !strings.Contains(errs[0].Message, "is damaged") {
			t.Errorf("%s: got the errors %v, want one about the entry", name, errs)
		}
	}
}

func FuzzRecord(f *testing.F) {
	f.Add(storedEntry)
	f.Add(`{"secret":"s","key":"a","results":[null]}`)
	f.Add(`{"results":[{}],"substitutions":[{}]}`)
	original := newAddon(f).keeper("a: {{ randAlpha 9 }}")
	f.Fuzz(func(t *testing.T, entry string) {
		k := *original
		k.State.Record = random.Record{".random.s_a": entry, ".random.last-render": entry}
		k.State.Live = map[random.Field]string{field("a"): entry}
		if objects, _, errs := k.Render(t.Context()); (len(errs) == 0) == (len(objects) == 0) {
			t.Errorf("got %d objects and the errors %v", len(objects), errs)
		}
	})
}
