package e2e

import (
	"context"
	"os"
	"regexp"
	"sync"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// A cluster runs one services controller and one template controller. A test that needs both starts services first.
var servicesLock, templatesLock sync.Mutex

// startController runs a cluster-wide controller until the test ends, and holds lock meanwhile.
func (h *harness) startController(lock *sync.Mutex, start func(context.Context, ...string) (*stack.Operator, error), args ...string) *stack.Operator {
	h.Helper()
	held := lock == &servicesLock && h.hasServicesLock
	if !held {
		h.limit.exclude(lock.Lock)
		h.Cleanup(lock.Unlock)
	}
	controller, err := start(h.ctx, args...)
	h.must(err)
	h.Cleanup(func() {
		h.record(string(httpGet(h, controller.MetricsURL, "")))
		h.stopAndLog(controller.Process)
	})
	return controller
}

// stopAndLog stops a process and, if the test failed, logs the end of its output.
func (h *harness) stopAndLog(p *testbed.Process) {
	if log, err := os.ReadFile(p.Log()); err == nil && h.Failed() {
		h.Logf("%s:\n%s", p.Name(), log[max(0, len(log)-8000):])
	}
	h.must(p.Stop())
}

// startServices starts the services controller on a cluster without operators, and restores that state afterwards.
func (h *harness) startServices(args ...string) *stack.Operator {
	h.Helper()
	h.Log("counterpart: stand-in operator charts with schemaless CRDs")
	controller := h.startController(&servicesLock, h.StartServices, args...)
	h.Cleanup(func() {
		if h.Failed() {
			h.Log(h.kubectl("get", "capabilities,capabilityrequests", "-o", "custom-columns=:.kind,:.metadata.name,:.status.provenance,:.status.message"))
		}
		h.kubectl("delete", "zaddon,postgresclusters", "--all", "--timeout="+wait.Timeout.String())
		h.waitOperatorsAbsent()
	})
	h.waitOperatorsAbsent()
	return controller
}

func (h *harness) waitOperatorsAbsent() {
	h.Helper()
	h.waitField("capability/cloudnative-pg", ".status.provenance", "absent")
	h.waitField("capability/cert-manager", ".status.provenance", "absent")
}

// startTemplates starts the template controller, applies the tutorial and waits until its instances are Ready.
func (h *harness) startTemplates(args ...string) *stack.Operator {
	h.Helper()
	controller := h.startController(&templatesLock, h.StartTemplates, args...)
	h.Cleanup(func() {
		h.kubectl("delete", "templateinstance/tenants", "--ignore-not-found", "--timeout="+wait.Timeout.String())
		h.kubectl("annotate", "namespace", "-l", tenantLabel, sizeAnnotation+"-")
		h.kubectl("label", "namespace", "-l", tenantLabel, tenantLabel+"-")
	})
	h.kubectl("apply", "-f", h.tutorialFile("rbac.yaml"), "-f", h.tutorialFile("tenants.yaml"), "-f", h.tutorialFile("templates.yaml"))
	h.waitField("templateinstances", ".items[*].status.phase", "Ready Ready Ready")
	return controller
}

func (h *harness) tutorialFile(name string, edits ...string) string {
	h.Helper()
	path, err := h.TutorialFile(name, edits...)
	h.must(err)
	return path
}

func (h *harness) waitField(object, path, want string) {
	h.Helper()
	wait.For(h, object+" has "+path+" = "+want, func() error { return wait.Equal(h.get(object, path), want) })
}

// checkOutput checks that a command's output matches each regular expression.
func (h *harness) checkOutput(r stack.Result, patterns ...string) {
	h.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(r.Stdout + r.Stderr) {
			h.Errorf("no match for %q in\n%s", pattern, r)
		}
	}
}
