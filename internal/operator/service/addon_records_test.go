package service_test

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/kept"
)

func TestDeletion_AddonRecordFollowsTheDatastore(t *testing.T) {
	// The server has no garbage collector, so the test checks the owners.
	deleteService := func(f *fixture, datastore string) {
		removed := f.createRecord("removed", db)
		f.must(removed.ReleaseLive(f.Context()))
		installed := f.createRecord("installed", db)
		unrelated := f.createRecord("unrelated", "postgres/other")
		f.remove(db)

		survives := f.exists(datastore)
		f.equal("the datastore owns the removed addon's record", survives, f.ownsRecord(datastore, "removed"))
		f.equal("the datastore owns the installed addon's record", false, f.ownsRecord(datastore, "installed"))
		f.must(installed.ReleaseLive(f.Context()))
		f.equal("the datastore owns it after a removal", survives, f.ownsRecord(datastore, "installed"))
		f.must(unrelated.ReleaseLive(f.Context()))
		f.checkExists(false, recordRef("unrelated"))
		record, err := kept.Find(f.Context(), server.admin, removed.Addon)
		f.must(err)
		f.equal("a new addon starts from the record", survives, record != nil)
	}
	startCluster(t).parallel(map[string]func(*fixture){
		"Retain": func(f *fixture) {
			f.provision(db, "deletionPolicy: Retain")
			deleteService(f, "Cluster/main")
			f.checkExists(true, recordRef("installed"))
		},
		"abandoned": func(f *fixture) {
			f.provision(db, "")
			f.patch(db, `metadata: {annotations: {zaentrum.io/abandon: "true"}}`)
			deleteService(f, "Cluster/main")
			f.checkExists(true, recordRef("installed"))
		},
		"Delete": func(f *fixture) {
			f.provision(db, "")
			deleteService(f, "Cluster/main")
			f.checkExists(false, recordRef("installed"))
		},
	})
}

func recordRef(addon string) string { return "ConfigMap/" + v1alpha1.RecordName(addon) }

func (f *fixture) createRecord(addon, service string) kept.Store {
	f.Helper()
	store := kept.Store{Client: server.admin, Live: server.admin, Addon: client.ObjectKey{Namespace: f.namespace, Name: addon}, Now: time.Now}
	f.must(store.UpdateLive(f.Context(), func(record *kept.Record) { record.Services = []string{service} }))
	return store
}

func (f *fixture) ownsRecord(ref, addon string) bool {
	f.Helper()
	object := f.get(ref)
	owner := metav1.OwnerReference{APIVersion: object.GetAPIVersion(), Kind: object.GetKind(), Name: object.GetName(), UID: object.GetUID()}
	return slices.Contains(f.get(recordRef(addon)).GetOwnerReferences(), owner)
}
