package template

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/test/wait"
)

// setSecretQuota sets the status of a quota on Secrets, as the controller manager would.
func (f *fixture) setSecretQuota(name, hard, used string) {
	f.Helper()
	var quota corev1.ResourceQuota
	f.must(f.admin.Get(f.Context(), client.ObjectKey{Namespace: f.ns, Name: name}, &quota))
	quota.Status.Hard = corev1.ResourceList{corev1.ResourceSecrets: resource.MustParse(hard)}
	quota.Status.Used = corev1.ResourceList{corev1.ResourceSecrets: resource.MustParse(used)}
	f.must(f.admin.Status().Update(f.Context(), &quota))
}

// fillSecretQuota waits until a quota refuses every new Secret.
func (f *fixture) fillSecretQuota(name, limit string) {
	f.Helper()
	f.setSecretQuota(name, limit, limit)
	wait.For(f, func() error {
		err := f.admin.Create(f.Context(), f.ref(secretKind, "probe"), client.DryRunAll)
		return wait.Equal("the exceeded quota", apply.ExceededQuota(err), name)
	})
}

func TestQuota_BlocksItsOwnRaiseUntilItIsEdited(t *testing.T) {
	f := newFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	f.grant("", allVerbs, "resourcequotas")
	f.start()
	f.template("x", `{apiVersion: v1, kind: ResourceQuota, metadata: {name: team}, spec: {hard: {secrets: "{{ len .parameters.names }}"}}}
{{ range .parameters.names }}
---
{apiVersion: v1, kind: Secret, metadata: {name: {{ . }} }}
{{ end }}`)
	f.instance("x", literal("a"))
	f.await("x", "Ready")
	f.fillSecretQuota("team", "1")

	f.instance("x", literal("a", "b"))
	f.await("x", "Failed", "b: not accepted by the cluster (Forbidden); it exceeds ResourceQuota team, which this instance renders",
		"kubectl edit resourcequota team -n "+f.ns)
	f.equal(f.field(quotaKind, "team", "spec", "hard", "secrets"), "1") // the refusal precedes every write

	f.must(f.patch(quotaKind, "team", `spec: {hard: {secrets: "2"}}`))
	f.setSecretQuota("team", "2", "1")
	f.await("x", "Ready")
	f.equal(f.owned(secretKind), "[a b]")
}

func TestQuota_IsNamedDespiteASecretParameter(t *testing.T) {
	const canary = "canary-5f1e0c"
	f := newFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	f.apply(`{apiVersion: v1, kind: Secret, metadata: {name: in}, stringData: {k: ` + canary + `}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: team-` + canary + `}, spec: {hard: {secrets: "4711"}}}`)
	f.fillSecretQuota("team-"+canary, "4711")
	f.start()

	f.template("x", `{apiVersion: v1, kind: Secret, metadata: {name: copy}, stringData: {k: {{ .parameters.names }} }}`)
	f.instance("x", "valueFrom: {secretKeyRef: {name: in, key: k}}")

	status := f.await("x", "Failed", "copy: not accepted by the cluster (Forbidden); it exceeds ResourceQuota team-")
	for _, absent := range []string{canary, "=4711", "kubectl edit", "details are hidden"} {
		f.equal(matching([]string{fmt.Sprint(status)}, absent), "[]")
	}
}
