package extension

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/helmrelease"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/template"
)

// tenantData returns the data that the teardown of the release's instances deletes.
func (r *release) tenantData(ctx context.Context) (data manifest.Set, _ error) {
	items, err := listInstances(ctx, r.Cluster, r.Key)
	if err != nil {
		return nil, err
	}
	instances := make([]*templates.TemplateInstance, len(items))
	for i := range items {
		instances[i] = &items[i]
	}
	family := template.NewFamily(instances, func(i *templates.TemplateInstance) (manifest.Set, error) { return r.listData(ctx, i) })
	for _, instance := range instances {
		if helmrelease.ReleaseOf(instance) != r.Key {
			continue
		}
		deleted, err := family.TeardownData(instance)
		if err != nil {
			return nil, err
		}
		data = append(data, deleted...)
	}
	return data, nil
}

func (r *release) listData(ctx context.Context, instance *templates.TemplateInstance) (data manifest.Set, _ error) {
	seen := map[manifest.ID]bool{}
	for _, kind := range template.RenderedKinds(instance) {
		id := manifest.ID{APIVersion: kind.APIVersion, Kind: kind.Kind}
		if !id.IsData() || seen[id] {
			continue
		}
		seen[id] = true
		var list unstructured.UnstructuredList
		list.SetGroupVersionKind(id.GVK())
		if err := r.Kube.List(ctx, &list, client.MatchingLabels{templates.LabelOwner: string(instance.UID)}); err != nil && !meta.IsNoMatchError(err) {
			return nil, err
		}
		for _, u := range list.Items {
			data = append(data, manifest.Object{Tree: u.Object})
		}
	}
	return data, nil
}
