package engine_test

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// release is a version of a chart directory.
type release struct {
	edits     []string // pairs of old and new text, replaced in every file
	tag       string
	signature *v1alpha1.ChartSignature
}

type oneArchive struct{ archive *chart.Archive }

func (f oneArchive) Fetch(context.Context, v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.archive, nil
}

func (r release) check(t *testing.T, w engine.Worker, dir, name string, spec map[string]any) *engine.Checked {
	t.Helper()
	var files []chart.File
	used := map[int]bool{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := os.ReadFile(filepath.Join(dir, path))
		text := string(data)
		for i := 0; i < len(r.edits); i += 2 {
			if strings.Contains(text, r.edits[i]) {
				text, used[i] = strings.ReplaceAll(text, r.edits[i], r.edits[i+1]), true
			}
		}
		files = append(files, chart.File{Name: path, Data: []byte(text)})
		return err
	})
	if err != nil || len(used) != len(r.edits)/2 {
		t.Fatalf("applied the edits %v of %q: %v", used, r.edits, err)
	}
	archive, err := chart.Repack(name, files)
	if err != nil {
		t.Fatal(err)
	}
	archive.Signature = r.signature
	checked, err := (&engine.Engine{Fetch: oneArchive{archive}, Worker: w}).Check(t.Context(), engine.Request{
		Name: name, Namespace: "zaentrum", Platform: values.DefaultPlatform(), Spec: spec,
		Chart: v1alpha1.ChartSource{Ref: "oci://registry.example.org/" + name, Version: r.tag},
		Generated: func(_ context.Context, wanted []inputs.Input) (map[string]string, error) {
			generated := map[string]string{}
			for _, in := range wanted {
				generated[in.Path] = fmt.Sprintf("%x", sha256.Sum256([]byte(in.Path)))
			}
			return generated, nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	return checked
}

func TestComparison(t *testing.T) {
	t.Parallel()
	const (
		mount      = "{name: data, mountPath: /data}"
		key        = `"encryptionKey": {`
		newKey     = `"sessionKey": {"type": "string", "x-zaentrum-generate": "random-hex-32"}, ` + key
		secretKey  = "  KEY: "
		variable   = "            - {name: LOGIN,"
		podLabels  = "      labels: {app: notes}"
		primary    = "  zaentrum.io/primary: notes"
		appVersion = "            - {name: APP_VERSION, value: {{ .Chart.Version }}}\n"
	)
	edit := func(edits ...string) release { return release{edits: edits} }
	signed := func(method, signer string) release {
		return release{signature: &v1alpha1.ChartSignature{Verified: true, Method: method, Signer: signer}}
	}
	workflow := func(ref string) release {
		return signed(v1alpha1.SignedKeyless, "https://ci.example.org/release@refs/"+ref)
	}
	both := func(edits ...string) [2]release { return [2]release{edit(edits...), edit(edits...)} }
	long := "\n  zaentrum.io/future: " + strings.Repeat("x", 9000)
	pool := newPool(t)
	for name, tc := range map[string]struct {
		releases [2]release
		spec     map[string]any
		// held are the IDs that need review, and message is the first one's.
		held, message string
	}{
		"a new tag, and a Job with the version in its name": {},
		"a Job with a hash in its name":                     {releases: both(`.Chart.Version | replace "." "-"`, `.Chart.Version | sha256sum | trunc 12`)},
		"version labels and a checksum": {releases: both(podLabels,
			"      annotations: {checksum/config: {{ .Chart.Version | sha256sum }}}\n      labels: {app: notes, helm.sh/chart: notes-{{ .Chart.Version }}}")},
		"a version variable":        {releases: both(variable, appVersion+variable)},
		"a version flag":            {releases: both("          envFrom:", "          args: [--version={{ .Chart.Version }}]\n          envFrom:")},
		"a version in another flag": {releases: both("          envFrom:", "          args: [--dir={{ .Chart.Version }}]\n          envFrom:"), held: "field-changed"},
		"a version variable that selects a directory": {
			releases: both(variable, appVersion+variable, mount, `{name: data, mountPath: /data, subPathExpr: "$(APP_VERSION)"}`), held: "field-changed",
		},
		"a version label that a container reads": {
			releases: both(podLabels, "      labels: {app: notes, version: {{ .Chart.Version }}}",
				variable, `            - {name: DIR, valueFrom: {fieldRef: {fieldPath: "metadata.labels['version']"}}}`+"\n"+variable), held: "field-changed",
		},
		"an annotation that differs only after its limit": {
			releases: [2]release{edit(primary, primary+long+"a"), edit(primary, primary+long+"b")}, held: "field-changed", message: "is too long to compare",
		},
		"a version label that a Service selects": {
			releases: [2]release{edit(podLabels, "      labels: {app: notes, version: a}", "spec: {selector: {app: notes}", "spec: {selector: {version: a}"),
				edit(podLabels, "      labels: {app: notes, version: b}", "spec: {selector: {app: notes}", "spec: {selector: {version: a}")},
			held: "new-warning field-changed",
		},
		"a Job with another purpose": {releases: [2]release{1: edit("notes-migrate-", "notes-purge-")}, held: "object-removed object-added new-warning"},
		"a renamed Job that mounts a token": {
			releases: [2]release{1: edit("restartPolicy: Never", "restartPolicy: Never\n      automountServiceAccountToken: true")}, held: "new-warning field-changed",
		},
		"an emptyDir": {
			releases: [2]release{1: edit("persistentVolumeClaim: {claimName: notes-data}", "emptyDir: {}")}, held: "mount-changed field-changed",
			message: "Deployment/notes: PVC notes-data is no longer mounted at /data",
		},
		"a subPath": {
			releases: [2]release{1: edit(mount, "{name: data, mountPath: /data, subPath: v2}")}, held: "mount-changed field-changed",
			message: "PVC notes-data moves from /data to /data (subPath v2)",
		},
		"a renamed Deployment keeps its mount": {
			releases: [2]release{1: edit("Deployment\nmetadata: {name: notes}", "Deployment\nmetadata: {name: web}")}, held: "object-removed object-added new-warning",
		},
		"a mountPath":   {releases: [2]release{1: edit("/data}", "/srv}")}, held: "mount-changed field-changed", message: "moves from /data to /srv"},
		"a renamed PVC": {releases: [2]release{1: edit("notes-data", "notes-files")}, held: "claim-deleted mount-changed object-added field-changed"},
		"an older chart under a newer tag": {
			releases: [2]release{1: {edits: []string{"version: 1.0.1", "version: 0.5.0"}, tag: "1.0.1"}}, held: "tag-mismatch version-not-raised",
			message: "the tag is 1.0.1, but Chart.yaml has version 0.5.0",
		},
		"a signed chart under another calendar tag": {
			releases: [2]release{1: {tag: "2026.09.0", signature: signed(v1alpha1.SignedWithKey, "acme").signature}}, held: "tag-mismatch",
			message: "the tag is 2026.09.0, but Chart.yaml has version 1.0.1",
		},
		"a calendar tag with leading zeros":      {releases: [2]release{1: {edits: []string{"version: 1.0.1", "version: 2026.1.5"}, tag: "2026.01.5"}}},
		"a tag with a prefix and build metadata": {releases: [2]release{1: {edits: []string{"version: 1.0.1", "version: 1.0.1+b", `"." "-"`, `"." "-" | replace "+" "-"`}, tag: "v1.0.1_b"}}},
		"a lost signature":                       {releases: [2]release{signed(v1alpha1.SignedWithProvenance, "acme")}, held: "chart-unverified", message: "signed by acme (Helm provenance)"},
		"an unverified chart":                    {releases: [2]release{1: {signature: &v1alpha1.ChartSignature{Message: "it has no signature"}}}, held: "chart-unverified"},
		"another signer":                         {releases: [2]release{signed(v1alpha1.SignedWithKey, "acme"), signed(v1alpha1.SignedWithKey, "other")}, held: "signer-changed"},
		"a first signature":                      {releases: [2]release{1: signed(v1alpha1.SignedWithKey, "acme")}},
		"the same release workflow":              {releases: [2]release{workflow("tags/v1.0.0"), workflow("tags/v1.0.1")}},
		"the release workflow of a branch":       {releases: [2]release{workflow("tags/v1.0.0"), workflow("heads/fork")}, held: "signer-changed"},
		"another publisher's image": {
			releases: [2]release{1: edit("registry.example.org/acme/notes", "other.example.net/someone/else")}, held: "image-repository-changed",
			message: "changes from registry.example.org/acme/notes:1.0.0 to other.example.net/someone/else:1.0.1",
		},
		"another image in a Job": {releases: [2]release{1: edit("acme/migrate", "other/migrate")}, held: "image-repository-changed"},
		"a new init container": {
			releases: [2]release{1: edit("      volumes:", "      initContainers: [{name: init, image: busybox:1}]\n      volumes:")},
			held:     "image-repository-changed new-warning field-changed", message: "runs busybox:1, from a new repository",
		},
		"the tag latest":  {releases: [2]release{1: edit("migrate:2", "migrate:latest")}, held: "field-changed"},
		"a lost digest":   {releases: [2]release{edit("migrate:2", "migrate:2@sha256:"+strings.Repeat("a", 64))}, held: "new-warning", message: "the image has no digest (pinned-digest)"},
		"a renamed key":   {releases: [2]release{1: edit("encryptionKey", "cryptoKey")}, held: "generated-value-dropped field-changed", message: "encryptionKey: the stored generated value is no longer used, so whatever it encrypts or signs may become unusable"},
		"an unused key":   {releases: [2]release{1: edit(".Values.encryptionKey", `"fixed"`)}, held: "generated-value-dropped field-changed"},
		"an added key":    {releases: [2]release{1: edit(key, newKey, secretKey, "  SESSION: {{ .Values.sessionKey | quote }}\n"+secretKey)}},
		"an added Secret": {releases: [2]release{1: edit(key, newKey, "kind: Secret\n", "kind: Secret\nmetadata: {name: session}\ndata: {s: {{ .Values.sessionKey | b64enc }}}\n---\napiVersion: v1\nkind: Secret\n", variable, "            - {name: SESSION, valueFrom: {secretKeyRef: {name: session, key: s}}}\n"+variable)}},
		"an added key that shadows the old one": {
			releases: [2]release{1: edit(key, newKey, secretKey, "  S: {{ .Values.sessionKey | quote }}\n"+secretKey, variable, "            - {name: KEY, valueFrom: {secretKeyRef: {name: notes, key: S}}}\n"+variable)},
			held:     "field-changed",
		},
		"zero replicas":                         {releases: [2]release{1: edit("replicas: 1", "replicas: 0")}, held: "replicas-changed", message: "spec.replicas: changes from 1 to 0, which stops its pods"},
		"the default replicas":                  {releases: [2]release{1: edit("  replicas: 1\n", "")}},
		"a changed default":                     {releases: [2]release{1: edit("required: true", "required: false")}, held: "default-changed field-changed", message: "login.required: default changes from true to false"},
		"an overridden default":                 {releases: [2]release{1: edit("retentionDays: 30", "retentionDays: 1")}, spec: map[string]any{"retentionDays": int64(7)}},
		"a renamed input":                       {releases: [2]release{1: edit("retentionDays", "keepDays")}, spec: map[string]any{"retentionDays": int64(30)}, held: "input-removed"},
		"a removed plain value":                 {releases: [2]release{edit("retentionDays: 30", "retentionDays: 30\nextra: 1")}, spec: map[string]any{"extra": int64(2)}, held: "input-removed"},
		"a required input":                      {releases: [2]release{1: edit(`{"type": "object", "properties": {`+"\n", `{"required": ["dbUrl"], "properties": {`)}, held: "input-newly-required"},
		"a secret becomes plain":                {releases: [2]release{1: edit(`, "writeOnly": true`, "")}, held: "input-changed"},
		"another primary":                       {releases: [2]release{1: edit(primary, "  zaentrum.io/primary: other")}, held: "primary-changed"},
		"public access":                         {releases: [2]release{1: edit(primary, primary+"\n  zaentrum.io/access: Public")}, held: "access-changed"},
		"a deprecated chart":                    {releases: [2]release{1: edit("description:", "deprecated: true\ndescription:")}, held: "chart-deprecated"},
		"a deployed chart that does not render": {releases: [2]release{edit("replicas: 1", `replicas: {{ fail "no" }}`)}, held: "not-compared"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			before, after := tc.releases[0], tc.releases[1]
			after.edits, after.tag = append([]string{"version: 1.0.0", "version: 1.0.1"}, after.edits...), cmp.Or(after.tag, "1.0.1")
			got := compare.Plan(before.check(t, pool, "testdata/notes", "notes", tc.spec).Version(), after.check(t, pool, "testdata/notes", "notes", tc.spec).Version())
			var ids []string
			for _, d := range got.Held() {
				ids = append(ids, d.ID)
			}
			if held := strings.Join(slices.Compact(ids), " "); held != tc.held || got.Harmless != (tc.held == "") {
				t.Fatalf("got %q, want %q: %+v", held, tc.held, got)
			}
			if first := got.Differences[0].Message; !strings.HasSuffix(first, tc.message) {
				t.Errorf("got the message %q, want %q", first, tc.message)
			}
		})
	}
}

// ZAE_CHART_PAIRS names a directory with one folder per pair of releases. Each has the addon charts old and new, and
// may have a values.yaml.
func TestComparison_PublicCharts(t *testing.T) {
	root := os.Getenv("ZAE_CHART_PAIRS")
	if root == "" {
		t.Skip("ZAE_CHART_PAIRS is not set")
	}
	pairs, err := os.ReadDir(root)
	if err != nil {
		t.Fatal(err)
	}
	pool, passed := newPool(t), 0
	for _, pair := range pairs {
		dir := filepath.Join(root, pair.Name())
		text, _ := os.ReadFile(filepath.Join(dir, "values.yaml")) // optional
		spec, err := values.Decode(text)
		if err != nil {
			t.Fatal(err)
		}
		before, after := release{}.check(t, pool, filepath.Join(dir, "old"), "app", spec), release{}.check(t, pool, filepath.Join(dir, "new"), "app", spec)
		if before.Blocked() {
			t.Errorf("%s: old cannot be installed: %v %v", pair.Name(), before.ValuesErrors, before.Findings)
			continue
		}
		plan := after.Plan(nil)
		if plan.Comparison = compare.Plan(before.Version(), after.Version()); plan.Harmless() {
			passed++
			continue
		}
		t.Logf("%s is held: %v %v", pair.Name(), plan.ValuesErrors, plan.Violations)
		for _, d := range plan.Comparison.Held() {
			t.Logf("    %s: %s", d.ID, d.Message)
		}
	}
	if t.Logf("%d of %d pairs pass", passed, len(pairs)); len(pairs) < 20 || passed*100 < len(pairs)*80 {
		t.Error("want at least 80% of at least 20 pairs")
	}
}

func TestCheck_ReportsWhatItOmits(t *testing.T) {
	t.Parallel()
	const primary, variable = "  zaentrum.io/primary: notes", "            - {name: LOGIN,"
	var annotations, variables strings.Builder
	for i := range 300 {
		fmt.Fprintf(&annotations, "\n  example.org/a%d: x", i)
		variables.WriteString(strings.Repeat(fmt.Sprintf("            - {name: V%d, value: x}\n", i), 2))
	}
	const derived = "{{ range until 4100 }}  k{{ . }}: {{ print $.Values.encryptionKey . | sha1sum | quote }}\n{{ end }}"
	got := release{edits: []string{
		primary, primary + annotations.String(), "description: ", "description: " + strings.Repeat("x", 9000), variable, variables.String() + variable,
		"kind: Secret\n", "kind: ConfigMap\nmetadata: {name: hashes}\ndata:\n" + derived + "---\napiVersion: v1\nkind: Secret\n",
	}}.check(t, newPool(t), "testdata/notes", "notes", nil)
	for _, want := range []string{"are truncated: description", "44 annotations of other tools omitted", "… and 45 more", "4 of them cannot be redacted"} {
		if !slices.ContainsFunc(got.Warnings, func(w string) bool { return strings.HasSuffix(w, want) }) {
			t.Errorf("no warning ends with %q: %v %q", want, got.ValuesErrors, got.Warnings[max(0, len(got.Warnings)-5):])
		}
	}
}
