package backup

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/manifest"
)

// A copy is a restore of only the data with spec.from. The backup is that of another addon, the source, which is only read.

// copySource is what the target record of a copy keeps of its source.
type copySource struct {
	Addon string `json:"addon"`
	// Route is the last known rule for the backup's data.
	Route *v1alpha1.Route `json:"route,omitempty"`
	// Owner is the installed addon that has the backup's origin, if any. While it exists, its route replaces Route.
	Owner types.UID `json:"owner,omitempty"`
	// Databases are those that the source was bound to at the backup.
	Databases []servicesv1.Ref `json:"databases,omitempty"`
}

func (t *taskState) copies() bool { return t.task.Spec.From != "" }

// localNames returns the names that an object of the backup's addon may have in the task's, in order of preference.
func (t *taskState) localNames(name string) []string {
	if !t.copies() {
		return []string{name}
	}
	return append(manifest.NamesInCopy(name, t.task.Spec.From, t.task.Spec.Addon), name)
}

// boundDatabases returns the PostgreSQL services of an addon, which may be nil.
func boundDatabases(a *v1alpha1.ZaentrumAddon) (refs []servicesv1.Ref) {
	if a == nil {
		return nil
	}
	for _, binding := range servicesv1.Bindings(a) {
		if binding.Service.Kind == servicesv1.KindPostgres && !slices.Contains(refs, binding.Service) {
			refs = append(refs, binding.Service)
		}
	}
	return refs
}

// installedSource returns the addon in spec.from, or nil if it is not installed.
func (r objectReader) installedSource(ctx context.Context, task *v1alpha1.ZaentrumBackupTask) (*v1alpha1.ZaentrumAddon, error) {
	source := &v1alpha1.ZaentrumAddon{}
	found, err := r.get(ctx, task.Spec.From, source)
	if err != nil {
		return nil, err
	}
	if !found || source.Status.LastAppliedChart == nil {
		return nil, nil
	}
	return source, nil
}

// sourceGuard keeps a copy from exposing or overwriting the data of its source.
type sourceGuard struct {
	*taskState
	objects objectReader
}

// needs returns what prevents a copy, as the source and the addon are now.
func (r sourceGuard) needs(ctx context.Context, saved *copySource) (needs []string, _ error) {
	source, err := r.objects.installedSource(ctx, r.task)
	if err != nil {
		return nil, err
	}
	if need := r.accessNeed(saved, source); need != "" {
		needs = append(needs, display.Fit(need, maxMessage))
	}

	for _, ref := range boundDatabases(r.addon) {
		shared, err := r.isAmong(ctx, ref, slices.Concat(saved.Databases, boundDatabases(source)))
		if err != nil {
			return nil, err
		}
		if shared {
			needs = append(needs, fmt.Sprintf("a database of its own for %s, because %s is that of %s", r.addon.Name, ref, saved.Addon))
		}
	}
	return needs, nil
}

// accessNeed returns "" unless the addon admits a request that the source does not. source may be nil.
func (r sourceGuard) accessNeed(saved *copySource, source *v1alpha1.ZaentrumAddon) string {
	var rules []*v1alpha1.Route
	if source != nil {
		rules = append(rules, withPendingRestriction(source, source.DeployedRoute()))
	}
	if source == nil || source.UID != saved.Owner {
		rules = append(rules, saved.Route)
	}

	for _, rule := range rules {
		for _, own := range []*v1alpha1.Route{r.addon.DeployedRoute(), r.addon.DesiredRoute()} {
			if wider := widerSettings(rule, own); len(wider) > 0 {
				return fmt.Sprintf("a route for %[1]s that admits no more than that of %[2]s (%[3]s), but it is wider in: %[4]s; "+
					"restrict it first with zae addon upgrade %[1]s", r.addon.Name, saved.Addon, route.Describe(rule), strings.Join(wider, ", "))
			}
		}
	}
	return ""
}

// widerSettings names the settings in which a route is wider than a rule.
func widerSettings(rule, other *v1alpha1.Route) (labels []string) {
	for _, change := range route.Changes(rule, other) {
		if change.Widens {
			labels = append(labels, change.Label)
		}
	}
	return labels
}

// isAmong reports whether a service is one of the others, or connects to the same database under another name.
func (r sourceGuard) isAmong(ctx context.Context, ref servicesv1.Ref, others []servicesv1.Ref) (bool, error) {
	if slices.Contains(others, ref) {
		return true, nil
	}
	own, err := r.databaseAddress(ctx, ref)
	if err != nil {
		return false, err
	}
	for _, other := range others {
		address, err := r.databaseAddress(ctx, other)
		if err != nil {
			return false, err
		}
		if address != "" && address == own {
			return true, nil
		}
	}
	return false, nil
}

// databaseAddress returns "" if a service has no connection.
func (r sourceGuard) databaseAddress(ctx context.Context, ref servicesv1.Ref) (string, error) {
	connection := &corev1.Secret{}
	if _, err := r.objects.get(ctx, ref.ConnectionSecretName(), connection); err != nil {
		return "", err
	}
	data := connection.Data
	if len(data[servicesv1.KeyHost]) == 0 {
		return "", nil
	}
	return fmt.Sprintf("%s:%s/%s", data[servicesv1.KeyHost], data[servicesv1.KeyPort], data[servicesv1.KeyDatabase]), nil
}

// check fails a copy that has become unsafe since its plan. target may be nil.
func (r sourceGuard) check(ctx context.Context, target *record) error {
	if target == nil || !r.copies() || r.addon == nil {
		return nil
	}
	needs, err := r.needs(ctx, target.Source.Copy)
	if err != nil {
		return err
	}
	return checkNeeds(needs)
}
