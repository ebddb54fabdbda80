package addons

import (
	"slices"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/services"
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
	out.ValuesSecrets, out.Impact, out.Services = deleted, &impact, s.keptServices(c, addon)
	out.Rows, err = s.Store.Rows(c.Ctx, c.Name, store.SourceChart)
	return out, err
}

// keptServices describes the services that an addon is bound to. Failing to read them must not prevent a removal.
func (s *Service) keptServices(c *httpx.Call, addon *v1alpha1.ZaentrumAddon) (kept []apitype.KeptService) {
	var ids []string
	for _, binding := range servicesv1.Bindings(addon) {
		ids = append(ids, binding.Service.String())
	}
	if len(ids) == 0 {
		return nil
	}
	slices.Sort(ids)
	all, err := (&services.Handlers{Cluster: s.Cluster}).List(c, httpx.Empty{})
	for _, id := range slices.Compact(ids) {
		item := apitype.KeptService{Service: id, Note: "the addon's data stays in it"}
		if i := slices.IndexFunc(all.Services, func(s apitype.Service) bool { return s.ID() == id }); i >= 0 {
			item.UsedBy = slices.DeleteFunc(all.Services[i].Status.UsedBy, func(user string) bool { return user == "addon/"+addon.Name })
			if len(item.UsedBy) > 0 {
				item.Note += ", and is accessible to " + strings.Join(item.UsedBy, ", ")
			} else {
				item.DeleteCommand = "zae service delete " + id
			}
		} else if err == nil {
			continue // it does not exist
		}
		kept = append(kept, item)
	}
	return kept
}
