package service

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// Permissions returns what the controller needs to start. The rest depends on the services; see checkAccess.
func (*reconciler) Permissions() (all []operator.Permission) {
	watched := []string{
		"secrets",
		"deployments.apps",
		"statefulsets.apps",
		"daemonsets.apps",
		"networkpolicies.networking.k8s.io",
		"storageclasses.storage.k8s.io",
		"customresourcedefinitions.apiextensions.k8s.io",
		"zaentrumaddons.zaentrum.io",
		"capabilities.services.zaentrum.io",
		"capabilityrequests.services.zaentrum.io",
	}

	for _, kind := range servicesv1.Kinds() {
		watched = append(watched, kind.GVR().GroupResource().String())
	}

	for _, name := range watched {
		resource := schema.ParseGroupResource(name)
		for _, verb := range []string{"list", "watch"} {
			all = append(all, operator.Permission{
				Group:    resource.Group,
				Resource: resource.Resource,
				Verb:     verb,
				Cache:    true,
				Purpose:  "watch services, their consumers and their operators",
				Impact:   "no service is reconciled",
			})
		}
	}

	return all
}

// checkAccess keeps a new datastore from being created in part. Later, a denied request names its own permission.
func (p *pass) checkAccess(ctx context.Context) error {
	owned := serviceplan.Owned(p.Service)
	isNew := func(o servicesv1.ObjectReference) bool { return !slices.ContainsFunc(owned, o.Is) }
	if !slices.ContainsFunc(serviceplan.Desired(p.Service), isNew) {
		return nil
	}

	missing, err := p.installer.MissingAccess(ctx, requiredAccess(p.Service))
	if err != nil || missing == "" {
		return err
	}
	return p.forbidden(missing + " in namespace " + p.Service.Namespace)
}

// forbidden reports missing permissions, and schedules the next check, because roles are not watched.
func (p *pass) forbidden(permissions string) error {
	p.RequeueWithin(operator.RBACRetry)
	return pending.Blocked("Forbidden", "the services controller is missing permission to %s; grant that to its ServiceAccount",
		permissions)
}

// requiredAccess returns what it takes to provision a managed service.
func requiredAccess(s *servicesv1.Service) (all []capability.Access) {
	kinds := []string{serviceplan.KindSecret}
	for _, o := range serviceplan.Desired(s) {
		kinds = append(kinds, o.Kind)
	}
	if m := s.Spec.Managed; m != nil && m.ConsumersOnly {
		kinds = append(kinds, serviceplan.KindNetworkPolicy)
	}
	if m := s.Spec.Managed; m != nil && len(m.ExtensionNames()) > 0 {
		kinds = append(kinds, serviceplan.KindDatabase)
	}
	if serviceplan.WantsBackupPlugin(s) {
		kinds = append(kinds, serviceplan.KindObjectStore, serviceplan.KindScheduledBackup, serviceplan.KindBackup)
	}

	for _, kind := range kinds {
		all = append(all, accessToKind(s.Namespace, kind)...)
	}
	for _, resource := range []string{"pods", "persistentvolumeclaims", "endpointslices.discovery.k8s.io"} {
		all = append(all, capability.Access{Namespace: s.Namespace, Resource: resource, Verbs: []string{"list"}})
	}
	return all
}

func accessToKind(namespace, kind string) []capability.Access {
	switch kind {
	case serviceplan.KindRelease:
		return capability.ReleaseAccess(namespace)
	case serviceplan.KindSecret:
		return capability.ManageAccess(namespace, "secrets")
	default:
		return capability.ManageAccess(namespace, serviceplan.UpstreamResources[kind].GroupResource().String())
	}
}
