package addon_test

import (
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestStop_PreservesModesOnlyForARestore(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withRepository)
	h.must(h.Create(t.Context(), &corev1.Secret{
		Namespace: h.namespace, Name: "backups", StringData: map[string]string{"RESTIC_PASSWORD": "unused"},
	}))
	h.ready(h.example())
	preserves := func() bool {
		d := &appsv1.Deployment{}
		return h.exists(d, "example") && d.Spec.Template.Spec.SecurityContext.FSGroupChangePolicy != nil
	}
	task := &v1alpha1.ZaentrumBackupTask{Spec: v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionRestore, Addon: "example", Confirmed: true}}
	task.Namespace, task.Name = h.namespace, "restore"
	h.must(h.Create(t.Context(), task))
	h.waitFor("the task has begun", func() bool { return h.exists(task, task.Name) && task.Status.Message != "" })

	h.requestStop("a")
	h.edit(&corev1.Secret{}, stoppedSecret, fmt.Sprintf(`{"metadata":{"annotations":{%q:null,%q:"new"}}}`, v1alpha1.AnnotationStop, v1alpha1.AnnotationRevision))
	h.waitReplicas("1 2")
	h.waitFor("the chart is applied again", func() bool { return !h.getAddon("example").Stopped() })
	if !preserves() {
		t.Fatal("the restored pods start without fsGroupChangePolicy")
	}

	h.must(h.Delete(t.Context(), task))
	h.requestStop("b")
	h.waitFor("the next stop removes the policy", func() bool { return !preserves() })
}
