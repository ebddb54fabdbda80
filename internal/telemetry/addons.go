package telemetry

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"zaentrum.io/zae/api/v1alpha1"
)

// phases are the values of the phase label. noPhase is for addons that have not been reconciled yet.
var phases = []v1alpha1.Phase{
	noPhase, v1alpha1.PhasePlanned, v1alpha1.PhasePlanFailed, v1alpha1.PhaseInstalling, v1alpha1.PhaseReady,
	v1alpha1.PhaseDegraded, v1alpha1.PhaseFailed,
}

const noPhase v1alpha1.Phase = "None"

// refusedByCluster is the rule label for objects that the Kubernetes API server rejects.
const refusedByCluster = "cluster"

// listTimeout limits how long a scrape waits for the cache.
const listTimeout = time.Second

var (
	leading            = prometheus.NewDesc("zae_operator_leading", "1 if this replica is the leader for the namespace, otherwise 0. An empty namespace means cluster-wide.", []string{"namespace"}, nil)
	missingPermissions = prometheus.NewDesc("zae_operator_rights_lacking", "Number of required RBAC permissions that the operator is missing.", []string{"namespace"}, nil)
	addonPhase         = prometheus.NewDesc("zae_addon_phase", "1 for the current phase of each addon.", []string{"namespace", "name", "phase"}, nil)
	addonPhases        = prometheus.NewDesc("zae_addons", "Addons, by phase.", []string{"phase"}, nil)
	violations         = prometheus.NewDesc("zae_plan_violations", "Violations in current plans, by rule. Rejections by the API server have rule=cluster.", []string{"rule"}, nil)
	valuesErrors       = prometheus.NewDesc("zae_plan_values_errors", "Values errors in current plans.", nil, nil)

	addonBackupLastSuccess = prometheus.NewDesc("zae_addon_backup_last_success_timestamp_seconds", "The time of the addon's last complete backup, or 0 if there is none.", []string{"namespace", "name"}, nil)
	addonBackupDue         = prometheus.NewDesc("zae_addon_backup_due_timestamp_seconds", "The first scheduled time that no complete backup has followed.", []string{"namespace", "name"}, nil)
	addonBackupDamaged     = prometheus.NewDesc("zae_addon_backup_repository_damaged", "1 if the repository is known to be damaged, otherwise 0.", []string{"namespace", "name"}, nil)
	addonBackupFailed      = prometheus.NewDesc("zae_addon_backup_failed", "1 if a backup has failed since the last complete one, otherwise 0.", []string{"namespace", "name"}, nil)
)

// Addons supplies the addon metrics of one shard (a watched namespace, or the whole cluster). It is read on each
// scrape, so the metrics cannot go stale. List is called only on the leader, and its result is never modified.
type Addons struct {
	Namespace string
	Leading   func() bool
	// MissingPermissions returns the number of missing permissions.
	MissingPermissions func() int
	List               func(context.Context) ([]v1alpha1.ZaentrumAddon, error)
}

// Watch adds a shard to the addon metrics.
func (t *Operator) Watch(from Addons) {
	t.addons.mu.Lock()
	defer t.addons.mu.Unlock()
	t.addons.from = append(t.addons.from, from)
}

// addons is the prometheus.Collector for addon metrics.
type addons struct {
	mu   sync.Mutex
	from []Addons
}

func (a *addons) Describe(ch chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{
		leading, missingPermissions, addonPhase, addonPhases, violations, valuesErrors, addonBackupLastSuccess, addonBackupDue, addonBackupFailed,
		addonBackupDamaged,
	} {
		ch <- d
	}
}

func (a *addons) Collect(ch chan<- prometheus.Metric) {
	a.mu.Lock()
	from := slices.Clone(a.from)
	a.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), listTimeout)
	defer cancel()

	sum := &sums{phases: map[v1alpha1.Phase]int{}, rules: map[string]int{}}
	read := false
	for _, f := range from {
		ch <- sample(missingPermissions, prometheus.GaugeValue, float64(f.MissingPermissions()), f.Namespace)
		if !f.Leading() {
			ch <- sample(leading, prometheus.GaugeValue, 0, f.Namespace)
			continue
		}

		ch <- sample(leading, prometheus.GaugeValue, 1, f.Namespace)
		list, err := f.List(ctx)
		if err != nil { // the cache has not synced yet
			continue
		}

		read = true
		for i := range list {
			phase := sum.add(&list[i])
			ch <- sample(addonPhase, prometheus.GaugeValue, 1, list[i].Namespace, list[i].Name, string(phase))
			collectAddonBackups(ch, &list[i])
		}
	}

	if read {
		sum.collect(ch)
	}
}

// collectAddonBackups reports nothing if the installation has no backup repository.
func collectAddonBackups(ch chan<- prometheus.Metric, addon *v1alpha1.ZaentrumAddon) {
	backups := addon.Status.Backups
	if backups == nil {
		return
	}
	var last, failed, damaged float64
	if backups.Last != nil {
		last = float64(backups.Last.Time.Unix())
	}
	if backups.FailedAt != nil {
		failed = 1
	}
	if backups.Repository.DamagedAt != nil {
		damaged = 1
	}
	ch <- sample(addonBackupDamaged, prometheus.GaugeValue, damaged, addon.Namespace, addon.Name)
	ch <- sample(addonBackupLastSuccess, prometheus.GaugeValue, last, addon.Namespace, addon.Name)
	ch <- sample(addonBackupFailed, prometheus.GaugeValue, failed, addon.Namespace, addon.Name)
	if backups.DueAt != nil {
		ch <- sample(addonBackupDue, prometheus.GaugeValue, float64(backups.DueAt.Unix()), addon.Namespace, addon.Name)
	}
}

// sums aggregates over all shards.
type sums struct {
	phases       map[v1alpha1.Phase]int
	rules        map[string]int
	valuesErrors int
}

func (s *sums) add(a *v1alpha1.ZaentrumAddon) v1alpha1.Phase {
	phase := cmp.Or(a.Status.Phase, noPhase)
	s.phases[phase]++
	p := a.Status.Plan
	if p == nil {
		return phase
	}
	s.valuesErrors += len(p.ValuesErrors)
	others := len(p.Violations) // a violation without a finding comes from the API server
	for _, f := range p.Findings {
		if f.Level == v1alpha1.FindingRefuses {
			s.rules[f.ID]++
			others--
		}
	}
	if others > 0 {
		s.rules[refusedByCluster] += others
	}
	return phase
}

func (s *sums) collect(ch chan<- prometheus.Metric) {
	for _, phase := range phases {
		ch <- sample(addonPhases, prometheus.GaugeValue, float64(s.phases[phase]), string(phase))
	}
	for rule, n := range s.rules {
		ch <- sample(violations, prometheus.GaugeValue, float64(n), rule)
	}
	ch <- sample(valuesErrors, prometheus.GaugeValue, float64(s.valuesErrors))
}
