package template

import (
	"context"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// orphanedData is the data that a pruned top-level instance has left.
type orphanedData struct {
	Instance string   `json:"instance"`
	Objects  []string `json:"objects"`
	// DeleteCommands delete the objects, the protections beside them and, unless the instance exists again, its saved keys.
	DeleteCommands []string `json:"deleteCommands"`
}

// findOrphanedData reads the records of the pruned instances in a namespace, or in all namespaces for "". existing are the
// instances there.
func (c *cluster) findOrphanedData(ctx context.Context, a *cmdutil.App, namespace string, existing []*templatesv1.TemplateInstance) (found []orphanedData, _ error) {
	var records appsv1.ControllerRevisionList
	err := c.client.List(ctx, &records, client.InNamespace(namespace), client.HasLabels{templatesv1.LabelKept})
	if apierrors.IsForbidden(err) { // listing the instances does not need this permission
		return nil, nil
	}
	if err != nil {
		return nil, cmdutil.KubeError(err)
	}

	instances := byKey(existing)
	for _, stored := range records.Items {
		record := template.DecodeKeptRecord(&stored)
		root := client.ObjectKey{Namespace: stored.Namespace, Name: record.Instance}.String()
		objects, err := c.listKept(ctx, a, root, record.Data)
		if err != nil {
			return nil, cmdutil.KubeError(err)
		}
		if len(objects) == 0 {
			continue
		}

		commands := []string{c.commandLine("kubectl", "delete", c.keptResources(record), "-A", "-l", template.KeptSelector(root))}
		if instances[root] == nil && record.SavedKeys {
			savedKeys := templatesv1.LabelSavedKey + "=" + template.SavedKeyLabel(root)
			commands = append(commands, c.commandLine("kubectl", "delete", "secrets", "-A", "-l", savedKeys))
		}
		found = append(found, orphanedData{Instance: root, Objects: objects, DeleteCommands: commands})
	}

	slices.SortFunc(found, func(a, b orphanedData) int { return strings.Compare(a.Instance, b.Instance) })
	return found, nil
}

// listKept returns the sorted names of the objects of some kinds that a root has left. It reads only their metadata.
func (c *cluster) listKept(ctx context.Context, a *cmdutil.App, root string, kinds []string) (names []string, _ error) {
	for _, kind := range kinds {
		mapping, err := c.client.RESTMapper().RESTMapping(schema.ParseGroupKind(kind))
		if meta.IsNoMatchError(err) {
			continue
		}
		if err != nil {
			return nil, err
		}

		var list metav1.PartialObjectMetadataList
		list.SetGroupVersionKind(mapping.GroupVersionKind)
		err = c.client.List(ctx, &list, &client.ListOptions{Raw: &metav1.ListOptions{LabelSelector: template.KeptSelector(root)}})
		if apierrors.IsForbidden(err) {
			a.Err.Warnf("no permission to list the %s that %s may have left", mapping.Resource.GroupResource(), root)
			continue
		}
		if err != nil {
			return nil, err
		}

		for _, o := range list.Items {
			if o.DeletionTimestamp == nil {
				names = append(names, manifest.ID{Kind: mapping.GroupVersionKind.Kind, Namespace: o.Namespace, Name: o.Name}.String())
			}
		}
	}

	slices.Sort(names)
	return names, nil
}

// keptResources returns the served kinds of a record as an argument for kubectl. The record itself comes last.
func (c *cluster) keptResources(record template.KeptRecord) string {
	var resources []string
	for _, kind := range slices.Concat(record.Data, record.Protections) {
		if mapping, err := c.client.RESTMapper().RESTMapping(schema.ParseGroupKind(kind)); err == nil {
			resources = append(resources, mapping.Resource.GroupResource().String())
		}
	}
	return strings.Join(append(resources, "controllerrevisions.apps"), ",")
}

// printOrphanedData names every object, because the suggested command deletes them all.
func printOrphanedData(a *cmdutil.App, found []orphanedData) {
	for _, data := range found {
		a.Out.Printf("\n%s\n", ui.Style(ui.Strong, "Orphaned data of the deleted instance "+data.Instance))
		for _, name := range data.Objects {
			a.Out.Printf("  %s\n", name)
		}
		printHints(a.Err, "to use it again, restore the instance; to delete it permanently, run: "+data.DeleteCommands[0])
		for _, command := range data.DeleteCommands[1:] {
			printHints(a.Err, "then delete its saved keys: "+command)
		}
	}
}
