package portal

import (
	"net/http"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// revisionRoutes returns the endpoints that suspend, resume and restore an addon.
func (s *Server) revisionRoutes() []route {
	const chart = apitype.PathAddonCharts + "/{name}"
	refused := []fault.Code{fault.Conflict, fault.Deleting, fault.Refused}
	return []route{
		s.endpoint(route{
			method:  "POST",
			path:    chart + "/discard",
			id:      "discardAddonChange",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Discard a pending change by restoring the deployed revision's spec.",
			codes:   refused,
			detail:  "The addon is resumed, unless it was suspended with suspendAddon. Without a pending change, nothing is written.",
		}, s.addons.Discard),
		s.endpoint(route{
			method:  "POST",
			path:    chart + "/suspend",
			id:      "suspendAddon",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Stop applying changes and correcting drift, leaving the workloads running.",
			codes:   refused,
		}, s.addons.Suspend),
		s.endpoint(route{
			method:  "POST",
			path:    chart + "/resume",
			id:      "resumeAddon",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Resume an installed addon that has no pending change.",
			codes:   refused,
		}, s.addons.Resume),
		s.endpoint(route{
			method:  "GET",
			path:    chart + "/rollback",
			id:      "getRollback",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "Get the patch that restores a revision.",
			codes:   []fault.Code{fault.Malformed, fault.Invalid},
			detail:  "It changes nothing. The notes list what the patch cannot restore.",
			query: []parameter{
				{"revision", "The revision's number. Defaults to the previous healthy revision."},
				{"keepSecrets", "If true, the patch keeps the current secret inputs and bindings."},
			},
		}, s.addons.Rollback),
	}
}
