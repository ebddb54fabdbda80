package docs_test

import (
	"regexp"
	"strings"
	"testing"
)

// practiceCommand matches a single command that names the practice cluster or its server. Other commands of zae than install
// ignore the kubeconfig.
var practiceCommand = regexp.MustCompile(`^((kubectl|zae install) --context practice [^;|&]*|zae [^;|&]* --url https://zae\.practice\.example\.org)$`)

// During a practice run, production is the current context of kubectl and zae.
func TestRecovery_PracticeNamesItsTarget(t *testing.T) {
	_, section, _ := strings.Cut(readPages(t)["docs/operate/recovery.md"], "\n## Practice a recovery\n")
	blocks := codeBlock.FindAllStringSubmatch(section, -1)
	if len(blocks) == 0 {
		t.Fatal("the practice run has no commands")
	}
	for _, block := range blocks {
		script := strings.ReplaceAll(strings.TrimSpace(block[2]), "\\\n", "")
		for command := range strings.SplitSeq(script, "\n") {
			if !practiceCommand.MatchString(command) {
				t.Errorf("this command could reach production: %s", command)
			}
		}
	}
}
