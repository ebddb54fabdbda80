package operator

import (
	"errors"
	"net/http"
	"time"

	corev1 "k8s.io/api/core/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/record"
	"k8s.io/client-go/transport"
	"sigs.k8s.io/controller-runtime/pkg/leaderelection"
	"sigs.k8s.io/controller-runtime/pkg/recorder"

	"zaentrum.io/zae/internal/kube/fence"
)

// A standby replica takes over once the Lease has not been renewed for leaseDuration. The leader steps down if it
// cannot renew the Lease within renewDeadline.
const (
	leaseDuration = 15 * time.Second
	renewDeadline = 10 * time.Second
	renewPeriod   = 2 * time.Second
)

var errNotLeading = errors.New("write blocked: this replica is no longer the leader")

// writeOnlyIf returns a transport wrapper that blocks writes unless they are allowed. The election's own client must not
// use it.
func writeOnlyIf(allowed func() bool) transport.WrapperFunc {
	return func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			if r.Method != http.MethodGet && r.Method != http.MethodHead && !allowed() {
				if r.Body != nil {
					_ = r.Body.Close() // required of a RoundTripper, even on error
				}
				return nil, errNotLeading
			}
			return next.RoundTrip(r)
		})
	}
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// election is a shard's leader election.
type election struct {
	lock *fence.Lock
	// Leader election events bypass the fence.
	events record.EventBroadcaster
	sink   record.EventSink
}

func newElection(cluster *rest.Config, namespace, name string, labels map[string]string) (*election, error) {
	cluster = rest.CopyConfig(cluster)
	c, err := corev1client.NewForConfig(cluster)
	if err != nil {
		return nil, err
	}
	l := &election{events: record.NewBroadcaster(), sink: &corev1client.EventSinkImpl{Interface: c.Events("")}}
	lock, err := leaderelection.NewResourceLock(cluster, recorderProvider{events: l.events}, leaderelection.Options{
		LeaderElection:          true,
		LeaderElectionID:        name,
		LeaderElectionNamespace: namespace,
		RenewDeadline:           renewDeadline,
		LeaderLabels:            labels,
	})
	l.lock = &fence.Lock{Interface: lock, RenewDeadline: renewDeadline, Now: time.Now}
	return l, err
}

func (l *election) recordEvents() (stop func()) {
	l.events.StartRecordingToSink(l.sink)
	return l.events.Shutdown
}

// recorderProvider implements the one method of recorder.Provider that the lock calls.
type recorderProvider struct {
	recorder.Provider
	events record.EventBroadcaster
}

func (t recorderProvider) GetEventRecorderFor(name string) record.EventRecorder {
	return t.events.NewRecorder(Scheme(), corev1.EventSource{Component: name})
}
