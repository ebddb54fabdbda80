package e2e

import (
	"os"
	"regexp"
	"strings"
)

var panicLine = regexp.MustCompile(`(?m)^(panic: .*|.*"msg":"(panic|Observed a panic).*)$`)

// checkNoPanic searches the logs of the test's servers. They recover from panics and retry, so a test could still pass.
func (h *harness) checkNoPanic() {
	for _, p := range bed.Processes() {
		if !strings.HasSuffix(p.Name(), h.Namespace) {
			continue
		}
		log, err := os.ReadFile(p.Log())
		if err != nil {
			h.Error(err)
		}
		if line := panicLine.Find(log); line != nil {
			h.Errorf("%s panicked: %s", p.Name(), line)
		}
	}
}
