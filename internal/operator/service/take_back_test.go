package service_test

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// blockOnKeptData prunes a service, and creates one by hand that selects another datastore. It returns the kept objects.
func (f *fixture) blockOnKeptData() (uids []string) {
	f.Helper()
	f.createExternalSecret()
	f.provisionFromGit(db, "managed: {instances: 3}, deletionProtection: true")
	uids = f.uids("Cluster/main", mainConnection)
	f.remove(db)
	f.create(db, "spec: {"+external+"}")
	f.wait(db, "DataNotCopied")
	return uids
}

var takeBackTests = map[string]func(*fixture){
	"take back/kubectl delete of a blocked service keeps the data and its settings again": func(f *fixture) {
		before := f.blockOnKeptData()
		f.remove(db)
		f.equal("objects after the deletion", before, f.uids("Cluster/main", mainConnection))
		settings := f.record(db).Settings()
		f.equal("the recorded settings", "managed 3 true", fmt.Sprint(settings.Mode, " ", settings.Managed.Instances, settings.DeletionProtection))

		f.provision(db, "managed: {instances: 3}")
		f.equal("objects once Ready", before, f.uids("Cluster/main", mainConnection))
		f.remove(db)
		f.checkExists(false, "Cluster/main", mainConnection, mainRecord)
	},
	"take back/a removal of a blocked service deletes the data": func(f *fixture) {
		f.blockOnKeptData()
		choice := v1alpha1.RemovalChoice{UID: f.service(db).UID, Time: metav1.Now(), Data: v1alpha1.ChoiceDelete}
		f.patch(db, fmt.Sprintf("metadata: {annotations: {%s: %q}}", v1alpha1.AnnotationRemoval, choice))
		f.remove(db)
		f.checkExists(false, "Cluster/main", mainConnection, mainRecord)
	},
	"take back/keep-data false on a blocked service deletes the data": func(f *fixture) {
		f.blockOnKeptData()
		f.patch(db, `metadata: {annotations: {zaentrum.io/keep-data: "false"}}`)
		f.remove(db)
		f.checkExists(false, "Cluster/main", mainRecord)
	},
	"take back/abandoning a blocked service hands the data over": func(f *fixture) {
		f.blockOnKeptData()
		f.patch(db, `metadata: {annotations: {zaentrum.io/abandon: "true"}}`)
		f.remove(db)
		f.checkHandedOver("Cluster/main")
		f.checkExists(false, mainRecord)
	},
}
