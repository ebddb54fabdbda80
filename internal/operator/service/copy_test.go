package service_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

const (
	copyOut    = external + ", copyData: true"
	managedURI = "postgresql://app:" + canary + "@main-rw.NS.svc:5432/app"
	notesPods  = "Deployment/notes"
	copySecret = "Secret/main-postgres-copy"
)

// prepareCopy provisions a database with a running addon, and the Secret of an external one.
func (f *fixture) prepareCopy() {
	f.installAddon()
	f.createExternalSecret()
	f.provision(db, "")
	f.patch("Cluster/main", "spec: {imageName: 'example.org/postgresql:17.5'}")
	f.waitAddonURI(managedURI)
}

func (f *fixture) jobs() []batchv1.Job {
	var list batchv1.JobList
	f.must(server.admin.List(context.Background(), &list, client.InNamespace(f.namespace)))
	return list.Items
}

// runningJob returns the unfinished Job of a copy, check or copy, or nil.
func (f *fixture) runningJob(name string) *batchv1.Job {
	for _, job := range f.jobs() {
		if strings.HasPrefix(job.Name, "main-"+name+"-") && job.Status.Succeeded+job.Status.Failed == 0 {
			return &job
		}
	}
	return nil
}

func (f *fixture) waitJob(name string) (job *batchv1.Job) {
	f.Helper()
	wait.For(f, func() error {
		if job = f.runningJob(name); job == nil {
			return fmt.Errorf("the %s Job is not running: %s", name, fmt.Sprint(f.state(db)))
		}
		return nil
	})
	return job
}

// fakeJobExit stands in for the Job controller and the kubelet. No data is copied.
func (f *fixture) fakeJobExit(job *batchv1.Job, code int32) {
	f.Helper()
	ctx, status := context.Background(), "status: {succeeded: 1}"
	if code != 0 {
		status = "status: {failed: 1}"
		pod := &corev1.Pod{Spec: job.Spec.Template.Spec}
		pod.Namespace, pod.Name, pod.Labels = job.Namespace, job.Name, job.Spec.Template.Labels
		f.must(server.admin.Create(ctx, pod))
		f.must(f.fakeStatus("Pod/"+pod.Name, fmt.Sprintf("phase: Failed, containerStatuses: [{name: copy, state: {terminated: {exitCode: %d, message: wiki}}}]", code)))
	}
	f.must(server.admin.Status().Patch(ctx, job, f.mergePatch(status)))
}

// startCopying runs a copy up to the point at which its Job copies the data.
func (f *fixture) startCopying(spec string) *batchv1.Job {
	f.Helper()
	f.patch(db, "spec: {"+spec+"}")
	check := f.waitJob("check")
	f.equal("replicas during the check", 1, f.field(notesPods, "spec.replicas"))
	f.fakeJobExit(check, 0)
	job := f.waitJob("copy")
	f.equal("replicas during the copy", 0, f.field(notesPods, "spec.replicas"))
	f.equal("host during the copy", "main-rw.NS.svc", f.connection(db, "host"))
	return job
}

func (f *fixture) waitResumed(uri string) {
	f.Helper()
	f.waitField(notesPods, "spec.replicas", 1)
	f.equal("the resumed addon's URI", uri, f.secret("notes", "uri"))
	f.waitField(notes, "status.phase", "Ready")
}

var copyTests = map[string]func(*fixture){
	"copy/fails, is retried and switches": func(f *fixture) {
		f.prepareCopy()
		f.createLostPod("Pod/lost", "zaentrum.io/addon: notes")
		f.patch(db, "spec: {"+copyOut+"}")
		f.fakeJobExit(f.waitJob("check"), 0)
		f.waitMessage(db, "CopyRefused", "node worker-2 is not responding")
		f.equal("replicas while a pod cannot stop", 1, f.field(notesPods, "spec.replicas"))
		f.delete("Pod/lost")
		job := f.waitJob("copy")
		if strings.Contains(fmt.Sprint(job.Spec), canary) {
			f.Error("the Job's spec contains a password")
		}
		f.equal("DELETES_SOURCE", true, slices.Contains(job.Spec.Template.Spec.Containers[0].Env, corev1.EnvVar{Name: "DELETES_SOURCE", Value: "true"}))
		f.fakeJobExit(job, 16)
		f.waitMessage(db, "CopyFailed", "changed during the copy")
		f.waitResumed(managedURI)
		f.checkExists(false, copySecret)
		f.equal("Jobs after the failure", 1, len(f.jobs()))
		f.update(db, "deletionPolicy: Delete, managed: {instances: 2}", "CopyFailed") // only copyAttempt retries

		f.fakeJobExit(f.startCopying("copyAttempt: 1"), 0)
		f.wait(db, "Ready")
		f.waitResumed(externalURI)
		f.checkExists(false, "Cluster/main", copySecret)
		f.equal("Jobs after the copy", 0, len(f.jobs()))
		f.waitEvents("CopyStarted", "CopyFailed", "CopyCompleted")
	},
	"copy/continues when a running addon is bound": func(f *fixture) {
		const binding = "zaentrum-addon-notes-bind.postgres.main"
		f.installAddon()
		f.patch(notes, "spec: {valuesFrom: null, values: {database: {url: none}}}")
		f.waitAddonURI("none")
		f.create("Pod/running", "metadata: {labels: {zaentrum.io/addon: notes}}, spec: {containers: [{name: a, image: a}]}")
		f.createExternalSecret()
		f.provision(db, "")
		f.patch("Cluster/main", "spec: {imageName: 'example.org/postgresql:17.5'}")
		f.patch(db, "spec: {"+copyOut+"}")
		f.fakeJobExit(f.waitJob("check"), 11)
		f.waitMessage(db, "CopyFailed", "; the service still uses Cluster/main;")
		f.patch(db, "spec: {copyAttempt: 1}")
		f.fakeJobExit(f.waitJob("check"), 0)
		job := f.waitJob("copy")

		f.patch(notes, "spec: {values: null, valuesFrom: [{kind: Secret, name: "+binding+", valuesKey: uri, targetPath: database.url}]}")
		f.waitField(db, "status.usedBy", "[addon/notes]")
		f.waitField(notesPods, "spec.replicas", 0)
		f.update(db, "managed: {instances: 2}", "CopyingData") // a reconcile that finds the binding Secret and the pod
		f.equal("the binding during the copy", nil, f.field("Secret/"+binding, "data"))
		f.equal("the addon's URI during the copy", "none", f.secret("notes", "uri"))

		f.fakeJobExit(job, 0)
		f.waitResumed(externalURI)
		f.delete("Pod/running")
		f.wait(db, "Ready")
		f.waitEvents("CopyCompleted")
	},
	"copy/is cancelled by a revert, by protection and by a deletion": func(f *fixture) {
		tier.Slow(f)
		f.prepareCopy()
		f.startCopying(copyOut)
		f.update(db, managed, "Ready")
		f.waitResumed(managedURI)
		f.equal("Jobs", 0, len(f.jobs()))

		f.startCopying(copyOut)
		f.update(db, "deletionProtection: true", "DeletionProtected")
		f.waitResumed(managedURI)

		f.startCopying("deletionProtection: false")
		f.delete(db)
		f.wait(db, "InUse")
		f.waitResumed(managedURI)
		f.delete(notes)
	},
	"copy/fails if a pod starts or the target changes": func(f *fixture) {
		tier.Slow(f)
		f.prepareCopy()
		f.startCopying(copyOut)
		f.create("Pod/stray", "metadata: {labels: {zaentrum.io/addon: notes}}, spec: {containers: [{name: a, image: a}]}")
		f.waitMessage(db, "CopyFailed", "pod stray of addon/notes")
		f.waitResumed(managedURI)

		// The pod holds the next attempt before it copies.
		f.patch(db, "spec: {copyAttempt: 1}")
		f.fakeJobExit(f.waitJob("check"), 0)
		f.waitMessage(db, "CopyingData", "stopping addon/notes")
		f.waitField(notesPods, "status.replicas", nil)
		f.update(db, "managed: {instances: 2}", "CopyingData")
		f.equal("phase", servicesv1.CopyStopping, f.service(db).Status.Copy.Phase)
		f.delete("Pod/stray")

		job := f.waitJob("copy")
		f.setURI("postgres://app:" + canary + "@other.example.org/app")
		f.fakeJobExit(job, 0)
		f.waitMessage(db, "CopyFailed", "the new connection changed")
		f.waitResumed(managedURI)
		f.checkExists(true, "Cluster/main")
	},
	"copy/stops nothing for a full target, a suspended addon or a gateway": func(f *fixture) {
		tier.Slow(f)
		f.prepareCopy()
		f.patch(db, "spec: {"+copyOut+"}")
		f.fakeJobExit(f.waitJob("check"), 12)
		f.waitMessage(db, "CopyFailed", "is not empty")
		f.patch(db, "spec: {copyAttempt: 2}")
		f.fakeJobExit(f.waitJob("check"), 17)
		f.waitMessage(db, "CopyFailed", "other databases that are not copied (wiki)")
		f.patch(db, "spec: {copyAttempt: 3}")
		f.fakeJobExit(f.waitJob("check"), 21)
		f.waitMessage(db, "CopyFailed", "the old database has no tables")
		f.patch(notes, "spec: {suspend: true}")
		f.patch(db, "spec: {copyAttempt: 1}")
		f.fakeJobExit(f.waitJob("check"), 0)
		f.waitMessage(db, "CopyRefused", "addon/notes is suspended")
		f.provision("gateway/llm", "postgresRef: {name: main}")
		f.waitMessage(db, "CopyRefused", "gateway/llm uses the database")
		f.equal("generation of the Deployment", 1, f.get(notesPods).GetGeneration())
	},
}

// TestCopy_KilledAfterEveryWrite runs a copy that fails and one that succeeds, with a controller that is killed after
// each of its writes.
func TestCopy_KilledAfterEveryWrite(t *testing.T) {
	tier.Slow(t)
	f := startCluster(t)
	f.prepareCopy()
	kills, copied := 0, false
	// step plays the Jobs, and checks that the addon never runs with a database that lacks some of its writes.
	step := func(exit int32) {
		if job := f.runningJob("check"); job != nil {
			f.fakeJobExit(job, 0)
		}
		job := f.runningJob("copy")
		running := f.field(notesPods, "spec.replicas") != int64(0)
		if uri := f.secret("notes", "uri"); running && (job != nil || copied != (uri == externalURI)) {
			f.Fatalf("after %d kills, the addon runs with %s; copied: %t, Job running: %t", kills, uri, copied, job != nil)
		}
		if job != nil {
			f.fakeJobExit(job, exit)
			copied = exit == 0
		}
	}
	for _, attempt := range []struct {
		spec, reason, uri string
		exit              int32
	}{{copyOut, "CopyFailed", managedURI, 15}, {"copyAttempt: 1", "Ready", externalURI, 0}} {
		f.stop()
		f.patch(db, "spec: {"+attempt.spec+"}")
		for done := false; !done; kills++ {
			kill := &fakeKill{}
			kill.writesLeft.Store(1)
			if !f.exists("Cluster/main") { // uninstalling the operator is covered by TestKills
				kill.writesLeft.Store(1 << 60)
			}
			f.start(kill.wrap)
			wait.For(f, func() error {
				step(attempt.exit)
				reason, message := f.state(db)
				done = reason == attempt.reason && f.field(notesPods, "spec.replicas") == int64(1) && !f.exists(copySecret)
				if done || kill.dead() {
					return nil
				}
				return fmt.Errorf("the copy is %s, want %s: %s", reason, attempt.reason, message)
			})
			f.stop()
		}
		f.waitResumed(attempt.uri)
	}
	t.Logf("%d kills", kills)
	f.start(nil)
	f.delete(notes)
}
