package addons

import (
	"cmp"
	"context"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// Create serves POST /api/portal/addon-charts.
func (s *Service) Create(c *httpx.Call, in apitype.CreateRequest) (apitype.WriteAnswer, error) {
	m, err := s.createMutation(c.WriteCtx, in)
	if err != nil {
		return apitype.WriteAnswer{}, err
	}
	return s.write(c.WriteCtx, m)
}

// createMutation validates a create request and resolves its version. It writes nothing.
func (s *Service) createMutation(ctx context.Context, in apitype.CreateRequest) (mutation, error) {
	var zero mutation
	if in.Chart == "" {
		return zero, httpx.Invalid("chart is required").
			WithHint("pass an oci:// reference, the https:// URL of an archive, or a chart name with repo")
	}
	if err := checkAdopt(in.Adopt); err != nil {
		return zero, err
	}

	from := origin{Repo: in.Repo, Chart: in.Chart}
	source, err := s.resolve(ctx, from, in.Version, in.Digest)
	if err != nil {
		return zero, err
	}

	name := in.Name
	if name == "" && in.Repo != "" && !isOCI(in.Repo) {
		name = strings.ToLower(in.Chart)
	}
	if name == "" {
		if name, err = chart.DefaultName(source.Ref); err != nil {
			return zero, err
		}
	}
	if err := chart.CheckName(name); err != nil {
		return zero, err
	}

	if in.Generation != nil && *in.Generation < 0 {
		return zero, httpx.Invalid("generation must not be negative").
			WithHint("send the generation you last read, or 0 for a new addon")
	}

	audit.From(ctx).SetAddon(name)
	tree, err := checkValues(in.Values)
	if err != nil {
		return zero, err
	}

	secrets, err := newSecretChanges(name, in.SecretValues, in.SecretRefs, nil)
	if err != nil {
		return zero, err
	}
	if err := s.checkNameFree(ctx, name); err != nil {
		return zero, err
	}

	return mutation{
		name:       name,
		create:     true,
		secrets:    secrets,
		generation: in.Generation,
		validate: func(addon *v1alpha1.ZaentrumAddon) error {
			if addon.UID == "" { // a new addon with a reserved name could never be registered
				if err := s.Cluster.CheckNotReserved("name", name); err != nil {
					return err
				}
			}
			if err := s.checkRoute(addon, in.Route); err != nil {
				return err
			}
			return rejectPlainSecrets(addon, source.Ref, in.Values)
		},
		change: func(spec *v1alpha1.ZaentrumAddonSpec) {
			spec.Chart = source
			spec.Values = tree
			spec.Route = cmp.Or(in.Route, spec.Route)
			spec.Temporary = spec.Temporary || in.Temporary
			spec.Suspend = true
		},
		annotate: func(r *cluster.Resource) {
			from.record(r, source.Ref)
			if r.Addon.UID == "" {
				r.SetAnnotation(v1alpha1.AnnotationInherit, "true")
			}
			if in.Adopt != "" {
				r.SetAnnotation(v1alpha1.AnnotationAdopt, in.Adopt)
			}
		},
		stamp: func(r *cluster.Resource, generation int64) { recordSkipBackup(ctx, r, generation, in.SkipBackup) },
	}, nil
}

func (s *Service) checkNameFree(ctx context.Context, name string) error {
	owner, err := s.Store.Owner(ctx, name)
	if err != nil {
		return err
	}
	if owner != store.Unowned && owner != store.OwnedByChart {
		return fault.New(fault.NameTaken, "the name %s belongs to %s", name, owner).
			WithHint("remove it first, or choose another name if the addon's manifest allows it")
	}
	return nil
}
