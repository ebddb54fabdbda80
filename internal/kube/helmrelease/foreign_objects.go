package helmrelease

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"helm.sh/helm/v3/pkg/kube"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/cli-runtime/pkg/resource"

	"zaentrum.io/zae/internal/kube/manifest"
)

// guardedClient keeps Helm from deleting CRDs and from changing foreign objects. Helm itself trusts the stored
// manifest, even if the user has since replaced an object with another of the same name.
type guardedClient struct {
	*kube.Client

	release types.NamespacedName
	spared  []manifest.ID
	// deleteErr is the cause of a failed uninstall, which Helm does not return.
	deleteErr error
	hooks     *hookMonitor
}

// Build skips client-side validation, which downloads the cluster's OpenAPI schema.
func (c *guardedClient) Build(manifest io.Reader, _ bool) (kube.ResourceList, error) {
	return c.Client.Build(manifest, false)
}

// Update uses a three-way merge, because Helm's default ignores the live state of a custom resource.
func (c *guardedClient) Update(current, desired kube.ResourceList, force bool) (*kube.Result, error) {
	kept := current.Intersect(desired)
	foreign, err := c.foreign(kept)
	if err != nil {
		return &kube.Result{}, err
	}
	if len(foreign) > 0 {
		return &kube.Result{}, fmt.Errorf("%s no longer belongs to the release", foreign[0].ObjectName())
	}
	pruned, err := c.deletable(current.Difference(desired))
	if err != nil {
		return &kube.Result{}, err
	}
	return c.UpdateThreeWayMerge(append(kept, pruned...), desired, force)
}

func (c *guardedClient) DeleteWithPropagationPolicy(objects kube.ResourceList, policy metav1.DeletionPropagation) (*kube.Result, []error) {
	if objects, c.deleteErr = c.deletable(objects); c.deleteErr != nil {
		return nil, []error{c.deleteErr}
	}
	if len(objects) == 0 {
		return &kube.Result{}, nil
	}
	result, errs := c.Client.DeleteWithPropagationPolicy(objects, policy)
	c.deleteErr = errors.Join(errs...)
	return result, errs
}

// deletable filters out foreign objects and CRDs. keepCRDs is not enough to protect CRDs, because it never ran on a
// release that zae claimed rather than installed.
func (c *guardedClient) deletable(objects kube.ResourceList) (kube.ResourceList, error) {
	objects = objects.Filter(func(o *resource.Info) bool { return o.Mapping.GroupVersionKind.Kind != crdKind })
	foreign, err := c.foreign(objects)
	return objects.Difference(foreign), err
}

// foreign returns the objects that exist but do not belong to the release.
func (c *guardedClient) foreign(objects kube.ResourceList) (kube.ResourceList, error) {
	var foreign kube.ResourceList
	for _, o := range objects {
		live, err := resource.NewHelper(o.Client, o.Mapping).Get(o.Namespace, o.Name)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		id := manifest.ID{Namespace: o.Namespace, Name: o.Name}
		id.APIVersion, id.Kind = o.Mapping.GroupVersionKind.ToAPIVersionAndKind()
		if metadata, ok := live.(metav1.Object); !ok || ReleaseOf(metadata) != c.release || slices.Contains(c.spared, id) {
			foreign.Append(o)
		}
	}
	return foreign, nil
}
