package addons

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/async"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/informer"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/telemetry"
)

const (
	// updateUser is the author of automatic updates in the history and the audit log.
	updateUser = "system:auto-update"
	// updatePoll is how often windows and the age of checks are compared with the clock.
	updatePoll = 20 * time.Second
	// updateDebounce keeps a burst of watch events from causing one pass over all addons each.
	updateDebounce    = 100 * time.Millisecond
	updateStepTimeout = time.Minute
	// recheckPeriod is how long a refused or unverified version is planned again. A signature is pushed after its chart,
	// and the operator may have been unable to reach the registry.
	recheckPeriod = time.Hour
	maxTried      = 20
)

// PreviewFunc plans a change without storing it.
type PreviewFunc func(*httpx.Call, apitype.PreviewRequest) (apitype.Preview, error)

// updateController installs harmless updates. As in atomicController, each step is one conditional write that stores the
// new status together with its effect. Every replica runs it, and only the one whose write succeeds reports the outcome.
type updateController struct {
	*Service
	preview PreviewFunc
	audit   *audit.Logger
	metrics *telemetry.Portal
	// attempts is what this replica remembers. Losing it costs one more preview.
	attempts map[types.UID]attempt
}

// attempt is the last time that a version was planned for one state of an addon.
type attempt struct {
	key      attemptKey
	at       time.Time
	harmless bool
}

type attemptKey struct {
	version, policy, status string
	generation              int64
}

// RunUpdates checks for newer chart versions and carries out automatic updates until ctx is done. It sends no Kubernetes
// requests unless an addon that has opted in has a new version.
func (s *Service) RunUpdates(ctx context.Context, watch *cluster.Watch, preview PreviewFunc, auditLog *audit.Logger, metrics *telemetry.Portal) {
	check, step := make(chan struct{}, 1), make(chan struct{}, 1)
	var handler informer.Handler[*v1alpha1.ZaentrumAddon] = func(_, _ *v1alpha1.ZaentrumAddon) {
		async.Signal(check)
		async.Signal(step)
	}
	if _, err := watch.AddEventHandler(handler); err != nil || !watch.WaitForSync(ctx) {
		return // the watch has stopped
	}
	poll := min(cmp.Or(s.UpdateInterval, updatePoll), updatePoll)
	var group sync.WaitGroup
	defer group.Wait()
	if s.UpdateInterval > 0 {
		group.Go(func() { // separately, so that a slow registry delays no outcome
			repeat(ctx, poll, check, func() {
				s.checkVersions(ctx, watch.List(), s.UpdateInterval)
				async.Signal(step)
			})
		})
	}
	c := &updateController{Service: s, preview: preview, audit: auditLog, metrics: metrics, attempts: map[types.UID]attempt{}}
	repeat(ctx, poll, step, func() { c.stepAll(ctx, watch.List()) })
}

// repeat calls do after each signal, and at least once per interval, until ctx is done.
func repeat(ctx context.Context, interval time.Duration, signal <-chan struct{}, do func()) {
	for ctx.Err() == nil {
		do()
		select {
		case <-ctx.Done():
		case <-signal:
			time.Sleep(updateDebounce)
		case <-time.After(interval):
		}
	}
}

// stepAll updates one addon at a time, in the same order on every replica. Many rollouts at once could exhaust the cluster
// and roll back versions that work.
func (c *updateController) stepAll(ctx context.Context, all []*v1alpha1.ZaentrumAddon) {
	slices.SortFunc(all, func(a, b *v1alpha1.ZaentrumAddon) int { return cmp.Compare(a.Name, b.Name) })
	previous, reviews, busy := c.attempts, map[string]string{}, false
	c.attempts = map[types.UID]attempt{}
	for _, a := range all {
		if last, ok := previous[a.UID]; ok {
			c.attempts[a.UID] = last
		}
		if auto := autoUpdateOf(a); auto != nil && needsReview(auto.Last) {
			reviews[a.Name] = cmp.Or(auto.Last.Reason, string(auto.Last.Outcome))
		}
		if status := updateStatusOf(a); status.is(apitype.AutoUpdateStarted) && a.DeletionTimestamp == nil && !a.Undecodable() {
			busy = true
			c.logFailure(ctx, a, c.finish(ctx, a, status))
		}
	}
	c.metrics.UpdatesInReview(reviews)
	if busy || c.UpdateInterval == 0 {
		return
	}
	for _, a := range all {
		started, err := c.step(ctx, a)
		if c.logFailure(ctx, a, err); started || fault.CodeOf(err) == fault.Conflict {
			return // the watch delivers the change
		}
	}
}

func (c *updateController) logFailure(ctx context.Context, a *v1alpha1.ZaentrumAddon, err error) {
	if code := fault.CodeOf(err); err != nil && ctx.Err() == nil && code != fault.Conflict && code != fault.NotFound {
		c.Cluster.Log.WarnContext(ctx, "cannot continue an automatic update; retrying later", telemetry.KeyAddon, a.Name, "reason", err.Error())
	}
}

// step judges the newest version in the addon's range, and starts the update if that version is harmless.
func (c *updateController) step(ctx context.Context, a *v1alpha1.ZaentrumAddon) (started bool, _ error) {
	auto := autoUpdateOf(a)
	if auto == nil || auto.Skipped != "" {
		return false, nil
	}
	from, deployed, _ := deployedOrigin(a)
	check := c.published.get(from)
	if check.catalog == nil || check.err != nil || !c.due(a, auto, check.catalog.Newest(auto.Range, deployed)) {
		return false, nil
	}
	ctx, cancel := context.WithTimeout(ctx, updateStepTimeout)
	defer cancel()
	// The version may have been withdrawn, or another replica may have acted on a newer one.
	if check = c.checkOrigin(ctx, from); check.err != nil {
		return false, check.err
	}
	version := check.catalog.Newest(auto.Range, deployed)
	if !c.due(a, auto, version) {
		return false, nil
	}
	c.attempts[a.UID] = attempt{key: keyOf(a, version), at: c.Now()}
	switch {
	case version == "":
		return false, c.forgetReview(ctx, a)
	case wasReverted(a, version):
		return false, c.hold(ctx, a, held(version, apitype.HeldReverted, ""))
	}
	return c.try(ctx, a, auto, version)
}

func keyOf(a *v1alpha1.ZaentrumAddon, version string) attemptKey {
	return attemptKey{version, a.Annotations[v1alpha1.AnnotationAutoUpdate], a.Annotations[v1alpha1.AnnotationAutoUpdateStatus], a.Generation}
}

// due reports whether there is anything to do about version, which is empty if the range has no newer version.
func (c *updateController) due(a *v1alpha1.ZaentrumAddon, auto *apitype.AutoUpdate, version string) bool {
	now, last := c.Now(), auto.Last
	if previous, ok := c.attempts[a.UID]; ok && previous.key == keyOf(a, version) {
		if previous.harmless {
			return windowOpen(auto, now)
		}
		if now.Sub(previous.at) < c.UpdateInterval {
			return false
		}
	}
	switch {
	case version == "":
		return needsReview(last)
	case !needsReview(last) || last.Version != version:
		return true
	case last.Outcome == apitype.AutoUpdateRolledBack || last.Reason == apitype.HeldReverted:
		return false
	case updateStatusOf(a).Generation != a.Generation:
		return true
	}
	age := now.Sub(last.Time.Time)
	return (last.Reason == apitype.HeldRefused || last.Reason == apitype.HeldUntrusted) && age >= c.UpdateInterval && age < max(recheckPeriod, 2*c.UpdateInterval)
}

func windowOpen(auto *apitype.AutoUpdate, now time.Time) bool {
	w, err := parseWindow(auto.Window)
	return err == nil && w.contains(now)
}

// try plans a version. It does so even outside the window, so that an admin learns early that it needs review.
func (c *updateController) try(ctx context.Context, a *v1alpha1.ZaentrumAddon, auto *apitype.AutoUpdate, version string) (started bool, _ error) {
	call := &httpx.Call{Ctx: ctx, WriteCtx: ctx, Caller: updateUser}
	patch := apitype.PatchRequest{Version: &version, Generation: &a.Generation}
	preview, err := c.preview(call, apitype.PreviewRequest{Name: a.Name, Patch: &patch})
	if code := fault.CodeOf(err); code == fault.Chart || code == fault.Invalid {
		return false, c.hold(ctx, a, held(version, apitype.HeldRefused, err.Error()))
	}
	if err != nil {
		return false, err
	}
	if reason, detail := judgePlan(a.Status.Plan, &preview.Addon); reason != "" {
		if reason == apitype.HeldRefused && c.isUnverified(ctx, preview.Addon.Chart) {
			reason = apitype.HeldUntrusted
		}
		return false, c.hold(ctx, a, held(version, reason, detail))
	}
	planned := a.DeepCopy()
	planned.Spec.Suspend, planned.Status.Plan = true, preview.Addon.Plan
	request, err := c.newAtomicRequest(ctx, planned, apitype.AtomicOptions{TimeoutSeconds: auto.TimeoutSeconds})
	switch {
	case fault.CodeOf(err) == fault.Invalid:
		return false, c.hold(ctx, a, held(version, apitype.HeldIrreversible, "the deployed values were not recorded"))
	case err != nil:
		return false, err
	case request.Note != "":
		return false, c.hold(ctx, a, held(version, apitype.HeldIrreversible, request.Note))
	case !windowOpen(auto, c.Now()):
		c.attempts[a.UID] = attempt{key: keyOf(a, version), at: c.Now(), harmless: true}
		return false, c.forgetReview(ctx, a)
	}
	err = c.start(ctx, a, version, &preview.Addon, request)
	return err == nil, err
}

// isUnverified reports whether the trust policy rejects a chart. In enforce mode, the preview has no plan to say so.
func (c *updateController) isUnverified(ctx context.Context, source apitype.Chart) bool {
	archive, err := c.VersionCache.fetcher.Fetch(ctx, v1alpha1.ChartSource(source))
	return err == nil && archive.Signature != nil && !archive.Signature.Verified
}

// start stores the new version, pinned to the archive that was planned, and the atomic request in one write. The addon is
// never suspended, so a crash cannot leave it that way.
func (c *updateController) start(ctx context.Context, a *v1alpha1.ZaentrumAddon, version string, planned *apitype.AddonChart, request *v1alpha1.AtomicRequest) error {
	request.User = updateUser
	tried := updateStatusOf(a).Tried
	status := updateStatus{
		Last:       &apitype.AutoUpdateResult{Version: version, Outcome: apitype.AutoUpdateStarted},
		Generation: request.Generation, Unpin: a.Spec.Chart.Digest == "" && planned.Chart.Digest == "",
		Tried: append(tried[max(0, len(tried)-maxTried+1):], version),
	}
	return c.report(ctx, a, status, mutation{
		generation: &a.Generation,
		validate: func(live *v1alpha1.ZaentrumAddon) error {
			policyChanged := live.Annotations[v1alpha1.AnnotationAutoUpdate] != a.Annotations[v1alpha1.AnnotationAutoUpdate]
			if policyChanged || autoUpdateObstacle(live) != "" {
				delete(c.attempts, a.UID) // the obstacle may be brief
				return errUpdateChanged
			}
			return nil
		},
		change: func(spec *v1alpha1.ZaentrumAddonSpec) {
			spec.Chart = v1alpha1.ChartSource{Ref: planned.Chart.Ref, Version: planned.Chart.Version, Digest: planned.Plan.Chart.Digest}
		},
		annotate: func(r *cluster.Resource) {
			originOf(a).record(r, planned.Chart.Ref)
			setAtomicRequest(r, request)
		},
	})
}

// finish records the outcome of a started update once it is decided.
func (c *updateController) finish(ctx context.Context, a *v1alpha1.ZaentrumAddon, status updateStatus) error {
	result := startedOutcome(a, status)
	if result == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, updateStepTimeout)
	defer cancel()
	// A leftover digest would block a version change that is made by editing the resource.
	unpin := status.Unpin && result.Outcome == apitype.AutoUpdateInstalled && a.Generation == status.Generation
	return c.report(ctx, a, updateStatus{Last: result, Tried: status.Tried}, mutation{
		generation: &a.Generation,
		change: func(spec *v1alpha1.ZaentrumAddonSpec) {
			if unpin {
				spec.Chart.Digest = ""
			}
		},
	})
}

// hold marks a version as waiting for review. It reports that only once per version and reason.
func (c *updateController) hold(ctx context.Context, a *v1alpha1.ZaentrumAddon, result *apitype.AutoUpdateResult) error {
	status := updateStatusOf(a)
	status.Generation = a.Generation
	m := mutation{generation: &a.Generation}
	if last := status.Last; last != nil && last.Version == result.Version && last.Reason == result.Reason {
		last.Message = result.Message
		return c.store(ctx, a, status, m)
	}
	status.Last = result
	return c.report(ctx, a, status, m)
}

// forgetReview drops a review that no longer applies, because the version was withdrawn, left the range or became harmless.
func (c *updateController) forgetReview(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	status := updateStatusOf(a)
	if !needsReview(status.Last) {
		return nil
	}
	return c.store(ctx, a, updateStatus{Tried: status.Tried}, mutation{generation: &a.Generation})
}

var errUpdateChanged = fault.New(fault.Conflict, "the addon's automatic update has changed")

// store writes a status together with m. It fails with a conflict unless the addon still has the status of a.
func (c *updateController) store(ctx context.Context, a *v1alpha1.ZaentrumAddon, status updateStatus, m mutation) error {
	validate := m.validate
	m.name, m.user = a.Name, updateUser
	m.validate = func(live *v1alpha1.ZaentrumAddon) error {
		if live.UID != a.UID || live.Annotations[v1alpha1.AnnotationAutoUpdateStatus] != a.Annotations[v1alpha1.AnnotationAutoUpdateStatus] {
			return errUpdateChanged
		}
		if validate == nil {
			return nil
		}
		return validate(live)
	}
	m.stamp = func(r *cluster.Resource, _ int64) { status.store(r) }
	_, err := c.write(&httpx.Call{Ctx: ctx, WriteCtx: ctx}, m)
	return err
}

// report is like store, and also records the new outcome as an audit entry, an event and a metric.
func (c *updateController) report(ctx context.Context, a *v1alpha1.ZaentrumAddon, status updateStatus, m mutation) error {
	result := status.Last
	result.Time = metav1.NewTime(c.Now())
	outcome := string(result.Outcome)
	note := "version " + result.Version + " " + outcomeTexts[result.Outcome]
	detailed := note
	switch {
	case result.Outcome == apitype.AutoUpdateHeld:
		note, detailed = note+": "+holdReasons[result.Reason], note+": "+result.Message
	case result.Message != "":
		detailed = "version " + result.Version + ": " + result.Message
	}
	err := c.audit.Background(ctx, "autoUpdate"+outcome, a.Name, updateUser, func(ctx context.Context) error {
		audit.From(ctx).SetNote(note)
		return c.store(ctx, a, status, m)
	})
	if err != nil {
		return err
	}
	eventType := corev1.EventTypeWarning
	if result.Outcome == apitype.AutoUpdateStarted || result.Outcome == apitype.AutoUpdateInstalled {
		eventType = corev1.EventTypeNormal
	}
	c.metrics.AutoUpdate(result.Outcome)
	c.recordEvent(ctx, a, eventType, "Update", "AutoUpdate"+outcome, detailed)
	return nil
}

var outcomeTexts = map[apitype.AutoUpdateOutcome]string{
	apitype.AutoUpdateStarted:     "is being installed",
	apitype.AutoUpdateInstalled:   "is installed",
	apitype.AutoUpdateHeld:        "is waiting for review",
	apitype.AutoUpdateRolledBack:  "was rolled back",
	apitype.AutoUpdateFailed:      "failed and could not be rolled back",
	apitype.AutoUpdateInterrupted: "was interrupted",
}
