package pruned

import (
	"context"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/kube/removal"
	"zaentrum.io/zae/internal/service/serviceplan"
)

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
	u, err := s.Unstructured()
	if err != nil {
		return err
	}
	confirmed := removal.Removal{
		Client:   w,
		Owner:    owner,
		Resource: u,
		Data:     serviceplan.RemovalChoice(s),
	}
	return confirmed.Delete(ctx)
}
