package portal

import (
	"net/http"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

func (s *Server) removalRoutes() []route {
	const chart = apitype.PathAddonCharts + "/{name}"
	refused := []fault.Code{fault.Conflict, fault.Deleting, fault.Refused, fault.TooLarge, fault.Invalid}
	return []route{
		endpoint(s, route{
			method: "DELETE", path: chart, id: "deleteAddonChart", access: chartAdmin, status: http.StatusOK,
			summary: "Delete a chart addon, its objects and its registration.",
			detail:  "Pass generation to fail if the addon was installed or changed since you read it.",
			query: []parameter{
				{"keepValues", "Set to true to keep the values Secrets and generated values. Defaults to false."},
				{"generation", "Only delete the addon if it is at this generation."},
			},
			codes: refused,
		}, s.addons.Delete),
		endpoint(s, route{
			method: "GET", path: chart + "/removal", id: "getRemoval", access: chartAdmin, status: http.StatusOK,
			summary: "List what deleting an addon would delete, including its PVCs.",
		}, s.addons.Removal),
	}
}
