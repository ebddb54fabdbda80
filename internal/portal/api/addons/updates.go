package addons

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/portal/httpx"
)

const concurrentChecks = 8

// publishedVersions holds the result of the last check of each deployed chart. The zero value is empty.
type publishedVersions struct {
	mu       sync.Mutex
	byOrigin map[origin]versionCheck
}

type versionCheck struct {
	catalog *registry.Catalog // of the last check that succeeded; may be nil
	err     error
	at      time.Time
}

func (p *publishedVersions) get(from origin) versionCheck {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.byOrigin[from]
}

func (p *publishedVersions) record(from origin, check versionCheck) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.byOrigin == nil {
		p.byOrigin = map[origin]versionCheck{}
	}
	check.catalog = cmp.Or(check.catalog, p.byOrigin[from].catalog)
	p.byOrigin[from] = check
}

func (p *publishedVersions) retain(origins map[origin]bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	maps.DeleteFunc(p.byOrigin, func(from origin, _ versionCheck) bool { return !origins[from] })
}

// deployedOrigin returns where the versions of the deployed chart are listed, and the version to compare them with. It
// returns false if the addon is not installed, or was installed from an archive URL.
func deployedOrigin(a *v1alpha1.ZaentrumAddon) (from origin, version string, ok bool) {
	deployed := a.Status.LastAppliedChart
	switch {
	case deployed == nil || a.DeletionTimestamp != nil:
		return origin{}, "", false
	case !isOCI(deployed.Ref):
		from = recordedOrigin(a, deployed.Ref)
		return from, a.DeployedVersion(), from != origin{}
	case chart.IsFullVersion(deployed.Version): // a tag need not match the version in Chart.yaml
		return origin{Chart: deployed.Ref}, deployed.Version, true
	}
	return origin{Chart: deployed.Ref}, a.DeployedVersion(), true
}

// CheckVersions lists the versions of each deployed chart whose last check is at least maxAge old.
func (s *Service) CheckVersions(ctx context.Context, all []*v1alpha1.ZaentrumAddon, maxAge time.Duration) {
	origins := map[origin]bool{}
	for _, a := range all {
		if from, _, ok := deployedOrigin(a); ok {
			origins[from] = true
		}
	}
	s.published.retain(origins)
	var checks errgroup.Group
	checks.SetLimit(concurrentChecks)
	for from := range origins {
		if last := s.published.get(from).at; last.IsZero() || s.Now().Sub(last).Abs() >= maxAge {
			checks.Go(func() error { return s.checkOrigin(ctx, from).err })
		}
	}
	_ = checks.Wait() // each error is recorded with its chart
}

func (s *Service) checkOrigin(ctx context.Context, from origin) versionCheck {
	check := versionCheck{at: s.Now()}
	check.catalog, check.err = s.VersionCache.get(ctx, from, func(*registry.Catalog) bool { return false })
	s.published.record(from, check)
	return check
}

// Published returns the versions of the deployed chart as of the last check, or nil if that check failed.
func (s *Service) Published(a *v1alpha1.ZaentrumAddon) *registry.Catalog {
	from, _, _ := deployedOrigin(a)
	check := s.published.get(from)
	if check.err != nil {
		return nil
	}
	return check.catalog
}

// Recheck lists the versions of the deployed chart again.
func (s *Service) Recheck(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	from, _, _ := deployedOrigin(a)
	return s.checkOrigin(ctx, from).err
}

// Updates serves GET /api/portal/addon-updates.
func (s *Service) Updates(c *httpx.Call, _ httpx.Empty) (apitype.Updates, error) {
	out := apitype.Updates{Addons: []apitype.OutdatedAddon{}}
	images, err := httpx.BoolParam(c.Request.URL.Query(), "images")
	if err != nil {
		return out, err
	}

	all, err := s.Cluster.List(c.Ctx)
	if err != nil {
		return out, err
	}
	if images != nil && *images {
		out.Images = s.imageUpdates(c.Ctx, all)
	}
	s.CheckVersions(c.WriteCtx, all, 0) // finish even if the client disconnects, since the results are kept

	ctx, cancel := context.WithTimeout(c.Ctx, s.Cluster.Timing.Timeouts.ReleaseNotes)
	defer cancel()

	items := make([]apitype.OutdatedAddon, len(all))
	var downloads errgroup.Group
	downloads.SetLimit(2) // each unpacks an archive in memory
	for i, a := range all {
		from, _, ok := deployedOrigin(a)
		if !ok {
			continue
		}

		item := &items[i]
		check := s.published.get(from)
		*item = apitype.OutdatedAddon{Name: a.Name, DeployedVersion: currentVersion(a), Skip: upgradeObstacle(a)}
		item.Update, item.Choice = s.updateOf(a)
		if check.err != nil {
			item.Error = check.err.Error()
			continue
		}
		if check.catalog == nil {
			continue
		}

		switch {
		case item.Update != nil:
			downloads.Go(func() (err error) {
				item.ReleaseNotes, err = s.VersionCache.releaseNotes(ctx, check.catalog, item.Update.Version)
				return err
			})
		case check.catalog.Truncated:
			item.Error = noteTooManyTags
		}
	}

	_ = downloads.Wait() // release notes are optional
	out.Addons = slices.DeleteFunc(items, func(item apitype.OutdatedAddon) bool { return item.Update == nil && item.Error == "" })
	slices.SortFunc(out.Addons, func(a, b apitype.OutdatedAddon) int { return cmp.Compare(a.Name, b.Name) })
	return out, nil
}

// currentVersion returns the version that updates start from. While an automatic update is undecided or being rolled
// back, that is the previous version.
func currentVersion(a *v1alpha1.ZaentrumAddon) string {
	_, deployed, _ := deployedOrigin(a)
	if request := a.AtomicRequest(); (request.IsPending() || request.IsRollback()) && request.User == UpdateUser {
		revision, _ := RollbackTarget(a, request.Revision) // empty if it has left the history
		return cmp.Or(versionOf(revision), deployed)
	}
	return deployed
}

// versionOf returns a revision's version as its registry lists it. A tag need not match the version in Chart.yaml.
func versionOf(revision v1alpha1.Installation) string {
	if chart.IsFullVersion(revision.Chart.Version) {
		return revision.Chart.Version
	}
	return revision.ChartVersion
}

// IsUnverified reports whether the trust policy rejects a chart. In enforce mode, its preview has no plan to report that.
func (l *VersionCache) IsUnverified(ctx context.Context, source v1alpha1.ChartSource) bool {
	archive, err := l.fetcher.Fetch(ctx, source)
	if err != nil {
		return false
	}
	return archive.Signature != nil && !archive.Signature.Verified
}

// upgradeObstacle explains why only a command that names the addon may upgrade it, or returns "".
func upgradeObstacle(a *v1alpha1.ZaentrumAddon) string {
	if manager := v1alpha1.ManagerOf(a).Name; manager != "" {
		return "the addon is managed by " + manager
	}
	if blocker := operation.Check(a, operation.Update); blocker != nil {
		return "the addon " + blocker.State
	}
	return ""
}

func (l *VersionCache) releaseNotes(ctx context.Context, published *registry.Catalog, version string) ([]apitype.ReleaseNote, error) {
	source, err := published.Select(version)
	if err != nil {
		return nil, err
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	archive, err := l.fetcher.Fetch(ctx, source)
	if err != nil {
		return nil, err
	}
	summary, err := chart.Summarize(archive)
	if err != nil {
		return nil, err
	}
	return summary.ReleaseNotes, nil
}

// plannedReleaseNotes returns the release notes of the planned chart, unless the plan is a downgrade or keeps the version.
func plannedReleaseNotes(a *v1alpha1.ZaentrumAddon) []apitype.ReleaseNote {
	if plan := currentPlan(a); plan != nil && chart.IsNewer(plan.Chart.Version, a.DeployedVersion()) {
		return chart.ReleaseNotes(plan.Chart.Annotations)
	}
	return nil
}
