package health

import corev1 "k8s.io/api/core/v1"

// PodProblem describes the most severe problem among pods that zae did not create, with the name of the pod or of its
// Job. It returns "" if the pods are healthy or starting normally.
func PodProblem(pods []corev1.Pod) string {
	var worst problem
	for i := range pods {
		pod := &pods[i]
		p := reportable(pod)
		if p.text == "" {
			continue
		}
		subject := "Pod/" + pod.Name
		if owner := controller(pod); owner.Kind == "Job" {
			subject = "Job/" + owner.Name
		}
		p.text = subject + ": " + p.text
		worst = worse(worst, p)
	}
	return worst.text
}
