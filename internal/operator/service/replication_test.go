package service_test

import (
	"fmt"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/test/wait"
)

const parameters = "spec.postgresql.parameters"

// fakeInstances creates the ready pods of Cluster/main, and reports the first as its primary.
func (f *fixture) fakeInstances() {
	for name, role := range map[string]string{"Pod/main-1": "primary", "Pod/main-2": "replica"} {
		f.create(name, `metadata: {labels: {cnpg.io/cluster: main, cnpg.io/podRole: instance, cnpg.io/instanceRole: `+role+`}},
			spec: {containers: [{name: postgres, image: a}]}`)
		f.must(f.fakeStatus(name, `phase: Running, conditions: [{type: Ready, status: "True"}]`))
	}
	f.must(f.fakeStatus("Cluster/main", "currentPrimary: main-1, targetPrimary: main-1"))
}

// fakeFailover promotes main-2. The former primary has a PVC, and keeps running.
func (f *fixture) fakeFailover() {
	f.create("PersistentVolumeClaim/main-1", `metadata: {labels: {cnpg.io/cluster: main, cnpg.io/pvcRole: PG_DATA}},
		spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`)
	f.must(f.fakeStatus("Cluster/main", "targetPrimary: main-2"))
	f.waitField(db, "status.datastore.disconnectedReplica", nil)

	f.patch("Pod/main-1", "metadata: {labels: {cnpg.io/instanceRole: replica}}")
	f.must(f.fakeStatus("Pod/main-1", `conditions: [{type: Ready, status: "False"}]`))
	f.patch("Pod/main-2", "metadata: {labels: {cnpg.io/instanceRole: primary}}")
	f.must(f.fakeStatus("Cluster/main", "currentPrimary: main-2"))
	f.waitField(db, "status.datastore.disconnectedReplica.name", "main-1")
}

var replicationTests = map[string]func(*fixture){
	"replication/the limits of the WAL follow the spec, and yield to the user": func(f *fixture) {
		f.provision(db, "")
		f.equal("one instance", "map[archive_timeout:0]", f.field("Cluster/main", parameters))
		f.update(db, "managed: {instances: 2}", "Ready")
		f.equal("two instances", "map[archive_timeout:0 max_wal_size:256MB wal_keep_size:256MB]", f.field("Cluster/main", parameters))
		f.equal("slots", false, f.field("Cluster/main", "spec.replicationSlots.highAvailability.enabled"))
		f.patch("Cluster/main", "spec: {postgresql: {parameters: {archive_timeout: 1min}}}")
		f.update(db, "managed: {storage: 10Gi}", "Ready")
		f.equal("a large volume", "map[archive_timeout:1min max_slot_wal_keep_size:2560MB]", f.field("Cluster/main", parameters))
		f.equal("slots of a large volume", true, f.field("Cluster/main", "spec.replicationSlots.highAvailability.enabled") != false)
	},
	"replication/a replica that is ready but does not stream is reported with its remedy": func(f *fixture) {
		primary := f.startPostgres("main-rw")
		f.provision(db, "managed: {instances: 2}")
		f.fakeInstances()
		f.waitField(db, "status.datastore.disconnectedReplica.name", "main-2")
		f.wait(db, "Ready")

		// After a drain, the service waits for the replica before it is ready again.
		f.must(f.fakeStatus("Cluster/main", "conditions: ["+condition("Ready", "False")+"]"))
		f.waitMessage(db, "DatastoreNotReady", "Cluster/main is not ready")
		f.must(f.fakeStatus("Cluster/main", "conditions: ["+condition("Ready", "True")+"]"))
		f.waitMessage(db, "DatastoreNotReady", "replica main-2 does not stream yet")

		f.must(f.fakeStatus(db, "datastore: {disconnectedReplica: {since: '2020-01-01T00:00:00Z'}}"))
		f.must(f.fakeStatus("Cluster/main", "phase: changed"))
		f.waitMessage(db, servicesv1.ReasonReplicaNotStreaming,
			"before the primary restarts: kubectl delete pvc,pod -n "+f.namespace+" -l cnpg.io/instanceName=main-2,cnpg.io/instanceRole=replica")
		s := f.service(db)
		f.equal("Degraded", servicesv1.ReasonReplicaNotStreaming, scope.ReasonOf(s.Status.Conditions, servicesv1.ConditionDegraded))
		f.equal("down", false, s.IsDown())

		standby := primary.StartStandby(f)
		standby.Do(f, "ALTER SYSTEM SET primary_conninfo = '"+primary.Address()+"&application_name=main-2'")
		standby.Do(f, "SELECT pg_reload_conf()")
		f.wait(db, "Ready")
		f.equal("once it streams", nil, f.field(db, "status.datastore.disconnectedReplica"))

		// After an ordinary failover, the former primary may be replaced too.
		f.waitField(db, "status.datastore.replication.streaming", "[main-2]")
		f.fakeFailover()
		f.must(f.fakeStatus(db, "datastore: {disconnectedReplica: {since: '2020-01-01T00:00:00Z'}}"))
		f.must(f.fakeStatus("Cluster/main", "phase: changed again"))
		f.waitMessage(db, servicesv1.ReasonReplicaNotStreaming, "-l cnpg.io/instanceName=main-1,")
	},
	"replication/after a stale replica is promoted, the former primary is to be kept": func(f *fixture) {
		const pvc = "PersistentVolumeClaim/main-1"
		f.startPostgres("main-rw")
		f.provision(db, "managed: {instances: 2}")
		f.fakeInstances()
		f.waitField(db, "status.datastore.disconnectedReplica.name", "main-2")
		f.fakeFailover()
		f.waitMessage(db, "DatastoreNotReady", "the former primary does not stream yet")

		f.must(f.fakeStatus(db, fmt.Sprintf(`datastore: {disconnectedReplica: {since: %q},
			replication: {formerPrimaries: [{name: main-1, since: %[1]q, pvcUID: %q}]}}`, "2020-01-01T00:00:00Z", f.get(pvc).GetUID())))
		f.waitMessage(db, servicesv1.ReasonStaleReplicaPromoted, "writes may be missing; keep PVC main-1")
		s := f.service(db)
		f.equal("Degraded", servicesv1.ReasonStaleReplicaPromoted, scope.ReasonOf(s.Status.Conditions, servicesv1.ConditionDegraded))
		f.equal("down", false, s.IsDown())
		f.equal("the status advises a deletion", false, strings.Contains(fmt.Sprint(f.field(db, "status")), "delete"))

		f.delete("Pod/main-1")
		f.patch(pvc, "metadata: {finalizers: null}")
		f.delete(pvc)
		f.wait(db, "Ready")
	},
	"replication/a replica that the user fenced is not reported": func(f *fixture) {
		const disconnected = "status.datastore.disconnectedReplica.name"
		f.startPostgres("main-rw")
		f.provision(db, "managed: {instances: 2}")
		f.fakeInstances()
		f.waitField(db, disconnected, "main-2")
		f.patch("Cluster/main", `metadata: {annotations: {cnpg.io/fencedInstances: '["main-2"]'}}`)
		f.waitField(db, disconnected, nil)
	},
	"replication/a finished failover and a cordoned node are named as such": func(f *fixture) {
		f.create("Node/"+f.namespace, "spec: {unschedulable: true}")
		f.create("PersistentVolumeClaim/main-2", fmt.Sprintf(`metadata: {labels: {cnpg.io/cluster: main, cnpg.io/pvcRole: PG_DATA},
			annotations: {volume.kubernetes.io/selected-node: %s}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`, f.namespace))
		f.provision(db, "managed: {instances: 2}")
		f.fakeInstances()
		f.delete("Pod/main-2")
		f.create("Pod/main-2", `metadata: {labels: {cnpg.io/cluster: main}},
			spec: {containers: [{name: postgres, image: a}], volumes: [{name: a, persistentVolumeClaim: {claimName: main-2}}]}`)
		f.must(f.fakeStatus("Cluster/main", "phase: Failing over, conditions: ["+condition("Ready", "False")+"]"))
		want := fmt.Sprintf("Cluster/main is not ready: the primary is ready, but a replica is not; "+
			"volume main-2 is on the cordoned node %s; after its maintenance, run kubectl uncordon %[1]s", f.namespace)
		wait.For(f, func() error { return wait.Equal("message", f.service(db).Status.Message, want) })
	},
}
