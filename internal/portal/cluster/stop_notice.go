package cluster

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// noticeTime is how long an announced pod is avoided if it is not deleted, as when the change fails.
const noticeTime = 3 * time.Second

// stopNotice is the operator's announcement that it is about to stop some pods.
type stopNotice struct {
	pods []string
	at   time.Time // when this replica saw it
}

// nextNotice compares a backend with its current Service.
func (b *backend) nextNotice(service *corev1.Service, now time.Time) stopNotice {
	pods := service.Annotations[object.AnnotationStoppingPods]
	if pods == b.service.Annotations[object.AnnotationStoppingPods] {
		return b.notice
	}
	return stopNotice{pods: strings.Split(pods, ","), at: now}
}

func (n stopNotice) covers(p *corev1.Pod, now time.Time) bool {
	return now.Sub(n.at) < noticeTime && slices.Contains(n.pods, p.Name)
}
