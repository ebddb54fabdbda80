package capability

import (
	"context"
	"fmt"
	"path"
	"strings"
	"time"

	"k8s.io/apiextensions-apiserver/pkg/apihelpers"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/kube/informer"
)

// cleanupTimeout limits the wait for the finalizer of a dependent, so that a broken operator can still be uninstalled.
const cleanupTimeout = time.Minute

// customResources summarizes the objects that would be left without a controller by an uninstall.
type customResources struct {
	count      int
	first      string
	finalizing bool // an object that zae created is still being deleted
	// dependentDeleted is the latest deletion of a dependent that still has a finalizer, such as an ACME Challenge.
	dependentDeleted time.Time
}

// cleaningUp reports whether the operator may still remove a finalizer, which would block the deletion of a namespace.
func (r customResources) cleaningUp() bool {
	return time.Since(r.dependentDeleted) < cleanupTimeout
}

func (r customResources) String() string {
	if r.count > 1 {
		return fmt.Sprintf("%s and %d more", r.first, r.count-1)
	}
	return r.first
}

func (m *Manager) findCustomResources(ctx context.Context, d *Descriptor, crds []string) (customResources, error) {
	var found customResources
	for _, name := range crds {
		crd := &apiextensionsv1.CustomResourceDefinition{}
		if err := m.kube.Get(ctx, client.ObjectKey{Name: name}, crd); client.IgnoreNotFound(err) != nil {
			return found, err
		}
		resource := servedResource(crd)
		if resource.Version == "" || !apihelpers.IsCRDConditionTrue(crd, apiextensionsv1.Established) {
			continue
		}
		err := eachItem(ctx, informer.Select(m.metadata.Resource(resource), "", "").ListWithContext, func(o metav1.Object) {
			if helmrelease.ReleaseOf(o) == d.Release {
				return
			}

			// A dependent such as a CertificateRequest is either counted through its owner or about to be garbage
			// collected.
			owner := metav1.GetControllerOfNoCopy(o)
			if owner != nil && strings.HasPrefix(owner.APIVersion, resource.Group+"/") {
				if deleted := o.GetDeletionTimestamp(); deleted != nil && deleted.After(found.dependentDeleted) {
					found.dependentDeleted = deleted.Time
				}
				return
			}

			if found.count++; found.count == 1 {
				found.first = crd.Spec.Names.Kind + " " + path.Join(o.GetNamespace(), o.GetName())
			}
			found.finalizing = found.finalizing || (m.opts.Marks.Owns(o) && o.GetDeletionTimestamp() != nil)
		})
		if err != nil {
			return found, fmt.Errorf("list %s: %w", name, err)
		}
	}
	return found, nil
}

// servedResource prefers the storage version, which can be listed without a conversion webhook.
func servedResource(crd *apiextensionsv1.CustomResourceDefinition) schema.GroupVersionResource {
	resource := schema.GroupVersionResource{Group: crd.Spec.Group, Resource: crd.Spec.Names.Plural}
	for _, v := range crd.Spec.Versions {
		if v.Served && (v.Storage || resource.Version == "") {
			resource.Version = v.Name
		}
	}
	return resource
}
