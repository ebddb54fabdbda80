package addons

import (
	"context"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

// Patch serves PATCH /api/portal/addon-charts/{name}.
func (s *Service) Patch(c *httpx.Call, in apitype.PatchRequest) (apitype.WriteAnswer, error) {
	var zero apitype.WriteAnswer
	if !setsAnything(in) {
		return zero, httpx.Invalid("the patch is empty").
			WithHint("set chart, repo, version, digest, values, valuesFrom, secretValues, secretRefs, clearSecrets, route, clearRoute, adopt or suspend")
	}
	m, err := s.patchMutation(c.WriteCtx, c.Name, in)
	if err != nil {
		return zero, err
	}
	return s.write(c.WriteCtx, m)
}

func setsAnything(in apitype.PatchRequest) bool {
	setsChart := in.Chart != nil || in.Repo != "" || in.Version != nil || in.Digest != nil
	setsValues := in.Values != nil || in.ValuesFrom != nil || in.ValuesRevision != 0
	setsSecrets := len(in.SecretValues)+len(in.SecretRefs)+len(in.ClearSecrets) > 0
	setsRoute := in.Route != nil || in.ClearRoute
	return setsChart || setsValues || setsSecrets || setsRoute || in.Suspend != nil || in.Adopt != nil
}

// patchMutation validates a patch. Its version is resolved once the addon has been read.
func (s *Service) patchMutation(ctx context.Context, name string, in apitype.PatchRequest) (mutation, error) {
	var zero mutation
	adopt := ptr.Deref(in.Adopt, "")
	if err := checkPrecondition(in.Generation); err != nil {
		return zero, err
	}
	if err := checkAdopt(adopt); err != nil {
		return zero, err
	}
	if in.Route != nil && in.ClearRoute {
		return zero, httpx.Invalid("route and clearRoute are mutually exclusive")
	}

	secrets, err := newSecretChanges(name, in.SecretValues, in.SecretRefs, in.ClearSecrets)
	if err != nil {
		return zero, err
	}

	tree, err := checkValues(ptr.Deref(in.Values, nil))
	if err != nil {
		return zero, err
	}

	var source v1alpha1.ChartSource
	var staySuspended bool
	var from origin
	route := in.Route
	return mutation{
		name:       name,
		generation: in.Generation,
		secrets:    secrets,
		rollbackTo: in.RollbackTo,
		validate: func(addon *v1alpha1.ZaentrumAddon) (err error) {
			if err := checkRestore(addon, in); err != nil {
				return err
			}
			if err := checkRollback(addon, in); err != nil {
				return err
			}
			if err := s.checkRoute(addon, in.Route); err != nil {
				return err
			}
			if in.ClearRoute {
				route = in.Route.Override(addon.DeployedRoute())
			}

			staySuspended = in.KeepSuspended && keepSuspended(addon)
			if in.ValuesRevision != 0 {
				if tree, err = s.revisionValues(ctx, addon, in.ValuesRevision); err != nil {
					return err
				}
			}

			var exact apitype.PatchRequest
			if exact, from, err = s.resolvePatch(ctx, addon, in); err != nil {
				return err
			}
			if source, err = patchedSource(addon.Spec.Chart, exact); err != nil {
				return err
			}
			if in.Values == nil {
				return nil
			}

			return rejectPlainSecrets(addon, source.Ref, *in.Values)
		},
		change: func(spec *v1alpha1.ZaentrumAddonSpec) {
			needsReview := source != spec.Chart || adopt != ""
			spec.Suspend = staySuspended || ptr.Deref(in.Suspend, spec.Suspend || needsReview)
			spec.Chart = source
			if in.Values != nil || in.ValuesRevision != 0 {
				spec.Values = tree
			}
			if in.Route != nil || in.ClearRoute {
				spec.Route = route
			}
			if in.ValuesFrom != nil {
				spec.ValuesFrom = *in.ValuesFrom
			}
		},
		annotate: func(r *cluster.Resource) {
			from.record(r, source.Ref)
			if in.Adopt != nil {
				r.SetAnnotation(v1alpha1.AnnotationAdopt, adopt)
			}
		},
		stamp: func(r *cluster.Resource, generation int64) { recordSkipBackup(ctx, r, generation, in.SkipBackup) },
	}, nil
}

// checkRestore validates the fields that restore a revision. The CRD validates the rest of each valuesFrom entry.
func checkRestore(a *v1alpha1.ZaentrumAddon, in apitype.PatchRequest) error {
	if in.ValuesRevision < 0 || (in.ValuesRevision > 0 && in.Values != nil) {
		return httpx.Invalid("valuesRevision must be at least 1 and cannot be combined with values")
	}
	for i, entry := range ptr.Deref(in.ValuesFrom, nil) {
		if entry.Kind != v1alpha1.ValuesFromSecret && entry.Kind != v1alpha1.ValuesFromConfigMap {
			return httpx.Invalid("valuesFrom[%d]: kind must be Secret or ConfigMap", i)
		}
		if prefix := v1alpha1.ValuesObjectPrefix(a.Name); !strings.HasPrefix(entry.Name, prefix) && !slices.Contains(a.Spec.ValuesFrom, entry) {
			return httpx.Invalid("valuesFrom[%d]: the object does not belong to the addon", i).
				WithHint("its name must start with %s", prefix)
		}
	}
	return nil
}

// revisionValues returns the plain values of a revision.
func (s *Service) revisionValues(ctx context.Context, a *v1alpha1.ZaentrumAddon, number int64) (*runtime.RawExtension, error) {
	revision, err := RollbackTarget(a, number)
	if err != nil {
		return nil, err
	}
	if err := s.LoadValues(ctx, a, &revision); err != nil {
		return nil, err
	}
	if revision.ValuesLeftOut {
		return nil, httpx.Invalid("the values of revision %d of addon %s were not recorded", number, a.Name)
	}
	return revision.Values, nil
}

// patchedSource returns the chart source after a patch. A new chart or version clears the digest unless the patch sets
// one.
func patchedSource(old v1alpha1.ChartSource, in apitype.PatchRequest) (v1alpha1.ChartSource, error) {
	if in.Chart == nil && in.Version == nil && in.Digest == nil {
		return old, nil // an unchanged source is not validated again
	}

	ref := old.Ref
	version := old.Version
	if in.Chart != nil {
		ref = *in.Chart
		parsed, err := chart.ParseReference(ref)
		if err != nil {
			return old, err
		}
		if !inheritsVersion(parsed, old.Ref) {
			version = ""
		}
	}

	version = ptr.Deref(in.Version, version)
	updated, err := chart.Source(ref, version, "")
	if err != nil {
		return old, err
	}
	if isEquivalent(old, updated) { // keep the existing spelling
		updated.Ref = old.Ref
		updated.Version = old.Version
	}

	digest := old.Digest
	if updated.Ref != old.Ref || updated.Version != old.Version {
		digest = ""
	}

	if in.Digest != nil {
		if _, err := chart.Source(ref, version, *in.Digest); err != nil {
			return old, err
		}
		digest = *in.Digest
	}

	updated.Digest = digest
	return updated, nil
}

// inheritsVersion reports whether the version of the old reference applies to the new one. It does not apply to a tagged
// reference or a different archive.
func inheritsVersion(next chart.Reference, oldRef string) bool {
	old, err := chart.ParseReference(oldRef)
	if err != nil {
		return false
	}
	if next.Tag != "" || next.Scheme != old.Scheme {
		return false
	}
	return next.Scheme != chart.SchemeHTTPS || next.String() == old.String()
}

// isEquivalent reports whether a stored source, without its digest, is another spelling of a normalized one.
func isEquivalent(stored, normalized v1alpha1.ChartSource) bool {
	source, err := chart.Source(stored.Ref, stored.Version, "")
	if err != nil {
		return false
	}
	return source == normalized
}
