package health

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"

	"zaentrum.io/zae/internal/kube/manifest"
)

// restartCausesDowntime reports whether a rollout of a Deployment stops all pods before a new one is ready.
func restartCausesDowntime(deployment manifest.Object, replicas int) bool {
	if replicas == 0 {
		return false
	}
	return deployment.UsesRecreate() || maxUnavailable(deployment, replicas) >= replicas
}

// maxUnavailable returns how many pods a rolling update may stop at once, as the Deployment controller computes it.
func maxUnavailable(deployment manifest.Object, replicas int) int {
	resolve := func(field string, roundUp bool) int {
		limit := intstr.FromString("25%")
		if raw, _, _ := unstructured.NestedFieldNoCopy(deployment.Tree, "spec", "strategy", "rollingUpdate", field); raw != nil {
			limit = intstr.Parse(fmt.Sprint(raw))
		}
		pods, _ := intstr.GetScaledValueFromIntOrPercent(&limit, replicas, roundUp) // the API server has validated it
		return pods
	}
	unavailable := resolve("maxUnavailable", false)
	if resolve("maxSurge", true) == 0 {
		return max(unavailable, 1)
	}
	return unavailable
}
