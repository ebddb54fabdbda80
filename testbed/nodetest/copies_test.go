package nodetest

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

func TestCopies_AnswerOnTheirOwnHosts(t *testing.T) {
	needNode(t)
	h := newHarness(t)
	const production, staging = "kiosk", "kiosk-staging"
	h.own("zaddon/"+production, "zaddon/"+staging)

	// Both copies' pods have the same label, so only zae keeps their requests apart.
	dir := filepath.Join(t.TempDir(), production)
	h.zae(0, "addon", "init", production, "--dir", dir, "--image", h.Image("busybox:1"), "--data", "/tmp")
	template := filepath.Join(dir, "templates", "app.yaml")
	text, err := os.ReadFile(template)
	h.must(err)
	edit := strings.NewReplacer(
		"- name: app\n", "- name: app\n          command: [sh, -c, '"+httpd+"']\n",
		`{app: "{{ .Release.Name }}"}`, "{app: kiosk}",
	)
	h.must(os.WriteFile(template, []byte(edit.Replace(string(text))), 0o600))

	for _, name := range []string{production, staging} {
		h.zae(0, "addon", "add", dir, "--name", name, "--yes", "--wait")
	}

	podOf := func(addon string) string {
		pods := h.list("Pod", "zaentrum.io/component="+addon)
		h.must(wait.Len(pods, 1))
		return strings.TrimPrefix(pods[0], "Pod/")
	}
	for name, other := range map[string]string{production: staging, staging: production} {
		pod := podOf(name)
		url := h.get("zaddon/"+name, ".status.route.url")
		for range 10 {
			status, body, err := h.requestURL(http.MethodGet, url+"/", "")
			h.must(err)
			if status != http.StatusOK || strings.TrimSpace(body) != pod {
				t.Fatalf("GET %s: %d %s, want the answer of %s", url, status, body, pod)
			}
		}
		h.waitConnections(name, map[string]bool{pod: true, podOf(other): false})
	}
}
