package archtest

import (
	"encoding/json"
	"os"
	"os/exec"
	"strings"
	"testing"
)

func TestGoDependencies_AreDocumented(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../../../docs/development/dependencies.md")
	if err != nil {
		t.Fatal(err)
	}
	product, _, _ := strings.Cut(string(text), "## Testbed")
	out, err := exec.CommandContext(t.Context(), "go", "mod", "edit", "-json").Output()
	if err != nil {
		t.Fatal(err)
	}
	var mod struct {
		Require []struct {
			Path     string
			Indirect bool
		}
	}
	if err := json.Unmarshal(out, &mod); err != nil {
		t.Fatal(err)
	}
	direct := map[string]bool{"sigs.k8s.io/controller-tools": true} // a tool
	for _, r := range mod.Require {
		if !r.Indirect {
			direct[r.Path] = true
		}
	}
	told := map[string]bool{}
	for line := range strings.Lines(product) {
		modules, _, _ := strings.Cut(strings.TrimPrefix(line, "| "), " |")
		for m := range strings.SplitSeq(strings.TrimSuffix(modules, " (tool)"), ", ") {
			if strings.Contains(m, ".") && strings.Contains(m, "/") && strings.HasPrefix(line, "| ") {
				told[strings.TrimSpace(m)] = true
			}
		}
	}
	for m := range direct {
		if !told[m] {
			t.Errorf("docs/development/dependencies.md gives no reason for %s", m)
		}
	}
	for m := range told {
		if !direct[m] {
			t.Errorf("docs/development/dependencies.md lists %s, which is not a direct dependency", m)
		}
	}
}

// The lock file must also name no registry host, so that any mirror works.
func TestPageDependencies_AreDocumented(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../../../docs/development/dependencies.md")
	if err != nil {
		t.Fatal(err)
	}
	_, page, _ := strings.Cut(string(text), "## Settings page")
	raw, err := os.ReadFile("../../../web/package.json")
	if err != nil {
		t.Fatal(err)
	}
	var manifest struct {
		Dependencies    map[string]string `json:"dependencies"`
		DevDependencies map[string]string `json:"devDependencies"`
	}
	if err := json.Unmarshal(raw, &manifest); err != nil {
		t.Fatal(err)
	}
	direct := map[string]bool{}
	for _, all := range []map[string]string{manifest.Dependencies, manifest.DevDependencies} {
		for name, version := range all {
			direct[name] = true
			if strings.Trim(version[strings.LastIndex(version, "@")+1:], "0123456789.") != "" {
				t.Errorf("%s is %s: pin an exact version", name, version)
			}
		}
	}
	told := map[string]bool{}
	for line := range strings.Lines(page) {
		packages, _, _ := strings.Cut(strings.TrimPrefix(line, "| "), " |")
		if !strings.HasPrefix(line, "| ") || packages == "Package" {
			continue
		}
		for name := range strings.SplitSeq(packages, ", ") {
			told[name] = true
		}
	}
	for name := range direct {
		if !told[name] {
			t.Errorf("docs/development/dependencies.md gives no reason for %s", name)
		}
	}
	for name := range told {
		if !direct[name] {
			t.Errorf("docs/development/dependencies.md lists %s, which is not a direct dependency of the page", name)
		}
	}
	lock, err := os.ReadFile("../../../web/package-lock.json")
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(lock), `"resolved": "http`) {
		t.Error("web/package-lock.json contains a registry host")
	}
}
