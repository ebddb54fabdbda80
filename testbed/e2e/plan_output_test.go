package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"zaentrum.io/zae/testbed/internal/wait"
)

const (
	terminalColumns = 80
	planQuestion    = "Install this plan?"
)

// screen runs a command on a terminal of the usual width.
func (s *shell) screen(command string) string {
	s.Helper()
	return s.run(fmt.Sprintf("stty cols %d; %s", terminalColumns, command))
}

// checkRows checks how many rows of the terminal a text fills, and that it contains each of want.
func (s *shell) checkRows(text string, limit int, want ...string) {
	s.Helper()
	rows := 0
	for line := range strings.SplitSeq(strings.TrimSpace(text), "\n") {
		rows += 1 + (utf8.RuneCountInString(line)-1)/terminalColumns
	}
	if rows > limit {
		s.Errorf("got %d rows, want at most %d:\n%s", rows, limit, text)
	}
	for _, part := range want {
		if !strings.Contains(text, part) {
			s.Errorf("no %q in\n%s", part, text)
		}
	}
}

func TestOutput_ExampleFitsTheScreen(t *testing.T) {
	h := newHarness(t)
	h.login()
	s := newShell(h)
	s.screen("zae addon add " + h.ref("example") + " --version 1.2.0 --set-secret database.url=env:DATABASE_URL --yes --wait")
	s.checkRows(s.screen("zae addon status example"), 14, "example 1.2.0 (application 4.1.0) is Ready", h.URL+"/portal/app/example")
	s.checkRows(s.screen("zae addon list"), 2, "1.2.0")
	h.checkOutput(h.zae(0, "addon", "list"), "^NAME +PHASE +VERSION +DEPLOYED +READY +REGISTERED +FROM +UPDATE +ACCESS +APP VERSION\n")
	h.checkOutput(h.zae(0, "addon", "status", "example", "--details"), "use unknown", "addonBackups.repository", "pinned-digest", "secrets set +database.url")
	h.checkOutput(h.zae(0, "addon", "upgrade", "example", "--version", "1.3.0", "--dry-run", "--details"),
		"keep +Service/example", `containers\[worker\].envFrom`, "worker.logLevel", "pinned-digest", "addonBackups.repository")

	unset := h.zae(2, "addon", "upgrade", "example", "--unset", "database.url", "--dry-run")
	h.checkOutput(unset, "pass --clear-secret database.url")

	plan, _, _ := strings.Cut(s.screen("zae addon upgrade example --version 1.3.0"), planQuestion)
	s.checkRows(plan+planQuestion, 14, "ConfigMap/example-features", "envFrom; new pods", "2 warnings", "backups are off", "Deployment/example stops")
	s.checkRows(s.screen("zae addon remove example --yes 2>/dev/null"), 1, "addon example")
}

// The operator charts are stand-ins.
func TestOutput_FirstPlanFitsTheScreen(t *testing.T) {
	h := newHarnessWith(t, options{services: true, apps: true, apiArgs: []string{"--backups-off"}}) // as in zae's chart
	h.login()
	h.startServices()
	s := newShell(h)
	const add = "zae addon add miniflux --create-services --dry-run"
	plan := s.screen(add) // its last line takes the place of the question
	t.Log(plan)
	s.checkRows(plan, 22, "(application ", h.AppURL("miniflux"), "any signed-in user", "/fever", "1 GiB", "cloudnative-pg", "miniflux/miniflux:", "admin.password",
		"backups are off")
	h.checkOutput(h.zae(1, "addon", "add", "oci://zae.alt/builtin/gitea", "--version", "28.5.0", "--dry-run"), "--set image.tag=")
	details := s.screen(add + " --details")
	for _, wiring := range []string{"NetworkPolicy", "/oauth2/oidc/callback", "zaentrum.oidc.clientSecret"} {
		if strings.Contains(plan, wiring) || !strings.Contains(details, wiring) {
			t.Errorf("%s must appear only with --details:\n%s", wiring, details)
		}
	}
}

func TestOutput_LocalChart(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	h.login()
	s := newShell(h)
	s.run("zae addon init hello --image registry.invalid/hello:1 --data /data")
	dir := s.path("hello")
	h.must(os.WriteFile(filepath.Join(dir, "templates", "fixed.yaml"), []byte("{apiVersion: v1, kind: ConfigMap, metadata: {name: fixed}}"), 0o600))

	t.Log("a mistyped path and a second instance leave no addon")
	h.checkOutput(h.zae(2, "addon", "add", dir, "--set", "memroy=1Gi", "--yes"), "did you mean memory")
	h.checkNoAddons()
	s.checkRows(s.screen("zae addon add ./hello --wait=false"), 22, "size 10Gi", "pinned-digest")
	h.waitPhase("hello", "Ready")
	h.checkOutput(h.zae(1, "addon", "add", dir, "--name", "second", "--yes"), "by the addon hello", `after \.Release\.Name`)
	h.zae(3, "addon", "status", "second")
	h.checkOutput(h.zae(0, "addon", "inputs", "hello", "--skeleton"), `# memory: "1Gi"`)

	t.Log("an upgrade does not repeat a warning")
	s.run("zae addon upgrade hello --set image.tag=2 --set memory=2Gi --access public --plan-only --yes")
	h.checkOutput(h.zae(0, "addon", "plan", "hello"), `Unchanged: .* 1 warning`)

	t.Log("a directory of the addon's name does not hide its pending plan")
	hint := regexp.MustCompile(`zae addon plan .*--addon hello`).FindString(s.screen("zae addon plan hello"))
	s.checkRows(s.screen(hint), 22, "Wider access")
}

var wikiChart = map[string]string{
	"Chart.yaml":         `{apiVersion: v2, name: wiki, version: 1.0.0, annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: web}}`,
	"values.schema.json": `{"type": "object", "properties": {"oldKey": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-base64-32"}}}`,
	"templates/all.yaml": `apiVersion: v1
kind: Secret
metadata: {name: key}
stringData:
  KEY: {{ .Values.oldKey | quote }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {THEME: light}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: wiki-data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: registry.invalid/wiki:1
          envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: key}}]
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: wiki-data}}]
`,
}

func TestOutput_PlanAndDiffAgree(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	h.login()
	s := newShell(h)
	dir := s.path("wiki")
	h.must(os.MkdirAll(filepath.Join(dir, "templates"), 0o700))
	write := func(edits ...string) {
		for name, text := range wikiChart {
			h.must(os.WriteFile(filepath.Join(dir, name), []byte(strings.NewReplacer(edits...).Replace(text)), 0o600))
		}
	}
	write()
	s.screen("zae addon add ./wiki --yes")
	h.waitPhase("wiki", "Ready")

	unmount := []string{"persistentVolumeClaim: {claimName: wiki-data}", "emptyDir: {}"}
	for message, edits := range map[string][]string{"PVC wiki-data is no longer mounted at /data": unmount, "may become unusable": {"oldKey", "newKey"}} {
		write(edits...)
		h.checkOutput(h.zae(0, "addon", "diff", "wiki", "--chart", dir, "-o", "markdown"), "may lose data", message)
		h.checkOutput(h.zae(0, "addon", "diff", "wiki", "--chart", dir, "-o", "json"), `"kind": "data",\s+"message": ".*`+message, `"kind": "downtime"`)
		h.checkOutput(h.zae(1, "addon", "upgrade", "wiki", "--chart", dir, "--dry-run", "--no-delete-data"), "refuses the plan: .*"+message)
	}

	write("name: wiki,", "name: other,", "wiki-data", "other-data")
	renamed := h.zae(0, "addon", "upgrade", "wiki", "--chart", dir, "--dry-run", "--details").Stdout
	if !strings.Contains(renamed, "wiki-data is kept") || strings.Contains(renamed, "deletes") {
		t.Errorf("the PVC of another chart must be reported only as kept:\n%s", renamed)
	}

	write("zaentrum.io/addon", "zaentrum.io/roles: staff, zaentrum.io/addon", "light", "dark")
	h.checkOutput(h.zae(0, "addon", "diff", "wiki", "--chart", dir, "-o", "markdown"), "is not applied.*--role staff", "replaces its pods: variables")
	plan := s.screen("zae addon upgrade wiki --chart ./wiki --yes")
	wait.For(h, "the ConfigMap is updated", func() error { return wait.Equal(h.get("configmap/settings", ".data.THEME"), "dark") })
	for _, hint := range regexp.MustCompile(`to apply it: (.*)`).FindAllStringSubmatch(plan, -1) {
		h.waitPhase("wiki", "Ready")
		s.screen(hint[1])
	}
	wait.For(h, "the pods are replaced, and the hint applies the role", func() error {
		return errors.Join(
			wait.NotEqual(h.get("deploy/web", ".metadata.generation"), "1"),
			wait.Equal(h.get("zaddon/wiki", ".status.route.roles[0]"), "staff"),
		)
	})

	write(unmount...)
	ending := regexp.MustCompile(`Wider access\n.*anyone, without sign-in\nData at risk\n.*no longer mounted at /data\nThis permanently deletes data. Type "wiki" to confirm`)
	if plan := s.screen("zae addon upgrade wiki --chart ./wiki --access public"); !ending.MatchString(plan) {
		t.Errorf("wider access and lost data must be directly above the question:\n%s", plan)
	}
}
