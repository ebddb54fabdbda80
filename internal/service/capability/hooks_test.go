package capability

import (
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/test/tier"
)

func TestEnsure_NamesAStuckHook(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const problem = "hook Job/check: ImagePullBackOff: image example/check:absent not found"
	f := newFixture(t)
	f.d.Values = map[string]any{"tag": "absent"}
	f.pin("1.0.1", map[string]string{"templates/hook.yaml": `apiVersion: batch/v1
kind: Job
metadata: {name: check, annotations: {helm.sh/hook: post-install}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "example/check:{{ .Values.tag }}"}]}}}`})
	f.start()
	f.ensureUntil(func(s Status) bool { return strings.Contains(s.Message, "hook Job/check has not completed") })

	job := &batchv1.Job{Namespace: f.d.ID, Name: "check"}
	f.exists(job)
	pod := &corev1.Pod{
		Spec:      job.Spec.Template.Spec,
		Namespace: job.Namespace, Name: "check-1", Labels: job.Spec.Template.Labels,
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(job, batchv1.SchemeGroupVersion.WithKind("Job"))},
	}
	f.create(pod)
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{
		Name: "a", Image: pod.Spec.Containers[0].Image,
		State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull", Message: "not found"}},
	}}
	f.check(f.admin.kube.Status().Update(t.Context(), pod))
	f.ensureUntil(func(s Status) bool { return s.Reason == ReasonInstalling && strings.Contains(s.Message, problem) })

	// A Job that exceeds its deadline deletes its pods before it fails.
	f.delete(pod)
	job.Status.StartTime = new(metav1.Now())
	for _, condition := range []batchv1.JobConditionType{batchv1.JobFailureTarget, batchv1.JobFailed} {
		job.Status.Conditions = append(job.Status.Conditions, batchv1.JobCondition{Type: condition, Status: corev1.ConditionTrue, Reason: "DeadlineExceeded"})
	}
	f.check(f.admin.kube.Status().Update(t.Context(), job))
	f.expectContains(f.ensure(ReasonInstallFailed).Message, problem)
}
