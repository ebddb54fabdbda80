package service_test

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"sync/atomic"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/test/wait"
	"zaentrum.io/zae/internal/values"
)

// This API server has no garbage collector, so these tests check for what would let one delete data.
func (f *fixture) waitUnreferenced(refs ...string) {
	f.Helper()
	for _, ref := range refs {
		f.waitField(ref, "metadata.ownerReferences", nil)
		f.checkExists(true, ref)
	}
}

func ownerReference(s *unstructured.Unstructured) string {
	return fmt.Sprintf("ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %s}]", s.GetAPIVersion(), s.GetKind(), s.GetName(), s.GetUID())
}

// redisPodMetadata returns what redis-operator copies from its resource to the pod template.
func (f *fixture) redisPodMetadata(ref string) string {
	u := f.get(ref)
	annotations := maps.Clone(u.GetAnnotations())
	ignored, _, _ := unstructured.NestedStringSlice(u.Object, "spec", "kubernetesConfig", "ignoreAnnotations")
	for _, name := range ignored {
		delete(annotations, name)
	}
	return fmt.Sprint(u.GetLabels(), annotations)
}

// acceptLoss waits for a reason, and sets the value that its status names.
func (f *fixture) acceptLoss(ref, reason string) {
	f.Helper()
	f.wait(ref, reason)
	id := f.service(ref).Status.DataLossID
	f.waitMessage(ref, reason, "--accept-data-loss "+id)
	f.update(ref, "acceptDataLoss: '"+id+"'", "Ready")
}

var dataTests = map[string]func(*fixture){
	"data/a deleted datastore is not replaced unasked": func(f *fixture) {
		for ref, object := range map[string]string{db: "Cluster/main", cache: "Redis/cache-redis", "meilisearch/find": "Secret/sh.helm.release.v1.find-meilisearch.v1"} {
			f.provision(ref, "")
			f.delete(object)
			f.wait(ref, "DatastoreLost")
			f.update(ref, "acceptDataLoss: another", "DatastoreLost")
			f.checkExists(false, object)
			f.acceptLoss(ref, "DatastoreLost")
			f.checkExists(true, object)
		}
		f.waitEvents("DatastoreLost")
		f.delete("Cluster/main")
		f.wait(db, "DatastoreLost")
	},
	"data/a recreated Cluster must have the same database": func(f *fixture) {
		f.provision(db, "")
		f.must(f.fakeStatus("Cluster/main", "systemID: '1'"))
		f.waitField(db, "status.datastore.database.systemID", 1)
		saved := f.get("Cluster/main")
		f.delete("Cluster/main")
		f.wait(db, "DatastoreLost")
		saved.SetResourceVersion("")
		f.must(server.admin.Create(f.Context(), saved))
		f.wait(db, "WaitingForSystemID")
		f.must(f.fakeStatus("Cluster/main", "systemID: '2'"))
		f.waitMessage(db, "DatastoreLost", "replaced by another database")
		f.must(f.fakeStatus("Cluster/main", "systemID: '1'"))
		f.wait(db, "Ready")
	},
	"data/no upgrade of a release deletes a volume": func(f *fixture) {
		const ref, chats = "chatui/team", "PersistentVolumeClaim/team-librechat-mongodb"
		deleted := func() any { return !f.exists(chats) || f.get(chats).GetDeletionTimestamp() != nil }
		f.create(db, "")
		f.create("gateway/llm", "spec: {postgresRef: {name: main}}")
		f.provision(ref, "gatewayRef: {name: llm}")
		f.update(ref, "managed: {overrides: {mongodb: {enabled: false}, librechat: {configEnv: {MONGO_URI: 'mongodb://own-mongo/LibreChat'}}}}", "Ready")
		f.checkExists(true, "Secret/sh.helm.release.v1.team-librechat.v2")
		f.equal("deleted by the upgrade", false, deleted())
		f.remove(ref)
		f.equal("deleted with the service", true, deleted())
	},
	"data/a recreated ClickHouse keeps its Keeper identity": func(f *fixture) {
		const ref = "clickhouse/events"
		f.provision(ref, "")
		identity := f.secret("events-clickhouse", "keeper-identity")
		f.equal("volumes", "1Gi", f.service(ref).Status.Datastore.Storage.Size)
		f.update(ref, "managed: {storage: 500Mi}", "Rejected")
		f.remove(ref)
		f.checkExists(true, "PersistentVolumeClaim/clickhouse-storage-volume-events-keeper-0-0")
		f.create(ref, "")
		f.waitMessage(ref, "WaitingForDeletion", "Secret events-clickhouse")
		f.delete("Secret/events-clickhouse") // as the garbage collector would
		f.wait(ref, "Ready")
		f.equal("identity", identity, f.secret("events-clickhouse", "keeper-identity"))
	},
	"data/an owner reference is removed in any phase": func(f *fixture) {
		f.provision(db, "")
		f.update(db, external+", deletionPolicy: Retain", "SecretNotFound")
		for _, ref := range []string{"Cluster/main", "Secret/main-postgres-connection"} {
			f.patch(ref, "metadata: {"+ownerReference(f.get(db))+"}")
			f.waitUnreferenced(ref)
		}
	},
	"data/a service outlives an owner reference to it": func(f *fixture) {
		f.provision(db, "")
		allow := f.deny(http.MethodPut, f.clusterPath("main"))
		f.patch("Cluster/main", "metadata: {"+ownerReference(f.get(db))+"}")
		f.patch(db, `metadata: {annotations: {zaentrum.io/abandon: "true"}}`)
		f.delete(db)
		f.wait(db, "Forbidden")
		allow()
		f.wait(db, gone)
		f.checkHandedOver("Cluster/main")
	},
	"data/protection holds a migration and a deletion": func(f *fixture) {
		f.provision(db, "deletionProtection: true")
		f.update(db, "managed: {name: other}"+skipVerify, "DeletionProtected")
		f.checkExists(false, "Cluster/other")
		f.update(db, "managed: null", "Ready")
		f.delete(db)
		f.wait(db, "DeletionProtected")
		f.patch("Secret/main-app", "stringData: {password: "+canary+"2}")
		wait.For(f, func() error { return wait.Equal("password", f.connection(db, "password"), canary+"2") })
		f.checkExists(true, "Cluster/main")
		f.update(db, "deletionProtection: false", gone)
		f.checkExists(false, "Cluster/main")
	},
	"data/protection holds a migration that has switched": func(f *fixture) {
		f.createExternalSecret()
		f.provision(db, "")
		allow := f.deny(http.MethodDelete, f.clusterPath("main"))
		f.update(db, external, "Forbidden")
		f.update(db, "deletionProtection: true", "DeletionProtected")
		allow()
		f.update(db, "deletionPolicy: Retain", "Ready")
		f.checkHandedOver("Cluster/main")
	},
	"data/bookkeeping does not restart Redis": func(f *fixture) {
		const ref, redis = "redis/cache", "Redis/cache-redis"
		f.provision(ref, "")
		before := f.redisPodMetadata(redis)
		f.update(ref, "deletionPolicy: Retain, managed: {storage: 2Gi}", "Ready")
		f.equal("pod metadata after an update", before, f.redisPodMetadata(redis))
		f.remove(ref)
		f.equal("pod metadata after the handover", before, f.redisPodMetadata(redis))
		f.create(ref, "")
		f.wait(ref, "NameConflict")
	},
	"data/ClickHouse keeps its version": func(f *fixture) {
		const ref, tag = "clickhouse/olap", "spec.containerTemplate.image.tag"
		f.provision(ref, "")
		f.equal("Keeper's tag", "26.8", f.field("KeeperCluster/olap", tag))
		f.patch("ClickHouseCluster/olap", `spec: {containerTemplate: {image: {tag: "24.3"}}}`)
		f.update(ref, "managed: {instances: 2}", "Ready")
		f.equal("tag", "24.3", f.field("ClickHouseCluster/olap", tag))
	},
	"data/a recreated ClickHouse runs its previous version": func(f *fixture) {
		const ref, tag = "clickhouse/olap", "spec.containerTemplate.image.tag"
		f.provision(ref, "managed: {version: '26.3'}")
		f.update(ref, "managed: {version: null}", "Ready")
		f.delete("KeeperCluster/olap")
		f.waitField("KeeperCluster/olap", tag, "26.3")
		f.delete("ClickHouseCluster/olap")
		f.delete("Secret/olap-clickhouse") // the test server has no garbage collector
		f.wait(ref, "DatastoreLost")
		f.acceptLoss(ref, "DatastoreLost")
		f.equal("tag", "26.3", f.field("ClickHouseCluster/olap", tag))
	},
}

const gatewayKey = "main-postgres-gateway-key"

// saltKeyOf returns the key that a LiteLLMInstance is configured with.
func (f *fixture) saltKeyOf(name string) string {
	f.Helper()
	ref, ok := f.field("LiteLLMInstance/"+name, "spec.saltKey.secretRef").(map[string]any)
	if !ok {
		f.Fatalf("%s has no salt key", name)
	}
	key := f.secret(ref["name"].(string), ref["key"].(string))
	f.secrets.Store(key, true)
	return key
}

var keyTests = map[string]func(*fixture){
	"keys/a gateway's key stays with its database": func(f *fixture) {
		const ref = "gateway/llm"
		f.provision(db, "")
		f.provision(ref, "postgresRef: {name: main}")
		key := f.saltKeyOf("llm-gateway")
		f.equal("key length", 64, len(key))
		f.update(ref, "managed: {name: renamed}", "Ready")
		f.equal("key after a rename", key, f.saltKeyOf("renamed-gateway"))
		f.remove(ref)
		f.waitUnreferenced("Secret/" + gatewayKey)
		f.provision("gateway/second", "postgresRef: {name: main}")
		f.equal("key of a new gateway", key, f.saltKeyOf("second-gateway"))
		f.provision("postgres/copy", "")
		f.update("gateway/second", "postgresRef: {name: copy}", "Ready")
		f.equal("key on a copy of the database", key, f.saltKeyOf("second-gateway"))
	},
	"keys/a release that was taken over keeps its Secret": func(f *fixture) {
		const ref = "meilisearch/find"
		f.provision(ref, "")
		f.patch("Secret/sh.helm.release.v1.find-meilisearch.v1", "metadata: {annotations: null}") // as helm upgrade does
		f.wait(ref, "NameConflict")
		f.waitField(ref, "status.applied.takenOver", "[HelmRelease/find-meilisearch]")
		f.equal("data in the plan", "[]", serviceplan.Compute(f.service(ref), nil, nil).Data)
		f.remove(ref)
		f.checkExists(true, "StatefulSet/find-meilisearch")
		f.checkHandedOver("Secret/find-meilisearch-auth")
	},
}

// createAsReleased creates a service and its resource as zae stored them before it stopped setting owner references.
func (f *fixture) createAsReleased(service, serviceSpec, resource, spec string) {
	f.create(service, "metadata: {finalizers: ["+servicesv1.Finalizer+"]}, spec: {"+serviceSpec+"}")
	u := f.object(resource, fmt.Sprintf(`metadata: {%s, labels: {app.kubernetes.io/managed-by: zaentrum-operator},
		annotations: {zaentrum.io/provenance: owned, zaentrum.io/owner: %s, zaentrum.io/owner-uid: %s}}, spec: {%s}`,
		ownerReference(f.get(service)), service, f.get(service).GetUID(), spec))
	u.SetNamespace("")
	annotations := u.GetAnnotations()
	annotations["zaentrum.io/applied"] = values.Checksum(u.Object)
	u.SetAnnotations(annotations)
	u.SetNamespace(f.namespace)
	f.must(server.admin.Apply(context.Background(), client.ApplyConfigurationFromUnstructured(u), client.FieldOwner("zae-services")))
	f.must(f.fakeStatus(service, fmt.Sprintf("applied: {objects: [{kind: %s, name: %s}]}", u.GetKind(), u.GetName())))
}

func TestUpgrade_MigratesResourcesWithoutRestartingThem(t *testing.T) {
	f := startCluster(t)
	f.provision(db, "")
	f.stop()
	f.createAsReleased("redis/cache", "", "Redis/cache-redis", `
		kubernetesConfig: {image: "quay.io/opstree/redis:v7.0.15", redisSecret: {name: cache-redis-auth, key: password}},
		podSecurityContext: {runAsUser: 1000, fsGroup: 1000},
		storage: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}`)
	revision := f.get("Secret/main-postgres-connection").GetAnnotations()["zaentrum.io/revision"]
	for _, name := range []string{"a", "b", "deleted"} {
		f.create("Secret/"+name+"-gateway-master-key", "stringData: {master-key: "+canary+name+"}")
		f.createAsReleased("gateway/"+name, "postgresRef: {name: main}", "LiteLLMInstance/"+name+"-gateway", fmt.Sprintf(`
			replicas: 1, masterKey: {autoGenerate: true}, extraEnvVars: [{name: ZAE_CONNECTION_REVISION, value: %q}],
			database: {external: {connectionSecretRef: {name: main-postgres-connection, key: uri}}}`, revision))
	}
	f.delete("gateway/deleted")
	resources := map[string]string{"redis/cache": "Redis/cache-redis", "gateway/a": "LiteLLMInstance/a-gateway", "gateway/b": "LiteLLMInstance/b-gateway"}
	state := func(ref string) string {
		u := f.get(ref)
		return fmt.Sprint(u.GetUID(), u.GetGeneration(), u.GetLabels(), u.GetAnnotations())
	}
	before := map[string]string{}
	for _, resource := range resources {
		before[resource] = state(resource)
	}

	f.start(nil)
	for service, resource := range resources {
		f.wait(service, "Ready")
		f.waitUnreferenced(resource)
		f.equal(resource, before[resource], state(resource))
	}

	f.update("redis/cache", "managed: {version: 7.2.11}", "Ready")
	f.equal("security context of an earlier Redis", nil, f.field("Redis/cache-redis", "spec.securityContext"))

	// Each gateway encrypted with its own master key, which its next instance must have as the salt key.
	f.wait("gateway/deleted", gone)
	f.create("gateway/deleted", "spec: {postgresRef: {name: main}}")
	for _, name := range []string{"a", "b", "deleted"} {
		f.update("gateway/"+name, "managed: {name: new-"+name+"}", "Ready")
		f.equal("salt key", canary+name, f.saltKeyOf("new-"+name+"-gateway"))
	}
}

// Server-side apply creates a missing object, whatever resourceVersion the request names.
func TestChange_DoesNotRecreateADatastoreThatWasJustDeleted(t *testing.T) {
	f := newCluster(t)
	var armed atomic.Bool
	f.start(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			appliesCluster := r.Method == http.MethodPatch && r.URL.Path == f.clusterPath("main")
			if appliesCluster && armed.CompareAndSwap(true, false) {
				if err := server.admin.Delete(r.Context(), f.object("Cluster/main", "")); err != nil {
					f.Error(err)
				}
			}
			return next.RoundTrip(r)
		})
	})
	f.provision(db, "")

	armed.Store(true)
	f.update(db, "managed: {instances: 2}", "DatastoreLost")
	f.checkExists(false, "Cluster/main")
}
