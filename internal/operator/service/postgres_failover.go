package service

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// instanceState is one observation of the instances of a PostgreSQL.
type instanceState struct {
	primary string
	volumes map[string]string // the UID of each instance's PVC

	// serving means that the primary is ready and is not being replaced. The fields below are set only then.
	serving   bool
	running   []string // the replicas that should stream
	ready     []string // those that pass their readiness probe
	answered  bool     // the primary answered the query for its replicas
	streaming []string // the replicas that it listed
}

// disconnected returns the replicas that the primary does not list. If the query failed, it returns those that are not ready.
func (s instanceState) disconnected() []string {
	connected := s.ready
	if s.answered {
		connected = s.streaming
	}
	return sets.List(sets.New(s.running...).Delete(connected...))
}

// nextReplication returns the record that follows an observation. recorded may be nil.
func nextReplication(recorded *servicesv1.Replication, s instanceState, now time.Time) *servicesv1.Replication {
	next := cmp.Or(recorded.DeepCopy(), &servicesv1.Replication{Primary: s.primary})
	if next.Primary != s.primary {
		if !slices.Contains(next.Streaming, s.primary) {
			next.FormerPrimaries = append(next.FormerPrimaries, servicesv1.FormerPrimary{
				Name:   next.Primary,
				PVCUID: s.volumes[next.Primary],
				Since:  metav1.NewTime(now.Truncate(time.Second)),
			})
		}
		next.Primary = s.primary
		next.Streaming = nil
	}

	if s.answered {
		next.Streaming = s.streaming
	} else if s.serving { // a stopped replica misses writes, and readiness does not prove that another one streams
		next.Streaming = intersect(next.Streaming, s.running)
	}

	for i := range next.FormerPrimaries {
		former := &next.FormerPrimaries[i]
		former.Overdue = now.Sub(former.Since.Time) >= replicaGrace
	}
	next.FormerPrimaries = slices.DeleteFunc(next.FormerPrimaries, s.hasNothingToRecover)
	return next
}

// hasNothingToRecover reports whether a former primary has rejoined, or has lost its volume.
func (s instanceState) hasNothingToRecover(former servicesv1.FormerPrimary) bool {
	uid, exists := s.volumes[former.Name]
	if !exists || uid != former.PVCUID || former.Name == s.primary {
		return true
	}
	if s.answered {
		return slices.Contains(s.streaming, former.Name)
	}
	// The controller may never be able to connect. A former primary becomes ready only after pg_rewind has succeeded, but
	// at first its readiness can date from before the failover.
	return former.Overdue && slices.Contains(s.ready, former.Name)
}

// intersect returns the names that are in both lists, sorted.
func intersect(a, b []string) []string {
	return sets.List(sets.New(a...).Intersection(sets.New(b...)))
}
