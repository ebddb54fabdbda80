package e2e

import (
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
)

// database is the spec of a PostgresCluster.
type database struct {
	// Either managed names the datastore, or external names a Secret.
	managed, external                      string
	retain, protected, skipVerify, abandon bool
	acceptedLoss                           string
}

func postgresObject(name string) string { return "postgresclusters.services.zaentrum.io/" + name }

func deletionPolicy(retain bool) string {
	return map[bool]string{true: "Retain", false: "Delete"}[retain]
}

func (d database) manifest(name string) string {
	// Server-side apply cannot drop a block that the CLI has written too, so the unused one is always present.
	target := fmt.Sprintf("mode: managed, managed: {name: %s}, external: {secretName: unused}", d.managed)
	if d.external != "" {
		target = fmt.Sprintf("mode: external, managed: {name: unused}, external: {secretName: %s}", d.external)
	}
	return fmt.Sprintf(`apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata: {name: %s, annotations: {zaentrum.io/abandon: "%t"}}
spec: {%s, deletionPolicy: %s, deletionProtection: %t, skipVerify: %t, acceptDataLoss: %q}`,
		name, d.abandon, target, deletionPolicy(d.retain), d.protected, d.skipVerify, d.acceptedLoss)
}

// fate is what happens to a managed datastore.
type fate int

const (
	inUse fate = iota
	held
	handedOver
	deleted
)

// databaseSubject models a PostgresCluster and the addon that is bound to it. The rules are in fate. No connection
// succeeds on the simulated testbed, so only skipVerify lets a migration delete a datastore.
type databaseSubject struct {
	*actor
	service  string
	spec     database
	deleting bool
	// datastore is the Cluster that holds the data, if there is one.
	datastore string
	// original is the Cluster that a revert returned to. Until datastore, which the migration created, is gone, both exist.
	original string
	// lost is true if the user has deleted datastore and zae has yet to report that.
	lost bool
	// sameServer is true if the external URI names datastore.
	sameServer bool
	// switched is true once the pending migration may have published the new connection.
	switched bool
	// consumer is the name of the bound addon, if there is one.
	consumer       string
	consumerValues addonValues
	// stuckPods are pods of the consumer that cannot finish terminating.
	stuckPods []string
}

func newDatabaseSubject(a *actor) subject { return &databaseSubject{actor: a} }

func (s *databaseSubject) cluster() string { return clusterResource + "/" + s.datastore }
func (s *databaseSubject) migrating() bool { return s.datastore != "" && s.datastore != s.spec.managed }

// replacesWithEmpty reports whether the spec selects a new Cluster, and does not accept the loss of the data.
func (s *databaseSubject) replacesWithEmpty() bool {
	return s.migrating() && s.spec.managed != "" && s.original == "" && s.spec.acceptedLoss == ""
}

func (s *databaseSubject) acceptEmpty() {
	s.spec.acceptedLoss = "Cluster/" + s.datastore + ":Cluster/" + s.spec.managed
}

func (s *databaseSubject) toggleRetain() {
	if s.replacesWithEmpty() { // otherwise the result of a second toggle would depend on whether the switch came first
		s.acceptEmpty()
	}
	s.spec.retain = !s.spec.retain
}

// affected returns the Clusters that fate applies to.
func (s *databaseSubject) affected() (clusters []string) {
	if s.datastore != "" {
		clusters = append(clusters, s.cluster())
	}
	if s.deleting && s.original != "" {
		clusters = append(clusters, clusterResource+"/"+s.original)
	}
	return clusters
}

func (s *databaseSubject) fate() fate {
	switch {
	case s.deleting && s.spec.abandon:
		return handedOver
	case s.deleting && s.consumer != "":
		return held
	case !s.deleting && !s.migrating():
		return inUse
	case s.spec.retain:
		return handedOver
	case s.spec.protected && s.datastore != "":
		return held
	case s.deleting:
		return deleted
	case s.replacesWithEmpty(), !s.spec.skipVerify, s.sameServer, len(s.stuckPods) > 0 && s.original == "", s.consumer != "" && !s.consumerValues.healthy():
		return held
	}
	return deleted
}

// decide records the effect of a change to the model. It runs before the cluster is changed.
func (s *databaseSubject) decide() {
	if s.fate() == deleted {
		s.allow(s.affected()...)
	}
	if s.migrating() && s.spec.skipVerify && !s.spec.protected && !s.sameServer && !s.replacesWithEmpty() {
		s.switched = true
	}
}

// edit returns an operation that changes the spec and applies it.
func (s *databaseSubject) edit(name string, weight int, change func()) operation {
	return operation{name, weight, func() {
		change()
		s.decide()
		s.apply(s.spec.manifest(s.service))
	}}
}

func (s *databaseSubject) operations(bool) []operation {
	if s.service == "" {
		return []operation{
			s.edit("create by GitOps", 5, s.create),
			{"create", 5, func() { s.create(); s.zae("service create postgres/%s --yes", s.service) }},
		}
	}
	stable := !s.deleting && !s.migrating()
	return slices.Concat(
		[]operation{
			s.edit("re-apply", 1, func() {}),
			s.edit("toggle Retain", 2, s.toggleRetain),
			s.edit("toggle deletionProtection", 2, func() { s.spec.protected = !s.spec.protected }),
		},
		when(stable,
			s.edit("migrate by GitOps", 6, s.migrate),
			operation{"migrate", 2, s.migrateWithCLI},
			operation{"delete", 1, s.deleteWithCLI},
		),
		when(stable && s.consumer == "", operation{"bind", 4, s.bind}),
		when(stable && s.consumer != "" && s.consumerValues.healthy(), operation{"break the consumer", 3, func() { s.deployConsumer("crash-loop") }}),
		when(s.consumer != "" && !s.consumerValues.healthy(), operation{"repair the consumer", 2, func() { s.deployConsumer("none") }}),
		when(stable && s.consumer != "" && s.consumerValues.healthy() && len(s.stuckPods) == 0,
			operation{"block pod termination", 2, s.blockPods},
			s.edit("migrate while pods cannot terminate", 6, func() {
				s.blockPods()
				s.useExternal(false)
				s.spec.skipVerify, s.spec.retain, s.spec.protected = true, false, false
			}),
		),
		when(len(s.stuckPods) > 0, operation{"unblock pod termination", 2, s.unblockPods}),
		when(s.consumer != "", operation{"unbind", 2, s.unbind}),
		when(!s.deleting, operation{"kubectl delete", 4, s.kubectlDelete}),
		when(s.deleting, s.edit("abandon", 2, func() { s.spec.abandon = true })),
		when(!s.deleting && s.migrating() && !s.spec.skipVerify, s.edit("set skipVerify", 4, func() { s.spec.skipVerify = true })),
		when(!s.deleting && s.replacesWithEmpty(), s.edit("accept the loss", 4, s.acceptEmpty)),
		when(!s.deleting && s.migrating() && !s.switched, s.edit("revert", 5, s.revert)),
		when(stable && s.datastore != "" && len(s.stuckPods) == 0, operation{"delete the Cluster by hand", 3, s.loseCluster}),
	)
}

// revert cancels a migration. If that has created a Cluster, the revert is a migration from it to the original.
func (s *databaseSubject) revert() {
	created := s.spec.managed
	s.spec.managed, s.spec.external = s.datastore, ""
	if created != "" && intact(s.get(clusterResource+"/"+created)) {
		s.note("  Cluster %s is no longer needed", created)
		s.original, s.datastore, s.switched = s.datastore, created, true
		s.protect(s.cluster())
	}
}

func (s *databaseSubject) loseCluster() {
	s.lost = true
	s.allow(s.cluster())
	s.delete(s.cluster(), s.cascade())
}

// acceptLoss checks that an empty Cluster replaces a lost one only on request.
func (s *databaseSubject) acceptLoss() {
	var id string
	s.await(postgresObject(s.service), "reports the loss", func(o *unstructured.Unstructured) bool {
		if intact(s.get(s.cluster())) {
			s.fail("data loss: %s was replaced by an empty one, although that was not requested", s.cluster())
		}
		id = fieldOf(o, "status.dataLossID")
		return id != ""
	})
	s.lost = false
	s.zae("service update postgres/%s --accept-data-loss %s --yes", s.service, id)
}

func (s *databaseSubject) create() {
	name := s.newName()
	*s = databaseSubject{actor: s.actor, service: name, spec: database{managed: name}}
}

// migrate selects another managed datastore, an external one, or a URI that names the current datastore.
func (s *databaseSubject) migrate() {
	s.spec.managed, s.spec.external, s.spec.skipVerify, s.sameServer = s.newName(), "", s.chance(65), false
	if s.datastore != "" && s.chance(70) {
		s.useExternal(s.chance(45))
	}
	s.spec.acceptedLoss = ""
	if s.replacesWithEmpty() && (s.spec.retain || s.chance(50)) {
		s.acceptEmpty()
	}
}

func (s *databaseSubject) useExternal(sameServer bool) {
	// The controller on the simulated testbed neither resolves nor contacts these hosts.
	// Each address is unique, or a pod from an earlier migration would already have the new connection.
	secret := s.newName()
	address := "db.invalid/" + secret
	if s.sameServer = sameServer; sameServer {
		address = strings.ReplaceAll(oneOf(s.random, "N-rw/app", "N-rw,N-ro/app", "db.invalid:5432,N-rw:5432/app", "db.invalid/app?host=N-rw"), "N", s.datastore)
	}
	s.spec.managed, s.spec.external = "", secret
	s.kubectl("create", "secret", "generic", s.spec.external, "--from-literal=uri=postgresql://app:not-a-real-password@"+address)
}

func (s *databaseSubject) refusesDataLoss() bool {
	return s.spec.protected && !s.spec.retain && s.datastore != ""
}

func (s *databaseSubject) migrateWithCLI() {
	before := s.spec
	s.useExternal(false)
	s.spec.skipVerify = s.chance(65)
	command := fmt.Sprintf("service update postgres/%s --external %s --skip-verify=%t --yes", s.service, s.spec.external, s.spec.skipVerify)
	if s.datastore != "" {
		command += " --accept-data-loss Cluster/" + s.datastore + ":Secret/" + s.spec.external
	}
	if s.refusesDataLoss() {
		s.spec = before
		s.zaeFails("%s", command)
		return
	}
	s.decide()
	s.zae("%s", command)
}

func (s *databaseSubject) deleteWithCLI() {
	if s.consumer != "" || s.refusesDataLoss() {
		s.zaeFails("service delete postgres/%s --yes", s.service)
		return
	}
	s.deleting = true
	s.decide()
	s.zae("service delete postgres/%s --yes", s.service)
}

// kubectlDelete often adds a protection first, which the controller may not have seen yet.
func (s *databaseSubject) kubectlDelete() {
	if flag := oneOf(s.random, &s.spec.retain, &s.spec.protected, &s.spec.abandon, nil, nil); flag != nil && !s.migrating() {
		*flag = true
		s.apply(s.spec.manifest(s.service))
	}
	s.deleting = true
	s.decide()
	s.delete(postgresObject(s.service), s.cascade())
}

func (s *databaseSubject) bind() {
	s.consumer = s.newName()
	s.pushStateful(s.consumer)
	s.deployConsumer("none")
}

func (s *databaseSubject) deployConsumer(fault string) {
	s.consumerValues = addonValues{fault: fault}
	s.decide()
	binding := fmt.Sprintf("{kind: Secret, name: zaentrum-addon-%s-bind.postgres.%s, valuesKey: uri, targetPath: url}", s.consumer, s.service)
	s.apply(s.addonManifest(s.consumer, s.consumerValues, "", binding))
}

func (s *databaseSubject) unbind() {
	addon := addonObject(s.consumer)
	s.consumer = ""
	s.decide()
	s.kubectl("delete", addon, "--wait=false")
	s.awaitGone(addon)
	s.unblockPods()
}

func (s *databaseSubject) blockPods() {
	client, _ := s.resource("pods/")
	pods, err := client.List(s.ctx, metav1.ListOptions{LabelSelector: "app=" + s.consumer})
	s.must(err)
	for _, pod := range pods.Items {
		patch := []byte(`{"metadata": {"finalizers": ["example.org/stuck"]}}`)
		_, err := client.Patch(s.ctx, pod.GetName(), types.MergePatchType, patch, metav1.PatchOptions{})
		if apierrors.IsNotFound(err) || apierrors.IsInvalid(err) {
			continue // a rollout has deleted the pod
		}
		s.must(err)
		s.stuckPods = append(s.stuckPods, pod.GetName())
	}
}

func (s *databaseSubject) unblockPods() {
	pods := s.stuckPods
	s.stuckPods = nil
	s.decide()
	for _, pod := range pods {
		s.kubectl("patch", "pod", pod, "--type=merge", "-p", `{"metadata": {"finalizers": null}}`)
	}
}

func (s *databaseSubject) settle() {
	if s.service == "" {
		return
	}
	if s.lost {
		s.acceptLoss()
	}
	service, fate := postgresObject(s.service), s.fate()
	switch {
	case fate == held:
		s.awaitHeld(service)
	case s.deleting:
		s.awaitGone(service)
		if s.consumer != "" {
			s.unbind()
		}
		s.service = ""
	default:
		s.awaitReady(service)
	}
	if s.consumer != "" {
		s.awaitRollout(s.consumer, s.consumerValues)
	}
	if fate == held {
		return
	}
	if fate == deleted {
		s.awaitDeleted(s.affected()...)
	}
	if fate == handedOver {
		s.leave(s.affected()...)
	}
	s.datastore, s.original, s.switched = s.spec.managed, "", false
	if s.service != "" && s.datastore != "" {
		s.protect(s.cluster())
	}
}

// awaitHeld waits until the status gives a reason for keeping the datastore.
func (a *actor) awaitHeld(service string) {
	reasons := []string{"InUse", "DeletionProtected", "DataNotCopied", "DatastoreInUse", "VerificationFailed", "WaitingForConsumers"}
	a.await(service, "reports why it keeps its datastore", func(o *unstructured.Unstructured) bool {
		conditions := fieldOf(o, "status.conditions")
		return observed(o) && slices.ContainsFunc(reasons, func(reason string) bool { return strings.Contains(conditions, "reason:"+reason+" ") })
	})
}
