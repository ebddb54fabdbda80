package service_test

import (
	"net/http"
	"testing"

	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/upstreamtest"
)

var finalizerTests = map[string]func(*fixture){
	"finalizer/namespace terminating": func(f *fixture) {
		f.provision(db, "")
		f.delete("Namespace/" + f.namespace)
		audit := f.audit()
		f.remove(db)
		f.checkExists(false, "Cluster/main", "Secret/main-postgres-connection")
		requests, _ := audit()
		for _, r := range requests {
			if o := r.ObjectRef; o.Namespace == f.namespace && ((r.Verb == "create" && o.Resource != "events") || (r.Verb == "patch" && o.Resource == "clusters")) {
				f.Errorf("attempted a creation: %+v", r)
			}
		}
	},
	"finalizer/permission denied": func(f *fixture) {
		f.provision(db, "")
		allow := f.deny(http.MethodDelete, f.clusterPath("main"))
		f.delete(db)
		f.wait(db, "Forbidden")
		f.waitEvents("Forbidden")
		allow()
		f.wait(db, gone)
	},
	"finalizer/resource recreated by the user": func(f *fixture) {
		f.provision(db, "")
		allow := f.deny(http.MethodGet, f.clusterPath("main"))
		f.delete(db)
		f.wait(db, "Forbidden")
		f.delete("Cluster/main")
		f.create("Cluster/main", clusterSpec)
		allow()
		f.wait(db, gone)
		f.checkExists(true, "Cluster/main")
	},
	"finalizer/abandon": func(f *fixture) {
		f.provision(db, "")
		f.patch(db, `metadata: {annotations: {zaentrum.io/abandon: "true"}}`)
		f.remove(db)
		f.checkHandedOver("Cluster/main")
		f.checkExists(false, "Secret/main-postgres-connection")
		f.waitEvents("Abandoned")
	},
	"finalizer/datastore adopted by another service": func(f *fixture) {
		f.provision(db, "")
		f.provision("postgres/alias", "mode: adopt, adopt: {name: main}")
		f.delete(db)
		f.wait(db, "InUse")
		f.remove("postgres/alias")
		f.wait(db, gone)
	},
}

func TestFinalizer_CRDAndReleaseAlreadyGone(t *testing.T) {
	f := startCluster(t)
	f.createExternalSecret()
	f.create(db, "spec: {"+external+"}")
	f.provision("gateway/llm", "postgresRef: {name: main}")
	f.provision("meilisearch/search", "")
	f.stop()
	const crd = "CustomResourceDefinition/litellminstances.litellm.palena.ai"
	defer upstreamtest.InstallCRDs(t, clustertest.Config(t), "litellm-operator")
	for _, ref := range []string{crd, "Secret/sh.helm.release.v1.search-meilisearch.v1", "gateway/llm", "meilisearch/search"} {
		f.delete(ref)
	}
	f.waitField(crd, "metadata.uid", nil)
	f.start(nil)
	f.wait("gateway/llm", gone)
	f.wait("meilisearch/search", gone)
	f.checkExists(true, "StatefulSet/search-meilisearch")
}
