package nodetest

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/audit"
	"zaentrum.io/zae/testbed/internal/releases"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

// migrationTemplate has a Job that writes to a PVC.
const migrationTemplate = `---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: notes}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec:
  template:
    spec:
      restartPolicy: Never
      securityContext: {runAsUser: 65532}
      volumes: [{name: data, persistentVolumeClaim: {claimName: notes}}]
      containers:
        - name: migrate
          image: REGISTRY/busybox:1
          command: [touch, /data/migrated]
          volumeMounts: [{name: data, mountPath: /data}]
`

const widgetKind = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.test}
spec:
  group: example.test
  names: {kind: Widget, plural: widgets}
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties: {spec: {type: object, x-kubernetes-preserve-unknown-fields: true}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-templates-widgets
  labels: {templates.zaentrum.io/aggregate-to-controller: "true"}
rules: [{apiGroups: [example.test], resources: [widgets], verbs: [get, list, watch, create, update, patch, delete]}]
`

// widgets renders a map that is always empty, and one that is empty unless the parameter is set.
const widgets = `apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: widgets}
spec:
  parameters: [{name: values}]
  gotemplate: |
    apiVersion: example.test/v1
    kind: Widget
    metadata: {name: empty, namespace: zaentrum}
    spec: {values: {}}
    ---
    apiVersion: example.test/v1
    kind: Widget
    metadata: {name: emptied, namespace: zaentrum}
    spec: {values: {{ .parameters.values }} }
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: widgets}
spec: {templateRef: {name: widgets}, parameters: [{name: values, value: "VALUES"}]}
`

func TestSelfUpgrade_LeavesAddonsAndTemplatesAlone(t *testing.T) {
	tier.Slow(t)
	testIdleUpgrade(t, latestRelease, `{"values":{}}`)
}

// The only object that the upgrade writes is the one whose emptied map 0.12.0 stored as null.
func TestSelfUpgrade_RepairsEmptiedMap(t *testing.T) {
	tier.Slow(t)
	testIdleUpgrade(t, releases.Commit("0.12.0"), `{"values":null}`, "widgets/emptied")
}

// testIdleUpgrade upgrades from a release that stores a widget with an emptied map as emptiedSpec.
func testIdleUpgrade(t *testing.T, release, emptiedSpec string, wantWritten ...string) {
	const (
		delay        = 30 * time.Second
		monitorPause = 15 * time.Second
	)
	v, link := installRelease(newNodeWith(t, node.Options{Audit: true}), release)
	h := v.harness

	receiver := &webhook{}
	h.kubectl("create", "secret", "generic", "zae-notifications", "--from-literal=webhook="+h.serveOnNode(receiver))
	h.install("--set", "templates.enabled=true,notifications.secretName=zae-notifications,notifications.delay="+delay.String())
	h.addTenantsAndWidgets(emptiedSpec)
	chart := h.pushChart("notes", "pods: {notes: {}}", workloadsTemplate+migrationTemplate)
	h.run(0, "addon add "+chart+" --version 1.0.0 --yes --wait")
	h.kubectl("annotate", "zaddon/notes", "zaentrum.io/keep-data=true")
	h.waitNetworkIsolated("notes", "True")
	needsRoute := releases.AtLeast(release, "0.14.0")
	if !needsRoute {
		h.addWithoutRoute("open")
	}
	receiver.take(h, "+", "no-backup/notes")

	workloads := func() string {
		const each = `{range .items[*]}{.kind}/{.metadata.name} {.metadata.uid} {.status.containerStatuses[*].restartCount}{"\n"}{end}`
		return h.kubectl("get", "pods,jobs", "-l", "zaentrum.io/addon", "-o", "jsonpath="+each)
	}
	before := workloads()
	if !strings.Contains(before, "Job/migrate") || !strings.Contains(before, "Pod/notes-") {
		t.Fatalf("the addon lacks its Job or its pod:\n%s", before)
	}

	upgradeStart := time.Now()
	h.useCLI(link, zae)
	h.run(0, "install --yes --push-image "+h.Registry+"/tools", "zae upgraded")
	for start := time.Now(); time.Since(start) < delay+2*monitorPause; {
		if got := workloads(); got != before {
			t.Fatalf("the upgrade changed the workloads from\n%s\nto\n%s", before, got)
		}
		h.kubectl("wait", "--for=condition=Ready", "zaddon/notes", "--timeout=0")
	}

	h.must(wait.Equal(h.get("widgets.example.test/emptied", ".spec"), `{"values":{}}`))
	if written := h.writtenByZae(upgradeStart); !slices.Equal(written, wantWritten) {
		t.Errorf("the upgrade wrote %q, want %q", written, wantWritten)
	}
	if !needsRoute {
		receiver.take(h, "+", "route-missing/open") // the changelog announces it
	}
	h.run(0, "problem test-notification", "delivered: webhook")
}

// addWithoutRoute applies a manifest that only releases before 0.14.0 deploy.
func (h *harness) addWithoutRoute(name string) {
	chart := h.pushChart(name, "pods: {"+name+": {}}", workloadsTemplate, `zaentrum.io/manifest: "{}"`)
	h.apply(fmt.Sprintf(`{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: %s}, spec: {chart: {ref: %q, version: 1.0.0}}}`, name, chart))
	h.waitPhase(name, "Ready")
}

// addTenantsAndWidgets applies the example's parent with its children, and empties a map of a custom resource.
func (h *harness) addTenantsAndWidgets(emptiedSpec string) {
	h.apply(widgetKind)
	for _, file := range []string{"rbac.yaml", "tenants.yaml", "templates.yaml"} {
		h.kubectl("apply", "-f", filepath.Join(testbed.Root(), "examples", "templates", file))
	}
	wait.For(h, "the tenants are Ready", func() error {
		return wait.Equal(h.get("templateinstances", ".items[*].status.phase"), "Ready Ready Ready")
	})

	setValues := func(values, stored string) {
		h.apply(strings.Replace(widgets, "VALUES", values, 1))
		wait.For(h, "the widget has "+stored, func() error { return wait.Equal(h.get("widgets.example.test/emptied", ".spec"), stored) })
	}
	setValues("{size: 1}", `{"values":{"size":1}}`)
	setValues("{}", emptiedSpec)
}

// writtenByZae returns RESOURCE/NAME for each object that zae's servers have written since a time. It omits events and
// the ConfigMap in which the API server records the problems.
func (h *harness) writtenByZae(since time.Time) []string {
	servers := "system:serviceaccount:" + h.Namespace + ":zae-"
	events, _, err := audit.Read(h.Node.AuditLog, 0, servers)
	h.must(err)

	var written []string
	for _, e := range events {
		byZae := strings.HasPrefix(e.User.Username, servers)
		object := e.ObjectRef.Resource + "/" + e.ObjectRef.Name
		omitted := e.ObjectRef.Resource == "events" || object == "configmaps/zaentrum-addon-health"
		if byZae && e.IsWrite() && e.StageTimestamp.After(since) && !omitted {
			written = append(written, object)
		}
	}
	slices.Sort(written)
	return slices.Compact(written)
}
