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

// OrphanedData is what a pruned top-level instance has left.
type OrphanedData struct {
	Instance string `json:"instance"`
	// Objects are the data, the protections beside it and, unless the instance exists again, its saved keys.
	Objects []string `json:"objects"`
	// DeleteCommands delete the objects. The saved keys come last, because the data may need them.
	DeleteCommands []string `json:"deleteCommands"`
}

// FindOrphanedData returns what the pruned instances of a namespace have left. flags select the cluster of kube.
func FindOrphanedData(ctx context.Context, a *cmdutil.App, kube client.Client, flags cmdutil.KubeFlags, namespace string) ([]OrphanedData, error) {
	c := &cluster{clusterFlags: clusterFlags{flags, namespace}, client: kube}
	existing, err := c.instancesIfServed(ctx, namespace)
	if apierrors.IsForbidden(err) { // the callers do not need this permission
		return nil, nil
	}
	if err != nil {
		return nil, cmdutil.KubeError(err)
	}
	return c.findOrphanedData(ctx, a, namespace, existing)
}

func (c *cluster) instancesIfServed(ctx context.Context, namespace string) (instances []*templatesv1.TemplateInstance, _ error) {
	var list templatesv1.TemplateInstanceList
	err := c.client.List(ctx, &list, client.InNamespace(namespace))
	if meta.IsNoMatchError(err) || apierrors.IsNotFound(err) {
		return nil, nil
	}
	for i := range list.Items {
		instances = append(instances, &list.Items[i])
	}
	return instances, err
}

// findOrphanedData reads the records of the pruned instances in a namespace, or in all namespaces for "". existing are the
// instances there.
func (c *cluster) findOrphanedData(ctx context.Context, a *cmdutil.App, namespace string, existing []*templatesv1.TemplateInstance) (found []OrphanedData, _ error) {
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
		record.SavedKeys = record.SavedKeys && instances[root] == nil // otherwise they are that instance's again
		data, err := c.readOrphanedData(ctx, a, root, record)
		if err != nil {
			return nil, cmdutil.KubeError(err)
		}
		if len(data.Objects) > 0 {
			found = append(found, data)
		}
	}

	slices.SortFunc(found, func(a, b OrphanedData) int { return strings.Compare(a.Instance, b.Instance) })
	return found, nil
}

// readOrphanedData lists what a record refers to. The last command deletes the record too, so that whatever remains
// until then is still listed. The record stays while an instance has data that an offboarding may orphan again.
func (c *cluster) readOrphanedData(ctx context.Context, a *cmdutil.App, root string, record template.KeptRecord) (OrphanedData, error) {
	type deletion struct {
		kinds    []string
		selector string
	}
	candidates := []deletion{{slices.Concat(record.Data, record.Protections), template.KeptSelector(root)}}
	if record.SavedKeys {
		candidates = append(candidates, deletion{[]string{"Secret"}, templatesv1.LabelSavedKey + "=" + template.SavedKeyLabel(root)})
	}

	data := OrphanedData{Instance: root}
	var deletions []deletion
	for _, d := range candidates {
		names, err := c.listKept(ctx, a, root, d.kinds, d.selector)
		if err != nil {
			return OrphanedData{}, err
		}
		if len(names) > 0 {
			data.Objects = append(data.Objects, names...)
			deletions = append(deletions, d)
		}
	}

	if len(deletions) == 0 {
		return data, nil
	}

	takenBack, err := c.listKept(ctx, a, root, record.Data, template.TakenBackSelector(root))
	if err != nil {
		return OrphanedData{}, err
	}
	for i, d := range deletions {
		if i == len(deletions)-1 && len(takenBack) == 0 {
			d.kinds = append(d.kinds, "ControllerRevision.apps")
		}
		data.DeleteCommands = append(data.DeleteCommands, c.commandLine("kubectl", "delete", c.servedResources(d.kinds), "-A", "-l", d.selector))
	}
	return data, nil
}

// listKept returns the sorted names of the objects of some kinds that a root has left. It reads only their metadata.
func (c *cluster) listKept(ctx context.Context, a *cmdutil.App, root string, kinds []string, selector string) (names []string, _ error) {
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
		err = c.client.List(ctx, &list, &client.ListOptions{Raw: &metav1.ListOptions{LabelSelector: selector}})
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

// servedResources returns the kinds that the cluster serves as an argument for kubectl.
func (c *cluster) servedResources(kinds []string) string {
	var resources []string
	for _, kind := range kinds {
		if mapping, err := c.client.RESTMapper().RESTMapping(schema.ParseGroupKind(kind)); err == nil {
			resources = append(resources, mapping.Resource.GroupResource().String())
		}
	}
	return strings.Join(resources, ",")
}

// printOrphanedData names every object, because the suggested command deletes them all.
func printOrphanedData(a *cmdutil.App, found []OrphanedData) {
	for _, data := range found {
		a.Out.Printf("\n%s\n", ui.Style(ui.Strong, "Orphaned data of the deleted instance "+data.Instance+", or of a deleted child"))
		for _, name := range data.Objects {
			a.Out.Printf("  %s\n", name)
		}
		printHints(a.Err, "to use it again, restore that instance; to delete it permanently, run: "+data.DeleteCommands[0])
		for _, command := range data.DeleteCommands[1:] {
			printHints(a.Err, "then delete its saved keys, unless other data still needs them: "+command)
		}
	}
}
