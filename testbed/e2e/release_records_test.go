package e2e

import (
	"os"
	"path/filepath"
	"strings"

	"zaentrum.io/zae/testbed/internal/wait"
)

// sharedServiceAccount has an image pull secret of its own, and one that a template instance owns.
const sharedServiceAccount = `---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: pull-secret, labels: {templates.zaentrum.io/aggregate-to-controller: "true"}}
rules: [{apiGroups: [""], resources: [serviceaccounts], verbs: [get, list, watch, patch]}]
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: shared}, imagePullSecrets: [{name: own}]}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: pull-secret}
spec:
  gotemplate: |
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: shared, namespace: zaentrum, annotations: {templates.zaentrum.io/ownership: Fields}}
    imagePullSecrets: [{name: added}]
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: pull-secret}
spec: {templateRef: {name: pull-secret}}
`

// createRecords makes zae store the state that it keeps outside a resource's spec and status: kept data, large values
// of a revision, the outcomes of an atomic install and an automatic update, an archive and owned fields. The function
// that it returns checks that a later zae acts on each of them.
func (h *installHarness) createRecords(release string) (use func()) {
	h.Helper()
	field := func(object, path string) string { return h.kubectl("get", object, "-o", "jsonpath={"+path+"}") }
	waitFor := func(object, path, want string) {
		h.Helper()
		wait.For(h, object+" has "+want, func() error { return wait.Contains(field(object, path), want) })
	}
	deploy := func(name, command string) {
		h.Helper()
		h.run(0, "addon "+command+" --yes")
		waitFor("zaddon/"+name, ".status.observedGeneration} {.status.phase} {.status.history[0].ready", field("zaddon/"+name, ".metadata.generation")+" Ready true")
	}
	// A version in a ConfigMap would hold the automatic update for review.
	harmlessChart := strings.Replace(revisionChart, "  version: {{ .Chart.Version | quote }}\n", "", 1)
	publish := func(name, version string) string {
		h.pushTo(h.Bed.Registry, name, version, map[string]string{
			"values.yaml":        "{level: info, document: none, notes: '', token: '', fault: '', migration: '', size: '', claim: '', class: ''}\n",
			"templates/all.yaml": harmlessChart,
		})
		return "oci://" + h.Bed.Registry + "/charts/" + name + ":" + version
	}

	h.apply(sharedServiceAccount)
	h.Cleanup(func() {
		if h.Failed() {
			h.Log(h.kubectl("get", "templateinstances,zaddon,postgresclusters", "-o", "custom-columns=:.metadata.name,:.status.phase,:.status.message"))
		}
	})

	addKept := "add " + publish("kept", "1.0.0") + " --set size=1Gi"
	deploy("kept", addKept+" --set-secret token=env:DATABASE_URL")
	claim, token := field("pvc/kept", ".metadata.uid"), field("secret/kept", ".data.token")
	valuesSecret := field("zaddon/kept", ".spec.valuesFrom[0].name")
	h.run(0, "addon remove kept --keep-data --yes")
	h.kubectl("wait", "--for=delete", "--timeout=2m", "zaddon/kept", "secret/kept")

	largeValues := filepath.Join(h.TempDir(), "values.yaml")
	h.must(os.WriteFile(largeValues, []byte("notes: "+strings.Repeat("Bücher", 3000)), 0o600))
	deploy("notes", "add "+publish("notes", "1.0.0")+" -f "+largeValues)
	firstNotes := field("cm/notes", ".data.notes")
	deploy("notes", "upgrade notes --set notes=short")
	publish("notes", "1.1.0")
	h.run(0, "addon auto-update notes --range ^1 --health-timeout 2m")
	waitFor("zaddon/notes", `.metadata.annotations.zaentrum\.io/auto-update-status`, `"outcome":"Installed"`)
	h.run(1, "addon upgrade notes --set migration=fail --atomic --yes")
	waitFor("zaddon/notes", `.metadata.annotations.zaentrum\.io/atomic`, `"state":"RolledBack"`)

	h.kubectl("create", "secret", "generic", "s3", "--from-literal=AWS_ACCESS_KEY_ID=id", "--from-literal=AWS_SECRET_ACCESS_KEY=key")
	bucket := "--backup-destination s3://backups/zae --backup-endpoint http://127.0.0.1:9 --backup-secret s3"
	if release != release030 { // later ones first read the bucket, which has no server here
		bucket += " --accept-data-loss unverified"
	}
	h.run(0, "service create postgres/archived "+bucket+" --yes --wait")
	waitFor("postgresarchives", ".items[*].spec.service", "archived")
	archive := field("postgresarchives", ".items[*].metadata.name")

	waitFor("sa/shared", ".imagePullSecrets[*].name", "own added")

	return func() {
		want := func(object, path, want string) {
			h.Helper()
			if got := field(object, path); got != want {
				h.Errorf("%s of %s = %q, want %q", path, object, got, want)
			}
		}
		h.run(0, "addon list --kept", "PersistentVolumeClaim/kept", valuesSecret)
		deploy("kept", addKept+" --secret-ref token="+valuesSecret)
		want("pvc/kept", ".metadata.uid", claim)
		want("secret/kept", ".data.token", token)

		h.run(0, "addon auto-update notes", "^1", "1.1.0")
		deploy("notes", "rollback notes --revision 1")
		want("deploy/notes", ".spec.template.spec.containers[0].image", "registry.example.org/app:1.0.0")
		want("cm/notes", ".data.notes", firstNotes)

		h.run(0, "service update postgres/archived --backup-retention 8w --yes --wait")
		waitFor("objectstore/"+archive, ".spec.retentionPolicy", "8w")
		want("postgresarchives", ".items[*].metadata.name", archive)

		h.kubectl("delete", "templateinstance/pull-secret", "--timeout=2m")
		want("sa/shared", ".imagePullSecrets[*].name", "own")
	}
}
