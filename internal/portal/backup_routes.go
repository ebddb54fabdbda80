package portal

import (
	"net/http"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/backups"
)

func (s *Server) backupRoutes() []route {
	const base, task = apitype.PathAddonBackups, apitype.PathBackupTasks + "/{name}"
	h := &backups.Handlers{Cluster: s.cluster}
	refused := []fault.Code{fault.Conflict, fault.Refused, fault.Invalid}
	return []route{
		s.endpoint(route{
			method:  "POST",
			path:    base + "/backup",
			id:      "backUpAddon",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Start a backup of an addon.",
			detail:  "The result is the task's status.backup.",
			codes:   refused,
		}, h.BackUp),
		s.endpoint(route{
			method:  "POST",
			path:    base + "/skip",
			id:      "skipAddonBackup",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Let a change of chart version that is waiting for a backup proceed without one.",
			codes:   refused,
		}, h.Skip),
		s.endpoint(route{
			method:   "POST",
			path:     base + "/list",
			id:       "listAddonBackups",
			access:   chartAdmin,
			status:   http.StatusAccepted,
			readOnly: true,
			summary:  "Start listing the backups in the repository.",
			detail:   "The result is the task's status.backups.",
			codes:    refused,
		}, h.List),
		s.endpoint(route{
			method:  "POST",
			path:    base + "/check",
			id:      "checkBackupRepository",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Start checking the repository for damage.",
			codes:   refused,
		}, h.Check),
		s.endpoint(route{
			method:  "POST",
			path:    base + "/verify",
			id:      "verifyAddonBackup",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Start a trial restore, which does not affect the addon.",
			codes:   refused,
		}, h.Verify),
		s.endpoint(route{
			method:  "POST",
			path:    base + "/delete",
			id:      "deleteAddonBackup",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Start deleting a backup, or a database that a restore has retained.",
			codes:   refused,
		}, h.DeleteBackup),
		s.endpoint(route{
			method:   "POST",
			path:     base + "/restore",
			id:       "planAddonRestore",
			access:   chartAdmin,
			status:   http.StatusAccepted,
			readOnly: true,
			summary:  "Start planning a restore of an addon.",
			codes:    refused,
			detail:   "The task stops in the phase Planned with status.plan, and changes nothing until it is confirmed.",
		}, h.PlanRestore),
		s.endpoint(route{
			method:  "GET",
			path:    task,
			id:      "getBackupTask",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "Get a backup task's progress and result.",
			detail:  "Poll it until status.phase is Succeeded or Failed. Blocked and Unhealthy wait for an admin.",
		}, h.Get),
		s.endpoint(route{
			method:  "POST",
			path:    task + "/confirm",
			id:      "restoreAddon",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Confirm a planned restore, which replaces the addon's data.",
			codes:   []fault.Code{fault.Conflict, fault.Refused, fault.Deleting, fault.NoPlan, fault.NotJSON, fault.TooLarge},
		}, h.Confirm),
		s.endpoint(route{
			method:  "POST",
			path:    task + "/cancel",
			id:      "cancelBackupTask",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Cancel a backup or restore.",
			codes:   append(refused, fault.NotJSON, fault.TooLarge),
			detail:  "The operator undoes a restore that has begun, starts the addon again and then deletes the task.",
		}, h.Cancel),
		s.endpoint(route{
			method:  "POST",
			path:    task + "/give-up",
			id:      "giveUpRestore",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "End a blocked restore, and start the addon on its data as it is.",
			codes:   append(refused, fault.NotJSON, fault.TooLarge),
		}, h.GiveUp),
		s.endpoint(route{
			method:  "POST",
			path:    task + "/accept",
			id:      "acceptRestore",
			access:  chartAdmin,
			status:  http.StatusAccepted,
			summary: "Finish a restore whose addon is not healthy, and delete the previous data.",
			codes:   append(refused, fault.NotJSON, fault.TooLarge),
		}, h.Accept),
		s.endpoint(route{
			method:   "DELETE",
			path:     task,
			id:       "deleteBackupTask",
			access:   chartAdmin,
			status:   http.StatusOK,
			readOnly: true,
			summary:  "Delete a list task or an unconfirmed restore.",
			codes:    refused,
		}, h.Delete),
	}
}
