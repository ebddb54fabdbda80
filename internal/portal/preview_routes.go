package portal

import (
	"net/http"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/previews"
)

func (s *Server) previewRoutes() []route {
	h := &previews.Handlers{BackupsOff: s.o.Health.BackupsOff, Cluster: s.cluster, Addons: s.addons, AdminRole: s.auth.Config.AdminRole}
	return []route{
		s.endpoint(route{
			method:   "POST",
			path:     apitype.PathPreviews,
			id:       "previewAddonChart",
			access:   chartAdmin,
			status:   http.StatusOK,
			readOnly: true,
			summary:  "Plan a change to a chart addon without storing it.",
			detail: "The response has the plan and a diff in which secrets are masked. A refused plan is a result, not an error. " +
				"To apply the change, submit it with the returned generation and chart version, then install it if the addon's planDigest matches the preview's.",
			codes: []fault.Code{
				fault.NotFound, fault.Conflict, fault.Deleting, fault.Refused, fault.NameTaken, fault.NotReady, fault.RateLimited,
				fault.Registry, fault.ChartMissing, fault.Chart,
			},
		}, h.Create),
	}
}
