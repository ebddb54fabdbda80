package addon_test

import (
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

// directStartChart leaves out its ConfigMap if .Values.prune is set.
const directStartChart = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  {{- with .Values.replicas }}
  replicas: {{ . }}
  {{- end }}
  strategy: {type: {{ .Values.strategy }}}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: c, image: "example/x:{{ .Values.tag | default 1 }}"}]
{{- if not .Values.prune }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}
{{- end }}
`

// completeBackup makes the failed task of a held change a backup in a single pod that has succeeded.
func (h *fixture) completeBackup(addon string) {
	h.Helper()
	a := h.getAddon(addon)
	var tasks v1alpha1.ZaentrumBackupTaskList
	h.must(h.List(h.Context(), &tasks, client.InNamespace(h.namespace)))
	for _, task := range tasks.Items {
		if task.Spec.Cause != v1alpha1.CauseUpgrade {
			continue
		}
		before := client.MergeFrom(task.DeepCopy())
		task.Status = v1alpha1.BackupTaskStatus{
			Phase:      v1alpha1.BackupSucceeded,
			Since:      metav1.Now(),
			SinglePod:  true,
			Generation: a.Generation,
			Backup: &v1alpha1.Backup{
				ID: "01234567", Addon: addon, Time: metav1.Now(), Cause: v1alpha1.CauseUpgrade, Revision: a.Status.History[0].Revision,
			},
		}
		h.must(h.Status().Patch(h.Context(), &task, before))
	}
	h.waitFor("the status has the backup", func() bool { return h.getAddon(addon).Status.Backups.Last != nil })
}

// firstStartedImage calls start, and returns the image with which a stopped Deployment is then scaled up.
func (h *fixture) firstStartedImage(name string, start func()) string {
	h.Helper()
	api, err := client.NewWithWatch(h.config, client.Options{Scheme: h.Scheme()})
	h.must(err)
	var stopped appsv1.DeploymentList
	h.must(api.List(h.Context(), &stopped, client.InNamespace(h.namespace)))
	since := &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: stopped.ResourceVersion}}
	changes, err := api.Watch(h.Context(), &appsv1.DeploymentList{}, since, client.InNamespace(h.namespace))
	h.must(err)
	defer changes.Stop()

	start()
	h.waitFor("the addon starts", func() bool {
		var d appsv1.Deployment
		return h.exists(&d, name) && *d.Spec.Replicas > 0
	})
	for event := range changes.ResultChan() {
		d, ok := event.Object.(*appsv1.Deployment)
		if !ok || d.Name != name {
			continue
		}
		image := d.Spec.Template.Spec.Containers[0].Image
		switch started := *d.Spec.Replicas > 0; {
		case started && d.Spec.Paused:
			h.Fatalf("the rollout of %s is paused", image)
		case started:
			return image
		case image != "example/x:1" && !d.Spec.Paused:
			h.Fatalf("%s is rolled out without replicas", image)
		}
	}
	h.Fatal("the watch ended early")
	return ""
}

func TestDirectStart(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		strategy, values string
		saved            bool
		want             string
	}{
		"Recreate":            {"Recreate", `"tag":2`, true, "example/x:2"},
		"chart with replicas": {"Recreate", `"tag":2,"replicas":1`, true, "example/x:2"},
		"rolling update":      {"RollingUpdate", `"tag":2`, true, "example/x:1"},
		"incomplete backup":   {"Recreate", `"tag":2`, false, "example/x:1"},
		"change that prunes":  {"Recreate", `"tag":2,"prune":true`, true, "example/x:1"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t, withRepository)
			h.pushChart("web", "1.0.0", directStartChart)
			a := h.addon("web", "web", "1.0.0")
			a.Spec.Values = rawValues(fmt.Sprintf(`{"strategy":%q}`, tc.strategy))
			h.create(a, v1alpha1.PhaseInstalling)
			h.change("web", withValues(fmt.Sprintf(`{"strategy":%q,%s}`, tc.strategy, tc.values)))
			h.waitFor("the change is held", func() bool { return h.getAddon("web").BackupWait() == v1alpha1.ReasonBackupFailed })

			request := h.secret("zaentrum-addon-web-stop-1", "web", nil)
			h.edit(&corev1.Secret{}, request.Name, fmt.Sprintf(`{"metadata":{"annotations":{%q:"backup/b:1"}}}`, v1alpha1.AnnotationStop))
			h.waitFor("the status reports the stop", func() bool { return h.getAddon("web").Stopped() })
			if tc.saved {
				h.completeBackup("web")
			}

			if got := h.firstStartedImage("app", func() { h.must(h.Delete(t.Context(), request)) }); got != tc.want {
				t.Errorf("the addon started with %s, want %s", got, tc.want)
			}
			if tc.saved {
				h.waitFor("the change is recorded", func() bool { return h.runsTag("2") && len(h.getAddon("web").Status.History) == 2 })
			}
		})
	}
}

func TestDirectStart_NotBeforeAPreUpgradeJob(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withRepository)
	h.installMigrating(withValues(`{"strategy":"Recreate"}`))
	h.change("jobs", withValues(`{"strategy":"Recreate","tag":2}`))
	h.waitFor("the change is held", func() bool { return h.getAddon("jobs").BackupWait() == v1alpha1.ReasonBackupFailed })
	release := h.stopForBackup()
	h.completeBackup("jobs")
	if got := h.firstStartedImage("worker", release); got != "example/x:1" {
		t.Errorf("the worker started with %s before the Job had run", got)
	}
}
