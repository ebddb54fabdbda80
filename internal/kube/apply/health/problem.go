package health

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/kube/lostnode"
)

// PodProblem describes the most severe problem among pods that zae did not create, with the name of the pod or of its
// Job. It returns "" if the pods are healthy or starting normally.
func PodProblem(pods []corev1.Pod) string { return DiagnosePods(pods).Text }

// Diagnosis is the most severe problem among some pods.
type Diagnosis struct {
	// Text describes the problem, and Advice, if any, continues it with how to read the logs.
	Text, Advice string
	// Code is the problem's fixed name, such as CrashLoopBackOff.
	Code string
}

// The codes that other packages act on.
const (
	CodePullFailed = "ImagePullBackOff"
	CodeCrashLoop  = "CrashLoopBackOff"
	// CodeNotReady marks a rollout that waits for a new pod which runs. That is not a failure before the progress deadline.
	CodeNotReady = "NotReady"
	// CodeScaledToZero marks a Deployment behind the primary Service that has no replicas, although its chart did not ask for that.
	CodeScaledToZero = "ScaledToZero"
)

// codes has the fixed name of each problem that is not a normal step of starting a pod.
var codes = map[severity]string{
	unboundVolume: "VolumeNotBound",
	slowStart:     "ContainerCreating",
	podFailed:     "PodFailed",
	unschedulable: "Unschedulable",
	nodeLost:      lostnode.Reason,
	crashLooping:  CodeCrashLoop,
	pullFailed:    CodePullFailed,
	startFailed:   "StartError",
	createFailed:  "FailedCreate",
}

// DiagnosePods is like PodProblem, but returns all parts of the diagnosis.
func DiagnosePods(pods []corev1.Pod) Diagnosis {
	var worst problem
	for i := range pods {
		pod := &pods[i]
		p := reportable(pod)
		if p.text == "" {
			continue
		}
		if lostnode.Has(pod) { // also once Kubernetes has evicted it
			p.severity = nodeLost
		}
		subject := "Pod/" + pod.Name
		if owner := controller(pod); owner.Kind == "Job" {
			subject = "Job/" + owner.Name
		}
		p.text = subject + ": " + p.text
		worst = worse(worst, p)
	}
	return Diagnosis{Text: worst.text, Advice: worst.advice, Code: codes[worst.severity]}
}

// readinessGrace is how long a running pod without a progress deadline may be unready before it is named.
const readinessGrace = 2 * time.Minute

// UnreadyPod describes the first pod that runs but does not become ready, or returns "".
func UnreadyPod(pods []corev1.Pod, now time.Time) string {
	for _, pod := range pods {
		ready := podCondition(&pod, corev1.PodReady)
		overdue := ready.Status == corev1.ConditionFalse && now.Sub(ready.LastTransitionTime.Time) > readinessGrace
		if overdue && isRunning(&pod) {
			return "Pod/" + pod.Name + " is running but not ready: run " + logsCommand(&pod, pod.Status.ContainerStatuses[0].Name)
		}
	}
	return ""
}
