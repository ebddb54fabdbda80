package portal

import (
	"net/http"
	"net/url"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/health"
)

func (s *Server) newMonitor(origin *url.URL) (*health.Monitor, error) {
	o := health.Options{Config: s.o.Health, Addons: s.addons, Metrics: s.metrics, Installation: s.o.Namespace, IsLeader: s.registration.IsLeader}
	o.Timeouts = s.o.Timing.Timeouts
	o.Accounts = s.people.Concerns
	if origin != nil {
		o.Installation = origin.Host
		o.Origin = origin.Scheme + "://" + origin.Host
	}
	if s.dex != nil {
		o.Provider = s.dex
	}
	return health.New(o)
}

// problemRoutes returns the endpoints for the list of problems.
func (s *Server) problemRoutes() []route {
	refused := []fault.Code{fault.Invalid, fault.NotFound, fault.Conflict, fault.Deleting, fault.Refused}
	return []route{
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathCheck,
			id:      "getCheck",
			access:  admin,
			status:  http.StatusOK,
			summary: "List the problems, and summarize them for each part of the installation.",
			detail: "A controller is checked through its Lease, and a registry through the operator's last pull. " +
				"A check that cannot be determined has the state unknown.",
			codes: []fault.Code{fault.Malformed},
		}, s.monitor.Check),
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathProblems,
			id:      "listProblems",
			access:  inClusterAdmin,
			status:  http.StatusOK,
			summary: "List the problems of addons, backups, services, templates and zae itself.",
			detail:  "What cannot be examined is a problem with the severity unknown.",
		}, s.monitor.List),
		s.endpoint(route{
			method:  "POST",
			path:    apitype.PathSilence,
			id:      "silenceProblem",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "Silence a problem for a time, or record that an addon needs no backup.",
			codes:   refused,
		}, s.monitor.Silence),
		s.endpoint(route{
			method:  "POST",
			path:    apitype.PathUnsilence,
			id:      "unsilenceProblem",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "End the silence of a problem.",
			codes:   refused,
		}, s.monitor.Unsilence),
		s.endpoint(route{
			method:  "POST",
			path:    apitype.PathTestNotification,
			id:      "testNotification",
			access:  chartAdmin,
			status:  http.StatusOK,
			summary: "Send a test message and a heartbeat.",
			codes:   []fault.Code{fault.Invalid, fault.Conflict, fault.Refused},
		}, s.monitor.TestNotification),
	}
}
