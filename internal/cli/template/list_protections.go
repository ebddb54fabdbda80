package template

import (
	"context"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
)

// orphanedProtections are the NetworkPolicies, LimitRanges and quotas that instances have left in a namespace.
type orphanedProtections struct {
	Namespace string `json:"namespace"`
	// Objects are Kind/name.
	Objects       []string `json:"objects"`
	DeleteCommand string   `json:"deleteCommand"`
}

var protectionKinds = []schema.GroupVersionKind{
	corev1.SchemeGroupVersion.WithKind("LimitRange"),
	networkingv1.SchemeGroupVersion.WithKind("NetworkPolicy"),
	corev1.SchemeGroupVersion.WithKind("ResourceQuota"),
}

// findOrphanedProtections returns those whose top-level instance is or was in a namespace, or in any namespace for "". It omits
// those of a prune, which are listed with its data.
func (c *cluster) findOrphanedProtections(ctx context.Context, namespace string) (found []orphanedProtections, _ error) {
	unowned := &client.ListOptions{Raw: &metav1.ListOptions{LabelSelector: "!" + templatesv1.LabelOwner + ",!" + templatesv1.LabelKept}}
	byNamespace := map[string][]string{}
	for _, kind := range protectionKinds {
		var list metav1.PartialObjectMetadataList
		list.SetGroupVersionKind(kind)
		err := c.client.List(ctx, &list, unowned)
		if apierrors.IsForbidden(err) { // listing the instances does not need this permission
			continue
		}
		if err != nil {
			return nil, cmdutil.KubeError(err)
		}

		for _, o := range list.Items {
			rootNamespace, _, isOrphan := strings.Cut(o.Annotations[templatesv1.AnnotationFamily], "/")
			if isOrphan && (namespace == "" || namespace == rootNamespace) {
				byNamespace[o.Namespace] = append(byNamespace[o.Namespace], kind.Kind+"/"+o.Name)
			}
		}
	}

	for _, name := range slices.Sorted(maps.Keys(byNamespace)) {
		objects := byNamespace[name]
		command := c.commandLine("kubectl", slices.Concat([]string{"delete", "-n", name}, objects)...)
		found = append(found, orphanedProtections{Namespace: name, Objects: objects, DeleteCommand: command})
	}
	return found, nil
}

func printOrphanedProtections(a *cmdutil.App, found []orphanedProtections) {
	for _, p := range found {
		a.Out.Printf("\n%s\n", ui.Style(ui.Strong, "Orphaned policies and quotas in namespace "+p.Namespace))
		for _, name := range p.Objects {
			a.Out.Printf("  %s\n", name)
		}
		printHints(a.Err, "they are deleted with the namespace; if its pods no longer need them, run: "+p.DeleteCommand)
	}
}
