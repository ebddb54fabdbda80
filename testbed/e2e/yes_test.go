package e2e

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// sheetsChart has a PVC, a secret input, a generated value and a random key. Its values change or drop each of them.
const sheetsChart = `{{- $name := .Release.Name }}
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec: {selector: {app: {{ $name }}}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Secret
metadata: {name: {{ $name }}}
stringData:
  mailKey: {{ .Values.mailKey | default "none" | quote }}
  apiKey: {{ .Values.apiKey | default "none" | quote }}
  pepper: {{ ternary .Values.pepper "none" .Values.peppered | quote }}
  {{- if .Values.hashed }}
  cookieKey: {{ sha256sum (randAlphaNum 32) | quote }}
  {{- else }}
  cookieKey: {{ .Values.cookieKey | default (randAlphaNum 32) | quote }}
  {{- end }}
  {{- if .Values.nonce }}
  nonce: {{ tpl "{{ randAlphaNum 32 }}" . | quote }}
  {{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }}}
spec:
  selector: {matchLabels: {app: {{ $name }}}}
  template:
    metadata: {labels: {app: {{ $name }}}}
    spec:
      containers:
        - name: app
          image: "registry.invalid/app:{{ .Chart.Version }}"
{{- if .Values.persistent }}
          volumeMounts: [{name: data, mountPath: {{ .Values.path }}}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{ $name }}}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ $name }}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
{{- end }}
`

const sheetsSchema = `{"type": "object", "additionalProperties": false, "properties": {
  "zaentrum": {"type": "object"},
  "persistent": {"type": "boolean"},
  "peppered": {"type": "boolean"},
  "hashed": {"type": "boolean"},
  "nonce": {"type": "boolean"},
  "path": {"type": "string"},
  "cookieKey": {"type": "string", "writeOnly": true},
  "mailKey": {"type": "string", "writeOnly": true},
  "pepper": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-hex-32"}}}`

// sheets is an addon with sheetsChart. Only version 1.1.0 has the secret input apiKey.
type sheets struct{ *revisions }

func newSheets(t *testing.T) sheets {
	h := newHarness(t)
	s := sheets{&revisions{harness: h, name: "sheets", token: h.token("admin", "zae")}}
	withAPIKey := strings.Replace(sheetsSchema, `"path":`, `"apiKey": {"type": "string", "writeOnly": true}, "path":`, 1)
	for version, schema := range map[string]string{"1.0.0": sheetsSchema, "1.1.0": withAPIKey} {
		s.push(s.name, version, map[string]string{
			"values.yaml":        "{persistent: true, peppered: true, hashed: false, nonce: false, path: /data}",
			"values.schema.json": schema,
			"templates/all.yaml": sheetsChart,
		})
	}
	return s
}

// runWithSecrets is run with the variables FIRST and SECOND.
func (s sheets) runWithSecrets(exit int, command string, want ...string) {
	s.Helper()
	s.check(s.try(command, "FIRST=the-first-secret", "SECOND=the-second-secret"), exit, want...)
	s.waitHealthy()
}

// claim returns the UID of the PVC, or "" if it is deleted.
func (s sheets) claim() string {
	uid, deletedAt, _ := strings.Cut(s.get("pvc/"+s.name, ".metadata.uid}|{.metadata.deletionTimestamp"), "|")
	if deletedAt != "" {
		return ""
	}
	return uid
}

// state returns the spec, the deployed revision and the data.
func (s sheets) state() string {
	return s.field(".spec} {.status.history[0].revision") + " " + s.get("secret/"+s.name, ".data") + " " + s.claim()
}

func (s sheets) wantState(want string) {
	s.Helper()
	s.waitHealthy()
	s.must(wait.Equal(s.state(), want))
}

func (s sheets) waitClaimDeleted() {
	s.Helper()
	wait.For(s, "the PVC is deleted", func() error { return wait.Equal(s.get("pvc/"+s.name, ".metadata.uid"), "") })
}

func TestYes_RefusesSideEffects(t *testing.T) {
	const deletion = "PersistentVolumeClaim/sheets is deleted"
	s := newSheets(t)
	s.deploy("add --set persistent=true")
	before := s.state()

	for command, risk := range map[string]string{
		"upgrade --set persistent=false --wait":          deletion,
		"upgrade --set persistent=false --version 1.1.0": deletion,
		"values --set persistent=false":                  deletion,
		"add --set persistent=false --atomic":            deletion,
		"adopt --set persistent=false":                   deletion,
		"upgrade --set persistent=false --dry-run":       deletion,
		"upgrade --set path=/srv":                        "PVC sheets moves from /data to /srv",
		"upgrade --set peppered=false":                   "pepper: the stored generated value is no longer used",
		"upgrade --set hashed=true":                      "replaces a key in Secret/sheets cookieKey",
	} {
		// With -o, only the error can name the risk.
		s.run(1, command+" --yes -o name", "--yes does not confirm", risk, "pass --delete-data")
		s.wantState(before)
	}
	s.run(0, "upgrade --set persistent=false --dry-run", deletion)
	s.run(0, "upgrade --set persistent=false --dry-run --yes --delete-data", deletion)

	t.Log("a stored change needs the flag when it is installed")
	s.run(0, "upgrade --set persistent=false --plan-only --yes")
	pending := s.state()
	s.run(1, "install --yes", deletion, "pass --delete-data")
	s.must(wait.Equal(s.state(), pending))
	s.deploy("install --delete-data")
	s.waitClaimDeleted()
}

func TestYes_ConfirmedDeletionsHappen(t *testing.T) {
	s := newSheets(t)
	s.deploy("add")
	s.deploy("upgrade --set persistent=false --delete-data")
	s.waitClaimDeleted()

	s.deploy("upgrade --set persistent=true")
	s.must(wait.That(s.claim() != "", "the PVC was not created again"))
	c := desk{s.harness}.converse("upgrade sheets --set persistent=false")
	c.expect("Data at risk")
	c.expect(`Type "sheets" to confirm`)
	c.press("sheets\r")
	s.must(wait.Equal(c.finish(), 0))
	s.waitClaimDeleted()
}

func TestYes_AcceptsWhatAFlagNames(t *testing.T) {
	s := newSheets(t)
	s.deploy("add")

	t.Log("a secret flag names only its own key")
	before := s.state()
	s.runWithSecrets(1, "upgrade --set-secret pepper=env:FIRST --set hashed=true --yes", "at risk: replaces a key in Secret/sheets cookieKey")
	s.wantState(before)

	for _, input := range []string{"pepper", "cookieKey"} {
		command := "upgrade --set-secret " + input + "=env:FIRST --yes"
		s.runWithSecrets(1, command+" --no-delete-data", "--no-delete-data refuses the plan")
		s.runWithSecrets(0, command, "Data at risk")
		s.must(wait.Equal(s.secretValue(s.name, input), "the-first-secret"))
	}
	s.runWithSecrets(0, "upgrade --set-secret cookieKey=env:SECOND --yes")
	s.must(wait.Equal(s.secretValue(s.name, "cookieKey"), "the-second-secret"))
	s.deploy("upgrade --clear-secret cookieKey")
	s.must(wait.Equal(len(s.secretValue(s.name, "cookieKey")), 32))
}

func TestYes_AcceptsAKeyThatCannotBeKept(t *testing.T) {
	const risk = "Data at risk Secret/sheets nonce cannot be kept"
	s := newSheets(t)
	s.deploy("add --set nonce=true", risk)
	s.run(1, "upgrade --version 1.1.0 --yes --no-delete-data", "refuses the plan: Secret/sheets nonce cannot be kept")
	s.deploy("upgrade --version 1.1.0", risk)

	t.Log("it hides no other risk")
	s.run(1, "upgrade --set hashed=true --yes", "at risk: replaces a key in Secret/sheets cookieKey")
}

func TestYes_RefusedAddLeavesNothing(t *testing.T) {
	s := newSheets(t)
	s.deploy("add")
	key := s.secretValue(s.name, "cookieKey")
	claim := s.claim()
	s.run(0, "remove --keep-data --yes")
	wait.For(s, "the Secret is deleted", func() error { return wait.Equal(s.get("secret/"+s.name, ".metadata.uid"), "") })

	s.run(1, "add --set hashed=true --yes", "a key in Secret/sheets cookieKey", "pass --delete-data")
	s.checkNoAddons()

	s.deploy("add")
	s.must(wait.Equal(s.secretValue(s.name, "cookieKey"), key))
	s.must(wait.Equal(s.claim(), claim))
}

func TestYes_RollbackKeepsSecretAndClaim(t *testing.T) {
	for name, rollback := range map[string]string{"default": "rollback", "named": "rollback --revision 1"} {
		t.Run(name, func(t *testing.T) {
			s := newSheets(t)
			s.runWithSecrets(0, "add --set persistent=false --set-secret mailKey=env:FIRST --yes")
			s.runWithSecrets(0, "upgrade --set persistent=true --set-secret mailKey=env:SECOND --yes")
			claim := s.claim()
			s.must(wait.That(claim != "", "the upgrade added no PVC"))

			s.deploy(rollback, "keeping the current secrets")
			s.must(wait.Equal(s.get("deploy/"+s.name, ".spec.template.spec.volumes"), ""))
			s.must(wait.Equal(s.secretValue(s.name, "mailKey"), "the-second-secret"))
			s.must(wait.Equal(s.claim(), claim))

			rolledBack := s.state()
			generation := s.field(".metadata.generation")
			for _, flags := range []string{"", " --keep-secrets"} {
				s.deploy(rollback+flags, "is up to date")
				s.wantState(rolledBack)
				s.must(wait.Equal(s.field(".metadata.generation"), generation))
			}

			t.Log("the flag that the note names restores only the secret")
			s.deploy(rollback + " --keep-secrets=false")
			s.must(wait.Equal(s.secretValue(s.name, "mailKey"), "the-first-secret"))
			s.must(wait.Equal(s.field(".spec.values.persistent"), "false"))
			s.must(wait.Equal(s.claim(), claim))
		})
	}
}

func TestYes_RollbackRestoresSecrets(t *testing.T) {
	s := newSheets(t)
	s.runWithSecrets(0, "add --set-secret mailKey=env:FIRST --yes")
	wantFirstRevision := func() {
		t.Helper()
		s.must(wait.Equal(s.secretValue(s.name, "mailKey")+" "+s.secretValue(s.name, "apiKey"), "the-first-secret none"))
		s.must(wait.Equal(s.field(".status.lastAppliedChart.version"), "1.0.0"))
	}

	t.Log("only a secret has changed")
	s.runWithSecrets(0, "upgrade --set-secret mailKey=env:SECOND --yes")
	s.deploy("rollback", "Earlier secret")
	wantFirstRevision()
	s.deploy("rollback", "is up to date")
	wantFirstRevision()

	t.Log("the earlier chart refuses a secret that was added later")
	s.runWithSecrets(0, "upgrade --version 1.1.0 --set-secret apiKey=env:SECOND --yes")
	s.run(1, "rollback --keep-secrets --dry-run", "apiKey")
	s.deploy("rollback", "with the current secrets, the plan would be refused")
	wantFirstRevision()

	t.Log("the printed command undoes the whole upgrade")
	const undo = "rollback sheets --keep-secrets=false"
	s.runWithSecrets(0, "upgrade --version 1.1.0 --set-secret mailKey=env:SECOND --yes", "to undo it: zae addon "+undo)
	s.deploy(strings.Replace(undo, " sheets", "", 1))
	wantFirstRevision()
}

func TestYes_RollbackPassesANewSecret(t *testing.T) {
	s := newSheets(t)
	s.deploy("add")
	s.runWithSecrets(0, "upgrade --version 1.1.0 --set-secret mailKey=env:FIRST --yes")

	t.Log("a pending rollback is finished with the secrets that it was planned with")
	s.run(0, "rollback --plan-only --yes")
	s.deploy("rollback")
	s.must(wait.Equal(s.field(".status.lastAppliedChart.version"), "1.0.0"))
	s.must(wait.Equal(s.secretValue(s.name, "mailKey"), "the-first-secret"))
}

// Neither rollback is one that the plain command could have made, so that command does not repeat it.
func TestYes_RollbackAfterAnotherKindOfRollback(t *testing.T) {
	r := newHarness(t).newRevisions("further")
	r.deploy("add --set level=one")
	r.deploy("upgrade --set level=two")

	r.run(1, "upgrade --set level=three --set migration=fail --atomic --yes", "rolled back")
	r.waitHealthy()
	r.deploy("rollback")
	r.wantDeployed("1.0.0 one")

	r.run(0, "rollback --revision 3 --yes", "Never ready")
	r.waitPhase(r.name, "Degraded")
	r.deploy("rollback")
	r.wantDeployed("1.0.0 one")
}

func TestYes_BuiltInChartsNeedNoOtherFlag(t *testing.T) {
	slow(t)
	h := newHarnessWith(t, options{apps: true})
	h.login()
	databaseURL := filepath.Join(t.TempDir(), "url")
	h.must(os.WriteFile(databaseURL, []byte("postgres://app@db.invalid/app"), 0o600))
	required := map[string][]string{"miniflux": {"--set-secret", "database.url=@" + databaseURL}}

	catalog := os.DirFS("../../catalog")
	charts, err := fs.Glob(catalog, "*/Chart.yaml")
	h.must(err)
	h.must(wait.AtLeast(len(charts), 8))

	for _, file := range charts {
		name := filepath.Dir(file)
		h.zae(0, append([]string{"addon", "add", name, "--yes", "--wait"}, required[name]...)...)

		source, err := fs.Sub(catalog, name)
		h.must(err)
		for _, version := range []string{"90.0.0", "91.0.0"} {
			h.zae(0, "addon", "upgrade", name, "--chart", h.copyAsRelease(source, version), "--yes", "--wait")
		}

		h.zae(0, "addon", "rollback", name, "--yes", "--wait")
		h.waitField("zaddon/"+name, ".status.history[0].revision} {.status.history[0].rollbackTo} {.status.phase", "4 2 Ready")
	}
}

// copyAsRelease copies a chart, with another version and image tag, and returns the directory.
func (h *harness) copyAsRelease(chart fs.FS, version string) string {
	h.Helper()
	dir := h.TempDir()
	h.must(os.CopyFS(dir, chart))
	for file, key := range map[string]string{"Chart.yaml": "version", "values.yaml": "  tag"} {
		h.editFile(filepath.Join(dir, file), "(?m)^"+key+": .*$", key+": "+version)
	}
	return dir
}
