package e2e

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
)

func TestImageUpdates_AreListedAndInstalled(t *testing.T) {
	h := newHarness(t)
	h.login()
	// The pods are simulated, so any artifact serves as an image.
	for _, tag := range []string{"1.0.0-slim", "1.2.0-slim", "1.10.0-slim", "2.0.0"} {
		h.publish("notes-image", tag, "")
	}
	dir, repository := filepath.Join(t.TempDir(), "notes"), h.chartPrefix+"/charts/notes-image"
	h.zae(0, "addon", "init", "notes", "--dir", dir, "--image", repository+":1.2.0-slim")
	h.zae(0, "addon", "add", dir, "--mode", "shared", "--yes", "--wait")
	h.checkOutput(h.zae(0, "addon", "outdated"), "no updates found")

	outdated := h.zae(0, "addon", "outdated", "--images")
	command := regexp.MustCompile(`addon upgrade notes .*`).FindString(outdated.Stdout)
	h.zae(0, strings.Fields(command+" --yes --wait")...)
	h.waitField("deploy/notes", ".spec.template.spec.containers[0].image", repository+":1.10.0-slim")
	h.checkOutput(h.zae(0, "addon", "list"), "1.10.0-slim")
	h.zae(0, "addon", "add", filepath.Join(testbed.Root(), "examples/tiny"), "--yes")
	h.waitPhase("tiny", "Ready") // it has no manifest, so it never registers
	h.checkOutput(h.zae(0, "addon", "outdated", "--images"), "no updates found", "tiny: the image is not checked")

	h.checkOutput(h.zae(0, "addon", "upgrade", "notes", "--set", "image.tag=1.0.0-slim", "--dry-run"),
		"downgraded from 1.10.0-slim to 1.0.0-slim", "the chart's default is 1.2.0-slim")

	h.zae(0, "addon", "upgrade", "notes", "--set", "image.repository="+repository+"-gone", "--yes", "--wait")
	h.checkOutput(h.zae(1, "addon", "outdated", "--images"), "status 404")
	h.zae(0, "addon", "outdated")
}
