package service

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/lostnode"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

const (
	// replicaGrace is how long a running replica may take to connect to its primary. It is also the interval of the check.
	replicaGrace = time.Minute
	// replicaQueryTimeout is short, because a NetworkPolicy may drop the connection on every reconcile.
	replicaQueryTimeout = 3 * time.Second
	// replicaConfirmDelay is longer than a failed attempt to stream, and shorter than the pause between two.
	replicaConfirmDelay = 500 * time.Millisecond
)

// switchPhases are the phases of a Cluster that changes its primary. They last until the former primary has rejoined.
var switchPhases = []string{"Failing over", "Switchover in progress"}

// replicaChecker follows the replication of a managed Cluster.
type replicaChecker struct{ *scope.Scope }

// check marks a managed PostgreSQL as not ready if a running replica does not stream from the primary, or if such
// a replica was promoted. A replica that needs WAL which the primary has already removed can still pass its readiness
// probe, and CloudNativePG then reports a healthy Cluster.
func (p replicaChecker) check(ctx context.Context, c connection.Connection, d *datastore) error {
	status := p.Service.Status.Datastore
	if !replicates(d, status.Replication) {
		status.DisconnectedReplica = nil
		status.Replication = nil
		return nil
	}
	p.RequeueWithin(replicaGrace)

	observed, err := p.observeInstances(ctx, c, d)
	if err != nil {
		return err
	}
	status.Replication = nextReplication(status.Replication, observed, p.Now())
	status.DisconnectedReplica = trackReplica(status.DisconnectedReplica, observed.disconnected(), p.Now())

	if observed.serving && d.notReady != nil && slices.Contains(switchPhases, d.stringField("status.phase")) {
		d.notReady = notReady(d.ObjectReference, "the primary is ready, but a replica is not")
	}
	if len(status.Replication.FormerPrimaries) > 0 { // any replica may then have newer data than the primary
		p.reportFormerPrimaries(d)
	} else if status.DisconnectedReplica != nil {
		p.reportDisconnected(d, status.DisconnectedReplica, observed.primary)
	}
	return nil
}

func (p replicaChecker) reportFormerPrimaries(d *datastore) {
	volumes := serviceplan.VolumesToKeep(&p.Service.Status)
	if len(volumes) == 0 {
		d.waitFor(notReady(d.ObjectReference, "the former primary does not stream yet"))
		return
	}
	e := pending.Blocked(servicesv1.ReasonStaleReplicaPromoted, "%s", serviceplan.DescribeStalePromotion(volumes))
	e.Subject = d.ObjectReference
	d.notReady = e
}

func (p replicaChecker) reportDisconnected(d *datastore, replica *servicesv1.DisconnectedReplica, primary string) {
	if remaining := replicaGrace - p.Now().Sub(replica.Since.Time); remaining > 0 {
		p.RequeueWithin(min(remaining, maxReadinessPoll))
		// The grace period applies only to a service that is already ready, because an admin takes the return to Ready as
		// the signal to drain the next node.
		if !p.WasReady() {
			d.waitFor(notReady(d.ObjectReference, "replica "+replica.Name+" does not stream yet"))
		}
		return
	}
	e := pending.Waiting(servicesv1.ReasonReplicaNotStreaming, "replica %s does not stream from the primary %s", replica.Name, primary)
	e.Subject = d.ObjectReference
	d.notReady = e
}

// replicates reports whether d is a managed Cluster that has replicas or a former primary.
func replicates(d *datastore, recorded *servicesv1.Replication) bool {
	if d.Kind != serviceplan.KindCluster || d.object == nil || d.adopted || d.deleting {
		return false
	}
	if recorded != nil && len(recorded.FormerPrimaries) > 0 {
		return true
	}
	instances, _ := d.field("spec.instances").(int64)
	return instances > 1 && d.stringField("status.currentPrimary") != ""
}

// observeInstances reads the volumes and pods of a Cluster, and asks its primary which replicas stream.
func (p replicaChecker) observeInstances(ctx context.Context, c connection.Connection, d *datastore) (instanceState, error) {
	state := instanceState{primary: d.stringField("status.currentPrimary"), volumes: map[string]string{}}
	pvcs, err := p.ListVolumes(ctx, postgresVolumes(d.Name))
	if err != nil {
		return state, err
	}

	for _, pvc := range pvcs {
		state.volumes[pvc.Name] = string(pvc.UID)
	}

	pods, err := p.ListPods(ctx, labels.Set{upstream.LabelCluster: d.Name, "cnpg.io/podRole": "instance"})
	if err != nil {
		return state, err
	}

	settled := state.primary == d.stringField("status.targetPrimary")
	isServingPrimary := func(pod corev1.Pod) bool { return pod.Name == state.primary && podServes(pod) }
	state.serving = settled && slices.ContainsFunc(pods, isServingPrimary)
	if !state.serving {
		return state, nil
	}

	for _, pod := range pods {
		if pod.Name == state.primary || !isRunning(&pod) || fencedByUser(d, pod.Name) {
			continue
		}
		state.running = append(state.running, pod.Name)
		if object.IsPodReady(&pod) {
			state.ready = append(state.ready, pod.Name)
		}
	}

	if len(state.running) > 0 {
		state.streaming, err = p.streamingReplicas(ctx, c, state.running)
		state.answered = err == nil // the condition Connected reports a failure
	}
	return state, nil
}

// fencedByUser reports whether PostgreSQL was stopped on purpose in an instance. From 1.31 on, CloudNativePG itself
// fences a replica that has diverged from its primary, until that replica is replaced.
func fencedByUser(d *datastore, instance string) bool {
	if _, diverged := values.Get(d.object.Object, []string{"status", "divergedInstances", instance}); diverged {
		return false
	}
	var fenced []string
	if err := json.Unmarshal([]byte(d.object.GetAnnotations()["cnpg.io/fencedInstances"]), &fenced); err != nil {
		return false // CloudNativePG also ignores an absent or invalid list
	}
	return slices.Contains(fenced, instance) || slices.Contains(fenced, "*")
}

func isRunning(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodRunning && pod.DeletionTimestamp == nil && !lostnode.Has(pod)
}

// streamingReplicas returns the replicas that the primary lists. It asks twice about a new one, because a stale replica
// is listed briefly at each of its attempts, and the application's role cannot see a connection's state.
func (p replicaChecker) streamingReplicas(ctx context.Context, c connection.Connection, replicas []string) ([]string, error) {
	query := func(candidates []string) ([]string, error) {
		ctx, cancel := context.WithTimeout(ctx, replicaQueryTimeout)
		defer cancel()
		listed, err := p.Dial.PostgresReplicas(ctx, c)
		return intersect(candidates, listed), err
	}

	streaming, err := query(replicas)
	if err != nil {
		return nil, err
	}
	recorded := cmp.Or(p.Service.Status.Datastore.Replication, &servicesv1.Replication{})
	if sets.New(recorded.Streaming...).HasAll(streaming...) {
		return streaming, nil
	}

	if !async.Sleep(ctx, replicaConfirmDelay) {
		return nil, ctx.Err()
	}
	return query(streaming)
}

// trackReplica keeps the recorded replica for as long as it is disconnected, and then records the next one.
func trackReplica(recorded *servicesv1.DisconnectedReplica, disconnected []string, now time.Time) *servicesv1.DisconnectedReplica {
	if len(disconnected) == 0 {
		return nil
	}
	if recorded != nil && slices.Contains(disconnected, recorded.Name) {
		return recorded
	}
	return &servicesv1.DisconnectedReplica{Name: slices.Min(disconnected), Since: metav1.NewTime(now.Truncate(time.Second))}
}
