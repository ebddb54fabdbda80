package addons

import (
	"cmp"
	"context"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/portal/httpx"
)

// Propose validates a change like the real write, and returns the resulting addon without storing it. It also returns
// the request's secret inputs. The addon's spec expects them in a preview Secret whose name ends in suffix.
func (s *Service) Propose(ctx context.Context, in apitype.PreviewRequest, suffix string) (*v1alpha1.ZaentrumAddon, map[string]string, error) {
	m, err := s.proposedMutation(ctx, in)
	if err != nil {
		return nil, nil, err
	}
	r, _, err := s.prepare(ctx, m, "", v1alpha1.PreviewSecretPrefix(m.name)+suffix)
	if err != nil {
		return nil, nil, err
	}
	for key, value := range in.Annotations {
		r.SetAnnotation(key, value)
	}
	if err := r.Decode(); err != nil {
		return nil, nil, err
	}
	return &r.Addon, m.secrets.set, nil
}

func (s *Service) proposedMutation(ctx context.Context, in apitype.PreviewRequest) (mutation, error) {
	changes := 0
	for _, set := range []bool{in.Create != nil, in.Patch != nil, in.Spec != nil} {
		if set {
			changes++
		}
	}

	if changes != 1 {
		return mutation{}, httpx.Invalid("set exactly one of create, patch and spec")
	}
	if in.Inherit != nil && in.Spec != nil {
		return mutation{}, httpx.Invalid("inherit requires create or patch")
	}

	if in.Create != nil {
		in.Create.Name = cmp.Or(in.Create.Name, in.Name)
		if in.Name != "" && in.Name != in.Create.Name {
			return mutation{}, httpx.Invalid("name and create.name differ")
		}
		return s.createMutation(ctx, *in.Create)
	}

	if in.Name == "" {
		return mutation{}, httpx.Invalid("name is required with patch and spec")
	}
	if err := chart.CheckName(in.Name); err != nil {
		return mutation{}, err
	}
	if in.Patch != nil {
		return s.patchMutation(ctx, in.Name, *in.Patch)
	}

	return s.specMutation(in.Name, *in.Spec)
}

// specMutation replaces the whole spec. As with kubectl apply, the version is used as written, without a registry
// lookup.
func (s *Service) specMutation(name string, in apitype.ResourceSpec) (mutation, error) {
	if _, err := chart.Source(in.Chart.Ref, in.Chart.Version, in.Chart.Digest); err != nil {
		return mutation{}, err
	}
	tree, err := checkValues(in.Values)
	if err != nil {
		return mutation{}, err
	}
	return mutation{
		name:   name,
		create: true,
		validate: func(addon *v1alpha1.ZaentrumAddon) error {
			if err := s.checkRoute(addon, in.Route); err != nil {
				return err
			}
			return rejectPlainSecrets(addon, in.Chart.Ref, in.Values)
		},
		change: func(spec *v1alpha1.ZaentrumAddonSpec) {
			*spec = v1alpha1.ZaentrumAddonSpec{
				Chart:                v1alpha1.ChartSource(in.Chart),
				Values:               tree,
				ValuesFrom:           in.ValuesFrom,
				Route:                in.Route,
				Suspend:              in.Suspend,
				RevisionHistoryLimit: in.RevisionHistoryLimit,
				Temporary:            in.Temporary,
			}
		},
	}, nil
}
