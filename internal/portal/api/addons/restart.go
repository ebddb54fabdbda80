package addons

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/idempotency"
)

// Restart serves POST /api/portal/addon-charts/{name}/restart.
func (s *Service) Restart(c *httpx.Call, in apitype.RestartRequest) (apitype.RestartAnswer, error) {
	return s.requestRestart(c, restart{
		prefix:    v1alpha1.AnnotationRestartPrefix,
		workloads: func(a *v1alpha1.ZaentrumAddon) ([]string, error) { return selectComponents(a, in.Component) },
		validate:  checkNoPreUpgrade,
	})
}

// Rerun serves POST /api/portal/addon-charts/{name}/rerun.
func (s *Service) Rerun(c *httpx.Call, in apitype.RerunRequest) (apitype.RestartAnswer, error) {
	if in.Job == "" {
		return apitype.RestartAnswer{}, httpx.Invalid("job is required")
	}
	return s.requestRestart(c, restart{
		prefix:    v1alpha1.AnnotationRerunPrefix,
		workloads: func(*v1alpha1.ZaentrumAddon) ([]string, error) { return []string{in.Job}, nil },
		validate:  func(a *v1alpha1.ZaentrumAddon) error { return checkRerunnable(a, in.Job) },
	})
}

// restart is a request to restart components or rerun a Job.
type restart struct {
	prefix    string // of the annotations
	workloads func(*v1alpha1.ZaentrumAddon) ([]string, error)
	validate  func(*v1alpha1.ZaentrumAddon) error // optional
}

// requestRestart stores the request in annotations, so that the spec and its generation stay the same.
func (s *Service) requestRestart(c *httpx.Call, request restart) (apitype.RestartAnswer, error) {
	out := apitype.RestartAnswer{Name: c.Name}
	defer func() { audit.From(c.WriteCtx).SetWorkloads(out.Workloads) }()

	_, err := s.write(c.WriteCtx, mutation{
		name: c.Name,
		validate: func(a *v1alpha1.ZaentrumAddon) (err error) {
			if err := checkInstalled(a); err != nil {
				return err
			}
			if blocker := operation.Check(a, operation.Restart); blocker != nil {
				return httpx.Invalid("addon %s %s", a.Name, blocker.State).WithHint("%s", blocker.Exit)
			}
			if request.validate != nil {
				if err := request.validate(a); err != nil {
					return err
				}
			}

			out.Workloads, err = request.workloads(a)
			return err
		},
		annotate: func(r *cluster.Resource) {
			// The time must increase, even within one second or if this replica's clock is behind.
			next := request.latest(&r.Addon, out.Workloads).Add(time.Second)
			if now := s.Now(); now.After(next) {
				next = now
			}
			out.RequestedAt = metav1.NewTime(next).Rfc3339Copy()
			for _, name := range out.Workloads {
				r.SetAnnotation(request.prefix+name, out.RequestedAt.UTC().Format(time.RFC3339))
			}
			idempotency.From(c.WriteCtx).Annotate(r)
		},
	})
	if err != nil {
		return out, err
	}

	if out.RequestedAt.IsZero() { // an earlier attempt with the same idempotency key stored the request
		out, err = s.storedRestart(c, request)
	}
	return out, err
}

func (s *Service) storedRestart(c *httpx.Call, request restart) (apitype.RestartAnswer, error) {
	r, err := s.Cluster.Get(c.WriteCtx, c.Name)
	if err != nil {
		return apitype.RestartAnswer{}, err
	}
	workloads, err := request.workloads(&r.Addon)
	if err != nil {
		return apitype.RestartAnswer{}, err
	}
	return apitype.RestartAnswer{Name: c.Name, Workloads: workloads, RequestedAt: request.latest(&r.Addon, workloads)}, nil
}

// latest returns the time of the last request for any of the workloads, whether pending or applied.
func (request restart) latest(a *v1alpha1.ZaentrumAddon, workloads []string) (latest metav1.Time) {
	consider := func(name string, at *metav1.Time) {
		if slices.Contains(workloads, name) && latest.Before(at) {
			latest = *at
		}
	}
	for _, name := range workloads {
		requested := v1alpha1.RequestTime(a.Annotations[request.prefix+name])
		consider(name, &requested)
	}
	for _, c := range a.Status.Components {
		consider(c.Name, c.RestartedAt)
	}
	for _, j := range a.Status.Jobs {
		consider(j.Name, j.RerunAt)
	}
	for _, s := range a.Status.Schedules {
		consider(s.Name, s.RerunAt)
	}
	return latest
}

// selectComponents returns the named component, or all of them if name is empty.
func selectComponents(a *v1alpha1.ZaentrumAddon, name string) ([]string, error) {
	var all []string
	for _, c := range a.Status.Components {
		if httpx.ValidName(c.Name) { // a name that derives from a secret is redacted
			all = append(all, c.Name)
		}
	}
	switch {
	case slices.Contains(all, name):
		return []string{name}, nil
	case slices.ContainsFunc(a.Status.Jobs, func(j v1alpha1.JobRun) bool { return j.Name == name }),
		slices.ContainsFunc(a.Status.Schedules, func(s v1alpha1.ScheduledJob) bool { return s.Name == name }):
		return nil, httpx.Invalid("%s is a Job, not a component", name).
			WithHint("run zae addon rerun %s %s", a.Name, name)
	case name != "":
		return nil, fault.New(fault.NotFound, "addon %s has no component %s", a.Name, httpx.Sanitize(name)).
			WithHint("components: %s", cmp.Or(fault.JoinFirst(all), "none"))
	case len(all) < len(a.Status.Components):
		return nil, httpx.Invalid("cannot restart all components of addon %s: the name of one derives from a secret", a.Name).
			WithHint("name a component (%s), or use kubectl rollout restart deployment -n %s -l %s=%s",
				cmp.Or(fault.JoinFirst(all), "none"), a.Namespace, v1alpha1.LabelAddon, a.Name)
	case len(all) == 0:
		return nil, httpx.Invalid("addon %s has no components to restart", a.Name)
	}
	return all, nil
}

// checkRerunnable accepts only a finished Job, so that a rerun never interrupts work such as a migration.
func checkRerunnable(a *v1alpha1.ZaentrumAddon, name string) error {
	var all []string
	for _, s := range a.Status.Schedules {
		if s.Name == name && httpx.ValidName(name) {
			return checkScheduleRerunnable(a, s)
		}
		all = append(all, s.Name)
	}
	for _, j := range a.Status.Jobs {
		switch {
		case j.Name != name || !httpx.ValidName(name):
			all = append(all, j.Name)
		case j.State != v1alpha1.JobComplete && j.State != v1alpha1.JobFailed:
			return unfinishedJobError(a, name, j.State)
		case a.RerunPending(j), a.Status.ObservedGeneration < a.Generation: // the next run may have started already
			return notAppliedError(a)
		default:
			return nil
		}
	}
	return fault.New(fault.NotFound, "addon %s has no Job %s", a.Name, httpx.Sanitize(name)).
		WithHint("Jobs: %s", cmp.Or(fault.JoinFirst(all), "none"))
}

// checkScheduleRerunnable refuses a run that could not start now.
func checkScheduleRerunnable(a *v1alpha1.ZaentrumAddon, s v1alpha1.ScheduledJob) error {
	switch {
	case s.Running():
		return unfinishedJobError(a, s.Name, s.LastRun.State)
	case !s.SuspendedFor.AllowsRerun():
		return fault.New(fault.Conflict, "job %s is %s", s.Name, s.SuspendedFor.Describe()).
			WithHint("retry afterwards; see: zae addon status %s", a.Name)
	case a.RerunPending(v1alpha1.JobRun{Name: s.Name, RerunAt: s.RerunAt}), a.Status.ObservedGeneration < a.Generation:
		return notAppliedError(a)
	}
	return nil
}

func unfinishedJobError(a *v1alpha1.ZaentrumAddon, job string, state v1alpha1.JobState) error {
	return fault.New(fault.Conflict, "job %s has not finished (%s)", job, state).
		WithHint("to follow it: zae addon logs %s %s --follow", a.Name, job)
}

func notAppliedError(a *v1alpha1.ZaentrumAddon) error {
	return fault.New(fault.Conflict, "the operator has not applied the last change or rerun of addon %s yet", a.Name).
		WithHint("retry in a moment; if this persists, run zae check")
}
