package install

import (
	"context"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/carryover"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/service/pruned"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// findKeptKeys reports the generated values and the records that outlive r.addons, because a datastore does.
func (r *removal) findKeptKeys(ctx context.Context) error {
	for _, o := range r.addons {
		addon, _ := decodeAddon(o) // findAddonData has reported any error
		keys := v1alpha1.GeneratedSecretName(addon.Name)
		if keepsSecret(addon, keys) {
			continue
		}

		var remaining []string
		for _, ref := range carryover.KeyDatastores(addon) {
			stays, err := r.keepsDatastore(ctx, ref)
			if err != nil {
				return err
			}
			if stays {
				remaining = append(remaining, ref.String())
			}
		}
		if len(remaining) == 0 {
			continue
		}

		reason := ", for as long as the data of " + strings.Join(remaining, ", ") + " exists"
		secret := manifest.ID{Kind: "Secret", Namespace: r.Namespace, Name: keys}.String()
		record := manifest.ID{Kind: "ConfigMap", Namespace: r.Namespace, Name: v1alpha1.RecordName(addon.Name)}.String()
		r.keep("the keys of addon "+addon.Name, secret, secret+reason)
		r.keep("other ConfigMaps", record, record+reason)
	}
	return nil
}

// keepsDatastore reports whether the data of a service is known to outlive the uninstall.
func (r *removal) keepsDatastore(ctx context.Context, ref servicesv1.Ref) (bool, error) {
	id := manifest.ID{APIVersion: servicesv1.GroupVersion.String(), Kind: string(ref.Kind), Namespace: r.Namespace, Name: ref.Name}
	live, err := get(ctx, r.Kube, id)
	if apierrors.IsForbidden(err) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if live == nil {
		record, err := pruned.Get(ctx, r.Kube, r.Namespace, ref)
		return record != nil, ignoreForbidden(err)
	}

	service, err := servicesv1.FromUnstructured(live)
	if err != nil {
		return false, err
	}
	isDeleted := slices.ContainsFunc(r.services, func(o manifest.Object) bool { return o.QualifiedID() == id })
	if !isDeleted {
		return !serviceplan.LosesDataOnceUnused(service), nil
	}
	deletesData := func(step serviceplan.Step) bool { return step.DeletesData }
	return !slices.ContainsFunc(serviceplan.Compute(service, nil, nil).Steps, deletesData), nil
}
