package portal

import (
	"net/http"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// catalogRoutes returns the endpoints for finding addons and keeping them up to date.
func (s *Server) catalogRoutes() []route {
	const autoUpdate = apitype.PathAddonCharts + "/{name}/auto-update"
	const archive = apitype.PathAddonCharts + "/{name}/archive"
	refused := []fault.Code{fault.Conflict, fault.Deleting, fault.Refused, fault.Invalid}
	return []route{
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathCatalog,
			id:      "searchCatalog",
			access:  admin,
			status:  http.StatusOK,
			summary: "Search the addon charts of the catalog's sources.",
			detail:  "Each source is cached for a minute. A source that cannot be read has an error, and does not affect the others.",
			query: []parameter{
				{"q", "Words that must all occur in the id, title, description, category or keywords. Case is ignored."},
				{"category", "Only the charts of this category."},
				{"limit", "Maximum number of charts, from 1 to 10000. Defaults to 100."},
			},
			codes: []fault.Code{fault.Malformed},
		}, s.catalog.Search),
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathCatalogChart,
			id:      "getCatalogChart",
			access:  admin,
			status:  http.StatusOK,
			summary: "Get the versions, README, inputs and signer of a chart in the catalog.",
			query: []parameter{
				{"name", "The chart's id, or its name if only one source lists it. Required."},
				{"version", "An exact version or a semver range. Defaults to the latest version."},
			},
			codes: []fault.Code{fault.Malformed, fault.Invalid, fault.NotFound, fault.Registry, fault.ChartMissing, fault.Chart, fault.Digest},
		}, s.catalog.Chart),
		s.endpoint(route{
			method:  "PUT",
			path:    archive,
			id:      "uploadChart",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "Store a chart in the cluster, for an addon that need not exist yet.",
			detail: "The addon is not changed. Pass the returned reference, version and digest in a create, patch or preview " +
				"request within ten minutes. The chart is kept for as long as a revision uses it.",
			codes: []fault.Code{fault.Invalid, fault.Chart, fault.Refused},
		}, s.addons.UploadArchive),
		s.endpoint(route{
			method:  "GET",
			path:    archive,
			id:      "getStoredChart",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "Get the archive of an addon whose chart is stored in the cluster.",
		}, s.addons.Archive),
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathUpdates,
			id:      "listUpdates",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "Check the registries for newer versions of the installed addons.",
			detail:  "listAddons reports the result of the last check without contacting a registry.",
			query:   []parameter{{"images", "If true, also list newer tags for the addons whose charts have the input image.tag."}},
			codes:   []fault.Code{fault.Malformed},
		}, s.addons.Updates),
		s.endpoint(route{
			method:  "PUT",
			path:    autoUpdate,
			id:      "setAutoUpdate",
			access:  chartAdmin,
			status:  http.StatusOK,
			codes:   refused,
			summary: "Turn on automatic updates, or replace their policy.",
			detail: "The server installs the newest version in the range if its plan deletes no data, needs no input, adds no warning and " +
				"satisfies the trust policy, and rolls back if it fails. This request also has a held version planned again.",
		}, s.addons.SetAutoUpdate),
		s.endpoint(route{
			method:  "DELETE",
			path:    autoUpdate,
			id:      "disableAutoUpdate",
			access:  chartAdmin,
			status:  http.StatusOK,
			codes:   refused,
			summary: "Turn off automatic updates. An update that has started continues.",
		}, s.addons.DisableAutoUpdate),
	}
}
