package health

import (
	"context"
	"encoding/json"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/kube/lenient"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/health/notify"
)

const (
	// StateName is the ConfigMap with the silences and the state of notifications. No chart can render this name. The state
	// is not in the database, so that an outage of the database can be reported.
	StateName = v1alpha1.ReservedPrefix + "health"
	stateKey  = "state.json"
)

// state is what the replicas share, and what outlives a restart.
type state struct {
	Silences map[string]time.Time `json:"silences,omitempty"`
	Ledger   notify.Ledger        `json:"ledger,omitzero"`
	// ReachedOrigin is the last public address that has answered a probe.
	ReachedOrigin string `json:"reachedOrigin,omitempty"`
	// These are empty unless the last request failed.
	MessageError   string `json:"messageError,omitempty"`
	HeartbeatError string `json:"heartbeatError,omitempty"`
}

func (s *state) encode() string {
	text, _ := json.Marshal(s) // plain data always encodes
	return string(text)
}

// stateStore keeps the state in a ConfigMap.
type stateStore struct {
	cluster *cluster.Client
	watch   *source[*corev1.ConfigMap]
	written atomic.Pointer[lastwrite.Write]
	decoded atomic.Pointer[decodedState]
}

type decodedState struct {
	text  string
	state *state
}

func newStateStore(c *cluster.Client) *stateStore {
	lister := lenient.ListWatch(c.API, c.Namespace, &corev1.ConfigMapList{}, named(StateName))
	return &stateStore{cluster: c, watch: newSource(StateName, lister, false, whole[*corev1.ConfigMap])}
}

// get returns the ConfigMap, or a new one. It uses the cache only if that shows this replica's last write.
func (s *stateStore) get(ctx context.Context, live bool) (*corev1.ConfigMap, error) {
	object := &corev1.ConfigMap{Namespace: s.cluster.Namespace, Name: StateName}
	written := s.written.Load()
	lagging := written != nil && !written.ReachedBy(s.watch.GetStore().LastStoreSyncResourceVersion())
	if live || lagging || !s.watch.Current() {
		return object, client.IgnoreNotFound(s.cluster.API.Get(ctx, client.ObjectKeyFromObject(object), object))
	}
	if cached := s.watch.Get(s.cluster.Namespace, StateName); cached != nil {
		return cached.DeepCopy(), nil
	}
	return object, nil
}

// decode treats a damaged state as empty. Current problems are then reported again, which is better than never.
func (s *stateStore) decode(text string) *state {
	decoded := &state{}
	if text != "" && json.Unmarshal([]byte(text), decoded) != nil {
		s.cluster.Log.Warn("ignoring the invalid content of ConfigMap " + StateName)
		return &state{}
	}
	return decoded
}

// read returns the state, which the caller must not modify.
func (s *stateStore) read(ctx context.Context) (*state, error) {
	object, err := s.get(ctx, false)
	if err != nil {
		return &state{}, explain(err, "get ConfigMap "+StateName)
	}
	last := s.decoded.Load()
	if text := object.Data[stateKey]; last == nil || last.text != text {
		last = &decodedState{text, s.decode(text)}
		s.decoded.Store(last)
	}
	return last.state, nil
}

// update stores a change, if there is one, unless the state has changed since it was read. It then calls change again.
func (s *stateStore) update(ctx context.Context, change func(*state)) error {
	attempts := 0
	err := retry.OnError(retry.DefaultRetry, cluster.IsWriteConflict, func() error {
		attempts++
		object, err := s.get(ctx, attempts > 1)
		if err != nil {
			return err
		}
		current := s.decode(object.Data[stateKey])
		before := current.encode()
		change(current)
		if after := current.encode(); after != before {
			object.Data = map[string]string{stateKey: after}
			return s.write(ctx, object)
		}
		return nil
	})
	if err != nil {
		return cluster.Fault(err, "write ConfigMap "+StateName)
	}
	return nil
}

func (s *stateStore) write(ctx context.Context, object *corev1.ConfigMap) (err error) {
	if object.UID == "" {
		err = s.cluster.API.Create(ctx, object, cluster.FieldManager)
	} else {
		err = s.cluster.API.Update(ctx, object, cluster.FieldManager)
	}
	if err == nil {
		s.written.Store(new(lastwrite.Of(object)))
	}
	return err
}
