package registration

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/go-logr/logr"
	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
)

// LeaseName is the leader election Lease in the platform's namespace.
const LeaseName = "zae-api"

// Election configures leader election. All replicas serve requests, but only the leader registers addons.
type Election struct {
	// Identity must be unique to this replica.
	Identity string
	// Lease, Renew and Retry are client-go's LeaseDuration, RenewDeadline and RetryPeriod. Defaults: 15s, 10s and 2s.
	Lease, Renew, Retry time.Duration
}

func (e Election) withDefaults() Election {
	e.Lease = cmp.Or(max(e.Lease, 0), 15*time.Second)
	e.Renew = cmp.Or(max(e.Renew, 0), 10*time.Second)
	e.Retry = cmp.Or(max(e.Retry, 0), 2*time.Second)
	return e
}

var errNotLeader = errors.New("this replica is no longer the leader")

// Run registers chart addons until ctx is done. With leader election, it does so only while this replica leads.
func (s *Service) Run(ctx context.Context, informer *cluster.Watch) error {
	if s.Election == nil {
		s.Metrics.Registering(true)
		return newRegistrar(s, informer, func() bool { return true }).run(ctx)
	}
	lease := &leaseLock{svc: s, election: s.Election.withDefaults()}
	for ctx.Err() == nil {
		if err := s.runTerm(ctx, informer, lease); err != nil {
			return err
		}
	}
	return nil
}

// runTerm waits for leadership and registers addons until it is lost or ctx is done.
func (s *Service) runTerm(ctx context.Context, informer *cluster.Watch, lease *leaseLock) error {
	elected := make(chan context.Context, 1)
	elector, err := leaderelection.NewLeaderElector(leaderelection.LeaderElectionConfig{
		Name: LeaseName, Lock: lease, LeaseDuration: lease.election.Lease, RenewDeadline: lease.election.Renew, RetryPeriod: lease.election.Retry,
		// ReleaseOnCancel is not set, because it would release the lease before in-flight registrations have finished.
		Callbacks: leaderelection.LeaderCallbacks{
			OnStartedLeading: func(leading context.Context) { elected <- leading },
			OnStoppedLeading: func() {},
		},
	})
	if err != nil {
		return fmt.Errorf("portal: election: %w", err)
	}
	// client-go would log the API server's error text on every retry.
	quiet := klog.NewContext(context.WithoutCancel(ctx), logr.Discard())
	candidate, resign := context.WithCancel(quiet)
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		elector.Run(candidate)
	}()
	defer func() {
		resign()
		<-ended
		lease.release(quiet)
	}()
	select {
	case <-ctx.Done():
		return nil
	case leading := <-elected:
		s.Log.Info("registering addons", "lease", LeaseName, "identity", lease.election.Identity)
		s.Metrics.Registering(true)
		defer func() {
			s.Metrics.Registering(false)
			s.Log.Info("stopped registering addons", "lease", LeaseName, "identity", lease.election.Identity)
		}()
		both, cancel := context.WithCancel(ctx)
		defer cancel()
		defer context.AfterFunc(leading, cancel)()
		return newRegistrar(s, informer, lease.held).run(both)
	}
}

// leaseLock implements resourcelock.Interface with the portal's own client.
type leaseLock struct {
	svc      *Service
	election Election

	mu      sync.Mutex
	object  *coordinationv1.Lease
	renewed time.Time // when the last renewal was sent; zero if the lease is not held
	failing bool      // an error has been logged
}

// held reports whether the lease was renewed recently enough to be certain that this replica still holds it. It stops a
// process that was paused past the deadline from writing alongside the new leader.
func (l *leaseLock) held() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return !l.renewed.IsZero() && l.svc.Now().Sub(l.renewed) < l.election.Renew
}

func (l *leaseLock) Get(ctx context.Context) (*resourcelock.LeaderElectionRecord, []byte, error) {
	object := &coordinationv1.Lease{}
	if err := l.svc.Cluster.API.Get(ctx, client.ObjectKey{Namespace: l.svc.Cluster.Namespace, Name: LeaseName}, object); err != nil {
		if apierrors.IsNotFound(err) {
			return nil, nil, err // the elector creates it
		}
		return nil, nil, l.handleError(err)
	}
	l.observe(object)
	record := resourcelock.LeaseSpecToLeaderElectionRecord(&object.Spec)
	raw, err := json.Marshal(record)
	return record, raw, err
}

func (l *leaseLock) Create(ctx context.Context, record resourcelock.LeaderElectionRecord) error {
	sent := l.svc.Now()
	object := &coordinationv1.Lease{
		ObjectMeta: metav1.ObjectMeta{Namespace: l.svc.Cluster.Namespace, Name: LeaseName}, Spec: resourcelock.LeaderElectionRecordToLeaseSpec(&record),
	}
	if err := l.svc.Cluster.API.Create(ctx, object, cluster.FieldManager); err != nil {
		return l.handleError(err)
	}
	l.observe(object)
	l.renew(record, sent)
	return nil
}

func (l *leaseLock) Update(ctx context.Context, record resourcelock.LeaderElectionRecord) error {
	sent := l.svc.Now()
	l.mu.Lock()
	object := l.object
	l.mu.Unlock()
	if object == nil {
		return errors.New("the lease must be read before it is updated")
	}
	object = object.DeepCopy()
	object.Spec = resourcelock.LeaderElectionRecordToLeaseSpec(&record)
	// The resourceVersion ensures that only one of two racing candidates wins.
	if err := l.svc.Cluster.API.Update(ctx, object, cluster.FieldManager); err != nil {
		return l.handleError(err)
	}
	l.observe(object)
	l.renew(record, sent)
	return nil
}

// release gives up the lease so that another replica can take over at once. It rereads the lease, because a write that
// is in flight or whose response was lost may have acquired it.
func (l *leaseLock) release(ctx context.Context) {
	l.mu.Lock()
	l.renewed = time.Time{}
	l.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, l.election.Renew)
	defer cancel()
	for {
		record, _, err := l.Get(ctx)
		if err != nil || record.HolderIdentity != l.election.Identity {
			return // it will expire, or is not ours
		}
		now := metav1.NewTime(l.svc.Now())
		err = l.Update(ctx, resourcelock.LeaderElectionRecord{
			LeaderTransitions: record.LeaderTransitions, LeaseDurationSeconds: 1, RenewTime: now, AcquireTime: now,
		})
		if fault.CodeOf(err) != fault.Conflict {
			return // released, or it will expire
		}
	}
}

func (l *leaseLock) observe(object *coordinationv1.Lease) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.object = object
	if l.failing {
		l.failing = false
		l.svc.Log.Info("lease access restored", "lease", LeaseName)
	}
}

func (l *leaseLock) renew(record resourcelock.LeaderElectionRecord, sent time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.renewed = sent; record.HolderIdentity != l.election.Identity {
		l.renewed = time.Time{}
	}
}

// handleError logs the first error of an outage. Losing a race for the lease is not logged.
func (l *leaseLock) handleError(err error) error {
	failure := cluster.Fault(err, "acquire Lease "+LeaseName)
	if fault.CodeOf(failure) == fault.Conflict || errors.Is(err, context.Canceled) {
		return failure
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.failing {
		l.failing = true
		l.svc.Log.Warn("cannot read or update the lease; addons may not be registered", "lease", LeaseName, "reason", failure.Error())
	}
	return failure
}

func (l *leaseLock) RecordEvent(string) {}

func (l *leaseLock) Identity() string { return l.election.Identity }

func (l *leaseLock) Describe() string { return l.svc.Cluster.Namespace + "/" + LeaseName }
