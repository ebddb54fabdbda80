package health

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// pullGrace covers the kubelet's first three attempts to pull an image.
const pullGrace = time.Minute

// PullHasFailed reports whether it is pointless to wait for the image of a Job of that age.
func PullHasFailed(pods []corev1.Pod, age time.Duration) bool {
	return slices.ContainsFunc(pods, func(pod corev1.Pod) bool {
		p := reportable(&pod)
		return p.severity == pullFailed && (p.permanent || age > pullGrace)
	})
}
