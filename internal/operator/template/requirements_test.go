package template

import (
	"fmt"
	"strings"
	"testing"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

// Each name has a Ledger whose finalizer needs a Secret and a binding.
const dependentLedgers = `{{ range .parameters.names }}
---
{apiVersion: v1, kind: Secret, metadata: {name: {{ . }} }, stringData: {key: {{ randAlphaNum 32 | quote }} }}
---
{apiVersion: db.example.org/v1, kind: Ledger, metadata: {name: {{ . }}, finalizers: [db.example.org/cleanup],
  annotations: {templates.zaentrum.io/requires: "Secret/$NS/{{ . }},RoleBinding/$NS/{{ . }}"}}}
{{ end }}` + ownBinding

func TestRequiredObject_OutlivesItsDependents(t *testing.T) {
	t.Parallel()
	for name, remove := range map[string]func(*fixture){
		"the instance is deleted": func(f *fixture) { f.must(f.delete(instanceKind, "x")) },
		"they are no longer rendered": func(f *fixture) {
			f.contains(f.plan(instanceManifest("x")), "Secret/"+f.ns+"/a waits (Required)")
			f.instance("x", literal())
		},
	} {
		t.Run(name, func(t *testing.T) {
			f, _ := newDataFixture(t)
			f.useLedgers()
			f.useCrews(configMaps)
			f.template("x", dependentLedgers)
			f.instance("x", literal("a"))
			stop := f.start()
			f.await("x", "Ready")

			remove(f)
			f.awaitAlive(ledgerKind, "[]")
			f.awaitGone(bindingKind, "a")
			stop()
			f.start()
			f.await("x", "access remains in Secret/"+f.ns+"/a")
			f.checkIntact(secretKind, "a")

			f.must(f.patch(ledgerKind, "a", "metadata: {finalizers: null}"))
			f.awaitGone(secretKind, "a")
		})
	}
}

// requiringData renders a ConfigMap that is data for each entry NAME.REQUIRED.
const requiringData = `{{ range .parameters.names }}{{ $words := splitList "." . }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ first $words }},
  annotations: {templates.zaentrum.io/data: "true", templates.zaentrum.io/requires: ConfigMap/$NS/{{ last $words }} }}}
{{ end }}`

func TestRequiredData_NeedsOneApprovalAndIgnoresCycles(t *testing.T) {
	f, _ := newDataFixture(t)
	f.template("x", requiringData)
	f.instance("x", literal("a.b", "b.c", "c.d", "d.e", "e.d", "f.f"))
	f.start()
	f.await("x", "Ready")

	f.instance("x", literal())
	f.annotate(instanceKind, "x", templatesv1.AnnotationApprovePrune, f.await("x", "needs approval").HeldPrune.Digest)
	f.awaitAlive(configMapKind, "[]")

	var order []string
	for _, request := range matching(f.idle(), "DELETE", "/configmaps/") {
		order = append(order, request[strings.LastIndex(request, "/")+1:][:1])
	}
	f.contains(fmt.Sprint(order), "a b c d")
}

func TestRequiredObject_KeepsItsNamespaceIsolated(t *testing.T) {
	f, _ := newDataFixture(t)
	f.options.GracePeriod = 0
	f.useLedgers()
	f.useCrews(configMaps)
	f.template("x", `{{ range .parameters.names }}{{ $home := print "$NS-" . }}
---
{apiVersion: v1, kind: Namespace, metadata: {name: {{ $home }} }}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: {{ $home }} }, spec: {podSelector: {}}}
---
{apiVersion: v1, kind: LimitRange, metadata: {name: limits, namespace: {{ $home }}, annotations: {templates.zaentrum.io/requires: Namespace/{{ $home }} }}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: {{ $home }} }}
---
{apiVersion: db.example.org/v1, kind: Ledger, metadata: {name: books, namespace: {{ $home }}, finalizers: [db.example.org/cleanup],
  annotations: {templates.zaentrum.io/requires: ConfigMap/{{ $home }}/settings}}}
{{ end }}`)
	f.grant("", allVerbs, "limitranges")
	f.instance("x", literal("a", "b"))
	f.start()
	f.await("x", "Ready")

	f.instance("x", literal("a"))
	f.await("x", "Ready")
	f.idle()
	home := f.ns + "-b"
	f.checkIntact(namespaceKind, home)
	f.checkIntact(modelPolicyKind, home+"/deny")
	f.checkIntact(configMapKind, home+"/settings")

	f.must(f.patch(ledgerKind, home+"/books", "metadata: {finalizers: null}"))
	f.awaitAlive(namespaceKind, "[a]")
}
