package addonbackup

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/operator/addon/kept"
)

// A restriction must survive the loss of the cluster as a block does. So a Sync saves each change of a route, and an addon
// that a restore installs gets its last known route, whichever backup its data comes from.

// savedRoute is the route of an addon at one generation.
type savedRoute struct {
	Route      *v1alpha1.Route `json:"route,omitempty"`
	Generation int64           `json:"generation,omitempty"`
	Time       metav1.Time     `json:"time"`
	// RestoredFrom is the backup of another origin that the addon continues.
	RestoredFrom string `json:"restoredFrom,omitempty"`
}

// savedRoutes is by origin, which is the short UID of the addon.
type savedRoutes map[string]savedRoute

func (s savedRoutes) encode() []byte {
	if len(s) == 0 {
		return nil
	}
	data, _ := json.Marshal(s) // plain data
	return data
}

// addRecord adds the route in a backup, unless a later one of its origin is known.
func (s savedRoutes) addRecord(rec *record) {
	origin := shortID(rec.Addon.UID)
	saved, found := s[origin]
	if !found || saved.Generation < rec.Addon.Generation {
		saved.Route = rec.Addon.Spec.Route
		saved.Generation = rec.Addon.Generation
	}
	saved.Time.Time = later(saved.Time, rec.Backup.Time)
	s[origin] = saved
}

// last returns the newest route. Another origin may be a drill, so it cannot merely lift a restriction of this one.
func (s savedRoutes) last(origin string) *v1alpha1.Route {
	byTime := func(a, b savedRoute) int { return a.Time.Compare(b.Time.Time) }
	newest := slices.MaxFunc(slices.Collect(maps.Values(s)), byTime)
	return restricted(newest.Route, s[origin].Route)
}

func widens(from, to *v1alpha1.Route) bool {
	return slices.ContainsFunc(route.Changes(from, to), func(c route.Change) bool { return c.Widens })
}

// restricted returns other if it admits less than current and nothing more. Otherwise it returns current.
func restricted(current, other *v1alpha1.Route) *v1alpha1.Route {
	if widens(other, current) && !widens(current, other) {
		return other
	}
	return current
}

// withPendingRestriction returns the desired route if it restricts the deployed one. The proxy enforces that at once, even
// while the change waits for a backup.
func withPendingRestriction(a *v1alpha1.ZaentrumAddon, deployed *v1alpha1.Route) *v1alpha1.Route {
	if a.Spec.Suspend || !deployed.Isolated() {
		return deployed
	}
	return restricted(deployed, a.DesiredRoute())
}

// trackRoutes updates the routes of the tracked addons, and reports whether any has changed. Those of removed addons stay.
func (l *ledger) trackRoutes(addons []*v1alpha1.ZaentrumAddon, now time.Time) (changed bool) {
	for _, a := range addons {
		origin := shortID(a.UID)
		deployed := a.Status.LastAppliedChart != nil && a.Status.Backups != nil
		if !deployed || !slices.Contains(l.Addons, origin) {
			continue
		}
		saved := l.Routes[origin]
		current := withPendingRestriction(a, a.DeployedRoute())
		restoredFrom := a.Status.Backups.RestoredFrom
		hasNewOrigin := current != nil && restoredFrom != saved.RestoredFrom
		if hasNewOrigin || !current.Equal(saved.Route) {
			l.Routes[origin] = savedRoute{Route: current, Generation: a.Generation, Time: metav1.NewTime(now), RestoredFrom: restoredFrom}
			changed = true
		}
	}
	if changed {
		tracked := slices.Concat(l.Addons, l.Removed)
		maps.DeleteFunc(l.Routes, func(origin string, _ savedRoute) bool { return !slices.Contains(tracked, origin) })
	}
	return changed
}

// lineage returns the origin of a backup, and those that have continued it.
func lineage(b stored, backups []stored, routes savedRoutes) []string {
	continues := map[string]string{}
	for _, other := range slices.Backward(backups) {
		continues[shortID(other.AddonUID)] = other.RestoredFrom
	}
	for origin, saved := range routes {
		continues[origin] = cmp.Or(saved.RestoredFrom, continues[origin])
	}
	origins := []string{shortID(b.AddonUID)}
	for i := 0; i < len(origins); i++ {
		for origin, id := range continues {
			source := findBackup(backups, id)
			if source != nil && shortID(source.AddonUID) == origins[i] && !slices.Contains(origins, origin) {
				origins = append(origins, origin)
			}
		}
	}
	return origins
}

// useLastRoute puts the last known route into the record of an addon that is not installed. An installed one keeps its own.
func (r readSteps) useLastRoute(ctx context.Context, target *record, b stored, backups []stored, out result) error {
	installed := r.addon != nil && r.addon.Status.LastAppliedChart != nil
	if installed && r.addon.UID == b.AddonUID {
		return nil
	}
	last, err := r.lastRoute(ctx, target, b, backups, out)
	if err != nil {
		return err
	}
	if installed {
		if widens(last, r.addon.DeployedRoute()) {
			r.warn("the installed addon keeps its access, which is wider than the last rule for this data (%s); restrict it first", route.Describe(last))
		}
		return nil
	}
	// The record of kept data also covers an addon that an earlier release removed.
	removed, err := kept.Find(ctx, r.objects.live, addonKey(r.task))
	if err != nil {
		return err
	}
	if rule := removed.IsolatedRoute(); rule != nil {
		last = restricted(last, rule)
	}
	recorded := target.Addon.Spec.Route
	if last.Equal(recorded) {
		return nil
	}
	if widens(recorded, last) {
		r.warn("access was widened after this backup; check that the backup's values and secrets still protect the addon")
	}
	target.Addon.Spec.Route = last.Override(recorded)
	return nil
}

func (r readSteps) lastRoute(ctx context.Context, target *record, b stored, backups []stored, out result) (*v1alpha1.Route, error) {
	known, _, err := r.ledger.load(ctx)
	if err != nil {
		return nil, err
	}
	routes := savedRoutes{}
	for _, data := range out.Routes {
		var synced savedRoutes
		if json.Unmarshal(data, &synced) == nil { // otherwise the warning below applies
			maps.Copy(routes, synced)
		}
	}
	maps.Copy(routes, known.Routes)
	origins := lineage(b, backups, routes)
	maps.DeleteFunc(routes, func(origin string, _ savedRoute) bool { return !slices.Contains(origins, origin) })
	if len(routes) == 0 && target.Addon.Spec.Route.Isolated() {
		r.warn("no access rule was saved after the last backup of %s; repeat any later restriction", b.Addon)
	}
	// Earlier releases saved routes only in backups, and a Sync may have failed.
	newest := backups[slices.IndexFunc(backups, func(other stored) bool { return slices.Contains(origins, shortID(other.AddonUID)) })]
	if newest.ID != b.ID {
		rec, err := r.readRecord(ctx, newest)
		if unfinished(err) {
			return nil, err
		}
		if err != nil {
			r.warn("the access rule in the newer backup %s is ignored: %v", newest.ID, err)
		} else {
			routes.addRecord(rec)
		}
	}
	routes.addRecord(target)
	return routes.last(shortID(target.Addon.UID)), nil
}

func (r readSteps) readRecord(ctx context.Context, b stored) (*record, error) {
	out, err := r.jobs.runForResult(ctx, r.pods.readJob(partTags(b.Addon, b.ID, partRecord)).as("read-newest"))
	if err != nil {
		return nil, err
	}
	return decodeRecord(out.Record, b.Addon)
}
