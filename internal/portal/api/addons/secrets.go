package addons

import (
	"maps"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/httpx"
)

// ValuesSecrets serves GET /api/portal/addon-charts/{name}/values-secrets. Permission to list Secrets would expose
// their data, so it uses the addon's status and spec instead (docs/development/design-decisions.md).
func (s *Service) ValuesSecrets(c *httpx.Call, _ httpx.Empty) (apitype.ValuesSecrets, error) {
	out := apitype.ValuesSecrets{Name: c.Name, Secrets: []apitype.ValuesSecret{}}
	r, err := s.Cluster.Get(c.Ctx, c.Name)
	if err != nil {
		return out, err
	}

	byName := map[string]apitype.ValuesSecret{}
	for _, known := range r.Addon.Status.ValuesSecrets {
		byName[known.Name] = apitype.ValuesSecret{
			Name:       known.Name,
			Keys:       append([]string{}, known.Keys...),
			CreatedAt:  &known.CreatedAt,
			Kept:       known.Kept,
			Generated:  known.Generated,
			Referenced: []string{},
			Seen:       true,
		}
	}

	for _, source := range r.Addon.Spec.ValuesFrom {
		if source.Kind != v1alpha1.ValuesFromSecret {
			continue
		}

		item, known := byName[source.Name]
		if !known {
			item = apitype.ValuesSecret{Name: source.Name, Keys: []string{}, Referenced: []string{}}
		}
		if !item.Seen && !slices.Contains(item.Keys, source.Key()) {
			item.Keys = append(item.Keys, source.Key())
			slices.Sort(item.Keys)
		}
		if source.TargetPath != "" && !slices.Contains(item.Referenced, source.TargetPath) {
			item.Referenced = append(item.Referenced, source.TargetPath)
			slices.Sort(item.Referenced)
		}

		byName[source.Name] = item
	}

	for _, name := range slices.Sorted(maps.Keys(byName)) {
		out.Secrets = append(out.Secrets, byName[name])
	}
	return out, nil
}
