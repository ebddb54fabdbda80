package nodetest

import (
	"flag"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/transcript"
)

var update = flag.Bool("update", false, "record the output that the guides show")

// TestGuides_Backups checks the sessions of the manual that need real pods.
func TestGuides_Backups(t *testing.T) {
	tier.Slow(t)
	const page = "docs/addons/backups.md"
	b := withBackups(newNode(t), t.TempDir(), "addonBackups.schedule=", "addonBackups.checkSchedule=")
	b.run(0, "addon add miniflux --create-services --yes --wait --timeout 5m")
	exampleNames := strings.NewReplacer(
		b.AddonURL("miniflux"), "https://miniflux.apps.example.org",
		b.URL, "https://zae.example.org",
		strings.TrimPrefix(b.URL, "https://"), "zae.example.org",
	)
	for _, command := range []string{"zae addon backup miniflux", "zae addon backups", "zae addon restore miniflux --yes"} {
		cmd := exec.CommandContext(b.ctx, b.Binary(), strings.Fields(command)[1:]...)
		cmd.Env = b.Env()
		output, err := cmd.CombinedOutput() // one pipe keeps the order of the lines
		t.Logf("$ %s\n%s", command, output)
		b.must(err)
		if err := transcript.Check(filepath.Join(testbed.Root(), page), command, exampleNames.Replace(string(output)), *update); err != nil {
			t.Error(err)
		}
	}
}
