package pruned

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const undoTimeout = 10 * time.Second

// DeleteCommands returns the shell commands that permanently delete everything that the service has left.
func (r Record) DeleteCommands() []string {
	var releases, objects, volumes []string
	for _, o := range slices.Backward(serviceplan.Owned(r.Earlier())) {
		switch o.Kind {
		case serviceplan.KindRelease:
			releases = append(releases, "helm uninstall -n "+r.Namespace+" "+o.Name)
		case serviceplan.KindSecret:
			objects = append(objects, "secret/"+o.Name)
		default:
			objects = append(objects, serviceplan.UpstreamResources[o.Kind].GroupResource().String()+"/"+o.Name)
		}
		if o.Kind == serviceplan.KindClickHouse {
			objects = append(objects, "secret/"+serviceplan.KeeperIdentity(o.Name))
			volumes = append(volumes, serviceplan.DeleteClickHouseVolumes(r.Namespace, o.Name))
		}
	}
	for _, name := range r.Volumes {
		objects = append(objects, "pvc/"+name)
	}

	objects = append(objects, "secret/"+r.Ref().ConnectionSecretName())
	for _, consumer := range r.Status.UsedBy {
		if addon, isAddon := strings.CutPrefix(consumer, serviceplan.AddonPrefix); isAddon {
			objects = append(objects, "secret/"+r.Ref().BindingSecretName(addon))
		}
	}
	objects = append(objects, "configmap/"+Name(r.Ref()))

	command := "kubectl delete -n " + r.Namespace + " --ignore-not-found " + strings.Join(objects, " ")
	return slices.Concat(releases, []string{command}, volumes)
}

// DeleteConfirmed deletes a service on the user's request, so that the controller does not take the deletion for a prune.
// If s has a resourceVersion, it deletes only that version.
func DeleteConfirmed(ctx context.Context, w client.Writer, s *servicesv1.Service, owner client.FieldOwner) error {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(s.Kind.GVK())
	u.SetNamespace(s.Namespace)
	u.SetName(s.Name)
	u.SetUID(s.UID)
	u.SetResourceVersion(s.ResourceVersion)
	remove := func() error {
		unchanged := client.Preconditions{UID: &s.UID}
		if s.ResourceVersion != "" {
			unchanged.ResourceVersion = new(u.GetResourceVersion())
		}
		return w.Delete(ctx, u, unchanged)
	}
	if !serviceplan.LooksPrunedOnDeletion(s) {
		return remove()
	}

	u.SetAnnotations(map[string]string{v1alpha1.AnnotationKeepData: "false"})
	err := w.Patch(ctx, u, client.Merge, owner)
	if apierrors.IsConflict(err) || apierrors.IsForbidden(err) { // nothing was written
		return err
	}
	if err == nil {
		err = remove()
	}
	if err == nil {
		return nil
	}

	// A later prune must not delete the data. If the deletion succeeded unnoticed, keeping it is the safe result too.
	if undoErr := withdrawConfirmation(ctx, w, u, owner); undoErr != nil {
		return fmt.Errorf("%w; remove the annotation %s from service %s, or a prune deletes its data", err, v1alpha1.AnnotationKeepData, s.Ref())
	}
	return err
}

// withdrawConfirmation removes the annotation if it is "false", also after ctx was canceled.
func withdrawConfirmation(ctx context.Context, w client.Writer, u *unstructured.Unstructured, owner client.FieldOwner) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), undoTimeout)
	defer cancel()
	path := "/metadata/annotations/" + strings.ReplaceAll(v1alpha1.AnnotationKeepData, "/", "~1")
	patch := fmt.Appendf(nil, `[{"op": "test", "path": "/metadata/uid", "value": %q},
		{"op": "test", "path": %[2]q, "value": "false"}, {"op": "remove", "path": %[2]q}]`, u.GetUID(), path)
	err := w.Patch(ctx, u, client.RawPatch(types.JSONPatchType, patch), owner)
	if apierrors.IsInvalid(err) { // a test failed
		return nil
	}
	return client.IgnoreNotFound(err)
}
