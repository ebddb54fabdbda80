package health_test

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/manifest"
)

func TestCheckPrimary(t *testing.T) {
	const (
		service    = "apiVersion: v1\nkind: Service\nmetadata: {name: notes}\nspec: {selector: {app: notes}}"
		byChart    = `managedFields: [{manager: zaentrum-addon, fieldsV1: {"f:spec": {"f:replicas": {}}}}]`
		cached     = `managedFields: [{manager: zaentrum-addon, fieldsV1: '{"f:spec":{"f:replicas":{}}}'}]`
		byKubectl  = `managedFields: [{manager: zaentrum-addon, fieldsV1: {"f:spec": {}}}, {manager: kubectl, fieldsV1: {"f:spec": {"f:replicas": {}}}}]`
		forABackup = `annotations: {` + v1alpha1.AnnotationResume + `: "{}"}`
	)
	workload := func(name, app string, replicas int, metadata string) string {
		return fmt.Sprintf("\n---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: %s, namespace: apps, %s}\n"+
			"spec: {replicas: %d, template: {metadata: {labels: {app: %s, tier: web}}}}", name, metadata, replicas, app)
	}
	for name, tc := range map[string]struct {
		deployments string
		want        health.State
		reason      string
	}{
		"running":                      {workload("a", "notes", 1, byKubectl), health.Ready, ""},
		"not selected":                 {workload("a", "board", 1, byChart), health.Degraded, "selects none"},
		"zero in the chart":            {workload("a", "notes", 0, byChart), health.Ready, ""},
		"zero in the chart, cached":    {workload("a", "notes", 0, cached), health.Ready, ""},
		"zero and not selected":        {workload("a", "board", 0, byChart), health.Ready, ""},
		"scaled to zero":               {workload("a", "notes", 0, byKubectl), health.Degraded, "kubectl scale deployment/a -n apps --replicas=1"},
		"stopped by zae":               {workload("a", "notes", 0, forABackup), health.Installing, "stopped for a backup"},
		"another Deployment serves":    {workload("a", "notes", 0, byKubectl) + workload("b", "notes", 1, byChart), health.Ready, ""},
		"a worker is scaled to zero":   {workload("a", "notes", 1, byChart) + workload("b", "worker", 0, byKubectl), health.Ready, ""},
		"only a worker is not stopped": {workload("a", "notes", 0, byKubectl) + workload("b", "worker", 1, byChart), health.Degraded, "deployment/a"},
	} {
		live := decodeSet(t, service+tc.deployments)
		var status health.Status
		status.CheckPrimary(live, "notes")
		if status.State != tc.want || !strings.Contains(status.Reason, tc.reason) {
			t.Errorf("%s: got %+v, want state %d with %q", name, status, tc.want, tc.reason)
		}
	}
}

func TestWorkers(t *testing.T) {
	service := func(app string) string {
		return fmt.Sprintf("\n---\napiVersion: v1\nkind: Service\nmetadata: {name: %s}\nspec: {selector: {app: %[1]s}}", app)
	}
	workload := func(app string, replicas int) string {
		return fmt.Sprintf("\n---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: %s}\n"+
			"spec: {replicas: %d, template: {metadata: {labels: {app: %[1]s}}}}", app, replicas)
	}
	others := workload("cache", 1) + workload("nightly", 1)
	for name, tc := range map[string]struct{ objects, want string }{
		"two workers":          {service("web") + workload("web", 1) + others, "cache nightly"},
		"behind a Service":     {service("web") + service("cache") + workload("web", 1) + others, "nightly"},
		"the primary has none": {service("web") + workload("web", 0) + others, ""},
		"no Service":           {others, ""},
	} {
		objects := decodeSet(t, strings.TrimPrefix(tc.objects, "\n---\n"))
		if got := strings.Join(health.Workers(objects), " "); got != tc.want {
			t.Errorf("%s: got the workers %q, want %q", name, got, tc.want)
		}
	}
}

func decodeSet(t *testing.T, text string) (objects manifest.Set) {
	t.Helper()
	documents, err := manifest.Decode([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	for _, document := range documents {
		objects = append(objects, manifest.Object{Tree: document.(map[string]any)})
	}
	return objects
}

func TestStayScaledToZero(t *testing.T) {
	const service = "apiVersion: v1\nkind: Service\nmetadata: {name: notes}\nspec: {selector: {app: notes}}"
	workload := func(name, replicas string) string {
		return fmt.Sprintf("\n---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: %s}\n"+
			"spec: {template: {metadata: {labels: {app: notes}}}, %s}", name, replicas)
	}
	status := health.Status{Components: []v1alpha1.Component{{Name: "idle", Code: health.CodeScaledToZero}}}
	for name, tc := range map[string]struct {
		desired string
		want    int
	}{
		"omits the replicas":     {workload("idle", ""), 1},
		"sets one replica":       {workload("idle", "replicas: 1"), 0},
		"sets zero replicas":     {workload("idle", "replicas: 0"), 0},
		"removes the Deployment": {workload("new", ""), 0},
		"adds one that serves":   {workload("idle", "") + workload("new", ""), 0},
		"adds one without a pod": {workload("idle", "") + workload("new", "replicas: 0"), 1},
	} {
		if got := status.StayScaledToZero(decodeSet(t, service+tc.desired), "notes"); len(got) != tc.want {
			t.Errorf("a plan that %s: got %v, want %d components", name, got, tc.want)
		}
	}
}
