package e2e

import (
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// installHooks are two Jobs of a wrapped chart. The value fault makes the second one fail.
const installHooks = `{{- range list "schema" "seed" }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: {{ . }}, annotations: {helm.sh/hook: post-install}}
spec:
  backoffLimit: 0
  template:
    metadata: {annotations: { {{ if and $.Values.fault (eq . "seed") }}testbed.zaentrum.io/fault: fail{{ end }} }}
    spec:
      restartPolicy: Never
      containers: [{name: main, image: example.org/main:1}]
{{- end }}
`

// releasedPrunes is a namespace in which a release has kept data, and has left deletions pending. The operator charts are
// stand-ins, and CloudNativePG is a fake. Each method returns a check for the upgraded servers.
type releasedPrunes struct {
	*upgradeHarness
	services  *stack.Operator
	templates *stack.Operator
}

func newReleasedPrunes(t *testing.T) releasedPrunes {
	h := newUpgradeHarness(t, latestRelease)
	services := h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	templates := h.startController(&templatesLock, h.StartTemplates)
	h.login()
	return releasedPrunes{upgradeHarness: h, services: services, templates: templates}
}

// leaveAll ends with a stopped operator.
func (p releasedPrunes) leaveAll() []func() {
	return []func(){p.pruneAddon(), p.pruneService(), p.pruneInstance(), p.confirmDeletion(), p.leavePendingJob(), p.beginRemovals()}
}

func (p releasedPrunes) pushWithKey(name string, files map[string]string) {
	files["values.schema.json"] = `{"type": "object", "properties": {"hooks": {"type": "object", "properties": {"fault": {"type": "boolean"}}},
		"key": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-hex-32"}}}`
	files["templates/all.yaml"] = strings.ReplaceAll(statefulTemplates, "NAME", name)
	p.push(name, "1.0.0", files)
}

// applyAsFlux deploys an addon with a PVC and a generated key. The function that it returns applies it again, and expects both.
func (p releasedPrunes) applyAsFlux(name string) (revert func()) {
	p.pushWithKey(name, map[string]string{})
	manifest := p.statefulManifest(name, "labels: {"+fluxLabel+": garden}")
	p.apply(manifest)
	p.waitPhase(name, "Ready")
	before := p.dataOf(name)

	return func() {
		p.waitField("secret/"+name, ".metadata.uid", "")
		p.apply(manifest)
		p.waitPhase(name, "Ready")
		if p.dataOf(name) != before {
			p.Errorf("the PVC or the generated value of %s was replaced", name)
		}
	}
}

func (p releasedPrunes) pruneAddon() func() {
	revert := p.applyAsFlux("herbarium")
	p.kubectl("delete", "zaddon/herbarium")
	return revert
}

func (p releasedPrunes) pruneService() func() {
	datastore := func() string {
		return p.kubectl("get", clusterResource+"/orchard", "-o", "jsonpath={.metadata.uid}{.metadata.deletionTimestamp}")
	}
	p.apply(orchardManifest)
	p.zae(0, "service", "status", "postgres/orchard", "--wait")
	before := datastore()
	p.kubectl("delete", postgresObject("orchard"))

	return func() {
		p.checkOutput(p.zae(0, "service", "list"), `postgres/orchard +- +Kept`)
		p.apply(orchardManifest)
		p.zae(0, "service", "status", "postgres/orchard", "--wait")
		p.must(wait.Equal(datastore(), before))
		p.zae(0, "service", "delete", "postgres/orchard", "--yes", "--wait")
	}
}

func (p releasedPrunes) pruneInstance() func() {
	p.applyStoresTemplate()
	manifest := storesInstance("stores", []store{{Kind: kindPVC, Name: "rendered"}})
	p.apply(manifest)
	p.waitField("templateinstance/stores", ".status.phase", "Ready")
	uid := p.uid("pvc/rendered")
	p.kubectl("label", "templateinstance/stores", fluxLabel+"=garden")
	p.kubectl("delete", "templateinstance/stores")

	return func() {
		p.checkOutput(p.template("list"), "stores", "PersistentVolumeClaim")
		p.apply(manifest)
		p.waitField("templateinstance/stores", ".status.phase", "Ready")
		p.waitField("pvc/rendered", ".metadata.uid}{.metadata.deletionTimestamp", uid)
	}
}

// confirmDeletion installs a plan that deletes a PVC. The deletion waits for a pod that cannot start.
func (p releasedPrunes) confirmDeletion() func() {
	r := p.newStateful()
	r.deploy("add --set claim=first")
	r.installByAPI("claim=second,fault=image-pull", nil)
	r.waitClaims("first second", "first")

	return func() {
		r.waitClaims("first second", "first")
		p.kubectl("annotate", "pods", "-l", "app=ledger", testbed.FaultAnnotation+"-")
		r.waitClaims("second", "")
	}
}

// leavePendingJob removes a wrapped chart with its data kept, after one of its two install hooks has failed.
func (p releasedPrunes) leavePendingJob() func() {
	p.pushWithKey("seeds", map[string]string{
		"charts/hooks/Chart.yaml":          "{apiVersion: v2, name: hooks, version: 1.0.0}",
		"charts/hooks/templates/jobs.yaml": installHooks,
	})
	add := func(fault string) {
		p.zae(0, "addon", "add", p.ref("seeds"), "--version", "1.0.0", "--set", "hooks.fault="+fault, "--yes")
	}
	add("true")
	p.waitField("zaddon/seeds", ".status.jobs[*].state", "Complete Failed")
	p.removeAndWait("seeds", "--keep-data")

	return func() {
		add("false")
		p.waitField("zaddon/seeds", ".status.jobs[*].state", "Complete Complete")
		p.waitField("jobs", ".items[*].metadata.name", "seed")
	}
}

// beginRemovals stops the operator, and requests one removal that keeps its data and one that deletes it.
func (p releasedPrunes) beginRemovals() func() {
	revert := p.applyAsFlux("spared")
	p.applyAsFlux("discarded")
	p.kubectl("label", "zaddon/spared", fluxLabel+"-")
	p.must(p.Operator.Stop())
	p.api(http.StatusOK, "admin", http.MethodDelete, "/api/portal/addon-charts/spared?keepData=true", nil)
	p.api(http.StatusOK, "admin", http.MethodDelete, "/api/portal/addon-charts/discarded", nil)

	return func() {
		p.waitNothingLeft("discarded")
		revert()
	}
}

func TestUpgradeFromRelease_Prunes(t *testing.T) {
	p := newReleasedPrunes(t)
	checks := p.leaveAll()

	p.must(p.UpgradeManifests(p.ctx))
	p.upgradeServers()
	p.upgradeTemplates(p.templates)
	p.must(p.services.Stop())
	upgraded, err := p.StartServices(p.ctx)
	p.must(err)
	*p.services = *upgraded

	for _, check := range checks {
		check()
	}
}

// TestRecordRelease_Prunes records the objects of TestUpgradeFromRelease_Prunes as the latest release leaves them.
func TestRecordRelease_Prunes(t *testing.T) {
	dir := recordingDir(t)
	p := newReleasedPrunes(t)
	checks := p.leaveAll()
	p.writeObjects(filepath.Join(dir, "prune-objects.yaml"), "zaddon,pvc,controllerrevisions",
		"configmaps -l zaentrum.io/addon", "configmaps -l zaentrum.io/pruned-service")

	p.must(p.Operator.Start(p.ctx))
	for _, check := range checks {
		check()
	}
}
