package health

import (
	"maps"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/health/problem"
	"zaentrum.io/zae/internal/portal/httpx"
)

// List serves GET /api/portal/problems.
func (m *Monitor) List(c *httpx.Call, _ httpx.Empty) (apitype.HealthProblems, error) {
	m.probing.Do(m.probeSources)
	_, problems, _ := m.examine(c.Ctx) // the list includes what could not be read
	if c.Viewer {
		problems = slices.DeleteFunc(problems, func(p apitype.HealthProblem) bool { return p.Object.Kind == "token" || p.Object.Kind == "user" })
	}
	return apitype.HealthProblems{Problems: problems, Groups: problem.Groups(problems)}, nil
}

// probeSources finds the features that were installed since the server started.
func (m *Monitor) probeSources() {
	for _, watch := range m.sources.all {
		watch.probe()
	}
}

// Check serves GET /api/portal/check.
func (m *Monitor) Check(c *httpx.Call, _ httpx.Empty) (out apitype.Checks, _ error) {
	if err := httpx.CheckQuery(c.Request); err != nil {
		return out, err
	}
	note, err := m.o.Addons.Cluster.Availability(c.Ctx)
	if err != nil {
		note = "the Kubernetes API server is unavailable"
	}
	if note != "" {
		out.Checks = []apitype.PartCheck{{Name: "charts", State: apitype.CheckFailed, Note: note}}
		for _, name := range []string{"operator", "registry"} {
			out.Checks = append(out.Checks, apitype.PartCheck{Name: name, State: apitype.CheckUnknown, Note: "cannot be checked without cluster access"})
		}
		return out, nil
	}
	m.probing.Do(m.probeSources)
	m.provider.refresh(c.Ctx)
	in, stored, err := m.collect(c.Ctx)
	// An address that pods cannot reach would delay every check by the probe's timeout.
	if in.AddressWorked {
		m.address.refresh(c.Ctx)
		in.Address = m.address.result.Load()
	}
	problems := m.find(in, stored)
	charts := apitype.PartCheck{Name: "charts", State: apitype.CheckOK, Note: "chart addons can be managed in namespace " + in.Namespace}
	checks := append([]apitype.PartCheck{charts}, problem.Checks(in, problems)...)
	checks = append(checks, m.rolloutChecks(c.Ctx)...)
	return apitype.Checks{Checks: checks, Problems: problems, Groups: problem.Groups(problems)}, err
}

// Silence serves POST /api/portal/problems/silence.
func (m *Monitor) Silence(c *httpx.Call, request apitype.SilenceRequest) (apitype.Silence, error) {
	out := apitype.Silence{ID: request.ID}
	if request.Forever {
		addon, ok := addonWithoutBackup(request.ID)
		if !ok || request.Seconds != 0 {
			return out, httpx.Invalid("only %s/ADDON can be silenced forever, and then without a duration", problem.KindNoBackup)
		}
		audit.From(c.WriteCtx).SetNote(request.ID + " forever")
		return out, m.o.Addons.SetNeedsNoBackup(c.WriteCtx, addon, true)
	}

	if request.Seconds < 1 || request.Seconds > int64(apitype.MaxSilence.Seconds()) {
		return out, httpx.Invalid("a silence must last between one second and 365 days")
	}

	in, problems, err := m.examine(c.Ctx)
	if err != nil {
		return out, err
	}
	if !slices.ContainsFunc(problems, func(p apitype.HealthProblem) bool { return p.ID == request.ID }) {
		return out, fault.New(fault.NotFound, "no current problem has this ID").WithHint("see: zae problem list")
	}
	out.Until = in.Now.Add(time.Duration(request.Seconds) * time.Second).Round(time.Second)
	audit.From(c.WriteCtx).SetNote(request.ID + " until " + out.Until.Format(time.RFC3339))

	return out, m.state.update(c.WriteCtx, func(s *state) {
		if s.Silences == nil {
			s.Silences = map[string]time.Time{}
		}
		maps.DeleteFunc(s.Silences, func(_ string, until time.Time) bool { return until.Before(in.Now) })
		s.Silences[request.ID] = out.Until
	})
}

// Unsilence serves POST /api/portal/problems/unsilence.
func (m *Monitor) Unsilence(c *httpx.Call, request apitype.UnsilenceRequest) (apitype.Silence, error) {
	out, silenced := apitype.Silence{ID: request.ID}, false
	err := m.state.update(c.WriteCtx, func(s *state) {
		_, silenced = s.Silences[request.ID]
		delete(s.Silences, request.ID)
	})
	if err != nil {
		return out, err
	}
	addon, aboutBackup := addonWithoutBackup(request.ID)
	if !silenced && !aboutBackup {
		return out, fault.New(fault.NotFound, "no silenced problem has this ID").WithHint("see: zae problem list")
	}
	audit.From(c.WriteCtx).SetNote(httpx.Sanitize(request.ID))
	if aboutBackup {
		return out, m.o.Addons.SetNeedsNoBackup(c.WriteCtx, addon, false)
	}
	return out, nil
}

func addonWithoutBackup(id string) (string, bool) {
	addon, found := strings.CutPrefix(id, problem.KindNoBackup+"/")
	return addon, found && httpx.ValidName(addon)
}

// TestNotification serves POST /api/portal/problems/test-notification.
func (m *Monitor) TestNotification(c *httpx.Call, _ httpx.Empty) (apitype.TestNotification, error) {
	delivered, err := m.notifier.test(c.WriteCtx)
	return apitype.TestNotification{Delivered: delivered}, err
}
