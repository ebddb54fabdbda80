package service_test

import (
	"context"
	"fmt"
	"net"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/test/wait"
)

const cache = "redis/cache"

// createVolume creates a bound PVC of 1Gi, and a StorageClass for it that is named after the namespace.
func (f *fixture) createVolume(name, app string) {
	f.create("StorageClass/"+f.namespace, "provisioner: example.org/fake")
	f.create("PersistentVolumeClaim/"+name, fmt.Sprintf(`metadata: {labels: {app: %s}},
		spec: {storageClassName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`, app, f.namespace))
	f.must(f.fakeStatus("PersistentVolumeClaim/"+name, "phase: Bound, capacity: {storage: 1Gi}"))
}

// progress returns the conditions of kstatus that a service has.
func (f *fixture) progress(ref string) (names []string) {
	for _, name := range []string{servicesv1.ConditionReconciling, servicesv1.ConditionStalled} {
		if meta.FindStatusCondition(f.service(ref).Status.Conditions, name) != nil {
			names = append(names, name)
		}
	}
	return names
}

const imageNotFound = `containerStatuses: [{name: a, image: "redis:9.9.9", imageID: "", ready: false, restartCount: 0,
	state: {waiting: {reason: ErrImagePull, message: not found}}}]`

const crashLoop = `containerStatuses: [{name: a, image: a, imageID: "", ready: false, restartCount: 3,
	state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}]`

// createLostPod creates a pod on a node that does not respond.
func (f *fixture) createLostPod(ref, labels string) {
	f.create(ref, "metadata: {labels: {"+labels+"}}, spec: {nodeName: worker-2, terminationGracePeriodSeconds: 0, containers: [{name: a, image: a}]}")
	f.must(f.fakeStatus(ref, `phase: Running, conditions: [{type: Ready, status: "False"}, {type: ContainersReady, status: "True"}]`))
}

var readinessTests = map[string]func(*fixture){
	"readiness/clickhouse is published once its schema is in sync": func(f *fixture) {
		const ref = "clickhouse/slow"
		f.create(ref, "")
		f.waitMessage(ref, "DatastoreNotReady", "KeeperCluster/slow")
		f.must(f.fakeReady("KeeperCluster/slow"))
		f.must(f.fakeStatus("ClickHouseCluster/slow", "conditions: ["+condition("Ready", "True")+", "+condition("SchemaInSync", "False")+"]"))
		f.waitMessage(ref, "DatastoreNotReady", "SchemaInSync")
		f.checkExists(false, "Secret/slow-clickhouse-connection")
		f.must(f.fakeReady("ClickHouseCluster/slow"))
		f.wait(ref, "Ready")
	},
	"readiness/distinguishes a failure from a rollout": func(f *fixture) {
		const ref = "postgres/slow"
		failure := func() any {
			s := f.service(ref)
			return fmt.Sprintf("%q, down: %t", scope.ReasonOf(s.Status.Conditions, servicesv1.ConditionDegraded), s.IsDown())
		}
		f.create(ref, "")
		f.wait(ref, "DatastoreNotReady")
		f.equal("during the first rollout", `"", down: false`, failure())
		f.must(f.fakeReady("Cluster/slow"))
		f.wait(ref, "Ready")

		for name, status := range map[string]string{"Pod/slow-1": crashLoop, "Pod/slow-2": `conditions: [{type: Ready, status: "True"}]`} {
			f.create(name, "metadata: {labels: {cnpg.io/cluster: slow}}, spec: {containers: [{name: a, image: a}]}")
			f.must(f.fakeStatus(name, status))
		}
		f.must(f.fakeStatus("Cluster/slow", "conditions: ["+condition("Ready", "False")+"]"))
		wait.For(f, func() error { return wait.Equal("with a ready replica", failure(), `"CrashLoopBackOff", down: false`) })
		f.delete("Pod/slow-2")
		f.update(ref, "managed: {storage: 20Gi}", "DatastoreNotReady")
		wait.For(f, func() error {
			return wait.Equal("without one, after a change of the spec", failure(), `"CrashLoopBackOff", down: true`)
		})
		f.waitMessage(ref, "DatastoreNotReady", "kubectl logs --namespace "+f.namespace+" slow-1")

		f.must(f.fakeStatus("Pod/slow-1", `conditions: [{type: Ready, status: "False", lastTransitionTime: "2020-01-01T00:00:00Z"}],
			containerStatuses: [{name: a, image: a, imageID: "", ready: false, restartCount: 0, state: {running: {}}}]`))
		f.waitMessage(ref, "DatastoreNotReady", "Pod/slow-1 is running but not ready")

		f.delete("Pod/slow-1")
		f.patch("Cluster/slow", "metadata: {annotations: {cnpg.io/hibernation: 'on'}}")
		f.waitMessage(ref, "DatastoreNotReady", "cnpg.io/hibernation=on")
		f.patch("Cluster/slow", "metadata: {annotations: {cnpg.io/hibernation: null}}")
		f.must(f.fakeReady("Cluster/slow"))
		f.wait(ref, "Ready")
		f.equal("after the repair", `"", down: false`, failure())
	},
	"readiness/names a refused pod": func(f *fixture) {
		f.create("clickhouse/slow", "")
		f.create("Event/refusal", fmt.Sprintf(`reason: FailedCreate, message: violates PodSecurity, lastTimestamp: %q,
			involvedObject: {kind: StatefulSet, name: slow-keeper-0, namespace: %s}`, time.Now().UTC().Format(time.RFC3339), f.namespace))
		f.waitMessage("clickhouse/slow", "DatastoreNotReady", "StatefulSet/slow-keeper-0: violates PodSecurity")
	},
	"readiness/a gateway waits for its new pod": func(f *fixture) {
		const ref = "gateway/g"
		f.create(db, "")
		f.provision(ref, "postgresRef: {name: main}")
		f.create("Pod/next", "metadata: {labels: "+gatewayLabels("g-gateway")+"}, spec: {containers: [{name: a, image: a}]}")
		f.must(f.fakeStatus("Pod/next", imageNotFound))
		f.must(f.fakeStatus("Deployment/g-gateway", "replicas: 2"))
		f.patch(ref, "spec: {managed: {overrides: {image: {tag: typo}}}}")
		f.waitMessage(ref, "DatastoreNotReady", "Pod/next: ImagePullBackOff")
	},
	"readiness/rejects storage changes until they can take effect": func(f *fixture) {
		const requested = "spec.storage.volumeClaimTemplate.spec.resources.requests.storage"
		f.createVolume("data", "cache-redis")
		f.create("Pod/server", `metadata: {labels: {app: cache-redis}},
			spec: {containers: [{name: a, image: a}], volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]}`)
		f.provision(cache, "")
		f.equal("volumes", servicesv1.Volumes{Size: "1Gi", Class: f.namespace}, *f.service(cache).Status.Datastore.Storage)
		f.equal("kstatus when ready", "[]", f.progress(cache))
		for change, want := range map[string]string{
			"storage: 1Gi, storageClass: fast": "cannot change from storage class", "storage: 500Mi, storageClass: null": "cannot shrink",
		} {
			f.patch(cache, "spec: {managed: {"+change+"}}")
			f.waitMessage(cache, "Rejected", want)
		}
		f.patch(cache, "spec: {managed: {storage: 5Gi, storageClass: null}}")
		f.waitMessage(cache, "Rejected", "does not set allowVolumeExpansion")
		f.equal("kstatus when rejected", "[Stalled]", f.progress(cache))
		f.equal("generation of the Redis", 1, f.get("Redis/cache-redis").GetGeneration())

		f.patch("StorageClass/"+f.namespace, "allowVolumeExpansion: true")
		f.waitMessage(cache, "DatastoreNotReady", "PersistentVolumeClaim data has 1Gi of 5Gi")
		f.equal("kstatus while resizing", "[Reconciling]", f.progress(cache))
		f.equal("requested size", "5Gi", f.field("Redis/cache-redis", requested))
		f.must(f.fakeStatus("PersistentVolumeClaim/data", "capacity: {storage: 5Gi}"))
		f.wait(cache, "Ready")
	},
	"readiness/names a storage class that does not exist": func(f *fixture) {
		f.create("PersistentVolumeClaim/slow-1", `metadata: {labels: {cnpg.io/cluster: slow, cnpg.io/pvcRole: PG_DATA}},
			spec: {storageClassName: nosuch, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`)
		f.create("postgres/slow", "spec: {managed: {storageClass: nosuch}}")
		f.waitMessage("postgres/slow", "DatastoreNotReady", `storage class "nosuch" does not exist`)
	},
	"readiness/redis waits for its operator and the rollout of a version": func(f *fixture) {
		const set = "StatefulSet/cache-redis"
		checksum := func() string {
			return "metadata: {annotations: {zaentrum.io/applied: '" + f.get("Redis/cache-redis").GetAnnotations()["zaentrum.io/applied"] + "'}}"
		}
		f.provision(cache, "")
		f.create("Service/cache-redis", checksum()+", spec: {clusterIP: None}")
		f.update(cache, "managed: {version: 7.2.16}", "Ready")
		f.equal("generation after pinning the running version", 1, f.get("Redis/cache-redis").GetGeneration())

		f.patch(cache, "spec: {managed: {version: 7.4.7}}")
		f.waitMessage(cache, "DatastoreNotReady", "waiting for redis-operator to apply the spec")
		f.must(f.fakeStatus(set, "updatedReplicas: 0"))
		f.patch("Service/cache-redis", checksum())
		f.patch(set, "metadata: {labels: {changed: 'true'}}")
		f.waitMessage(cache, "DatastoreNotReady", "rollout in progress")
		f.equal("Degraded during the rollout", "", scope.ReasonOf(f.service(cache).Status.Conditions, servicesv1.ConditionDegraded))
		f.equal("version during the rollout", "7.2.16", f.service(cache).Status.Datastore.Version)
		f.must(f.fakeStatus(set, "updatedReplicas: 1"))
		f.wait(cache, "Ready")
		f.equal("version", "7.4.7", f.service(cache).Status.Datastore.Version)

		f.update(cache, "managed: {version: 7.0.15}", "Rejected")
		f.update(cache, "managed: {version: null}", "Ready")
		f.equal("image", "quay.io/opstree/redis:v7.4.7", f.field("Redis/cache-redis", "spec.kubernetesConfig.image"))
	},
	"readiness/redis replication waits for a master and its endpoint": func(f *fixture) {
		const ref = "redis/slow"
		f.create("EndpointSlice/master", "metadata: {labels: {kubernetes.io/service-name: slow-redis-repl-master}}, addressType: IPv4")
		f.create(ref, "spec: {type: replication}")
		f.waitMessage(ref, "DatastoreNotReady", "select a master")
		f.must(f.fakeReady("RedisReplication/slow-redis-repl"))
		f.waitMessage(ref, "DatastoreNotReady", "Service slow-redis-repl-master has no ready endpoint")
		f.patch("EndpointSlice/master", "endpoints: [{addresses: [192.0.2.1]}]")
		f.wait(ref, "Ready")
	},
	"readiness/waits until the Service is routed": func(f *fixture) {
		const host = "main-rw."
		closed, err := (&net.ListenConfig{}).Listen(context.Background(), "tcp", "127.0.0.1:0")
		f.must(err)
		f.startPostgres("routed")
		f.must(closed.Close())
		f.hosts.Store(host+f.namespace+".svc", closed.Addr().String())
		f.create(db, "")
		f.wait(db, "CheckingConnection")
		address, _ := f.hosts.Load("routed." + f.namespace + ".svc")
		f.hosts.Store(host+f.namespace+".svc", address)
		f.wait(db, "Ready")
		f.equal("Connected when Ready", true, meta.IsStatusConditionTrue(f.service(db).Status.Conditions, servicesv1.ConditionConnected))
	},
	"readiness/restores a deleted password": func(f *fixture) {
		f.provision(cache, "")
		password := f.connection(cache, "password")
		f.delete("Secret/cache-redis-auth")
		wait.For(f, func() error {
			return wait.Equal("restored password", f.secret("cache-redis-auth", "password"), password)
		})
		f.equal("published password", password, f.connection(cache, "password"))
	},
	"readiness/names a stuck bootstrap Job": func(f *fixture) {
		f.create("Pod/init", `metadata: {labels: {app: slow-keeper},
			ownerReferences: [{apiVersion: batch/v1, kind: Job, name: bootstrap, uid: a, controller: true}]}, spec: {containers: [{name: a, image: a}]}`)
		f.must(f.fakeStatus("Pod/init", imageNotFound))
		f.create("clickhouse/slow", "")
		f.waitMessage("clickhouse/slow", "DatastoreNotReady", "KeeperCluster/slow is not ready; Job/bootstrap: ImagePullBackOff: image redis:9.9.9 not found")
	},
	"readiness/replaces only the stuck pod of an earlier revision": func(f *fixture) {
		f.provision(cache, "")
		for _, revision := range []string{"earlier", "current"} {
			f.create("Pod/"+revision, `metadata: {labels: {app: cache-redis, controller-revision-hash: `+revision+`},
				ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: cache-redis, uid: a, controller: true}]}, spec: {containers: [{name: a, image: a}]}`)
			f.must(f.fakeStatus("Pod/"+revision, imageNotFound))
		}
		f.must(f.fakeStatus("StatefulSet/cache-redis", "readyReplicas: 0, availableReplicas: 0, updateRevision: current"))
		f.waitMessage(cache, "DatastoreNotReady", "0 of 1 instances ready; Pod/current: ImagePullBackOff")
		f.waitField("Pod/earlier", "metadata.uid", nil)
		f.checkExists(true, "Pod/current")
	},
	"readiness/replaces only the stuck instance of an earlier version": func(f *fixture) {
		f.provision(db, "")
		owner := `{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: main, controller: true, uid: ` + string(f.get("Cluster/main").GetUID()) + `}`
		for name, version := range map[string]string{"earlier": "18.98", "current": "18.97", "starting": "18.98"} {
			f.create("Pod/"+name, `metadata: {labels: {cnpg.io/cluster: main}, ownerReferences: [`+owner+`]},
				spec: {containers: [{name: postgres, image: 'postgresql:`+version+`'}]}`)
		}
		f.must(f.fakeStatus("Pod/earlier", imageNotFound))
		f.must(f.fakeStatus("Pod/current", imageNotFound))
		f.must(f.fakeStatus("Cluster/main", "image: 'postgresql:18.97', conditions: ["+condition("Ready", "False")+"]"))
		f.waitMessage(db, "DatastoreNotReady", "Pod/current: ImagePullBackOff")
		f.waitField("Pod/earlier", "metadata.uid", nil)
		f.checkExists(true, "Pod/current", "Pod/starting")
	},
	"readiness/clickhouse waits until every replica has the spec": func(f *fixture) {
		const ref = "clickhouse/olap"
		f.provision(ref, "")
		f.must(f.fakeStatus("ClickHouseCluster/olap", "conditions: ["+condition("Ready", "True")+", "+condition("ConfigurationInSync", "False")+"]"))
		f.waitMessage(ref, "DatastoreNotReady", "ConfigurationInSync")
	},
}
