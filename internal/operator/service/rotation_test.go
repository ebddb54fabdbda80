package service_test

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/test/tier"
)

// checkRefused requests a rotation, and checks that it is refused without changing the phase or the password.
func (f *fixture) checkRefused(ref, cause string) {
	f.Helper()
	password, revision := f.connection(ref, "password"), f.service(ref).Spec.PasswordRevision+1
	f.update(ref, fmt.Sprint("passwordRevision: ", revision), "Ready")
	status := f.service(ref).Status
	c := meta.FindStatusCondition(status.Conditions, servicesv1.ConditionPasswordRotated)
	if c == nil || c.Reason != "RotationRefused" || !strings.Contains(c.Message, cause) || status.PasswordRevision != revision {
		f.Errorf("revision %d has the condition %+v, want a refusal of %d with %q", status.PasswordRevision, c, revision, cause)
	}
	f.equal("password", password, f.connection(ref, "password"))
}

// fakeGeneratedPassword makes the Secret of db look as if CloudNativePG had generated it.
func (f *fixture) fakeGeneratedPassword() {
	f.patch("Secret/main-app", fmt.Sprintf("metadata: {ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: main, uid: %s}]}",
		f.get("Cluster/main").GetUID()))
}

var rotationTests = map[string]func(*fixture){
	"rotation/is published once the server accepts it": func(f *fixture) {
		tier.Slow(f)
		f.provision(db, "passwordRevision: 3")
		f.equal("password of a new service", canary, f.connection(db, "password"))
		f.checkRefused(db, "a Secret of your own")
		f.fakeGeneratedPassword()
		f.checkRefused(db, "cannot connect")

		postgres := f.startPostgres("main-rw")
		f.patch(db, "spec: {passwordRevision: 6}")
		f.waitMessage(db, "RotatingPassword", "rejected the credentials")
		password := f.secret("main-app", "password")
		f.secrets.Store(password, true)
		f.update(db, "passwordRevision: null", "RotatingPassword") // as a GitOps sync would
		f.equal("password before the server has the new one", canary, f.connection(db, "password"))
		postgres.Do(f, "ALTER ROLE app PASSWORD '"+password+"'") // as CloudNativePG would
		f.wait(db, "Ready")
		f.equal("password", password, f.connection(db, "password"))
		f.update(db, "passwordRevision: 6", "Ready")
		f.equal("password after the same request", password, f.secret("main-app", "password"))
	},
	"rotation/is refused while a bound addon is suspended": func(f *fixture) {
		f.prepareCopy()
		f.fakeGeneratedPassword()
		f.waitField(notes, "status.phase", "Ready")
		f.patch(notes, "spec: {suspend: true}")
		f.checkRefused(db, "addon/notes is suspended")
	},
	"rotation/is refused where it is unsafe": func(f *fixture) {
		f.provision("redis/cache", "type: replication")
		f.checkRefused("redis/cache", "outdated replica")
	},
}
