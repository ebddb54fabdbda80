package e2e

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

func TestMainJob(t *testing.T) {
	h := newHarness(t)
	h.login()

	r := h.zae(0, h.addArgs("--yes", "--wait")...)
	for _, want := range []string{"Deployment/example", "Deployment/example-worker", "Job/example-migrate", "plan: ", "database.url"} {
		if !strings.Contains(r.Stdout+r.Stderr, want) {
			t.Errorf("the plan does not show %q:\n%s", want, r)
		}
	}
	h.checkOneDryRunPerObject(9)
	h.waitPhase("example", "Ready")
	status := h.api(200, "admin", http.MethodGet, "/api/portal/addon-charts/example", nil)
	if status["registered"] != true || status["phase"] != "Ready" {
		t.Errorf("not Ready and registered: %v", status)
	}
	if got := h.get("deploy/example-worker", ".spec.replicas"); got != "2" {
		t.Errorf("worker.replicas: %s", got)
	}
	if got := h.get("secret/example-env", ".data.database-url"); got != base64.StdEncoding.EncodeToString([]byte(h.canary)) {
		t.Error("the secret input did not reach the chart's Secret")
	}
	h.checkDecorations()
	key := h.get("secret/zaentrum-addon-example-generated", ".data.config\\.key")
	if raw, err := base64.StdEncoding.DecodeString(key); err != nil || len(raw) < 32 {
		t.Errorf("the generated value is missing")
	}

	r = h.zae(0, "addon", "status", "example")
	if !strings.Contains(r.Stdout, "Ready") {
		t.Error(r)
	}
	r = h.zae(0, "addon", "list", "-o", "json")
	if !json.Valid([]byte(r.Stdout)) || !strings.Contains(r.Stdout, `"example"`) {
		t.Error(r)
	}

	r = h.zae(0, "addon", "upgrade", "example", "--version", "1.3.0", "--yes", "--wait")
	for _, want := range []string{"ConfigMap/example-features", "ConfigMap/example-legacy", "4.1.0", "4.2.0"} {
		if !strings.Contains(r.Stdout+r.Stderr, want) {
			t.Errorf("the upgrade's plan does not show %q:\n%s", want, r)
		}
	}
	h.waitPhase("example", "Ready")
	if got := h.get("cm/example-legacy", ".metadata.name"); got != "" {
		t.Error("the object removed in 1.3.0 was not pruned")
	}
	if got := h.get("cm/example-features", ".metadata.name"); got == "" {
		t.Error("the object that 1.3.0 adds is missing")
	}
	if got := h.get("zaddon/example", ".status.lastAppliedChart.version"); got != "1.3.0" {
		t.Errorf("lastAppliedChart.version: %s", got)
	}
	if again := h.get("secret/zaentrum-addon-example-generated", ".data.config\\.key"); again != key {
		t.Error("the generated value changed with the upgrade")
	}

	h.zae(0, "addon", "remove", "example", "--keep-values", "--yes")
	h.waitObjectsDeleted("example")
	kept := h.kubectl("get", "secret", "-l", "zaentrum.io/addon=example,zaentrum.io/keep=true", "-o", "name")
	if n := len(strings.Fields(kept)); n != 2 {
		t.Errorf("kept Secrets: %q, want the values Secret and the generated one", kept)
	}
	if owners := h.kubectl("get", "secret", "-l", "zaentrum.io/keep=true", "-o", "jsonpath={.items[*].metadata.ownerReferences}"); owners != "" {
		t.Errorf("kept Secrets still have owners: %s", owners)
	}
	wait.For(h, "the addon is no longer listed", func() error {
		list, _ := h.api(200, "admin", http.MethodGet, "/api/portal/addons", nil)["addons"].([]any)
		return wait.Len(list, 0)
	})

	// A new addon of the same name uses the kept values again.
	var values string
	for name := range strings.FieldsSeq(kept) {
		if strings.Contains(name, "-values-") {
			values = strings.TrimPrefix(name, "secret/")
		}
	}
	h.zae(0, "addon", "add", h.ref("example"), "--version", "1.3.0", "--secret-ref", "database.url="+values, "--yes", "--wait")
	if again := h.get("secret/zaentrum-addon-example-generated", ".data.config\\.key"); again != key {
		t.Error("the kept generated value was not used again")
	}
	if got := h.get("secret/example-env", ".data.config-key"); got != key {
		t.Error("the chart did not get the kept generated value")
	}
}

// checkDecorations checks the owner reference, labels and pod defaults of every applied object.
func (h *harness) checkDecorations() {
	h.Helper()
	uid := h.get("zaddon/example", ".metadata.uid")
	for _, object := range h.owned("example") {
		var o struct {
			Kind     string
			Metadata struct {
				Name            string
				Labels          map[string]string
				OwnerReferences []struct {
					UID        string
					Controller bool
				}
			}
			Spec struct {
				Template struct {
					Metadata struct{ Labels, Annotations map[string]string }
					Spec     struct {
						AutomountServiceAccountToken *bool
					}
				}
			}
		}
		h.must(json.Unmarshal([]byte(h.get(object, "@")), &o))
		if o.Kind == "PersistentVolumeClaim" {
			if owner := h.get(object, `.metadata.annotations.zaentrum\.io/owner`); len(o.Metadata.OwnerReferences) > 0 || owner != uid+"/"+o.Metadata.Name {
				h.Errorf("%s: owner annotation %q and references %+v", object, owner, o.Metadata.OwnerReferences)
			}
		} else if len(o.Metadata.OwnerReferences) != 1 || o.Metadata.OwnerReferences[0].UID != uid || !o.Metadata.OwnerReferences[0].Controller {
			h.Errorf("%s: owner references %+v", object, o.Metadata.OwnerReferences)
		}
		for label, want := range map[string]string{
			"zaentrum.io/addon": "example", "app.kubernetes.io/managed-by": "zaentrum-operator",
			"app.kubernetes.io/instance": "example", "app.kubernetes.io/part-of": h.Namespace + "-addons",
		} {
			if o.Metadata.Labels[label] != want {
				h.Errorf("%s: label %s=%q, want %q", object, label, o.Metadata.Labels[label], want)
			}
		}
		if o.Kind != "Deployment" && o.Kind != "Job" {
			continue
		}
		if len(o.Spec.Template.Metadata.Annotations["zaentrum.io/values-checksum"]) != 64 {
			h.Errorf("%s: no values checksum", object)
		}
		if a := o.Spec.Template.Spec.AutomountServiceAccountToken; a == nil || *a {
			h.Errorf("%s: mounts a service account token", object)
		}
		if o.Kind == "Deployment" && o.Spec.Template.Metadata.Labels["zaentrum.io/component"] != o.Metadata.Name {
			h.Errorf("%s: no component label on its pods", object)
		}
	}
}

func TestAdd_RefusesViolations(t *testing.T) {
	h := newHarness(t)
	h.login()
	r := h.zae(1, "addon", "add", h.ref("violation"), "--version", "1.0.0", "--yes")
	if !strings.Contains(r.Stdout+r.Stderr, "hostPath") {
		t.Errorf("the error does not name the violation:\n%s", r)
	}
	h.waitPhase("violation", "PlanFailed")
	if got := h.owned("violation"); len(got) != 0 {
		t.Errorf("applied: %v", got)
	}
	h.api(409, "admin", http.MethodPost, "/api/portal/addon-charts/violation/install", nil)
	if got := h.get("zaddon/violation", ".spec.suspend"); got != "true" {
		t.Errorf("suspend: %q", got)
	}
}

func TestAdd_RefusesMissingInput(t *testing.T) {
	h := newHarness(t)
	h.login()
	r := h.zae(1, "addon", "add", h.ref("example"), "--version", "1.2.0", "--yes")
	if !strings.Contains(r.Stdout+r.Stderr, "database.url") || !strings.Contains(r.Stdout+r.Stderr, "--set-secret database.url") {
		t.Errorf("the error does not suggest --set-secret:\n%s", r)
	}
	h.waitPhase("example", "PlanFailed")
	if got := h.owned("example"); len(got) != 0 {
		t.Errorf("applied: %v", got)
	}
}

func TestAdd_LeavesForeignObjects(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.kubectl("create", "configmap", "example-settings", "--from-literal=mine=yes")
	before := h.get("cm/example-settings", ".metadata.resourceVersion")
	r := h.zae(1, h.addArgs("--yes")...)
	if !strings.Contains(r.Stdout+r.Stderr, "ConfigMap/example-settings") {
		t.Errorf("the refusal does not name the object:\n%s", r)
	}
	h.waitPhase("example", "PlanFailed")
	// The same applies when the plan is skipped.
	h.kubectl("patch", "zaddon", "example", "--type=merge", "-p", `{"spec":{"suspend":false}}`)
	h.waitPhase("example", "Failed")
	if after := h.get("cm/example-settings", ".metadata.resourceVersion"); after != before {
		t.Error("the object was written to")
	}
	if got := h.owned("example"); len(got) != 0 {
		t.Errorf("applied: %v", got)
	}
	// The install proceeds once the conflicting object is deleted.
	h.kubectl("delete", "cm", "example-settings")
	h.kubectl("annotate", "zaddon", "example", "reconcile=again")
	h.waitPhase("example", "Ready")
}

func TestDrift_IsCorrected(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	h.kubectl("patch", "deploy", "example-worker", "--type=merge", "-p", `{"spec":{"replicas":3},"metadata":{"annotations":{"mine":"stays"}}}`)
	wait.For(h, "replicas are 2 again", func() error { return wait.Equal(h.get("deploy/example-worker", ".spec.replicas"), "2") })
	if got := h.get("deploy/example-worker", ".metadata.annotations.mine"); got != "stays" {
		t.Errorf("another manager's field was changed: %q", got)
	}
	h.kubectl("delete", "svc", "example")
	wait.For(h, "the Service is recreated", func() error { return wait.Equal(h.get("svc/example", ".metadata.name"), "example") })
	h.kubectl("patch", "secret", "example-env", "--type=merge", "-p", `{"data":{"config-key":"bm8="}}`)
	wait.For(h, "the Secret is restored", func() error {
		return wait.Equal(h.get("secret/example-env", ".data.config-key"), h.get("secret/zaentrum-addon-example-generated", ".data.config\\.key"))
	})
}

func TestDelete_RemovesOwnedObjects(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	if n := len(h.owned("example")); n < 8 {
		t.Fatalf("only %d objects", n)
	}
	h.kubectl("delete", "zaddon", "example")
	wait.For(h, "nothing is left", func() error {
		return wait.Len(h.list(allKinds+",pod", "zaentrum.io/addon=example"), 0)
	})
	wait.For(h, "the addon is unregistered", func() error {
		list, _ := h.api(200, "admin", http.MethodGet, "/api/portal/addons", nil)["addons"].([]any)
		return wait.Len(list, 0)
	})
}

func TestKeepValues_ForegroundDeletion(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	h.kubectl("annotate", "zaddon", "example", "zaentrum.io/keep-values=true")
	wait.For(h, "the operator releases the values Secrets", func() error {
		return errors.Join(h.checkValuesFinalizer(), wait.Equal(h.get("secret/zaentrum-addon-example-generated", ".metadata.ownerReferences"), ""))
	})
	h.kubectl("delete", "zaddon", "example", "--cascade=foreground")
	h.waitObjectsDeleted("example")
	kept := strings.Fields(h.kubectl("get", "secret", "-l", "zaentrum.io/addon=example,zaentrum.io/keep=true", "-o", "name"))
	if len(kept) != 2 {
		t.Errorf("kept: %v", kept)
	}
}

func TestUpgrade_RefusalChangesNothing(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	before := h.get("secret/example-env", ".data.database-url")
	pods := h.get("deploy/example", ".spec.template")
	// Use a file, because the CLI would reject an invalid --set before sending it.
	file := filepath.Join(t.TempDir(), "values.yaml")
	if err := os.WriteFile(file, []byte("worker:\n  replicas: 99\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	r, err := h.Zae(h.ctx, stack.Call{
		Args: []string{"addon", "upgrade", "example", "--values", file, "--set-secret", "database.url=env:OTHER", "--yes"},
		Env:  []string{"OTHER=other-" + h.canary},
	})
	if err != nil {
		t.Fatal(err)
	}
	h.record(r.Stdout, r.Stderr)
	if r.Exit != 1 || !strings.Contains(r.Stderr, "worker.replicas") {
		t.Errorf("%s", r)
	}
	h.waitPhase("example", "Ready")
	if got := h.get("secret/example-env", ".data.database-url"); got != before {
		t.Error("the secret input of a refused upgrade was applied")
	}
	if got := h.get("deploy/example", ".spec.template"); got != pods {
		t.Error("the pods rolled")
	}
	// A values-only change also gets a plan.
	r = h.zae(0, "addon", "upgrade", "example", "--set", "worker.replicas=1", "--set", "worker.logLevel=debug", "--yes", "--wait")
	for _, want := range []string{"update  Deployment/example-worker", "re-run  Job/example-migrate"} {
		if !strings.Contains(r.Stdout+r.Stderr, want) {
			t.Errorf("the plan does not show %q:\n%s", want, r)
		}
	}
	// A secret passed as a plain value is refused.
	h.zae(2, "addon", "upgrade", "example", "--set", "database.url=plain", "--yes")
	h.waitPhase("example", "Ready")
}

func TestAdd_RightAfterRemove(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	key := h.get("secret/zaentrum-addon-example-generated", ".data.config\\.key")
	h.zae(0, "addon", "remove", "example", "--yes")
	h.zae(0, h.addArgs("--yes", "--wait")...)
	if again := h.get("secret/zaentrum-addon-example-generated", ".data.config\\.key"); again == key || again == "" {
		t.Errorf("the generated value was reused or is missing")
	}
}

func TestGitOps_Installs(t *testing.T) {
	h := newHarness(t)
	h.apply(`apiVersion: v1
kind: Secret
metadata:
  name: zaentrum-addon-example-values
  labels:
    zaentrum.io/addon: example
stringData:
  database.url: "` + h.canary + `"
---
apiVersion: v1
kind: Secret
metadata:
  name: zaentrum-addon-example-other
stringData:
  worker.logLevel: debug
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  name: example
spec:
  chart:
    ref: ` + h.ref("example") + `
    version: 1.2.0
  valuesFrom:
    - kind: Secret
      name: zaentrum-addon-example-values
      valuesKey: database.url
      targetPath: database.url
`)
	h.waitPhase("example", "Ready")
	wait.For(h, "the addon is registered", func() error {
		return wait.Equal(h.api(200, "admin", http.MethodGet, "/api/portal/addon-charts/example", nil)["registered"], true)
	})
	// An unlabelled Secret is refused even if it is optional. Deployed objects are kept.
	h.kubectl("patch", "zaddon", "example", "--type=json", "-p",
		`[{"op":"add","path":"/spec/valuesFrom/-","value":{"kind":"Secret","name":"zaentrum-addon-example-other","valuesKey":"worker.logLevel","targetPath":"worker.logLevel","optional":true}}]`)
	h.waitPhase("example", "Failed")
	if got := h.get("zaddon/example", ".status.plan.valuesErrors"); !strings.Contains(got, "zaentrum-addon-example-other") {
		t.Errorf("valuesErrors: %s", got)
	}
	if n := len(h.owned("example")); n < 8 {
		t.Errorf("only %d deployed objects are left", n)
	}
	h.kubectl("delete", "zaddon", "example")
	if h.get("secret/zaentrum-addon-example-values", ".metadata.name") != "" {
		t.Error("the values Secret was not deleted with the addon")
	}
}

func TestBadInput_WritesNothing(t *testing.T) {
	h := newHarness(t)
	h.login()
	for _, tc := range []struct {
		exit int
		want string
		args []string
	}{
		{2, "--set-secret", []string{"addon", "add", h.ref("example"), "--version", "1.2.0", "--yes", "--set-secret", "database.url=" + h.canary}},
		{2, "--yes", []string{"addon", "add", h.ref("example"), "--version", "1.2.0"}},
		{2, "version", []string{"addon", "add", h.ref("example"), "--version", "1/2", "--yes"}},
		{2, "zaentrum", []string{"addon", "add", h.ref("example"), "--version", "1.2.0", "--yes", "--set", "zaentrum.hostname=x"}},
		{2, "--sett", []string{"addon", "add", h.ref("example"), "--version", "1.2.0", "--yes", "--sett", "a=b"}},
		{2, "--set", []string{"addon", "add", h.ref("example"), "--version", "1.2.0", "--yes", "--set", "worker..replicas=2"}},
		{3, "example", []string{"addon", "status", "example"}},
		{3, "example", []string{"addon", "upgrade", "example", "--version", "1.3.0", "--yes"}},
		{3, "example", []string{"addon", "remove", "example", "--yes"}},
	} {
		r := h.zae(tc.exit, tc.args...)
		if !strings.Contains(r.Stderr, tc.want) {
			t.Errorf("the error does not name %q:\n%s", tc.want, r)
		}
	}
	charts := "/api/portal/addon-charts"
	for _, tc := range []struct {
		status int
		want   string
		body   string
	}{
		{400, "secretValue", `{"chart":"` + h.ref("example") + `","version":"1.2.0","secretValue":{"database.url":"` + h.canary + `"}}`},
		{400, "chart", `{"version":"1.2.0"}`},
		{400, "version", `{"chart":"` + h.ref("example") + `","version":"1/2"}`},
		{400, "name", `{"name":"Not A Name","chart":"` + h.ref("example") + `","version":"1.2.0"}`},
		{400, "zaentrum", `{"chart":"` + h.ref("example") + `","version":"1.2.0","values":{"zaentrum":{}}}`},
		{400, "database.url", `{"chart":"` + h.ref("example") + `","version":"1.2.0","secretValues":{"database.url":"` + h.canary + `"},"secretRefs":{"database.url":{"name":"zaentrum-addon-example-values-x"}}}`},
		{400, "database.url", `{"chart":"` + h.ref("example") + `","version":"1.2.0","secretValues":{"database.url":""}}`},
		{400, "zaentrum-addon-example-", `{"chart":"` + h.ref("example") + `","version":"1.2.0","secretRefs":{"database.url":{"name":"platform-admin"}}}`},
		{400, "", `{"chart":`},
	} {
		problem := h.api(tc.status, "admin", http.MethodPost, charts, tc.body)
		detail, _ := problem["detail"].(string)
		hint, _ := problem["hint"].(string)
		if !strings.Contains(detail+"; "+hint, tc.want) {
			t.Errorf("%s\nthe error does not name %q: %v", tc.body, tc.want, problem)
		}
	}
	h.api(401, "", http.MethodPost, charts, `{}`)
	h.api(403, "viewer", http.MethodPost, charts, `{"chart":"`+h.ref("example")+`","version":"1.2.0"}`)
	if left := h.kubectl("get", "zaddon,secret", "-o", "name"); strings.TrimSpace(left) != "" {
		t.Errorf("written: %s", left)
	}
}

// TestPlan_Latency logs the time from POST until the plan is visible.
func TestPlan_Latency(t *testing.T) {
	slow(t)
	h := newHarness(t)
	var took []time.Duration
	for i := range 15 {
		name := "example" + string(rune('a'+i))
		start := time.Now()
		result := h.api(202, "admin", http.MethodPost, "/api/portal/addon-charts", map[string]any{
			"name": name, "chart": h.ref("example"), "version": "1.2.0",
			"secretValues": map[string]string{"database.url": h.canary},
		})
		generation, _ := result["generation"].(float64)
		for {
			got := h.api(200, "admin", http.MethodGet, "/api/portal/addon-charts/"+name, nil)
			if observed, _ := got["observedGeneration"].(float64); observed >= generation && got["plan"] != nil {
				if got["phase"] != "Planned" && got["phase"] != "PlanFailed" {
					t.Fatalf("%v", got)
				}
				break
			}
			if time.Since(start) > wait.Timeout {
				t.Fatalf("no plan within %s", wait.Timeout)
			}
			time.Sleep(5 * time.Millisecond)
		}
		took = append(took, time.Since(start))
	}
	slices.Sort(took)
	t.Logf("from POST to plan visible: median %v, fastest %v, slowest %v of %d", took[len(took)/2], took[0], took[len(took)-1], len(took))
}
