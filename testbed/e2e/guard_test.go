package e2e

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// Charts of random objects of all allowed kinds are planned and installed. The cluster must accept, under the
// operator's Role, every object that passes the guardrails.
func TestGuardrails_AgreeWithCluster(t *testing.T) {
	slow(t)
	h := newHarness(t)
	const sets = 45
	fields, objects, accepted := map[string]bool{}, 0, 0
	for seed := range uint64(sets) {
		name := fmt.Sprintf("set%d", seed)
		all := randomObjects(seed, name)
		objects += len(all)
		var text strings.Builder
		for _, o := range all {
			b, err := json.Marshal(o)
			if err != nil {
				t.Fatal(err)
			}
			text.Write(b)
			text.WriteString("\n---\n")
			collectFields(fields, fmt.Sprint(o["kind"]), o)
		}
		archive := tarball(t, addonChart(name), tarEntry{name: name + "/templates/all.yaml", text: text.String()})
		if _, _, err := h.PushArchive(h.ctx, archive, name, "1.0.0"); err != nil {
			t.Fatal(err)
		}
		h.apply(addonYAML(h, name, true))
	}
	waitPhase := func(name string, phases ...string) string {
		var got []string
		wait.For(h, name+" is "+strings.Join(phases, " or "), func() error {
			got = strings.Fields(h.get("zaddon/"+name, ".metadata.generation} {.status.observedGeneration} {.status.phase"))
			reached := len(got) == 3 && got[0] == got[1] && strings.Contains(strings.Join(phases, " "), got[2])
			return wait.That(reached, "generation, observed generation and phase: %q", got)
		})
		return got[2]
	}
	for seed := range sets {
		name := fmt.Sprintf("set%d", seed)
		if waitPhase(name, "Planned", "PlanFailed") == "Planned" {
			accepted++
			continue
		}
		status := h.get("zaddon/"+name, ".status.message} {.status.plan.violations} {.status.plan.valuesErrors")
		if strings.Contains(status, "not accepted by the cluster") {
			t.Errorf("%s: %s", name, status)
		} else {
			t.Logf("the guardrails refuse %s: %s", name, status)
		}
	}
	if accepted < 40 {
		t.Errorf("only %d of %d sets were accepted", accepted, sets)
	}
	for seed := range sets {
		h.apply(addonYAML(h, fmt.Sprintf("set%d", seed), false))
	}
	for seed := range sets {
		name := fmt.Sprintf("set%d", seed)
		waitPhase(name, "Ready", "Installing", "Degraded") // a busy cluster can cause a transient Failed
	}
	if len(fields) < 200 {
		t.Errorf("only %d fields were tried", len(fields))
	}
	t.Logf("%d sets of %d objects with %d different fields: %d accepted", sets, objects, len(fields), accepted)
}

// collectFields adds the paths of v's leaf fields to seen.
func collectFields(seen map[string]bool, path string, v any) {
	switch v := v.(type) {
	case object:
		for k, e := range v {
			collectFields(seen, path+"."+k, e)
		}
	case []any:
		for _, e := range v {
			collectFields(seen, path+"[]", e)
		}
	default:
		seen[path] = true
	}
}

func addonYAML(h *harness, name string, suspend bool) string {
	return fmt.Sprintf("apiVersion: zaentrum.io/v1alpha1\nkind: ZaentrumAddon\nmetadata: {name: %s}\nspec:\n  chart: {ref: %q, version: 1.0.0}\n  suspend: %v\n", name, h.ref(name), suspend)
}

// An addon may neither receive another Service's traffic nor select another workload's pods.
func TestGuardrails_ForeignTraffic(t *testing.T) {
	h := newHarness(t)
	h.apply(`apiVersion: v1
kind: Service
metadata: {name: portal}
spec: {selector: {app: portal}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: portal}
spec:
  replicas: 0
  selector: {matchLabels: {app: portal}}
  template: {metadata: {labels: {app: portal, tier: web}}, spec: {containers: [{name: c, image: x}]}}
`)
	chart := func(name, version, selector, label string) {
		text := fmt.Sprintf(`apiVersion: v1
kind: Service
metadata: {name: %[1]s}
spec: {selector: %[2]s, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: %[1]s}
spec:
  selector: {matchLabels: {own: %[1]s}}
  template: {metadata: {labels: {own: %[1]s, app: %[3]s}}, spec: {containers: [{name: c, image: x}]}}
`, name, selector, label)
		if _, _, err := h.PushArchive(h.ctx, tarball(t, addonChart(name), tarEntry{name: name + "/templates/all.yaml", text: text}), name, version); err != nil {
			t.Fatal(err)
		}
	}
	chart("thief", "1.0.0", "{own: thief}", "portal")
	h.apply(addonYAML(h, "thief", false))
	h.waitPhase("thief", "Failed")
	if got, want := h.get("zaddon/thief", ".status.plan.violations"), `["Deployment/thief: its pods would receive traffic for Service/portal (spec.template.metadata.labels)"]`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if got := h.get("zaddon/thief", `.status.plan.findings[?(@.level=="refuse")].id`); got != "no-foreign-traffic" {
		t.Errorf("findings: %q", got)
	}
	if left := h.owned("thief"); len(left) > 0 {
		t.Errorf("applied: %v", left)
	}

	chart("stray", "1.0.0", "{tier: web}", "stray")
	h.apply(addonYAML(h, "stray", true))
	h.waitPhase("stray", "PlanFailed")
	if got, want := h.get("zaddon/stray", ".status.plan.violations"), `["Service/stray: selects pods of Deployment/portal (spec.selector)"]`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}

	// Pods count regardless of their owner.
	h.apply(`apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db, tier: data}}, spec: {containers: [{name: c, image: x}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: shell, labels: {tier: data}}
spec: {containers: [{name: c, image: x}]}
`)
	wait.For(h, "the StatefulSet has a pod", func() error {
		return wait.NotEqual(h.get("pods", ".items[?(@.metadata.name==\"db-0\")].metadata.name"), "")
	})
	chart("astray", "1.0.0", "{tier: data}", "astray")
	h.apply(addonYAML(h, "astray", true))
	h.waitPhase("astray", "PlanFailed")
	if got, want := h.get("zaddon/astray", ".status.plan.violations"), `["Service/astray: selects pods of StatefulSet/db (spec.selector)","Service/astray: selects pods of Pod/shell (spec.selector)"]`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}

	// A deployed addon is not checked again, even if a later Service selects its pods.
	chart("settled", "1.0.0", "{own: settled}", "settled")
	h.apply(addonYAML(h, "settled", false))
	h.waitPhase("settled", "Ready")
	h.apply("apiVersion: v1\nkind: Service\nmetadata: {name: late}\nspec: {selector: {app: settled}, ports: [{port: 80}]}\n")
	seen := len(h.requestsOf(h.Credential))
	h.kubectl("patch", "zaddon/settled", "--type=merge", `--patch={"spec":{"values":{"other":"one"}}}`)
	wait.For(h, "the change is seen", func() error {
		got := strings.Fields(h.get("zaddon/settled", ".metadata.generation} {.status.observedGeneration"))
		observed := len(got) == 2 && got[0] == got[1]
		return wait.That(observed, "generation and observed generation: %q", got)
	})
	for _, r := range h.requestsOf(h.Credential)[seen:] {
		if r.Verb == "list" && (r.ObjectRef.Resource == "services" || r.ObjectRef.Resource == "pods") {
			t.Errorf("the operator listed %s for a deployed addon", r.ObjectRef.Resource)
		}
	}
	h.waitPhase("settled", "Ready")
}
