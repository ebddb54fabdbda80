package install

import (
	"crypto/rand"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/datacopy"
	"zaentrum.io/zae/internal/portal/store"
)

const (
	moveJobName = "zae-api-move"
	// labelAttempt identifies the run of zae install that created a move's Job and its pod.
	labelAttempt = "zaentrum.io/move-attempt"
)

// moveJob returns the Job that moves the data. Its pod is the desired API server's, with the SQLite volume.
func (in *installation) moveJob(service *servicesv1.Service) (*batchv1.Job, error) {
	api := in.apiTarget()
	template, err := podTemplate(api.Tree)
	if err != nil {
		return nil, err
	}
	delete(template.Labels, nameLabel) // podLabels remain
	template.Labels[datacopy.LabelCopy] = service.Name
	template.Labels[labelAttempt] = rand.Text()

	pod := &template.Spec
	pod.RestartPolicy = corev1.RestartPolicyNever
	pod.AutomountServiceAccountToken = new(false)
	pod.TopologySpreadConstraints = nil

	for _, volume := range pod.Volumes {
		if volume.ConfigMap != nil { // the upgrade may have yet to create it
			volume.ConfigMap.Optional = new(true)
		}
	}

	claim := &corev1.PersistentVolumeClaimVolumeSource{ClaimName: store.SQLiteClaim}
	pod.Volumes = append(pod.Volumes, corev1.Volume{Name: "registry", PersistentVolumeClaim: claim})
	server := pod.Containers[0]
	pod.Containers = []corev1.Container{{
		Name:            "move",
		Image:           server.Image,
		Env:             server.Env,
		Resources:       server.Resources,
		SecurityContext: server.SecurityContext,
		VolumeMounts:    append(server.VolumeMounts, corev1.VolumeMount{Name: "registry", MountPath: sqliteDir}),
		Args: []string{
			"registry", "copy", sqliteFile, serverFlags(api.Tree)["--database"][0],
			"--move-to=" + string(service.UID), "--error-file=" + corev1.TerminationMessagePathDefault,
		},
	}}

	meta := metav1.ObjectMeta{Namespace: in.Namespace, Name: moveJobName, Labels: template.Labels}
	if api.live == nil {
		pod.ServiceAccountName = ""
	} else { // an uninstall deletes the Job of an interrupted move
		meta.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: kindDeployment, Name: apiName, UID: api.live.GetUID()}}
	}
	return &batchv1.Job{ObjectMeta: meta, Spec: batchv1.JobSpec{BackoffLimit: new(int32(0)), Template: *template}}, nil
}

// reportedError returns the error that a move's pod wrote to its --error-file, or "".
func reportedError(pods []corev1.Pod) string {
	for _, pod := range pods {
		for _, status := range pod.Status.ContainerStatuses {
			if exit := status.State.Terminated; exit != nil && exit.Message != "" {
				return exit.Message
			}
		}
	}
	return ""
}
