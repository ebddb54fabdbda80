// Package capability detects, installs and uninstalls the third-party operators that services need, and the Helm
// releases of services that have no operator. It never reinstalls what the user installed and never uninstalls what
// it does not own.
package capability

import (
	"cmp"
	"context"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"

	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/kube/informer"
)

// maxOperations limits concurrent Helm operations, and with them memory use. The limit applies separately to
// capabilities and to workload releases.
const maxOperations = 3

// Options configure a Manager. Pointers and functions are required unless noted. The On callbacks must neither block nor call
// the Manager.
type Options struct {
	Config  *rest.Config
	Catalog *Catalog
	Fetcher *registry.Fetcher
	// Marks default to helmrelease.DefaultMarks.
	Marks helmrelease.Marks
	// Upgrade defaults to UpgradePinned.
	Upgrade UpgradePolicy
	// IgnoreCustomResources allows uninstalling a capability while the user's custom resources exist.
	IgnoreCustomResources bool
	// NeededByKeptData, which is optional, reports whether IgnoreCustomResources does not apply to a capability.
	NeededByKeptData func(ctx context.Context, id string) (bool, error)
	// RetryInterval is the first delay after a failure and between polls. It defaults to 5 seconds.
	RetryInterval time.Duration
	// InUse reports whether any service needs a capability. It must read from the API server, not from a cache.
	InUse func(ctx context.Context, id string) (bool, error)
	// HoldInstall, which is optional, returns why an absent capability must not be installed yet, or "". It must not call
	// the Manager. Call Notify when its result changes.
	HoldInstall func(ctx context.Context, id string) (string, error)
	// OnChange is called when Status, Ensure or Release may have a new result, or a retry is due.
	OnChange func(id string)
	// OnWorkloadChange is the equivalent of OnChange for workload releases.
	OnWorkloadChange func(release types.NamespacedName)
	// OnEvent receives the events to record for a capability.
	OnEvent func(Event)
}

// Manager manages capabilities and workload releases. Helm operations run in the background, and observations are
// reused until a watch invalidates them. It is safe for concurrent use, but only one may run per cluster.
type Manager struct {
	*cluster

	opts          Options
	informers     map[string]*informer.Informer[*trigger] // by kind
	capabilities  map[string]*releaseState                // by ID
	workloadSlots chan struct{}
	synced        chan struct{}
	jobs          chan func(context.Context)
	stopped       chan struct{}

	mu       sync.Mutex
	releases map[types.NamespacedName]*releaseState // capabilities and workloads
}

// NewManager returns a Manager, which does nothing until Start is called.
func NewManager(opts Options) (*Manager, error) {
	opts.Marks = cmp.Or(opts.Marks, helmrelease.DefaultMarks())
	opts.RetryInterval = cmp.Or(opts.RetryInterval, 5*time.Second)
	c, err := newCluster(opts.Config, opts.Marks)
	if err != nil {
		return nil, err
	}
	m := &Manager{
		cluster:       c,
		opts:          opts,
		informers:     map[string]*informer.Informer[*trigger]{},
		capabilities:  map[string]*releaseState{},
		releases:      map[types.NamespacedName]*releaseState{},
		workloadSlots: make(chan struct{}, maxOperations),
		synced:        make(chan struct{}),
		jobs:          make(chan func(context.Context)),
		stopped:       make(chan struct{}),
	}
	slots := make(chan struct{}, maxOperations)
	for _, d := range opts.Catalog.Capabilities {
		related := append(opts.Catalog.WithPrerequisites(d.ID), opts.Catalog.dependents(d.ID)...)
		state := &releaseState{capability: d.ID, helm: c.helm, slots: slots, notify: func() { m.notify(related) }}
		m.capabilities[d.ID], m.releases[d.Release] = state, state
	}
	m.addInformers()
	return m, nil
}

// Start runs the watches and background operations until ctx is canceled. Only the leader may call it.
func (m *Manager) Start(ctx context.Context) error {
	var running sync.WaitGroup
	defer running.Wait()
	defer close(m.stopped)
	var synced []cache.DoneChecker
	for _, i := range m.informers {
		running.Go(func() { i.Run(ctx) })
		synced = append(synced, i.HasSyncedChecker())
	}
	if cache.WaitFor(ctx, "", synced...) {
		close(m.synced)
	}
	for {
		select {
		case job := <-m.jobs:
			running.Go(func() { job(ctx) })
		case <-ctx.Done():
			return nil
		}
	}
}

// Status returns the state of a capability without changing anything.
func (m *Manager) Status(ctx context.Context, id string) (Status, error) {
	d, state, err := m.lookup(id)
	if err != nil {
		return Status{}, err
	}
	return m.status(ctx, d, state)
}

// Claim takes ownership of an adopted release that has the expected name, namespace and chart.
func (m *Manager) Claim(ctx context.Context, id string) error {
	d, state, err := m.lookup(id)
	if err != nil {
		return err
	}
	o, err := m.observeLive(ctx, d, state)
	if err != nil {
		return err
	}
	switch s := detect(d, o); {
	case s.Provenance == Owned:
		return nil
	case o.record != nil && o.managedElsewhere() != nil:
		w := o.managedElsewhere()
		return fault.New(fault.Invalid, "cannot claim %s: %s is managed by %s", id, w, w.manager)
	case !s.Claimable:
		return fault.New(fault.Invalid, "cannot claim %s: there is no deployed Helm release %s of chart %s", id, d.Release, d.Chart.Name)
	}
	defer state.invalidate()
	if err := m.helm.Claim(ctx, o.record); err != nil {
		return err
	}
	m.emit(state, corev1.EventTypeNormal, "CapabilityClaimed", "zae now manages Helm release %s", d.Release)
	return nil
}

// HandOver gives up ownership of a capability's release and leaves it running.
func (m *Manager) HandOver(ctx context.Context, id string) error {
	d, state, err := m.lookup(id)
	if err != nil {
		return err
	}
	defer state.notify()
	if err := state.handOver(ctx, d.Release); err != nil {
		return err
	}
	m.emit(state, corev1.EventTypeNormal, "CapabilityHandedOver", "zae no longer manages Helm release %s", d.Release)
	return nil
}

// Notify calls OnChange for a capability, its prerequisites and its dependents.
func (m *Manager) Notify(id string) {
	if state := m.capabilities[id]; state != nil {
		state.notify()
	}
}

func (m *Manager) lookup(id string) (*Descriptor, *releaseState, error) {
	d, ok := m.opts.Catalog.Get(id)
	if !ok {
		return nil, nil, fault.New(fault.NotFound, "capability %q is not in the catalog", id)
	}
	return d, m.capabilities[id], nil
}

func (m *Manager) notify(ids []string) {
	for _, id := range ids {
		m.opts.OnChange(id)
	}
}
