package addons

import (
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/store"
)

// Removal serves GET /api/portal/addon-charts/{name}/removal. The API cannot read the objects, so it uses the status.
func (s *Service) Removal(c *httpx.Call, _ httpx.Empty) (apitype.Removal, error) {
	r, err := s.Cluster.Get(c.Ctx, c.Name)
	if err != nil {
		return apitype.Removal{}, err
	}
	addon := &r.Addon
	doc, _ := Document(addon, Registration{}) // only the values can fail to decode, which must not prevent a removal
	var kept []string
	deleted := []string{}
	for _, secret := range addon.Status.ValuesSecrets {
		if secret.Kept {
			kept = append(kept, secret.Name)
		} else {
			deleted = append(deleted, secret.Name)
		}
	}
	out, impact := apitype.RemovalOf(&doc, addon.Status.VolumeClaims, kept)
	impact.KeepData = addon.KeepsData()
	out.ValuesSecrets, out.Impact = deleted, &impact
	out.Rows, err = s.Store.Rows(c.Ctx, c.Name, store.SourceChart)
	return out, err
}
