package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

const branchSchema = `{"required": ["database"], "properties": {
  "level": {"type": "string"},
  "token": {"type": "string", "writeOnly": true},
  "database": {"type": "string", "writeOnly": true, "x-zaentrum-service": "postgres"},
  "key": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-base64-32"}}}`

// refusedObject violates a guardrail. With level=refused-later, it is not rendered in a preview, whose binding is a placeholder.
const refusedObject = `{{- $isBound := .Values.database | default "" | contains ".svc" }}
{{- if or (eq .Values.level "refused") (and $isBound (eq .Values.level "refused-later")) }}
{apiVersion: v1, kind: Service, metadata: {name: {{ .Release.Name }}-node}, spec: {type: NodePort, ports: [{port: 80}]}}
{{- end }}`

// branches deploys one chart directory under several names.
type branches struct {
	*harness
	chart string
}

func newBranches(t *testing.T) *branches {
	t.Helper()
	h := newHarnessWith(t, options{apps: true, services: true})
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()

	b := &branches{harness: h, chart: filepath.Join(t.TempDir(), "shop")}
	h.must(os.MkdirAll(filepath.Join(b.chart, "templates"), 0o700))
	for name, text := range map[string]string{
		"Chart.yaml": `{apiVersion: v2, name: shop, version: 1.0.0,
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: shop, zaentrum.io/manifest: "{}"}}`,
		"values.yaml":            "level: default",
		"values.schema.json":     branchSchema,
		"templates/all.yaml":     carriedObjects,
		"templates/refused.yaml": refusedObject,
	} {
		h.must(os.WriteFile(filepath.Join(b.chart, name), []byte(text), 0o600))
	}
	return b
}

// as returns a CLI with a token.
func (b *branches) as(token string) *carried {
	return &carried{harness: b.harness, chart: b.chart, token: token}
}

func (b *branches) admin() *carried { return b.as(b.token("admin", "zae")) }

// objectsOf returns the objects whose name has the addon's as a whole word.
func (b *branches) objectsOf(addon string) (found []string) {
	kinds := "zaddon,deploy,job,service,pvc,secret,configmap,networkpolicy,postgresclusters"
	if b.kubectl("get", "crd", clusterResource, "--ignore-not-found") != "" { // the first database of any test installs it
		kinds += "," + clusterResource
	}
	for object := range strings.FieldsSeq(b.kubectl("get", kinds, "-o", "name")) {
		if strings.Contains(object+".", addon+".") || strings.Contains(object, addon+"-") {
			found = append(found, object)
		}
	}
	return append(found, b.list("secret,configmap,pvc", "zaentrum.io/addon="+addon)...)
}

func (b *branches) waitNothingLeft(addon string) {
	b.Helper()
	wait.For(b, "nothing of "+addon+" is left", func() error { return wait.Len(b.objectsOf(addon), 0) })
}

// waitOnlyServiceLeft waits until the addon has left nothing but its database, which must stay.
func (b *branches) waitOnlyServiceLeft(addon string) {
	b.Helper()
	b.waitField("postgrescluster/"+addon, ".status.temporary} {.metadata.deletionTimestamp", "Released")
	b.waitField("zaddon/"+addon, ".metadata.name", "")
	wait.For(b, "no key, value, record or PVC of "+addon+" is left", func() error {
		return wait.Len(b.list("secret,configmap,pvc", "zaentrum.io/addon="+addon), 0)
	})
	b.kubectl("get", clusterResource+"/"+addon)
}

const addBranch = "add CHART --temporary --create-services --set-secret token=env:TOKEN --atomic --name "

func TestTemporary_LeavesNothing(t *testing.T) {
	b := newBranches(t)
	admin := b.admin()
	admin.cli(0, "add CHART --create-services --wait")

	t.Log("every view shows that the addon is temporary")
	admin.cli(0, addBranch+"pr-1", "the addon is temporary")
	admin.cli(0, addBranch+"pr-1 --set level=second", "temporary")
	b.checkOutput(b.zae(0, "addon", "list"), "Ready,temporary")
	b.checkOutput(b.zae(0, "addon", "status", "pr-1"), "temporary", "not backed up")
	b.checkOutput(b.zae(0, "service", "status", "postgres/pr-1"), "removing the temporary addon pr-1")
	b.checkOutput(b.zae(0, "addon", "export", "pr-1"), "temporary: true")
	problems := func() string { return b.zae(0, "problem", "list", "-o", "json").Stdout }
	wait.For(b, "production has no backup", func() error { return wait.Contains(problems(), "no-backup/shop") })
	b.must(wait.NotContains(problems(), "no-backup/pr-1"))

	t.Log("kubectl delete deletes the service too")
	admin.cli(1, "remove pr-1 --keep-data", "keeps neither data nor values")
	b.kubectl("delete", "zaddon/pr-1")
	b.waitNothingLeft("pr-1")

	t.Log("so does a failed first install")
	admin.cli(1, addBranch+"pr-2 --set level=broken", "it was removed because --atomic is set")
	b.waitNothingLeft("pr-2")

	t.Log("a refused plan stores nothing")
	admin.cli(1, addBranch+"pr-3 --set level=refused", "service-type")
	b.must(wait.Len(b.objectsOf("pr-3"), 0))
	admin.cli(1, addBranch+"pr-3 --set level=refused-later", "created postgres/pr-3", "was removed because it is temporary")
	b.waitNothingLeft("pr-3")

	t.Log("a service whose addon was never created is taken back by a retry, or deleted by a removal")
	for _, name := range []string{"pr-4", "pr-5"} {
		admin.send("POST", "services", object{"kind": "postgres", "name": name, "spec": object{"temporaryAddon": name}})
		b.waitField("postgrescluster/"+name, ".status.phase", "Ready")
	}
	admin.cli(0, addBranch+"pr-4", "existing postgres/pr-4")
	for _, name := range []string{"pr-4", "pr-5"} {
		admin.cli(0, "remove "+name, "removed service postgres/"+name)
		b.waitNothingLeft(name)
	}
	b.waitPhase("shop", "Ready")
}

func TestTemporary_SparesOtherData(t *testing.T) {
	b := newBranches(t)
	admin := b.admin()
	admin.cli(0, "add CHART --create-services --wait")
	key := b.secretValue("shop", "key")
	claim := b.get("pvc/shop", ".metadata.uid")

	t.Log("neither an installed addon nor an existing service can become temporary")
	admin.cli(1, addBranch+"shop", "only a new addon can be temporary")
	for resource, field := range map[string]string{"zaddon/shop": `"temporary": true`, "postgrescluster/shop": `"temporaryAddon": "shop"`} {
		_, err := b.Kubectl(b.ctx, "", "patch", resource, "--type=merge", "-p", `{"spec": {`+field+`}}`)
		b.must(wait.Contains(fmt.Sprint(err), "can only be set when"))
	}

	t.Log("a service that is protected, has another consumer, or was not created for the addon stays")
	admin.cli(0, addBranch+"pr-1")
	b.zae(0, "service", "update", "postgres/pr-1", "--deletion-protection", "--yes")
	admin.cli(0, addBranch+"pr-2")
	admin.cli(0, "add CHART --name pr-3 --temporary --bind database=postgres/pr-2 --wait")
	for _, name := range []string{"pr-1", "pr-2"} {
		admin.cli(0, "remove "+name, "kept service postgres/"+name)
		b.waitField("postgrescluster/"+name, ".status.temporary", "Released")
	}
	admin.cli(0, "remove pr-3", "kept service postgres/pr-2")
	b.waitNothingLeft("pr-3")
	admin.cli(0, addBranch+"pr-2", "existing postgres/pr-2")
	admin.cli(0, "remove pr-2", "kept service postgres/pr-2")
	b.waitOnlyServiceLeft("pr-1")
	b.waitOnlyServiceLeft("pr-2")
	b.zae(0, "service", "update", "postgres/pr-1", "--deletion-protection=false", "--yes") // for the cleanup

	t.Log("the annotation keep-data protects a temporary addon too")
	admin.cli(0, addBranch+"pr-4")
	b.kubectl("annotate", "zaddon/pr-4", "zaentrum.io/keep-data=true")
	b.waitField("postgrescluster/pr-4", ".status.temporary", "Released")
	b.kubectl("delete", "zaddon/pr-4")
	b.checkOutput(b.zae(0, "addon", "list", "--kept"), "PersistentVolumeClaim/pr-4", "zaentrum-addon-pr-4-generated")

	t.Log("kept data refuses a temporary addon, and survives its deletion")
	admin.cli(0, "remove shop --keep-data")
	admin.cli(1, addBranch+"shop", "shop cannot be temporary")
	b.must(wait.Equal(b.get("zaddon/shop", ".metadata.name"), ""))
	b.apply(`{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: shop},
  spec: {temporary: true, chart: {ref: "` + b.ref("example") + `", version: 1.2.0}}}`)
	b.waitPhase("shop", "Failed")
	b.must(wait.Contains(b.get("zaddon/shop", ".status.message"), "shop cannot be temporary"))
	b.kubectl("delete", "zaddon/shop")

	admin.cli(0, "add CHART --wait --no-delete-data")
	if b.secretValue("shop", "key") != key || b.get("pvc/shop", ".metadata.uid") != claim {
		t.Error("production has lost its key or its PVC")
	}

	t.Log("so do a database and its keys")
	admin.cli(0, "remove shop")
	admin.cli(1, addBranch+"shop", "shop cannot be temporary")
}
