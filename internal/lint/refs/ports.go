package refs

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/rules"
)

// checkProbePorts reports named ports that a probe or hook uses but its own container does not declare.
func (c *podChecker) checkProbePorts() {
	for _, container := range c.containers() {
		handlers := []node{
			container.at("startupProbe"), container.at("readinessProbe"), container.at("livenessProbe"),
			container.at("lifecycle", "postStart"), container.at("lifecycle", "preStop"),
		}
		for _, h := range handlers {
			for _, action := range []string{"httpGet", "tcpSocket"} {
				port := h.at(action, "port")
				if port.text() != "" && !slices.ContainsFunc(container.at("ports").items(), func(p node) bool { return p.at("name").text() == port.text() }) {
					c.add("missing-port", port, "the container has no port %s", c.printable(port.text(), "with this name"))
				}
			}
		}
	}
}

// target is the destination of a Service port.
type target struct {
	name     string // empty if the port is a number
	number   int64
	protocol string
}

func targetOf(port node) (target, node) {
	t := target{protocol: protocol(port)}
	switch at := port.at("targetPort"); v := at.raw.(type) {
	case string:
		t.name = v
		return t, at
	case int64:
		t.number = v
		return t, at
	default:
		t.number = port.at("port").number(0)
		return t, port.at("port")
	}
}

func protocol(port node) string {
	return cmp.Or(port.at("protocol").text(), "TCP")
}

// declaredBy reports whether the workload declares the target port, and whether it declares any port.
func (t target) declaredBy(w workload) (found, hasPorts bool) {
	for _, c := range w.serving() {
		for _, p := range c.at("ports").items() {
			hasPorts = true
			matchesName := t.name != "" && p.at("name").text() == t.name
			matchesNumber := t.name == "" && p.at("containerPort").raw == t.number
			if protocol(p) == t.protocol && (matchesName || matchesNumber) {
				found = true
			}
		}
	}
	return found, hasPorts
}

// checkService verifies that a Service selects pods and targets their ports.
func (r *objectIndex) checkService(s manifest.Object, primary string) {
	spec := rootOf(s).at("spec")
	selector := spec.at("selector")
	pods := r.selected(selector.fields())
	if len(pods) == 0 {
		switch {
		case s.ID().Name == primary:
			r.addFinding("service-without-pods", "", s, selector, "the primary Service selects none of the chart's pods, so the addon is unreachable")
		case selector.empty():
			r.addFinding("service-without-pods", rules.Warning, s, selector, "the Service has no selector, and an addon cannot create endpoints for it")
		} // a guardrail reports other Services whose selector matches no pods
		return
	}
	for _, port := range spec.at("ports").items() {
		t, at := targetOf(port)
		if t.name != "" {
			r.checkPortName(s, pods, t, at)
		} else if spec.at("clusterIP").text() != "None" { // clients of a headless Service connect to the pod directly
			r.checkPortNumber(s, pods, t, at)
		}
	}
}

func (r *objectIndex) checkPortName(s manifest.Object, pods []workload, t target, at node) {
	if !slices.ContainsFunc(pods, func(w workload) bool { found, _ := t.declaredBy(w); return found }) {
		r.addFinding("missing-port", "", s, at, "no selected pod has a port %s for %s", r.printable(t.name, "with this name"), t.protocol)
	}
}

// checkPortNumber only warns, because a container can listen on ports that it does not declare.
func (r *objectIndex) checkPortNumber(s manifest.Object, pods []workload, t target, at node) {
	var without []string
	declared := false
	for _, w := range pods {
		found, hasPorts := t.declaredBy(w)
		declared = declared || hasPorts
		if !found {
			without = append(without, w.ID().String())
		}
	}
	if !declared || len(without) == 0 {
		return
	}
	if len(without) == len(pods) {
		r.addFinding("port-differs", "", s, at, "the containers of %s do not declare this port (%s)", strings.Join(without, ", "), t.protocol)
		return
	}
	r.addFinding("port-differs", "", s, at, "the Service also selects pods of %s, which do not declare this port (%s)", strings.Join(without, ", "), t.protocol)
}
