package service

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/lostnode"
	"zaentrum.io/zae/internal/operator/service/pending"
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
)

// switchPhases are the phases of a Cluster that changes its primary. They last until the former one has returned.
var switchPhases = []string{"Failing over", "Switchover in progress"}

// checkReplicas marks a managed PostgreSQL as not ready if a running replica does not stream from the primary. One that
// lacks WAL which the primary has removed can pass its readiness probe, and CloudNativePG then reports a healthy Cluster.
func (p *pass) checkReplicas(ctx context.Context, c connection.Connection, d *datastore) error {
	status := p.Service.Status.Datastore
	if !replicates(d) {
		status.DisconnectedReplica = nil
		return nil
	}
	p.RequeueWithin(replicaGrace)
	pods, err := p.ListPods(ctx, labels.Set{upstream.LabelCluster: d.Name, "cnpg.io/podRole": "instance"})
	if err != nil {
		return err
	}
	primary := d.stringField("status.currentPrimary")
	if !slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return pod.Name == primary && podServes(pod) }) {
		status.DisconnectedReplica = nil
		return nil
	}
	if d.notReady != nil && slices.Contains(switchPhases, d.stringField("status.phase")) {
		d.notReady = notReady(d.ObjectReference, "the primary is ready, but a replica is not")
	}
	replicas := slices.DeleteFunc(pods, func(pod corev1.Pod) bool {
		return pod.Name == primary || !isRunning(&pod) || fencedByUser(d, pod.Name)
	})
	status.DisconnectedReplica = trackReplica(status.DisconnectedReplica, p.disconnected(ctx, c, replicas), p.Now())
	replica := status.DisconnectedReplica
	if replica == nil {
		return nil
	}
	if remaining := replicaGrace - p.Now().Sub(replica.Since.Time); remaining > 0 {
		p.RequeueWithin(min(remaining, maxReadinessPoll))
		// The grace period only keeps a service ready. Becoming ready tells an admin that the next node may be drained.
		if !p.wasReady() {
			d.waitFor(notReady(d.ObjectReference, "replica "+replica.Name+" does not stream yet"))
		}
		return nil
	}
	e := pending.Waiting(services.ReasonReplicaNotStreaming, "replica %s does not stream from the primary %s", replica.Name, primary)
	e.Subject = d.ObjectReference
	d.notReady = e
	return nil
}

// replicates reports whether d is a managed Cluster whose replicas should be streaming from a settled primary.
func replicates(d *datastore) bool {
	if d.Kind != serviceplan.KindCluster || d.object == nil || d.adopted || d.deleting {
		return false
	}
	instances, _ := d.field("spec.instances").(int64)
	primary := d.stringField("status.currentPrimary")
	settled := primary != "" && primary == d.stringField("status.targetPrimary")
	return instances > 1 && settled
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

// disconnected returns the replicas that the primary does not list. If it cannot be asked, their readiness decides.
func (p *pass) disconnected(ctx context.Context, c connection.Connection, replicas []corev1.Pod) (names []string) {
	if len(replicas) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, replicaQueryTimeout)
	defer cancel()
	streaming, err := p.Dial.PostgresReplicas(ctx, c)
	for _, pod := range replicas {
		streams := slices.Contains(streaming, pod.Name)
		if err != nil { // the condition Connected reports it
			streams = object.IsPodReady(&pod)
		}
		if !streams {
			names = append(names, pod.Name)
		}
	}
	return names
}

// trackReplica keeps the recorded replica for as long as it is disconnected, and then records the next one.
func trackReplica(recorded *services.DisconnectedReplica, disconnected []string, now time.Time) *services.DisconnectedReplica {
	if len(disconnected) == 0 {
		return nil
	}
	if recorded != nil && slices.Contains(disconnected, recorded.Name) {
		return recorded
	}
	return &services.DisconnectedReplica{Name: slices.Min(disconnected), Since: metav1.NewTime(now.Truncate(time.Second))}
}
