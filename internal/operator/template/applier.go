package template

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// applier holds the options of the apply package that are the same throughout a pass.
type applier struct {
	live         client.Reader
	client       client.Client
	history      *apply.History // outlives the pass
	owner        apply.Owner
	ownership    takeover
	isolate      bool
	showMessages bool
}

// applyOptions are those that depend on the results of earlier stages.
type applyOptions struct {
	cache                  snapshot
	preserve               func(want, live map[string]any)
	replaceable            func(want, live manifest.Object) bool
	skipSingleCreateDryRun bool
}

func (a applier) cluster(options applyOptions) *apply.Cluster {
	return &apply.Cluster{
		Live:                   a.live,
		Client:                 a.client,
		FieldManager:           Name,
		OwnerLabel:             templatesv1.LabelOwner,
		History:                a.history,
		Ownership:              a.ownership,
		Isolate:                a.isolate,
		ShowMessages:           a.showMessages,
		Cache:                  options.cache,
		Kinds:                  slices.Collect(maps.Keys(options.cache)),
		Preserve:               options.preserve,
		Replaceable:            options.replaceable,
		SkipSingleCreateDryRun: options.skipSingleCreateDryRun,
	}
}

func (a applier) controls(id manifest.ID, live metav1.Object) bool {
	return a.ownership.Controls(a.owner, id, live)
}

// observe finds the instance's objects in cache. It reads those of ids that are not cached from the API server.
func (a applier) observe(ctx context.Context, cache snapshot, ids []manifest.ID) (*apply.Observation, error) {
	return a.cluster(applyOptions{cache: cache}).Observe(ctx, a.owner, ids)
}

// obsolete returns the owned objects that are no longer rendered, sorted by stage.
func (a applier) obsolete(desired *render, observed observation) manifest.Set {
	objects := a.cluster(applyOptions{cache: observed.cache}).Obsolete(a.owner, desired.ids, observed.Observation)
	slices.SortFunc(objects, func(a, b manifest.Object) int {
		x := a.QualifiedID()
		y := b.QualifiedID()
		return cmp.Or(cmp.Compare(template.Stage(x), template.Stage(y)), manifest.CompareIDs(x, y))
	})
	return objects
}

func (a applier) patch(ctx context.Context, live, target manifest.Object, options ...client.PatchOption) (manifest.Object, *apply.Refusal, error) {
	return a.cluster(applyOptions{}).Patch(ctx, live, target, options...)
}

func (a applier) deleteOrOrphan(ctx context.Context, observed observation, live manifest.Object, release func(metav1.Object) (bool, error)) (bool, error) {
	return a.cluster(applyOptions{cache: observed.cache}).DeleteOrOrphan(ctx, a.owner, live, release)
}

// snapshot is the applier's cache: the objects of one instance, by kind.
type snapshot map[schema.GroupVersionKind][]unstructured.Unstructured

func (s snapshot) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	kind := list.GetObjectKind().GroupVersionKind()
	kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	list.(*unstructured.UnstructuredList).Items = s[kind]
	return nil
}
