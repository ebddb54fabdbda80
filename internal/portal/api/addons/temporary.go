package addons

import (
	"context"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/services"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

// checkTemporary refuses a write that would put existing data into a temporary addon. r.Object has the new annotations. Only
// the operator can check for kept data.
func checkTemporary(r *cluster.Resource, spec v1alpha1.ZaentrumAddonSpec) error {
	stored := &r.Addon
	exists := stored.UID != ""
	adopt := r.Object.GetAnnotations()[v1alpha1.AnnotationAdopt]
	adopts := adopt != "" && adopt != stored.Annotations[v1alpha1.AnnotationAdopt]

	switch {
	case exists && spec.Temporary && !stored.Spec.Temporary:
		return httpx.Invalid("addon %s already exists, and only a new addon can be temporary", stored.Name).
			WithHint("choose another name, or omit --temporary to change this addon")
	case stored.Spec.Temporary && !spec.Temporary:
		return httpx.Invalid("addon %s is temporary, which cannot be changed", stored.Name).WithHint("set spec.temporary to true")
	case spec.Temporary && adopts:
		return httpx.Invalid("a temporary addon cannot adopt existing objects")
	}
	return nil
}

// deleteOwnServices deletes the services that were created for a temporary addon. The services controller would too, but only
// if it has seen the addon, which an interrupted command never creates.
func (s *Service) deleteOwnServices(ctx context.Context, addon string) ([]string, error) {
	handlers := &services.Handlers{Cluster: s.Cluster}
	deleted, err := handlers.DeleteWith(ctx, addon)
	if fault.CodeOf(err) == fault.Unavailable { // the API has no access to services
		return nil, nil
	}
	return deleted, err
}

// addOwnServices moves the services that are deleted with a temporary addon to the deleted ones of its removal.
func (s *Service) addOwnServices(ctx context.Context, removal *apitype.Removal) error {
	handlers := &services.Handlers{Cluster: s.Cluster}
	own, err := handlers.DeletedWith(ctx, removal.Name)
	if fault.CodeOf(err) == fault.Unavailable {
		return nil
	}
	if err != nil {
		return err
	}

	for _, service := range own {
		removal.DeletedServices = append(removal.DeletedServices, service.Ref().String())
	}
	slices.Sort(removal.DeletedServices)
	removal.DeletedServices = slices.Compact(removal.DeletedServices)
	removal.Services = slices.DeleteFunc(removal.Services, func(kept apitype.KeptService) bool {
		return slices.Contains(removal.DeletedServices, kept.Service)
	})
	return nil
}
