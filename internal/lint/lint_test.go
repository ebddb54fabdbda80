package lint_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/lint"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/workertest"
)

const examples = "../../examples/"

func TestCheck_ExamplesAreClean(t *testing.T) {
	t.Parallel()
	pool := newPool(t)
	// The example follows the specification, in which hooks have no order.
	for dir, hints := range map[string]int{"example/1.2.0": 1, "example/1.3.0": 1, "tiny": 0} {
		rep := check(t, pool, sourceOf(t, examples+dir), lint.Options{})
		if got := lines(rep); len(rep.Findings) != hints || len(findingsOf(rep, "migration-order")) != hints {
			t.Errorf("%s:\n%s", dir, got)
		}
	}
	before := sourceOf(t, examples+"example/1.2.0").Archive
	golden(t, "example-upgrade.txt", lines(check(t, pool, sourceOf(t, examples+"example/1.3.0"), lint.Options{Against: before})))
}

// faulty returns the example charts that violate a rule.
func faulty(tb testing.TB) []string {
	tb.Helper()
	found, err := filepath.Glob(examples + "lint/*/Chart.yaml")
	if err != nil {
		tb.Fatal(err)
	}
	var dirs []string
	for _, f := range found {
		dirs = append(dirs, filepath.Dir(f))
	}
	slices.Sort(dirs)
	return dirs
}

func TestCheck_FaultyExamples(t *testing.T) {
	t.Parallel()
	pool := newPool(t)
	dirs := faulty(t)
	if len(dirs) < 20 {
		t.Fatalf("%d charts", len(dirs))
	}
	var got strings.Builder
	for _, dir := range dirs {
		rep := check(t, pool, sourceOf(t, dir), lint.Options{})
		fmt.Fprintf(&got, "# %s (%s, %d ignored)\n%s\n", filepath.Base(dir), rep.Space, rep.Ignored, lines(rep))
	}
	golden(t, "faulty.txt", got.String())
}

func TestAgainst_Examples(t *testing.T) {
	t.Parallel()
	pool := newPool(t)
	before := sourceOf(t, examples+"lint/upgrade/1.0.0")
	if got := lines(check(t, pool, before, lint.Options{})); got != "" {
		t.Errorf("before:\n%s", got)
	}
	after := sourceOf(t, examples+"lint/upgrade/2.0.0")
	rep := check(t, pool, after, lint.Options{Against: before.Archive})
	all := lines(rep)
	for _, f := range rep.Findings {
		if f.Rule == "input-newly-required" && f.Path == "password" && !strings.HasPrefix(f.Fix, "Make it optional") {
			t.Errorf("the fix suggests a default for a secret: %s", f.Fix)
		}
	}
	golden(t, "against.txt", all)
	golden(t, "back.txt", lines(check(t, pool, before, lint.Options{Against: after.Archive})))
	if once := lines(check(t, pool, after, lint.Options{Against: before.Archive, MaxRenders: 1})); once != all {
		t.Errorf("with one render:\n%s", once)
	}
	broken := sourceOf(t, examples+"lint/undeclared-required")
	if got := lines(check(t, pool, broken, lint.Options{Against: before.Archive})); !strings.Contains(got, "input-removed") {
		t.Errorf("chart that does not render:\n%s", got)
	}
	if _, err := lint.Check(t.Context(), after, lint.Options{Worker: pool, Against: sourceOf(t, examples+"lint/remote-schema").Archive}); fault.From(err) == nil || fault.From(err).Code != fault.Chart {
		t.Errorf("against an invalid chart: %v", err)
	}
}

func TestAgainst_ReportsHeldChanges(t *testing.T) {
	t.Parallel()
	const schema = `{"properties": {"key": {"type": "string", "x-zaentrum-generate": "random-hex-32"}, "url": {"type": "string", "writeOnly": true}, "level": {"type": "string"}}}`
	const objects = `apiVersion: v1
kind: Secret
metadata: {name: more}
stringData: {KEY: {{ .Values.key | quote }}, URL: {{ .Values.url | default "" | quote }}, LEVEL: {{ .Values.level | quote }}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: more}
spec:
  replicas: 1
  selector: {matchLabels: {app: more}}
  template:
    metadata: {labels: {app: more}}
    spec:
      automountServiceAccountToken: false
      containers: [{name: app, image: "example.org/acme/app:1", volumeMounts: [{name: data, mountPath: /data}]}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
`
	before := map[string]string{"Chart.yaml": tinyChart(""), "values.schema.json": schema, "values.yaml": "level: info\n", "templates/more.yaml": objects}
	edits := strings.NewReplacer("key", "cipher", `, "writeOnly": true`, "", "level: info", "level: debug", "replicas: 1", "replicas: 0", "Token: false", "Token: true",
		"acme", "other", "/data}", "/srv}", "zaentrum.io/primary: tiny", "zaentrum.io/primary: more\n  zaentrum.io/access: Public", "\nversion:", "\ndeprecated: true\nversion:")
	after := map[string]string{}
	for name, text := range before {
		after[name] = edits.Replace(text)
	}
	rep := check(t, newPool(t), lint.Source{Archive: withFiles(t, "tiny", after)}, lint.Options{Against: withFiles(t, "tiny", before), MaxRenders: 1})
	rep.Findings = slices.DeleteFunc(rep.Findings, func(f report.Finding) bool { return !slices.Contains(compare.Held, f.Rule) })
	golden(t, "held.txt", lines(rep))
}

func TestAgainst_IgnoresCompression(t *testing.T) {
	t.Parallel()
	published := withFiles(t, "tiny", nil)
	unpacked, err := gzip.NewReader(bytes.NewReader(published.Bytes))
	if err != nil {
		t.Fatal(err)
	}
	var packed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&packed, gzip.NoCompression) // the level is valid
	if _, err := io.Copy(w, unpacked); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	repackaged := &chart.Archive{Bytes: packed.Bytes(), Digest: fmt.Sprintf("sha256:%x", sha256.Sum256(packed.Bytes()))}
	rep := check(t, newPool(t), lint.Source{Archive: repackaged}, lint.Options{Against: published, MaxRenders: 1})
	if slices.ContainsFunc(rep.Findings, func(f report.Finding) bool { return f.Rule == compare.VersionNotRaised }) {
		t.Errorf("got %v, want no change", lines(rep))
	}
}

func TestRules_HaveExamples(t *testing.T) {
	t.Parallel()
	var shown []byte
	for _, name := range []string{"faulty.txt", "against.txt", "back.txt", "held.txt", "example-upgrade.txt", "helm-charts.txt"} {
		text, err := os.ReadFile(filepath.Join("testdata", name))
		if err != nil {
			t.Fatal(err)
		}
		shown = append(shown, text...)
	}
	for _, r := range rules.Rules() {
		if !bytes.Contains(shown, []byte(" "+r.ID+" ")) {
			t.Errorf("no chart breaks %s", r.ID)
		}
	}
}

func TestRules_AreComplete(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	kebab := regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)
	for _, r := range rules.Catalogue() {
		switch {
		case seen[r.ID]:
			t.Errorf("duplicate rule %s", r.ID)
		case !kebab.MatchString(r.ID), r.Title == "", r.Why == "", r.Fix == "":
			t.Errorf("%s has an invalid ID or an empty field", r.ID)
		case r.Severity != rules.Error && r.Severity != rules.Warning && r.Severity != rules.Info:
			t.Errorf("%s: severity %q", r.ID, r.Severity)
		}
		seen[r.ID] = true
		if got, ok := rules.RuleByID(r.ID); !ok || got != r {
			t.Errorf("%s is not found", r.ID)
		}
	}
	if len(seen) != len(guard.Rules())+len(rules.Rules()) {
		t.Errorf("%d rules", len(seen))
	}
	if _, ok := rules.RuleByID("no-such-rule"); ok {
		t.Error("found an unknown rule")
	}
}

func TestDocumentedRules_Markdown(t *testing.T) {
	t.Parallel()
	file := "../../docs/reference/rules.md"
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	const begin, end = "<!-- rules: begin -->\n", "<!-- rules: end -->\n"
	head, rest, ok := strings.Cut(string(text), begin)
	old, tail, ok2 := strings.Cut(rest, end)
	if !ok || !ok2 {
		t.Fatal("the begin and end markers are missing")
	}
	if *update {
		if err := os.WriteFile(file, []byte(head+begin+rulesMarkdown()+end+tail), 0o600); err != nil {
			t.Fatal(err)
		}
		return
	}
	if old != rulesMarkdown() {
		t.Error("docs/reference/rules.md is not current: go test ./internal/lint -run Documented -update")
	}
}

func TestDocumentedRules_WebCatalogue(t *testing.T) {
	t.Parallel()
	const file = "../../web/src/rules/catalogue.json"
	var want bytes.Buffer
	enc := json.NewEncoder(&want)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	if err := enc.Encode(rules.Catalogue()); err != nil {
		t.Fatal(err)
	}
	if *update {
		if err := os.WriteFile(file, want.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
		return
	}
	updated, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(updated, want.Bytes()) {
		t.Error("web/src/rules/catalogue.json is not current: go test ./internal/lint -run Documented -update")
	}
}

// sentinels matches sample values in any letter case.
var sentinels = regexp.MustCompile(`(?i)zs[0-9a-f]{16}`)

func TestReports_QuoteNoValuesOrTemplates(t *testing.T) {
	t.Parallel()
	pool := newPool(t)
	dirs := slices.DeleteFunc(faulty(t), func(dir string) bool { return !tier.All() && !strings.Contains(dir, "secret") })
	dirs = append(dirs, examples+"hostile/secret-in-names", examples+"hostile/secret-in-yaml", examples+"hostile/fail-secret", examples+"hostile/fail-location")
	for _, dir := range dirs {
		rep := check(t, pool, sourceOf(t, dir), lint.Options{})
		var all bytes.Buffer
		for _, write := range []func() error{
			func() error { return report.WriteJSON(&all, []*report.Report{rep}) },
			func() error { return report.WriteSARIF(&all, "1", []*report.Report{rep}) },
			func() error {
				return report.WriteJUnit(&all, []*report.Report{rep}, func(report.Finding) bool { return true })
			},
			func() error { return report.WriteGitHub(&all, []*report.Report{rep}) },
		} {
			if err := write(); err != nil {
				t.Fatal(err)
			}
		}
		if found := sentinels.FindString(all.String()); found != "" {
			t.Errorf("%s: sample value in the report: %s", dir, found)
		}
		for _, f := range rep.Findings {
			if strings.Contains(f.Message, "an address is needed") {
				t.Errorf("%s: the chart's message is in the finding's message, and not only in its cause", dir)
			}
		}
		for _, part := range []string{"{{", "}}", ".Values", "changeit"} {
			if strings.Contains(all.String(), part) && !strings.Contains(strings.Join(ruleTexts(), "\n"), part) {
				t.Errorf("%s: %q in the report", dir, part)
			}
		}
	}
}

func ruleTexts() []string {
	var out []string
	for _, r := range rules.Catalogue() {
		out = append(out, r.Title, r.Why, r.Fix)
	}
	return out
}

func TestCheck_MaxRenders(t *testing.T) {
	t.Parallel()
	pool := newPool(t)
	src := sourceOf(t, examples+"lint/behind-pair")
	for limit, want := range map[int]struct {
		renders int
		said    bool
	}{1: {1, true}, 6: {6, true}, 200: {10, false}} {
		var seen int
		rep := check(t, pool, src, lint.Options{MaxRenders: limit, Progress: func(done, all int) {
			seen++
			if done > all || done != seen {
				t.Errorf("progress %d of %d", done, all)
			}
		}})
		if rep.Renders != want.renders || seen != rep.Renders {
			t.Errorf("limit %d: %d renders, %d progress calls", limit, rep.Renders, seen)
		}
		if said := strings.Contains(rep.Space, "not checked (use --exhaustive)"); said != want.said {
			t.Errorf("with %d: %s", limit, rep.Space)
		}
	}
}

func TestCheck_UnreadableChart(t *testing.T) {
	t.Parallel()
	archive, err := chart.NewArchive([]byte("no archive"))
	if err != nil {
		t.Fatal(err)
	}
	rep := check(t, newPool(t), lint.Source{Label: "x.tgz", Archive: archive}, lint.Options{})
	if len(rep.Findings) != 1 || rep.Findings[0].Rule != "chart-unreadable" {
		t.Errorf("%+v", rep.Findings)
	}
}

func TestCheck_LocatesLoadErrors(t *testing.T) {
	t.Parallel()
	pool := newPool(t)
	const badVersion = "apiVersion: v2\nname: tiny\nversion: one\n"
	for want, files := range map[string]map[string]string{
		"values.yaml:2":             {"values.yaml": "a: 1\nb: \xff\n"},
		"values.yaml:3":             {"values.yaml": "a: 1\nb: 2\na: 3\n"},
		"Chart.yaml:3:1":            {"Chart.yaml": badVersion},
		"charts/sub/Chart.yaml:3:1": {"charts/sub/Chart.yaml": badVersion},
	} {
		rep := check(t, pool, lint.Source{Label: "tiny", Archive: withFiles(t, "tiny", files)}, lint.Options{})
		if len(rep.Findings) != 1 || rep.Findings[0].Location() != want {
			t.Errorf("got %+v, want one finding at %s", rep.Findings, want)
		}
	}
}

func TestCheck_Cancellation(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	renders := 0
	_, err := lint.Check(ctx, sourceOf(t, examples+"example/1.2.0"), lint.Options{Worker: newPool(t), Progress: func(int, int) {
		if renders++; renders == 2 {
			cancel()
		}
	}})
	if !errors.Is(err, context.Canceled) || renders > 3 {
		t.Errorf("got %v after %d renders", err, renders)
	}
}

func TestCheck_StopsAfterOverruns(t *testing.T) {
	t.Parallel()
	files, err := chart.Files(sourceOf(t, examples+"hostile/memory").Archive)
	if err != nil {
		t.Fatal(err)
	}
	files = append(files, chart.File{Name: "values.schema.json", Data: []byte(`{"properties": {"mode": {"enum": ["a", "b", "c", "d", "e", "f"]}}}`)})
	files = append(files, chart.File{Name: "ci/a-values.yaml", Data: []byte("mode: a")}, chart.File{Name: "ci/b-values.yaml", Data: []byte("mode: b")})
	archive, err := chart.Repack("memory", files)
	if err != nil {
		t.Fatal(err)
	}
	pool := workertest.Pool(t, worker.Options{Limits: worker.Limits{CPU: time.Minute, Wall: 5 * time.Minute}}) // only the memory limit can trigger
	rep := check(t, pool, lint.Source{Label: "memory", Archive: archive}, lint.Options{})
	if rep.Renders != 2 || !strings.Contains(rep.Space, "1 of the value sets in ci/, 6 values and value pairs not checked") {
		t.Errorf("%s", rep.Space)
	}
	if !slices.ContainsFunc(rep.Findings, func(f report.Finding) bool { return f.Rule == "not-rendered" && f.File == "ci/b-values.yaml" }) {
		t.Errorf("the skipped file is not named:\n%s", lines(rep))
	}
	if n := len(rep.Findings); n != 3 || rep.Count(rules.Error) != 1 { // also the overrun and input-unused
		t.Errorf("findings:\n%s", lines(rep))
	}
}

// helm lint uses its own release name, so a chart can misbehave only there.
func TestCheck_LimitsHelmLint(t *testing.T) {
	t.Parallel()
	files, err := chart.Files(sourceOf(t, examples+"tiny").Archive)
	if err != nil {
		t.Fatal(err)
	}
	files = append(files, chart.File{
		Name: "templates/harm.yaml", Data: []byte(`{{ if eq .Release.Name "test-release" }}{{ repeat 2000000000 "x" | len }}{{ end }}`),
	})
	archive, err := chart.Repack("tiny", files)
	if err != nil {
		t.Fatal(err)
	}
	pool := workertest.Pool(t, worker.Options{Limits: worker.Limits{CPU: time.Minute, Wall: 5 * time.Minute}})
	rep := check(t, pool, lint.Source{Label: "harm", Archive: archive}, lint.Options{})
	if got := lines(rep); got != "Chart.yaml:0:0 warning helm-lint helm lint was aborted: memory limit exceeded: the limit is 384 MiB\n" {
		t.Errorf("got %q", got)
	}
}

func TestReports_JSON(t *testing.T) {
	t.Parallel()
	rep := check(t, newPool(t), sourceOf(t, examples+"lint/behind-enum"), lint.Options{})
	var out bytes.Buffer
	if err := report.WriteJSON(&out, []*report.Report{rep}); err != nil {
		t.Fatal(err)
	}
	var doc struct {
		Charts []struct {
			Name     string
			Findings []struct {
				Rule, Severity, File, Object, Message, Fix string
				Line, Column                               int
				With                                       []string
			}
		}
	}
	if err := json.Unmarshal(out.Bytes(), &doc); err != nil {
		t.Fatal(err)
	}
	f := doc.Charts[0].Findings[0]
	if f.Rule != "no-host-network" || f.Severity != "error" || f.Line != 20 || f.Column != 7 || !slices.Equal(f.With, []string{"mode=host"}) || f.Fix == "" {
		t.Errorf("%+v", f)
	}
}

// An entry may be needed for a scenario that was not rendered or compared.
func TestIgnore_UnusedNeedsFullCoverage(t *testing.T) {
	t.Parallel()
	pool := newPool(t)
	const entry = "ignore:\n- {rule: hook, reason: x}\n- {rule: input-removed, file: ./values.schema.json, reason: x}\n"
	unused := func(src lint.Source, o lint.Options) string {
		src.Extra = map[string][]byte{lint.ConfigFile: []byte(entry)}
		var out []string
		for _, f := range check(t, pool, src, o).Findings {
			if f.Rule == "ignore-unused" {
				out = append(out, f.Path)
			}
		}
		return strings.Join(out, " ")
	}
	upgrade, before := sourceOf(t, examples+"lint/upgrade/2.0.0"), sourceOf(t, examples+"lint/upgrade/1.0.0").Archive
	for want, got := range map[string]string{
		"hook":              unused(upgrade, lint.Options{Against: before}),
		"hook and no other": unused(upgrade, lint.Options{}) + " and no other",
		"":                  unused(upgrade, lint.Options{MaxRenders: 1}),
		"none reported":     unused(sourceOf(t, examples+"lint/unreadable"), lint.Options{}) + "none reported",
	} {
		if got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

// rulesMarkdown renders the catalog as tables. It omits each rule's title, which restates its ID.
func rulesMarkdown() string {
	var errs, allowable, warnings, notices, lintRules, reviews []rules.Rule
	review, _ := rules.RuleByID("field-changed")
	for _, r := range rules.Catalogue() {
		switch {
		case r.Notice:
			notices = append(notices, r)
		case r.Allowable:
			allowable = append(allowable, r)
		case r.Guardrail && r.Severity == rules.Error:
			errs = append(errs, r)
		case r.Guardrail:
			warnings = append(warnings, r)
		case r.Fix == review.Fix:
			reviews = append(reviews, r)
		default:
			lintRules = append(lintRules, r)
		}
	}

	return "## Guardrails\n\n### Errors\n\nThese refuse the plan.\n\n" + rulesTable(errs) +
		"\n### Allowable errors\n\nThese refuse the plan, unless an admin [allows the rule](#allowing-a-rule).\n\n" + rulesTable(allowable) +
		"\n### Warnings\n\n" + rulesTable(warnings) +
		"\n## Notices\n\nThese appear only in plans and never block an installation.\n\n" + rulesTable(notices) +
		"\n## Lint rules\n\nOnly `zae addon lint` reports these.\n\n" + rulesTable(lintRules) +
		"\n### Changes that need review\n\nThese have the severity " + string(review.Severity) + ". " + review.Fix + "\n\n" + rulesTable(reviews)
}

// rulesTable omits a column in which all rules have the same text, because the section's introduction has it.
func rulesTable(all []rules.Rule) string {
	columns := []struct {
		title string
		text  func(rules.Rule) string
	}{
		{"Rule", func(r rules.Rule) string { return "`" + r.ID + "`" }},
		{"Severity", func(r rules.Rule) string { return string(r.Severity) }},
		{"Why", func(r rules.Rule) string { return rules.EscapeMarkdown(r.Why) }},
		{"Fix", func(r rules.Rule) string { return rules.EscapeMarkdown(r.Fix) }},
	}

	header, separator := "|", "|"
	rows := slices.Repeat([]string{"|"}, len(all))
	for _, column := range columns {
		varies := slices.ContainsFunc(all, func(r rules.Rule) bool { return column.text(r) != column.text(all[0]) })
		if !varies {
			continue
		}
		header += " " + column.title + " |"
		separator += "---|"
		for i, r := range all {
			rows[i] += " " + column.text(r) + " |"
		}
	}
	return header + "\n" + separator + "\n" + strings.Join(rows, "\n") + "\n"
}
