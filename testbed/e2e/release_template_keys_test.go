package e2e

import (
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

const keysTemplate = `apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: keys}
spec:
  sync: strict
  gotemplate: |
    {{- $password := randAlphaNum 32 }}
    apiVersion: v1
    kind: Secret
    metadata: {name: blue}
    data: {id: {{ uuidv4 | b64enc }} }
    stringData: {password: {{ quote $password }}, db.url: "postgres://blue:{{ $password }}@db", user: blue}
    ---
    {apiVersion: v1, kind: Secret, metadata: {name: green}, immutable: true, stringData: {key: {{ uuidv4 }} }}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: blue}
    spec:
      replicas: 0
      selector: {matchLabels: {app: blue}}
      template:
        metadata:
          labels: {app: blue}
          annotations: {checksum: {{ print $password .instance.name | sha256sum | quote }} }
        spec:
          containers: [{name: blue, image: blue, env: [{name: PASSWORD, value: {{ quote $password }} }]}]
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: blue}
spec: {templateRef: {name: keys}}
`

func TestUpgradeFromRelease_0_7_0_TemplateKeys(t *testing.T) {
	slow(t)
	h := newUpgradeHarness(t, release070)
	controller := h.startController(&templatesLock, h.StartTemplates)
	h.Cleanup(func() { h.kubectl("delete", "templateinstance/blue", "--timeout="+wait.Timeout.String()) })
	s := newShell(h.harness) // it runs the current binary
	s.write("keys.yaml", keysTemplate)

	t.Log("the release deploys the keys once it has the role from the hint")
	h.apply(keysTemplate)
	h.waitField("templateinstance/blue", ".status.conditions[0].reason", "MissingPermission")
	s.run(s.suggested("kubectl get", s.run("zae template status blue")) + " | kubectl apply -f -")
	h.waitField("templateinstance/blue", ".status.phase", "Ready")
	deployed := func() string { return h.get("secret/blue", ".data") + h.get("deploy/blue", ".spec.template") }
	before := deployed()

	t.Log("upgrade")
	h.must(controller.Stop())
	stopped := s.run("zae template diff -f keys.yaml")
	prints("the template controller is not running")(s, stopped)
	s.run(s.suggested("kubectl get pods", stopped))
	h.use(zae)
	upgraded, err := h.StartTemplates(h.ctx)
	h.must(err)
	*controller = *upgraded
	wait.For(h, "the new controller has applied the objects", func() error {
		return wait.NotEqual(h.get("templateinstance/blue", ".status.appliedObjects[*]"), "")
	})
	if after := deployed(); after != before {
		t.Fatalf("the upgrade changed the Secret or the pods from %s to %s", before, after)
	}

	t.Log("a diff in another namespace leads to this one, where nothing changes")
	diff := s.run(s.suggested("zae template diff", s.run("zae template diff -f keys.yaml -n default")) + " --all")
	prints("/blue: db.url, id, password", "0 add, 0 update")(s, diff)
	s.run(s.suggested("zae extension list", s.run("KUBECONFIG="+bed.Kubeconfig+" zae extension list")))

	t.Log("the hint replaces the keys, although sync is strict")
	password := h.get("secret/blue", ".data.password")
	s.run(s.suggested("kubectl patch", s.run("zae template status blue")))
	wait.For(h, "the password is set again", func() error { return wait.AtLeast(len(h.get("secret/blue", ".data.password")), 32) })
	if h.get("secret/blue", ".data.password") == password {
		t.Error("the replaced password came back")
	}
	h.waitField("deploy/blue", ".spec.template.spec.containers[0].env[0].value", h.secretValue("blue", "password"))

	t.Log("the hint for an immutable Secret deletes it")
	key := h.get("secret/green", ".data.key")
	s.write("keys.yaml", strings.ReplaceAll(keysTemplate, "kind: Secret\n    metadata: {name: blue}", "kind: Secret\n    metadata: {name: red}"))
	s.run(s.suggested("kubectl delete secret", s.run("zae template diff -f keys.yaml --all")))
	wait.For(h, "the Secret has a new key", func() error {
		got := h.get("secret/green", ".data.key")
		return wait.That(got != "" && got != key, "the key is missing or unchanged")
	})
}

// suggested returns the command in output that starts with prefix.
func (s *shell) suggested(prefix, output string) string {
	s.Helper()
	_, rest, found := strings.Cut(output, prefix)
	if !found {
		s.Fatalf("the output does not suggest %s", prefix)
	}
	arguments, _, _ := strings.Cut(rest, "\n")
	return prefix + arguments
}
