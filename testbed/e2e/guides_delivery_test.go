package e2e

import (
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
)

// deliveryGuides describe how a chart is published, deployed without a terminal, and debugged.
var deliveryGuides = []guide{debuggingGuide, gitOpsGuide, pipelineGuide, chartGuide}

var debuggingGuide = guide{
	page:    "docs/addons/troubleshoot.md",
	apps:    true,
	apiArgs: demoAPIArgs,
	setup:   installAsInDemo,
	exits:   map[string]int{"addon logs": 1}, // simulated pods have no logs
	after: steps{
		"fault=crash-loop": func(s *shell, _ string) {
			leaves("zaddon/example", `.status.components[?(@.name=="example-worker")].ready`, "0")(s, "")
			leaves("zaddon/example", ".status.phase", "Degraded")(s, "")
		},
		"addon status": prints("CrashLoopBackOff"),
		"addon events": prints("Degraded"),
		"addon logs": func(s *shell, output string) {
			prints("the node did not return it")(s, output)
			checkNothingRestarted(s)
		},
		"addon restart": func(s *shell, _ string) {
			leaves("deploy/example-worker", ".status.readyReplicas", "2")(s, "")
			s.run("restarted=$(" + printWorkerTemplate + "); job=$(" + printJobUID + ")")
		},
		"addon rerun": func(s *shell, _ string) {
			s.run(`test "$(` + printJobUID + `)" != "$job"`)
			leaves("job/example-migrate", ".status.succeeded", "1")(s, "")
			waitForNextSecond(s)
		},
		"kubectl annotate --overwrite": func(s *shell, _ string) {
			wait.For(s, "the workers restart again", func() error {
				return wait.NotEqual(s.run(printWorkerTemplate), s.run(`printf %s "$restarted"`))
			})
		},
	},
}

const (
	printWorkerTemplate = "kubectl get deploy/example-worker -n zaentrum -o jsonpath={.spec.template.metadata.annotations}"
	printJobUID         = "kubectl get job/example-migrate -n zaentrum -o jsonpath={.metadata.uid}"
)

// checkNothingRestarted checks that the page has requested no restart or rerun so far, which would delete the logs.
func checkNothingRestarted(s *shell) {
	annotations := s.kubectl("get", "zaddon/example", "-o", "jsonpath={.metadata.annotations}")
	s.must(wait.NotContains(annotations, "restart.zaentrum.io"))
	s.must(wait.NotContains(annotations, "rerun.zaentrum.io"))
}

// waitForNextSecond lets a later command request another restart, whose time is in whole seconds.
func waitForNextSecond(s *shell) {
	wait.For(s, "a second has passed", func() error {
		annotations := s.kubectl("get", "zaddon/example", "-o", "jsonpath={.metadata.annotations}")
		return wait.NotContains(annotations, time.Now().UTC().Format("2006-01-02T15:04:05"))
	})
}

// reportsEvent waits until the example addon has an event.
func reportsEvent(reason string) func(*shell, string) {
	return func(s *shell, _ string) {
		s.Helper()
		wait.For(s, "example has the event "+reason, func() error { return wait.Contains(s.run("zae addon events example"), reason) })
	}
}
