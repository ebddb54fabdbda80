package template

import (
	"slices"
	"strings"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// The controller publishes its template namespaces as labels of its Lease. Leader election never removes a label, so the
// value of each is a digest of the whole list, which identifies those of the current leader.
const (
	labelWatched  = "templates.zaentrum.io/watched"
	prefixWatched = "watched.templates.zaentrum.io/"
)

// LeaseLabels returns the labels for a controller that watches the namespaces.
func LeaseLabels(namespaces []string) map[string]string {
	digest := object.Hash(namespaces)[:16]
	labels := map[string]string{labelWatched: digest}
	for _, namespace := range namespaces {
		labels[prefixWatched+namespace] = digest
	}
	return labels
}

// WatchedNamespaces reads the labels of a Lease. It returns nothing for a controller that predates them.
func WatchedNamespaces(labels map[string]string) (namespaces []string) {
	for key, digest := range labels {
		if namespace, ok := strings.CutPrefix(key, prefixWatched); ok && digest == labels[labelWatched] {
			namespaces = append(namespaces, namespace)
		}
	}
	slices.Sort(namespaces)
	return namespaces
}
