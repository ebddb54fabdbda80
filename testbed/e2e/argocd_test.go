package e2e

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

func TestArgoCD_TenantProject(t *testing.T) {
	h := newArgoHarness(t)
	h.startController(&templatesLock, h.StartTemplates)
	h.startArgoCD("annotation")
	const configMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: %q}}"
	own := h.repository("tenant-own", fmt.Sprintf(configMap, "own", ""))
	h.apply(fmt.Sprintf(`---
{apiVersion: tenancy.zaentrum.io/v1alpha1, kind: IntegrationConfig, metadata: {name: default}, spec: {accessControl: {privileged: {namespaces: [-admin$]}}}}
---
{apiVersion: tenancy.zaentrum.io/v1alpha1, kind: Tenant, spec: {},
  metadata: {name: team, annotations: {argocd.zaentrum.io/enabled: "true", argocd.zaentrum.io/source-repos: '["file://%s/tenant-*"]'}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: team-dev, labels: {tenancy.zaentrum.io/tenant: team}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: team-admin, labels: {tenancy.zaentrum.io/tenant: team}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: team-other}}`, h.dir))
	h.extension("install", "argocd", "--zae-tenancy", "--set", "argocd.namespace="+h.Namespace+",integrationConfig.namespace="+h.Namespace)
	h.waitField("templateinstance/zae-argocd-team", ".status.phase", "Ready")
	configMaps := func() string {
		return h.kubectl("get", "configmaps", "-A", "-o", `jsonpath={range .items[?(@.metadata.annotations.argocd\.argoproj\.io/tracking-id)]}{.metadata.namespace}/{.metadata.name} {end}`)
	}

	t.Log("an Application syncs inside the project, and is refused outside it")
	unlisted := h.repository("unlisted", fmt.Sprintf(configMap, "unlisted", ""))
	h.application("own", "team", own, "team-dev")
	h.application("other", "team", own, "team-other")
	h.application("privileged", "team", own, "team-admin")
	h.application("unlisted", "team", unlisted, "team-dev")
	h.application("explicit", "team", h.repository("tenant-explicit", fmt.Sprintf(configMap, "explicit", "team-other")), "team-dev")
	h.application("cluster", "team", h.repository("tenant-cluster", "{apiVersion: v1, kind: Namespace, metadata: {name: team-extra}}"), "team-dev")
	h.waitHealth("own", "Healthy")
	for name, want := range map[string]string{
		"other":      "namespace 'team-other' do not match any of the allowed destinations",
		"privileged": "namespace 'team-admin' do not match any of the allowed destinations",
		"unlisted":   unlisted + " is not permitted in project 'team'",
		"explicit":   "namespace team-other is not permitted in project 'team'",
		"cluster":    "resource :Namespace is not permitted in project team",
	} {
		h.waitApplication(name, "{.status}", want)
	}
	if got := configMaps() + h.get("namespace/team-extra", ".metadata.name"); got != "team-dev/own " {
		t.Errorf("Argo CD created %q, want only team-dev/own", got)
	}

	t.Log("a project-scoped repository bypasses source-repos, which is why owners may not add one")
	h.apply(`---
{apiVersion: v1, kind: Secret, metadata: {name: scoped, labels: {argocd.argoproj.io/secret-type: repository}}, stringData: {project: team, url: "` + unlisted + `"}}`)
	h.kubectl("annotate", "application/unlisted", "argocd.argoproj.io/refresh=hard")
	h.kubectl("annotate", "tenant/team", `argocd.zaentrum.io/cluster-resource-blacklist=[{"group": "", "kind": "Node"}]`) // expires the controller's project cache
	h.waitHealth("unlisted", "Healthy")

	t.Log("the Applications of a deleted tenant still sync")
	h.kubectl("delete", "tenant/team")
	h.waitField("templateinstance/zae-argocd-team", ".metadata.name", "")
	h.waitField("appproject/team", ".spec.roles[*].policies[*]", "")
	h.repository("tenant-own", fmt.Sprintf(configMap, "later", ""))
	h.kubectl("annotate", "application/own", "argocd.argoproj.io/refresh=hard")
	wait.For(h, "the new commit is synced", func() error { return wait.Contains(configMaps(), "team-dev/later") })

	h.deleteApplications()
	h.uninstallArgoExtension()
	h.kubectl("delete", "namespace/team-dev", "namespace/team-admin", "namespace/team-other")
}

func TestArgoCD_TemplatesExample(t *testing.T) {
	h := newArgoHarness(t)
	h.startController(&templatesLock, h.StartTemplates)
	h.startArgoCD("annotation")
	var manifests []string
	for _, name := range []string{"templates.yaml", "rbac.yaml", "tenants.yaml"} {
		data, err := os.ReadFile(h.tutorialFile(name))
		h.must(err)
		manifests = append(manifests, string(data))
	}
	h.application("tenants", "default", h.repository("example", manifests...), h.Namespace)
	h.waitQuotas("10 10 50")
	h.waitHealth("tenants", "Healthy")

	t.Log("a failed child degrades the Application")
	h.kubectl("annotate", "namespace/acme-dev", sizeAnnotation+"=huge")
	h.waitHealth("tenants", "Degraded")
	h.waitApplication("tenants", "{.status.resources[*].health.message}", "need attention: tenant-acme")
	h.kubectl("annotate", "namespace/acme-dev", sizeAnnotation+"-")
	h.waitHealth("tenants", "Healthy")

	t.Log("the role is deleted last, so the deletion finishes")
	h.deleteApplications()
	left := h.kubectl("get", "templates,templateinstances", "-o", "name") +
		h.kubectl("get", "clusterrole/zae-templates-example", "namespace/acme-dev", "--ignore-not-found", "-o", "name")
	if left != "" {
		t.Errorf("the deletion left:\n%s", left)
	}
}

func TestArgoCD_LabelTrackingKeepsAddonData(t *testing.T) {
	const name = "tracked" // of both the Application and the addon
	h := newArgoHarness(t)
	h.push(name, "1.0.0", map[string]string{
		"values.schema.json": `{"type":"object","properties":{"key":{"type":"string","writeOnly":true,"x-zaentrum-generate":"random-hex-32"}}}`,
		"templates/all.yaml": strings.ReplaceAll(statefulTemplates, "NAME", name),
	})
	h.startArgoCD("label")
	h.application(name, "default", h.repository("addon", fmt.Sprintf(`{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon,
  metadata: {name: %s, annotations: {zaentrum.io/keep-data: "true"}}, spec: {chart: {ref: %q, version: 1.0.0}}}`, name, h.ref(name))), h.Namespace)
	h.waitPhase(name, "Ready")
	waitTracked := func(pvc string) {
		h.waitApplication(name, `{range .status.resources[?(@.kind=="PersistentVolumeClaim")]}<{.name}>{end}`, "<"+pvc+">")
	}
	createUnmarked := func(pvc string) {
		h.apply(fmt.Sprintf(`---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s, labels: {app.kubernetes.io/instance: %s}},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`, pvc, name))
	}
	data := func() string {
		return h.get("pvc/"+name, ".metadata.uid} {.metadata.deletionTimestamp") + " " + h.get("secret/zaentrum-addon-"+name+"-generated", ".metadata.uid")
	}
	before := data()
	if len(strings.Fields(before)) != 2 {
		t.Fatalf("got %q, want the UIDs of the PVC and the generated values", before)
	}
	waitTracked(name)
	h.waitHealth(name, "Healthy")

	t.Log("an automated prune deletes only the unmarked PVC")
	createUnmarked("pruned")
	h.waitField("pvc/pruned", ".metadata.uid", "")
	h.waitHealth(name, "Healthy")
	if after := data(); after != before {
		t.Fatalf("the prune changed the addon's data from %q to %q", before, after)
	}

	t.Log("so does deleting the Application")
	h.kubectl("patch", "application/"+name, "--type=merge", "-p", `{"spec": {"syncPolicy": {"automated": null}}}`)
	h.waitApplication(name, "<{.operation}>", "<>")
	createUnmarked("deleted")
	waitTracked("deleted")
	h.deleteApplications()
	if left := h.get("pvc/deleted", ".metadata.name") + h.get("zaddon/"+name, ".metadata.name"); left != "" {
		t.Errorf("the deletion left %s", left)
	}
	if after := data(); after != before {
		t.Errorf("the deletion changed the addon's data from %q to %q", before, after)
	}
}
