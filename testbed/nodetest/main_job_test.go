package nodetest

import (
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
)

const notesPath = "/api/portal/apps/example/api/notes"

func TestMainJob(t *testing.T) {
	h := newNode(t)
	services, err := h.PushCloudNativePG(h.ctx)
	h.must(err)
	chart, err := h.PushExample(h.ctx)
	h.must(err)

	h.install(services...)
	h.run(0, "service create postgres/main --yes --wait")
	h.run(0, "addon add "+chart+" --version 1.2.0 --bind database.url=postgres/main --yes --wait")
	h.addNote("before the upgrade")
	if got := h.psqlFromGuide("select current_user, text from notes"); got != "app|before the upgrade" {
		t.Fatalf("the database has %q", got)
	}

	h.run(0, "addon upgrade example --version 1.3.0 --yes --wait")
	h.run(0, "addon list", "example", "1.3.0", "Ready")
	if status, body, err := h.request("GET", notesPath, ""); err != nil || !strings.Contains(body, "before the upgrade") {
		t.Fatalf("reading the notes after the upgrade: %d %s %v", status, body, err)
	}

	h.addNote("just before the kill")
	h.must(h.Node.Kill())
	h.must(h.Node.Boot(h.ctx))
	wait.For(h, "both notes can be read after the kill", func() error {
		_, body, _ := h.request("GET", notesPath, "")
		return wait.Contains(body, "before the upgrade", "just before the kill")
	})

	h.run(0, "addon remove example --yes")
	h.run(0, "service delete postgres/main --yes --wait")
	wait.For(h, "zae has uninstalled the operators", func() error {
		return wait.Equal(h.kubectl("get", "deploy", "-A", "-l", "app.kubernetes.io/name in (cloudnative-pg,cert-manager)", "-o", "name"), "")
	})
	h.run(0, "uninstall --yes --delete-data --delete-crds")
	wait.For(h, "no pod or volume is left", func() error {
		volumes, err := os.ReadDir(filepath.Join(h.Node.Dir, "volumes"))
		h.must(err)
		return errors.Join(wait.Len(volumes, 0), wait.Equal(h.kubectl("get", "pod,pvc", "-A", "-o", "name"), ""))
	})
}

func (h *harness) addNote(text string) {
	h.Helper()
	if status, body, err := h.request("POST", notesPath, `{"text":"`+text+`"}`); status != http.StatusCreated {
		h.Fatalf("adding a note: %d %s %v", status, body, err)
	}
}

// psqlFromGuide enters a query into the session that the guide's command opens.
func (h *harness) psqlFromGuide(query string) string {
	h.Helper()
	guide, err := os.ReadFile(filepath.Join(testbed.Root(), "docs/services/databases.md"))
	h.must(err)
	command := regexp.MustCompile(`(?m)^kubectl (exec .* psql) "(.*)"$`).FindStringSubmatch(string(guide))
	if command == nil {
		h.Fatal("the guide has no psql command")
	}
	args := append(strings.Fields(strings.ReplaceAll(command[1], "zaentrum", h.Namespace)), command[2])
	out, err := h.Kubectl(h.ctx, query+` \g (format=unaligned tuples_only=on)`+"\n", args...)
	h.must(err)
	return strings.TrimSpace(out)
}
