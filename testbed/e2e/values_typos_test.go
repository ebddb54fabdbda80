package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"
)

// pushMail publishes a chart whose outline does not fit a plan, unless it is chosen for the values.
func (h *harness) pushMail() {
	var defaults strings.Builder
	defaults.WriteString("worker: {replicas: 1, extra: {level: a}}\nweb:\n  auth:\n    signup: true\n")
	for i := range 2500 {
		fmt.Fprintf(&defaults, "    setting%d: x\n", i)
	}
	h.push("mail", "1.0.0", map[string]string{
		"values.yaml":        defaults.String(),
		"values.schema.json": `{"properties": {"smtpPassword": {"type": "string", "writeOnly": true}}}`,
		"templates/app.yaml": `
{apiVersion: v1, kind: Service, metadata: {name: mail}, spec: {selector: {app: mail}, ports: [{port: 80}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mail}
spec:
  selector: {matchLabels: {app: mail}}
  template:
    metadata: {labels: {app: mail}}
    spec:
      securityContext: {runAsUser: 1000}
      containers: [{name: mail, image: "example.org/mail:1"}]
---
{apiVersion: v1, kind: Secret, metadata: {name: mail}, stringData: {password: {{ quote .Values.smtpPassword }} } }
---
apiVersion: v1
kind: ConfigMap
metadata: {name: mail}
data:
  signup: {{ if .Values.web.auth.signup }}open{{ else }}closed{{ end }}
  worker: "{{ .Values.worker.replicas }} {{ .Values.worker.extra }}"
`,
	})
}

// checkOnPage sends a document as the page does: merged with the stored values, and with the secrets apart.
func (h *harness) checkOnPage(name, file string, secrets map[string]string) string {
	h.Helper()
	merged := h.kubectl("patch", "zaentrumaddon/"+name, "--type=merge", "--dry-run=server", "-o", "jsonpath={.spec.values}",
		"-p", "spec:\n  values:\n    "+file)
	patch := map[string]any{"values": json.RawMessage(merged), "secretValues": secrets}
	request := map[string]any{"name": name, "patch": patch, "pasted": map[string]any{}}
	return fmt.Sprint(h.api(http.StatusOK, "admin", http.MethodPost, "/api/portal/addon-previews", request)["pasted"])
}

func TestValuesFile_IsCheckedAlikeInTheCLIAndOnThePage(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.pushMail()
	h.zae(0, "addon", "add", h.ref("mail"), "--version", "1.0.0", "--yes", "-f", h.valuesFile("worker: {replicas: 2}"),
		"--secret-values", h.valuesFile("smtpPassword: old-password"))
	h.waitPhase("mail", "Ready")

	for _, tc := range []struct{ file, secret, refusal string }{
		{file: "worker: {replcas: 3}", refusal: "did you mean worker.replicas?"},
		{file: "wroker: {replicas: 3}", refusal: "did you mean worker?"},
		{file: "smptPassword: new-password", refusal: "did you mean smtpPassword?"},
		{file: "{}", secret: "smptPassword", refusal: "did you mean smtpPassword?"},
		{file: "web: {auth: {singup: false}}", refusal: "did you mean web.auth.signup?"},
		{file: "worker: {extra: {lewel: b}}"}, // it changes the render
		{file: "{}", secret: "smtpPassword"},
	} {
		command := []string{"addon", "upgrade", "mail", "--dry-run", "-f", h.valuesFile(tc.file)}
		secrets := map[string]string{}
		if tc.secret != "" {
			secrets[tc.secret] = "new-password"
			command = append(command, "--secret-values", h.valuesFile(tc.secret+": new-password"))
		}
		exit := 0
		if tc.refusal != "" {
			exit = 2
		}
		h.checkOutput(h.zae(exit, command...), regexp.QuoteMeta(tc.refusal))

		page := h.checkOnPage("mail", tc.file, secrets)
		if strings.Contains(page, "problems:") != (tc.refusal != "") || !strings.Contains(page, tc.refusal) {
			t.Errorf("%+v: the page got %s", tc, page)
		}
	}

	const deep = `web: {auth: {signup: "false"}}`
	if page := h.checkOnPage("mail", deep, nil); !strings.Contains(page, "signup:false") {
		t.Errorf("the page got %s, want a boolean", page)
	}
	h.zae(0, "addon", "upgrade", "mail", "--yes", "-f", h.valuesFile(deep+"\nsmtpPassword: ''"))
	h.waitField("cm/mail", ".data.signup", "closed")
}
