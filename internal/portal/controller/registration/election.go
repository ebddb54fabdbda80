package registration

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	coordinationv1client "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/klog/v2"

	"zaentrum.io/zae/internal/kube/fence"
	"zaentrum.io/zae/internal/portal/cluster"
)

// LeaseName is the leader election Lease in the platform's namespace.
const LeaseName = "zae-api"

// Election configures leader election. All replicas serve requests, but only the leader registers addons.
type Election struct {
	// Leases is the client for the Lease.
	Leases coordinationv1client.LeasesGetter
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
	election := s.Election.withDefaults()
	lock := &fence.Lock{
		RenewDeadline: election.Renew,
		Now:           s.Now,
		Interface: &loggingLock{
			log: s.Log,
			Interface: &resourcelock.LeaseLock{
				LeaseMeta:  metav1.ObjectMeta{Namespace: s.Cluster.Namespace, Name: LeaseName},
				Client:     election.Leases,
				LockConfig: resourcelock.ResourceLockConfig{Identity: election.Identity},
			},
		},
	}
	for ctx.Err() == nil {
		if err := s.runTerm(ctx, informer, election, lock); err != nil {
			return err
		}
	}
	return nil
}

// IsLeader reports whether this replica leads. The result can be out of date, so it must not guard a write alone.
func (s *Service) IsLeader() bool { return s.Election == nil || s.leading.Load() }

// runTerm waits for leadership and registers addons until it is lost or ctx is done.
func (s *Service) runTerm(ctx context.Context, informer *cluster.Watch, election Election, lock *fence.Lock) error {
	elected := make(chan context.Context, 1)
	elector, err := leaderelection.NewLeaderElector(leaderelection.LeaderElectionConfig{
		Name:          LeaseName,
		Lock:          lock,
		LeaseDuration: election.Lease,
		RenewDeadline: election.Renew,
		RetryPeriod:   election.Retry,
		// ReleaseOnCancel is not set, because it would release the lease before in-flight registrations have finished.
		Callbacks: leaderelection.LeaderCallbacks{
			OnStartedLeading: func(leading context.Context) { elected <- leading },
			OnStoppedLeading: func() {},
		},
	})
	if err != nil {
		return fmt.Errorf("election: %w", err)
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
		release(quiet, lock)
	}()

	select {
	case <-ctx.Done():
		return nil
	case leading := <-elected:
		s.Log.Info("registering addons", "lease", LeaseName, "identity", election.Identity)
		s.Metrics.Registering(true)
		s.leading.Store(true)
		defer func() {
			s.leading.Store(false)
			s.Metrics.Registering(false)
			s.Log.Info("stopped registering addons", "lease", LeaseName, "identity", election.Identity)
		}()

		both, cancel := context.WithCancel(ctx)
		defer cancel()
		defer context.AfterFunc(leading, cancel)()
		return newRegistrar(s, informer, lock.Held).run(both)
	}
}

// release gives up the lease so that another replica can take over at once. It rereads the lease, because a write that
// is in flight or whose response was lost may have acquired it.
func release(ctx context.Context, lock *fence.Lock) {
	ctx, cancel := context.WithTimeout(ctx, lock.RenewDeadline)
	defer cancel()
	for {
		record, _, err := lock.Get(ctx)
		if err != nil || record.HolderIdentity != lock.Identity() {
			return // it will expire, or is not ours
		}
		now := metav1.NewTime(lock.Now())
		err = lock.Update(ctx, resourcelock.LeaderElectionRecord{
			LeaderTransitions:    record.LeaderTransitions,
			LeaseDurationSeconds: 1,
			RenewTime:            now,
			AcquireTime:          now,
		})
		if !apierrors.IsConflict(err) {
			return // released, or it will expire
		}
	}
}

// loggingLock logs the first error of an outage, and its end. Like client-go's lock, it is not safe for concurrent use.
type loggingLock struct {
	resourcelock.Interface
	log     *slog.Logger
	failing bool
}

func (l *loggingLock) Get(ctx context.Context) (*resourcelock.LeaderElectionRecord, []byte, error) {
	record, raw, err := l.Interface.Get(ctx)
	if apierrors.IsNotFound(err) {
		return nil, nil, err // the elector creates it
	}
	return record, raw, l.observe(err)
}

func (l *loggingLock) Create(ctx context.Context, record resourcelock.LeaderElectionRecord) error {
	return l.observe(l.Interface.Create(ctx, record))
}

func (l *loggingLock) Update(ctx context.Context, record resourcelock.LeaderElectionRecord) error {
	return l.observe(l.Interface.Update(ctx, record))
}

func (l *loggingLock) observe(err error) error {
	lostRace := apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err)
	if failing := err != nil; failing != l.failing && !lostRace && !errors.Is(err, context.Canceled) {
		if l.failing = failing; failing {
			reason := cluster.Fault(err, "acquire Lease "+LeaseName)
			l.log.Warn("cannot read or update the lease; addons may not be registered", "lease", LeaseName, "reason", reason.Error())
		} else {
			l.log.Info("lease access restored", "lease", LeaseName)
		}
	}
	return err
}
