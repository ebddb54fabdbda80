// Package object inspects unstructured objects and prepares them for server-side apply. All functions tolerate fields
// of the wrong type.
package object

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Map returns v as a map, or nil.
func Map(v any) map[string]any {
	m, _ := v.(map[string]any)
	return m
}

// Items returns the maps in a list.
func Items(list any) []map[string]any {
	items, _ := list.([]any)
	var out []map[string]any
	for _, item := range items {
		if m := Map(item); m != nil {
			out = append(out, m)
		}
	}
	return out
}

// Child returns the map at path, creating it if needed. If a value on the path is not a map, it returns an empty map
// that is not part of tree.
func Child(tree map[string]any, path ...string) map[string]any {
	for _, key := range path {
		if tree[key] == nil {
			tree[key] = map[string]any{}
		}
		tree = Map(tree[key])
		if tree == nil {
			return map[string]any{}
		}
	}
	return tree
}

// Is reports whether o has the given API group and kind.
func Is(o manifest.Object, group, kind string) bool {
	id := o.ID()
	return id.Kind == kind && id.GVK().Group == group
}

// IsDeployment reports whether o is a Deployment.
func IsDeployment(o manifest.Object) bool { return Is(o, "apps", "Deployment") }

// IsJob reports whether o is a Job.
func IsJob(o manifest.Object) bool { return Is(o, "batch", "Job") }

// IsSecret reports whether tree is a Secret.
func IsSecret(tree map[string]any) bool { return Is(manifest.Object{Tree: tree}, "", "Secret") }

// HasExited reports whether all containers of a pod have terminated for good.
func HasExited(p *corev1.Pod) bool {
	return p.Status.Phase == corev1.PodSucceeded || p.Status.Phase == corev1.PodFailed
}

// IsPodReady reports whether a pod has the condition Ready.
func IsPodReady(p *corev1.Pod) bool {
	return slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
}

// ActiveJob returns the name of the Job that controls p, or "" if there is none or p is nil or finished.
func ActiveJob(p *corev1.Pod) string {
	if p == nil || HasExited(p) {
		return ""
	}
	if ref := metav1.GetControllerOfNoCopy(p); ref != nil && ref.Kind == "Job" {
		return ref.Name
	}
	return ""
}

var camelCase = lazy.Regexp(`^[A-Za-z]{1,64}$`)

// SafeReason returns reason if it is a single word, and "" if it is free text, which could quote a value.
func SafeReason(reason string) string { return camelCase().FindString(reason) }

// LastContainerChange returns when one of a pod's containers last started or exited, or else when the pod was created.
func LastContainerChange(p *corev1.Pod) time.Time {
	times := []time.Time{p.CreationTimestamp.Time}
	for _, c := range slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses) {
		if running := c.State.Running; running != nil {
			times = append(times, running.StartedAt.Time)
		}
		if terminated := c.State.Terminated; terminated != nil {
			times = append(times, terminated.FinishedAt.Time)
		}
	}
	return slices.MaxFunc(times, time.Time.Compare)
}
