package portal

import (
	"net/http"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/services"
)

func (s *Server) serviceRoutes() []route {
	const service, capability = apitype.PathServices + "/{kind}/{name}", apitype.PathCapabilities + "/{name}"
	h := &services.Handlers{Cluster: s.cluster, Now: s.o.Now, ControllerDown: s.monitor.ServicesControllerDown}
	dryRun := parameter{"dryRun", "Set to true to return the plan and change nothing."}
	write := []parameter{dryRun, {"confirm", "The confirm value returned by a dry run. Required if the plan deletes data."}}
	planned := map[int]string{http.StatusOK: "Dry run: shows the plan."}
	refused := []fault.Code{fault.Conflict, fault.Deleting, fault.Refused, fault.Invalid, fault.PlanBlocked}
	return []route{
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathServices,
			id:      "listServices",
			access:  inClusterAdmin,
			status:  http.StatusOK,
			summary: "List platform services.",
		}, h.List),
		s.endpoint(route{
			method:        "POST",
			path:          apitype.PathServices,
			id:            "createService",
			access:        inClusterAdmin,
			status:        http.StatusAccepted,
			summary:       "Create a service.",
			query:         write,
			otherStatuses: planned,
			codes:         append(refused, fault.NameTaken, fault.NotFound),
		}, h.Create),
		s.endpoint(route{
			method:  "GET",
			path:    service,
			id:      "getService",
			access:  inClusterAdmin,
			status:  http.StatusOK,
			summary: "Get a service's spec and status.",
			codes:   []fault.Code{fault.Invalid},
		}, h.Get),
		s.endpoint(route{
			method:        "PATCH",
			path:          service,
			id:            "patchService",
			access:        inClusterAdmin,
			status:        http.StatusAccepted,
			summary:       "Update a service, or switch it to another datastore.",
			query:         write,
			otherStatuses: planned,
			codes:         refused,
		}, h.Patch),
		s.endpoint(route{
			method:  "DELETE",
			path:    service,
			id:      "deleteService",
			access:  inClusterAdmin,
			status:  http.StatusOK,
			summary: "Delete a service that is not in use.",
			query:   write,
			codes:   refused,
		}, h.Delete),
		s.endpoint(route{
			method:  "POST",
			path:    service + "/backups",
			id:      "requestBackup",
			access:  inClusterAdmin,
			status:  http.StatusAccepted,
			summary: "Start a backup of a PostgreSQL service.",
			codes:   []fault.Code{fault.Conflict, fault.Deleting, fault.Refused, fault.Invalid, fault.NotJSON, fault.TooLarge},
		}, h.RequestBackup),
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathBackups,
			id:      "listBackups",
			access:  inClusterAdmin,
			status:  http.StatusOK,
			summary: "List the backups of PostgreSQL services, including deleted ones.",
			query:   []parameter{{"service", "List only the archives of the service with this name."}},
		}, h.Backups),
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathCapabilities,
			id:      "listCapabilities",
			access:  inClusterAdmin,
			status:  http.StatusOK,
			summary: "List the operators that services can depend on.",
		}, h.Capabilities),
		s.endpoint(route{
			method:  "GET",
			path:    capability,
			id:      "getCapability",
			access:  inClusterAdmin,
			status:  http.StatusOK,
			summary: "Get an operator's provenance, versions and consumers.",
		}, h.Capability),
		s.endpoint(route{
			method:        "POST",
			path:          capability + "/claim",
			id:            "claimCapability",
			access:        inClusterAdmin,
			status:        http.StatusAccepted,
			summary:       "Request ownership of an operator's Helm release.",
			query:         []parameter{dryRun},
			otherStatuses: planned,
			codes:         []fault.Code{fault.PlanBlocked, fault.Refused, fault.NotJSON, fault.TooLarge},
		}, h.Claim),
		s.endpoint(route{
			method:        "POST",
			path:          capability + "/hand-over",
			id:            "handOverCapability",
			access:        inClusterAdmin,
			status:        http.StatusAccepted,
			summary:       "Give up ownership of an operator's Helm release.",
			query:         []parameter{dryRun},
			otherStatuses: planned,
			codes:         []fault.Code{fault.PlanBlocked, fault.Refused, fault.NotJSON, fault.TooLarge},
		}, h.HandOver),
	}
}
