package object

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// The init container with which a Job waits until its NetworkPolicies admit it.
const (
	WaitContainer = "zae-wait"
	// WaitCommand is its first argument. Each of the others is LIMIT=HOST:PORT.
	WaitCommand = "internal-await-network"
)

// JobContainers returns the containers or initContainers of a Job.
func JobContainers(job map[string]any, list string) []map[string]any {
	containers, _, _ := unstructured.NestedFieldNoCopy(job, "spec", "template", "spec", list)
	return Items(containers)
}

// NetworkWait returns that container of a Job, or nil.
func NetworkWait(job map[string]any) map[string]any {
	for _, container := range JobContainers(job, "initContainers") {
		if isNetworkWait(container) {
			return container
		}
	}
	return nil
}

// RemoveNetworkWait removes that container from a Job.
func RemoveNetworkWait(job map[string]any) {
	if NetworkWait(job) == nil {
		return
	}
	spec := Child(job, "spec", "template", "spec")
	all, _ := spec["initContainers"].([]any)
	others := slices.DeleteFunc(all, isNetworkWait)
	spec["initContainers"] = others
	if len(others) == 0 {
		delete(spec, "initContainers")
	}
}

func isNetworkWait(container any) bool {
	args, _ := Map(container)["args"].([]any)
	return Map(container)["name"] == WaitContainer && len(args) > 0 && args[0] == WaitCommand
}
