package template

import (
	"slices"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// reportUnknownOwners names the missing permission in the status of an instance that has custom resources. It does so before
// any of them is obsolete, because afterwards its data is gone.
func (p *pass) reportUnknownOwners() {
	hasCustomResources := slices.ContainsFunc(p.status.Kinds, func(k templatesv1.RenderedKind) bool {
		return !k.Partial && template.MayOwnVolume(manifest.ID{APIVersion: k.APIVersion, Kind: k.Kind})
	})
	if !hasCustomResources || !p.shard.RBAC.Denies("persistentvolumeclaims") {
		return
	}
	p.status.extendMessage("; a custom resource that owns a PVC is not protected as data: ServiceAccount " + Name +
		" needs permission to list persistentvolumeclaims")
	p.schedule().requeue(p.MaxRetryDelay) // no event reports that it is granted
}
