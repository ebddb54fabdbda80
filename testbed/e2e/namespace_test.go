package e2e

import (
	"errors"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// deleteNamespace deletes the test's namespace and waits for it to disappear.
func (h *harness) deleteNamespace(what string) {
	h.Helper()
	start := time.Now()
	h.kubectl("delete", "namespace", h.Namespace, "--wait=false")
	h.waitNamespaceDeleted(what)
	h.Logf("%s: gone after %s", what, time.Since(start).Round(100*time.Millisecond))
}

// namespaceTimeout allows for two passes of the namespace controller over a namespace that has pods. Each pass visits
// every kind in turn, which can take over two minutes on a busy control plane.
const namespaceTimeout = 5 * time.Minute

func (h *harness) waitNamespaceDeleted(what string) {
	h.Helper()
	wait.Within(h, namespaceTimeout, "the namespace is deleted ("+what+")", func() error {
		return wait.Equal(h.get("namespace/"+h.Namespace, ".status"), "")
	})
}

func (h *harness) checkValuesFinalizer() error {
	return wait.Contains(h.get("zaddon/example", ".metadata.finalizers"), "zaentrum.io/addon-values")
}

// An addon without PVCs or generated values has no finalizer by default, so deleting its namespace needs no operator.
func TestNamespaceDeletion_OperatorStopped(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.push("stateless", "1.0.0", map[string]string{
		"templates/service.yaml": "apiVersion: v1\nkind: Service\nmetadata: {name: stateless}\nspec: {selector: {app: stateless}, ports: [{port: 80}]}\n",
	})
	h.zae(0, "addon", "add", h.ref("stateless"), "--version", "1.0.0", "--yes")
	h.waitPhase("stateless", "Ready")
	if err := h.Operator.Stop(); err != nil {
		t.Fatal(err)
	}
	h.deleteNamespace("the operator is stopped")
}

// The keep-values finalizer blocks the deletion until an operator with permissions from outside the namespace removes
// it.
func TestNamespaceDeletion_FinalizerNeedsOperator(t *testing.T) {
	slow(t)
	h := newHarness(t)
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	h.kubectl("annotate", "zaddon", "example", "zaentrum.io/keep-values=true")
	wait.For(h, "the finalizer is added", h.checkValuesFinalizer)
	if err := h.Operator.Stop(); err != nil {
		t.Fatal(err)
	}
	h.kubectl("delete", "namespace", h.Namespace, "--wait=false")
	wait.Within(h, namespaceTimeout, "only the addon is left", func() error {
		return errors.Join(
			wait.Contains(h.get("namespace/"+h.Namespace, ".status.conditions"), "zaentrumaddons.zaentrum.io has 1 resource instances"),
			wait.Len(h.list(allKinds+",pod,rolebinding", ""), 0),
		)
	})
	back := time.Now()
	if _, err := h.AddOperator(h.ctx, stack.OperatorOptions{
		Name: "zae-operator-back-" + h.Namespace, Args: []string{"--leader-elect=false"}, Admin: true,
	}); err != nil {
		t.Fatal(err)
	}
	h.waitNamespaceDeleted("with a new operator")
	t.Logf("deleted %s after the operator started", time.Since(back).Round(100*time.Millisecond))
}

// ledgerChart has a generated value and no PVC, like a chart whose key encrypts an external database.
func ledgerChart() map[string]string {
	return map[string]string{
		"values.schema.json":     `{"properties": {"key": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-hex-32"}}}`,
		"templates/secret.yaml":  "apiVersion: v1\nkind: Secret\nmetadata: {name: {{ .Release.Name }} }\nstringData: {key: {{ quote .Values.key }} }\n",
		"templates/service.yaml": "apiVersion: v1\nkind: Service\nmetadata: {name: {{ .Release.Name }} }\nspec: {selector: {app: {{ .Release.Name }} }, ports: [{port: 80}]}\n",
	}
}

func TestKeepValues_OperatorStopped(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.push("ledger", "1.0.0", ledgerChart())
	add := func() (key string) {
		h.zae(0, "addon", "add", h.ref("ledger"), "--version", "1.0.0", "--yes")
		h.waitPhase("ledger", "Ready")
		return h.secretValue("ledger", "key")
	}
	key := add()
	h.must(h.Operator.Stop())
	h.kubectl("annotate", "zaddon", "ledger", "zaentrum.io/keep-values=true")
	h.kubectl("delete", "zaddon", "ledger", "--cascade=foreground", "--wait=false")
	wait.For(h, "the rendered Secret is garbage collected", func() error { return wait.Equal(h.get("secret/ledger", ".metadata.name"), "") })
	h.must(h.Operator.Start(h.ctx))
	h.kubectl("wait", "--for=delete", "zaddon/ledger", "--timeout=60s")
	if got := add(); got != key || key == "" {
		t.Error("the addon has another key after it was added again")
	}
}

func TestKeepValues_EveryCascadeMode(t *testing.T) {
	h := newHarness(t)
	h.login()
	for _, cascade := range []string{"background", "foreground", "orphan"} {
		h.zae(0, h.addArgs("--yes", "--wait")...)
		values := h.get("zaddon/example", ".spec.valuesFrom[0].name")
		key := h.get("secret/zaentrum-addon-example-generated", ".data.config\\.key")
		h.kubectl("annotate", "zaddon", "example", "zaentrum.io/keep-values=true")
		wait.For(h, "the finalizer is added", h.checkValuesFinalizer)
		h.kubectl("delete", "zaddon", "example", "--cascade="+cascade, "--timeout=60s")
		left := h.owned("example")
		if cascade == "orphan" {
			if len(left) < 8 {
				t.Errorf("orphan: only %v are left", left)
			}
			h.kubectl("delete", allKinds, "-l", "zaentrum.io/addon=example,app.kubernetes.io/managed-by=zaentrum-operator", "--timeout=60s")
		} else {
			h.waitObjectsDeleted("example")
		}
		for _, name := range []string{values, "zaentrum-addon-example-generated"} {
			if got := h.get("secret/"+name, ".metadata.labels.zaentrum\\.io/keep} {.metadata.ownerReferences"); got != "true" {
				t.Errorf("%s: Secret %s: %s", cascade, name, got)
			}
		}
		if got := h.get("secret/zaentrum-addon-example-generated", ".data.config\\.key"); got != key || key == "" {
			t.Errorf("%s: the generated value changed", cascade)
		}
		h.kubectl("delete", "secret", "-l", "zaentrum.io/keep=true")
	}
}

// The operator must remove the keep-values finalizer before its Role is deleted with the namespace.
func TestNamespaceDeletion_RemovesFinalizer(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	h.kubectl("annotate", "zaddon", "example", "zaentrum.io/keep-values=true")
	wait.For(h, "the finalizer is added", h.checkValuesFinalizer)
	h.waitIdle(0) // it will have only seconds to react
	h.deleteNamespace("the operator runs")
}
