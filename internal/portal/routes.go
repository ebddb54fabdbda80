package portal

import (
	"net/http"
	"slices"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/templates"
)

// routes returns all endpoints of the API.
func (s *Server) routes() []route {
	return slices.Concat(s.coreRoutes(), s.revisionRoutes(), s.removalRoutes(), s.debugRoutes(), s.previewRoutes(), s.backupRoutes(), s.problemRoutes(),
		s.catalogRoutes(), s.serviceRoutes(), s.templateRoutes(), s.passwordRoutes(), s.sessionRoutes(), s.userRoutes())
}

func (s *Server) coreRoutes() []route {
	const charts, chart = apitype.PathAddonCharts, apitype.PathAddonCharts + "/{name}"
	refused := []fault.Code{fault.Conflict, fault.Deleting, fault.Refused, fault.TooLarge, fault.Invalid}
	return []route{
		s.endpoint(route{
			method:  "GET",
			path:    charts,
			id:      "getAvailability",
			access:  admin,
			status:  http.StatusOK,
			summary: "Check whether this server can manage chart addons.",
		}, s.addons.Availability),
		s.endpoint(route{
			method:  "POST",
			path:    charts,
			id:      "createAddonChart",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Create or update a chart addon and suspend it for planning.",
			detail: "Values are replaced. Secret inputs are stored in a new Secret and added to those already set. The plan reflects " +
				"this write once observedGeneration reaches the returned generation.",
			codes: append(refused, fault.NameTaken, fault.Registry, fault.ChartMissing, fault.Chart),
		}, s.addons.Create),
		s.endpoint(route{
			method:          "GET",
			path:            chart,
			id:              "getAddonChart",
			access:          chartAdmin,
			status:          http.StatusOK,
			summary:         "Get a chart addon's desired state, plan and deployed state.",
			query:           []parameter{{"usage", "If true, include the use of disk and memory, and the addon's problems."}},
			responseHeaders: []parameter{{"ETag", "Identifies the plan. Pass it in If-Match when installing."}},
		}, s.addons.Get),
		s.endpoint(route{
			method:  "PATCH",
			path:    chart,
			id:      "patchAddonChart",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Update selected fields of a chart addon.",
			detail: "Changing the chart, version or digest suspends the addon for planning, unless the body sets \"suspend\": false. " +
				"Changing the chart or version clears the digest, unless the body sets one.",
			codes: append(refused, fault.Registry, fault.ChartMissing, fault.Chart),
		}, s.addons.Patch),
		s.endpoint(route{
			method:  "POST",
			path:    chart + "/install",
			id:      "installAddonChart",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Install a chart addon's current plan.",
			detail: "The body is optional. Pass generation or If-Match to fail if the plan has changed since you read it. " +
				"With atomic, the server rolls back unless the addon becomes healthy.",
			header: []parameter{{"If-Match", "Only install if the plan has one of these ETags. * matches any plan."}},
			codes:  append(refused, fault.NoPlan, fault.PlanBlocked),
		}, s.addons.Install),
		s.streamEndpoint(route{
			method:  "GET",
			path:    chart + "/events",
			id:      "watchAddonChart",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "Stream a chart addon's current state and changes as server-sent events.",
		}, s.events.SubscribeAddon),
		s.endpoint(route{
			method:  "GET",
			path:    chart + "/values-secrets",
			id:      "listValuesSecrets",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "List the names, keys and creation times of an addon's values Secrets, for use in secretRefs.",
			detail: "Secret data is never returned. The operator records the list when it plans the addon. Secrets kept from a removed addon " +
				"appear once an addon with the same name exists, even a suspended one.",
		}, s.addons.ValuesSecrets),
		s.endpoint(route{
			method:  "GET",
			path:    chart + "/resource",
			id:      "getAddonResource",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "Export an addon's ZaentrumAddon for kubectl apply or a GitOps repository.",
			detail:  "Secret inputs appear as references, never as values.",
		}, s.addons.Resource),
		s.endpoint(route{
			method:  "GET",
			path:    chart + "/history",
			id:      "getAddonHistory",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "List the revisions an addon can roll back to, newest first.",
			detail: "The operator keeps the last 10 revisions, by default, that differ in chart, values or valuesFrom. " +
				"getRollback returns the patch that restores one.",
		}, s.addons.History),
		s.endpoint(route{
			method:  "GET",
			path:    chart + "/versions",
			id:      "getChartVersions",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "List the available versions of an addon's chart, newest first.",
			detail: "portal-api queries the registry itself, and caches the result for a minute or a failure for ten seconds. " +
				"A chart referenced by archive URL has no versions; the response has a note instead.",
			codes: []fault.Code{fault.Registry, fault.ChartMissing, fault.Chart},
		}, s.addons.Versions),
		s.endpoint(route{
			method:  "GET",
			path:    chart + "/event-log",
			id:      "getAddonEventLog",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "List the Kubernetes events that zae recorded for an addon, oldest first.",
			detail:  "By default, a cluster keeps events for one hour.",
		}, s.addons.EventLog),
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathAddons,
			id:      "listAddons",
			access:  admin,
			status:  http.StatusOK,
			summary: "List all addons, whether installed from a chart or registered by address.",
			query:   []parameter{{"partial", "If true, list the chart addons with a warning while the database is down."}},
		}, s.addons.List),
		s.streamEndpoint(route{
			method:  "GET",
			path:    apitype.PathAddons + "/events",
			id:      "watchAddons",
			access:  admin,
			status:  http.StatusOK,
			summary: "Stream the addon list as server-sent events, at most once per second.",
		}, s.events.SubscribeList),
		s.endpoint(route{
			method:        "POST",
			path:          apitype.PathAddons,
			id:            "addAddon",
			access:        admin,
			status:        http.StatusAccepted,
			summary:       "Register an addon by address, or refresh its manifest.",
			otherStatuses: map[int]string{http.StatusOK: "Dry run: shows what would be registered."},
			codes:         []fault.Code{fault.NameTaken, fault.Manifest, fault.AddonDown, fault.AddonFailed, fault.Conflict},
		}, s.registration.AddAddress),
		s.endpoint(route{
			method:  "DELETE",
			path:    apitype.PathAddons + "/{name}",
			id:      "removeAddon",
			access:  admin,
			status:  http.StatusOK,
			summary: "Unregister an addon that was added by address, leaving its workloads running.",
			codes:   []fault.Code{fault.NameTaken},
		}, s.registration.RemoveAddress),
		s.cacheableEndpoint(route{
			method:  "GET",
			path:    apitype.PathApps,
			id:      "listApps",
			access:  signedIn,
			status:  http.StatusOK,
			summary: "List registered apps.",
		}, s.registration.Apps),
		s.cacheableEndpoint(route{
			method:  "GET",
			path:    apitype.PathTiles,
			id:      "listTiles",
			access:  signedIn,
			status:  http.StatusOK,
			summary: "List the launchpad tiles that the caller may open, in display order.",
			codes:   []fault.Code{fault.AddonDown},
		}, s.registration.Tiles),
		s.cacheableEndpoint(route{
			method:  "GET",
			path:    apitype.PathSlots,
			id:      "listSlots",
			access:  signedIn,
			status:  http.StatusOK,
			summary: "List the entries that apps add to slots in other user interfaces.",
			query:   []parameter{{"slot", "Only list entries for this slot."}},
		}, s.registration.Slots),
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathAudit,
			id:      "listAudit",
			access:  admin,
			status:  http.StatusOK,
			summary: "List audited writes and reads of logs, newest first.",
			query: []parameter{
				{"addon", "Only list entries for this addon."},
				{"resource", "Only list entries for this service or capability: services/KIND/NAME or capabilities/NAME."},
				{"search", "Only list entries whose addon, caller or affected user contains this text, or whose service or capability starts with it."},
				{"dryRuns", "Set to false to omit dry runs."},
				{"before", "Only list entries older than this id. Pass the value of the next field from the previous page."},
				{"limit", "Maximum number of entries, from 1 to 1000. Defaults to 100."},
			},
			codes: []fault.Code{fault.Malformed},
		}, s.audit.List),
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathSetup,
			id:      "getSetup",
			access:  admin,
			status:  http.StatusOK,
			summary: "Get a registered addon's setup checklist.",
		}, s.proxy.Setup),
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathDiscovery,
			id:      "discover",
			access:  public,
			status:  http.StatusOK,
			summary: "Get the sign-in settings and the manifests of registered addons.",
			codes:   []fault.Code{fault.Database},
		}, s.discovery),
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathMe,
			id:      "getMe",
			access:  signedIn,
			status:  http.StatusOK,
			summary: "Get the caller's identity and roles.",
		}, s.auth.Me),
		{
			method:  "GET",
			path:    apitype.PathOpenAPI + ".json",
			id:      "getOpenAPI",
			status:  http.StatusOK,
			summary: "Get this document as JSON.",
			handler: s.serveOpenAPIJSON,
		},
		{
			method:  "GET",
			path:    apitype.PathOpenAPI + ".yaml",
			id:      "getOpenAPIYAML",
			status:  http.StatusOK,
			media:   mediaYAML,
			summary: "Get this document as YAML.",
			handler: serveOpenAPIYAML,
		},
		{method: "GET", path: "/healthz", id: "getHealth", status: http.StatusOK, media: textPlain, summary: "Check liveness.", handler: s.healthy},
		{
			method:        "GET",
			path:          "/readyz",
			id:            "getReadiness",
			status:        http.StatusOK,
			media:         textPlain,
			out:           bodyType[apitype.Readiness](),
			otherStatuses: map[int]string{http.StatusServiceUnavailable: "The server is not ready."},
			summary:       "Check readiness, as text or as JSON depending on the Accept header.",
			handler:       s.ready,
			query:         []parameter{{"verbose", "Include the cluster and issuer checks in the text response."}},
		},
		{
			method:  "GET",
			path:    "/metrics",
			id:      "getMetrics",
			status:  http.StatusOK,
			media:   textPlain,
			codes:   []fault.Code{fault.NotFound},
			summary: "Get Prometheus metrics, unless they are served on a separate address.",
			handler: s.serveMetrics,
		},
	}
}

func (s *Server) templateRoutes() []route {
	h := &templates.Handlers{Cluster: s.cluster}
	return []route{
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathTemplateInstances,
			id:      "listTemplateInstances",
			access:  inClusterAdmin,
			status:  http.StatusOK,
			summary: "Search template instances, failures first.",
			query: []parameter{
				{"q", "Words that must all occur in the name, template, phase, message or outputs (as name=value). Case is ignored."},
				{"parent", "Only list the children of this instance."},
				{"tree", "Set to true to list up to 10 children after each instance. The limit then applies once to the top level, and once to all others."},
				{"limit", "Maximum number of instances, from 1 to 10000. Defaults to 100."},
			},
			codes: []fault.Code{fault.Malformed},
		}, h.List),
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathTemplateInstances + "/{name}",
			id:      "getTemplateInstance",
			access:  inClusterAdmin,
			status:  http.StatusOK,
			summary: "Get a template instance's state and outputs.",
		}, h.Get),
	}
}
