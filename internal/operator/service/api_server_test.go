package service_test

import (
	"fmt"
	"strings"
)

const (
	apiServer       = "Deployment/zae-api"
	apiServerLabels = "{app.kubernetes.io/name: zae-api}"
	readsConnection = "env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: main-postgres-connection, key: uri}}}]"
)

func apiServerPod(container string) string {
	return "metadata: {labels: " + apiServerLabels + "}, spec: {containers: [{name: api, image: zae, " + container + "}]}"
}

func (f *fixture) startAPIServer(container string) {
	f.create(apiServer, "spec: {selector: {matchLabels: "+apiServerLabels+"}, template: {"+apiServerPod(container)+"}}")
	f.waitField(db, "status.usedBy", "[zae]")
}

var apiServerTests = map[string]func(*fixture){
	"own database/outlives the last pod": func(f *fixture) {
		const byURL = "args: [serve-api, '--database=postgres://app@main-rw:5432/app']"
		f.provision(db, "managed: {consumersOnly: true}")
		f.startAPIServer(byURL)
		f.fakeGeneratedPassword()
		f.checkRefused(db, "scale Deployment zae-api to zero")
		f.equal("zae is admitted", true, strings.Contains(fmt.Sprint(f.field("NetworkPolicy/zaentrum-postgres-main", "spec")), "[zae-api zae-backup]"))

		f.create("Pod/old", apiServerPod(byURL))
		f.patch(apiServer, "spec: {template: {"+apiServerPod("args: ['--database=postgres://app@main-rw.elsewhere/app']")+"}}")
		f.delete(db)
		f.waitMessage(db, "InUse", "in use by zae")
		f.checkExists(true, "Cluster/main")
		f.delete("Pod/old")
		f.patch(apiServer, "spec: {replicas: 2}")
		f.waitField(db, "metadata.uid", nil)
	},
	"own database/migrates only with a copy while zae is stopped": func(f *fixture) {
		f.createExternalSecret()
		f.provision(db, "")
		f.patch("Cluster/main", "spec: {imageName: 'example.org/postgresql:17.5'}")
		f.startAPIServer(readsConnection)
		defer f.delete(apiServer)
		f.update(db, copyOut, "DatastoreInUse")
		f.update(db, "copyData: false", "DatastoreInUse")
		f.patch(apiServer, "spec: {replicas: 0}")
		f.update(db, "copyAttempt: 1", "DatastoreInUse")
		f.equal("host", "main-rw.NS.svc", f.connection(db, "host"))

		f.patch(db, "spec: {copyData: true}")
		f.fakeJobExit(f.waitJob("check"), 0)
		f.waitJob("copy")
		f.patch(apiServer, "spec: {replicas: 1}")
		f.waitField(db, "status.copy.phase", "Failed")

		f.patch(apiServer, "spec: {replicas: 0}")
		f.patch(db, "spec: {copyAttempt: 2}")
		f.fakeJobExit(f.waitJob("check"), 0)
		f.fakeJobExit(f.waitJob("copy"), 0)
		f.wait(db, "Ready")
		f.equal("URI", externalURI, f.connection(db, "uri"))
	},
}
