package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// applyAsFlux applies a manifest as Flux does at each interval.
func (h *harness) applyAsFlux(manifest string) {
	h.Helper()
	_, err := h.Kubectl(h.ctx, manifest, "apply", "--server-side", "--force-conflicts", "--field-manager=kustomize-controller", "-f", "-")
	h.must(err)
}

// removeWhile runs a removal while the operator is down, and calls meanwhile once the addon is Terminating.
func (h *harness) removeWhile(name string, meanwhile func(), flags ...string) stack.Result {
	h.Helper()
	h.must(h.Operator.Stop())

	var result stack.Result
	done := make(chan error, 1)
	go func() {
		var err error
		result, err = h.Zae(h.ctx, stack.Call{Args: append([]string{"addon", "remove", name, "--yes"}, flags...)})
		done <- err
	}()
	wait.For(h, name+" is Terminating", func() error { return wait.Len(strings.Fields(h.get("zaddon/"+name, ".metadata.deletionTimestamp")), 1) })

	meanwhile()
	h.must(h.Operator.Start(h.ctx))
	h.must(<-done)
	if result.Exit != 0 {
		h.Fatalf("the removal failed: %s", result)
	}
	return result
}

func TestRemoval_ChoiceOutlastsAnApply(t *testing.T) {
	const name = "herbarium"
	h := newHarnessWith(t, options{operatorArgs: []string{noElection}})
	h.login()
	h.pushKeyedChart(name)
	manifest := func(annotations string) string { return h.statefulManifest(name, "annotations: {"+annotations+"}") }
	install := func(manifest string) {
		h.waitField("secret/"+name, ".metadata.uid", "")
		h.applyAsFlux(manifest)
		h.waitPhase(name, "Ready")
	}

	t.Log("a choice to keep")
	optedOut := manifest(`zaentrum.io/keep-data: "false", zaentrum.io/keep-values: "false"`)
	install(optedOut)
	before := h.dataOf(name)
	h.checkOutput(h.removeWhile(name, func() { h.applyAsFlux(optedOut) }, "--keep-data"), "kept +PersistentVolumeClaim/"+name)

	t.Log("an annotation that rescues the data from a plain removal")
	install(manifest(""))
	rescue := func() { h.kubectl("annotate", "zaddon", name, "zaentrum.io/keep-data=true") }
	h.checkOutput(h.removeWhile(name, rescue), "kept +PersistentVolumeClaim/"+name)

	t.Log("a choice to delete")
	protected := manifest(`zaentrum.io/keep-data: "true", zaentrum.io/keep-values: "true"`)
	install(protected)
	if h.dataOf(name) != before {
		t.Fatal("the PVC or the generated value was replaced")
	}
	h.kubectl("label", "secret", "zaentrum-addon-"+name+"-generated", "zaentrum.io/keep-") // it would outlive any removal
	// The removal's plan comes from the status, which the stopped operator cannot update.
	h.waitField("zaddon/"+name, ".status.valuesSecrets[*].kept", "")
	if r := h.removeWhile(name, func() { h.applyAsFlux(protected) }, "--keep-data=false"); strings.Contains(r.Stdout, "kept") {
		t.Errorf("the removal reports kept objects: %s", r)
	}
	h.waitNothingLeft(name)
}

// refuseDeletions makes the API server refuse to delete the namespace's addons and PostgresClusters, but accept a dry run.
func (o dataOwners) refuseDeletions() (allow func()) {
	o.Helper()
	policy := fmt.Sprintf(`apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: %[1]s}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}}
    resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [DELETE], resources: [zaentrumaddons, postgresclusters]}]
  validations: [{expression: "request.dryRun && !request.userInfo.groups.exists(g, g == 'system:masters')", message: deletions are frozen}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: %[1]s}
spec: {policyName: %[1]s, validationActions: [Deny]}`, o.Namespace)

	waitRefused := func(want bool) {
		for _, resource := range o.resources()[:2] {
			wait.For(o, "the policy has changed", func() error {
				_, err := o.Kubectl(o.ctx, "", "delete", resource, "--dry-run=server")
				return wait.Equal(err != nil, want)
			})
		}
	}
	remove := func() {
		_, err := o.Kubectl(o.ctx, policy, "delete", "--ignore-not-found", "-f", "-")
		o.must(err)
	}
	o.Cleanup(remove)

	_, err := o.Kubectl(o.ctx, policy, "apply", "-f", "-")
	o.must(err)
	waitRefused(true)
	return func() {
		remove()
		waitRefused(false)
	}
}

func TestRemoval_FailureLeavesEveryProtectionOn(t *testing.T) {
	o := newDataOwners(t, "orchard")
	apply := func() { o.applyAsFlux(o.manifests()) }
	apply()

	o.checkSurvivesPrune(func() {
		allow := o.refuseDeletions()
		for _, args := range [][]string{{"addon", "remove", o.name}, {"service", "delete", "postgres/" + o.name}} {
			r, err := o.Zae(o.ctx, stack.Call{Args: append(args, "--yes")})
			o.must(err)
			if r.Exit == 0 {
				t.Fatalf("the deletion was not refused: %s", r)
			}
		}
		allow()
		o.deleteResources()
	}, apply)

	o.kubectl(append([]string{"annotate"}, append(o.resources(), "zaentrum.io/keep-data=false")...)...)
	o.deleteResources()
	o.waitOperatorsAbsent()
}
