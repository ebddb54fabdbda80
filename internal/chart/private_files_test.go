package chart

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/test/tartest"
)

const plainChart = "apiVersion: v2\nname: notes\nversion: 1.0.0\n"

func TestPack_OmitsPrivateFiles(t *testing.T) {
	private := []string{".env", "config/prod.env", "secrets.yaml", "tls.key", "charts/sub/.env.local", "identity", "tokens.yaml", ".git/config"}
	private = append(private, "wiki-dist.key", "wiki.example.org.key", "wiki.example.org.env", "secrets.example.org.yaml")
	for name, tc := range map[string]struct{ file, text, arrives string }{
		"unread":          {"templates/a.yaml", `name: ".env"`, ""},
		"read":            {"templates/a.yaml", `a: "{{ .Files.Get ".env" }}"`, ".env"},
		"glob":            {"templates/a.yaml", `{{ (.Files.Glob "config/*.{env,ini}").AsConfig }}`, "config/prod.env"},
		"another glob":    {"templates/a.yaml", `{{ (.Files.Glob "**.{json,ini}").AsConfig }}`, ""},
		"format":          {"templates/a.yaml", "{{ $name := printf \"config/%s.env\" .Values.stage }}\n{{ .Files.Get $name }}", "config/prod.env"},
		"by a subchart":   {"charts/sub/templates/a.yaml", "{{ .Files.Lines `.env.local` }}", "charts/sub/.env.local"},
		"listed":          {"Chart.yaml", plainChart + "annotations: {zaentrum.io/include-files: 'x, tls.key'}", "tls.key"},
		"passed and read": {"templates/a.yaml", `{{ .Files.Get "tokens.yaml" }}`, ""},
	} {
		files := map[string]string{"Chart.yaml": plainChart, ".env.example": "A=", "templates/secret.yaml": "", "ci/secret-values.yaml": ""}
		files["secrets.example.yaml"] = ""
		files[tc.file] = tc.text
		public := len(files)
		for _, file := range private {
			files[file] = "canary"
		}
		files["identity"] += "\n-----BEGIN OPENSSH PRIVATE KEY-----"
		dir := tartest.Tree(t, files)
		archive, err := Pack(dir, filepath.Join(dir, "config", "..", "tokens.yaml"))
		if err != nil {
			t.Fatal(err)
		}
		packaged, _ := Files(archive)
		var arrived []string
		for _, f := range packaged {
			if bytes.Contains(f.Data, []byte("canary")) {
				arrived = append(arrived, f.Name)
			}
		}
		if strings.Join(arrived, " ") != tc.arrives || len(packaged) != public+len(arrived) || len(archive.Omitted)+len(arrived) != len(private)-1 {
			t.Errorf("%s: packaged %d files with %q, want %q; omitted %v", name, len(packaged), arrived, tc.arrives, archive.Omitted)
		}
	}
}

func TestPack_RefusesSecretsInValues(t *testing.T) {
	dir := tartest.Tree(t, map[string]string{"Chart.yaml": plainChart, "values.yaml": "token: canary"})
	if _, err := Pack(dir, filepath.Join(dir, "values.yaml")); err == nil || !strings.Contains(err.Error(), "cannot hold secrets") {
		t.Errorf("got %v", err)
	}
}

func TestPack_NamesWhatHelmignoreHides(t *testing.T) {
	for pattern, hidden := range map[string]string{"*.tgz": "charts/sub-1.0.0.tgz", "charts/": "charts", "!keep.tgz": "Chart.yaml"} {
		dir := tartest.Tree(t, map[string]string{"Chart.yaml": plainChart + "dependencies: [{name: sub}]", "charts/sub-1.0.0.tgz": "", ".helmignore": pattern})
		if _, err := Pack(dir); err == nil || !strings.Contains(err.Error(), hidden+" is required, but .helmignore hides it") {
			t.Errorf("%s: got %v", pattern, err)
		}
	}
}

func FuzzPrivateFiles(f *testing.F) {
	f.Add(`{{ .Files.Glob "{a,[b}*%s" }}`)
	f.Fuzz(func(t *testing.T, template string) {
		got := PrivateFiles([]File{{"templates/a.yaml", []byte(template + "\n" + `{{ .Files.Get ".env" }}`)}, {Name: ".env"}})
		if len(got) != 1 || !got[0].Needed {
			t.Errorf("a file that is read is not needed: %+v", got)
		}
	})
}
