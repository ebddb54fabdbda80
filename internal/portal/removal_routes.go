package portal

import (
	"net/http"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/previews"
)

func (s *Server) removalRoutes() []route {
	const chart = apitype.PathAddonCharts + "/{name}"
	refused := []fault.Code{fault.Conflict, fault.Deleting, fault.Refused, fault.TooLarge, fault.Invalid}
	return []route{
		s.endpoint(route{
			method:  "DELETE",
			path:    chart,
			id:      "deleteAddonChart",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "Delete a chart addon, its objects and its registration.",
			detail:  "Pass generation to fail if the addon was installed or changed since you read it.",
			query: []parameter{
				{"keepValues", "Set to true to keep the values Secrets and generated values. Defaults to false."},
				{"keepData", "Set to true to keep the PVCs, which implies keepValues. Defaults to the addon's zaentrum.io/keep-data annotation, even if a tool such as Flux or Helm manages the addon."},
				{"generation", "Only delete the addon if it is at this generation."},
				{"uid", "Only delete the addon if it has this UID, from getRemoval. It makes the request safe to repeat."},
			},
			codes: refused,
		}, s.addons.Delete),
		s.endpoint(route{
			method:  "GET",
			path:    chart + "/removal",
			id:      "getRemoval",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "List what deleting an addon would delete, including its PVCs.",
		}, s.addons.Removal),
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathKept,
			id:      "listKeptObjects",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "List the PVCs and values Secrets that removed addons left.",
			detail:  "The operator compiles the list, because the API cannot read Secrets or PVCs.",
			codes:   []fault.Code{fault.NotReady, fault.RateLimited},
		}, (&previews.Handlers{Cluster: s.cluster}).ListKept),
	}
}
