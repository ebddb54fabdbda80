package backup

import (
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// protectClaim makes notes a protected PVC. The phase is Ready in either case.
func (c *fakeCluster) protectClaim(healthy bool) {
	a := c.addon("notes")
	a.Annotations = map[string]string{v1alpha1.AnnotationKeepData: "true"}
	c.must(c.api.Update(c.Context(), a))

	d := &appsv1.Deployment{}
	c.get("notes", d)
	d.Spec.Template.Spec.Volumes = nil
	c.must(c.api.Update(c.Context(), d))

	c.editStatus = func(s *v1alpha1.ZaentrumAddonStatus) {
		s.PendingPrune = []v1alpha1.ObjectRef{{Kind: "PersistentVolumeClaim", Name: "notes"}}
		s.History[0].Ready = healthy
	}
	c.settle()
}

// writePrivate is write, with a file that only the application's user can read.
func (c *fakeCluster) writePrivate(word string) {
	c.write(word)
	c.files("chmod 600 " + word)
}

func contents(b *v1alpha1.Backup) string { return fmt.Sprint(b.Data, " without ", b.LeftOut) }

func TestProtectedClaim_IsBackedUpUntilTheRevisionIsHealthy(t *testing.T) {
	c := newCluster(t)
	c.writePrivate("saved")
	c.protectClaim(false)
	backup := c.do(v1alpha1.ActionBackup, taskSpec{}, "").Backup
	c.equal("the backup", contents(backup), "[pvc/notes] without []")
	c.equal("the plan of an upgrade", c.controller.Effects(c.addon("notes")),
		"[{backup-first backs up the addon first} {pods-stopped-for-backup the addon stops while it is backed up}]")

	c.writePrivate("current")
	c.restore(taskSpec{Backup: backup.ID}, "")
	c.expect("saved")
}

func TestProtectedClaim_IsSavedWithoutAStopOnceTheRevisionIsHealthy(t *testing.T) {
	c := newCluster(t)
	c.writePrivate("saved")
	before := c.backUp()
	c.writePrivate("current")
	c.protectClaim(true)

	status := c.do(v1alpha1.ActionBackup, taskSpec{}, "")
	c.equal("the backup", contents(status.Backup), "[pvc/notes] without []")
	c.equal("stopped", status.StoppedAt != nil, false)
	c.equal("the plan of an upgrade", c.controller.Effects(c.addon("notes")), "[{backup-first backs up the addon first}]")

	t.Log("a backup without the PVC leaves its files alone")
	c.kill(jobSaveProtected)
	restored := c.restore(taskSpec{Backup: c.backUp()}, "")
	c.equal("the deleted data", restored.Plan.Deletes, "[]")
	c.contains(restored.Warnings, "pvc/notes is not in the backup, and keeps its data")
	c.expect("current")

	t.Log("an earlier backup overwrites them, but only after they are saved")
	safety := c.restore(taskSpec{Backup: before}, "").Backup
	c.expect("saved")
	c.equal("the safety backup", contents(safety), "[pvc/notes] without []")
	c.restore(taskSpec{Backup: safety.ID}, "")
	c.expect("current")
}

// A change of a values Secret adds no revision, so the addon counts as healthy during its rollout.
func TestProtectedClaim_IsBackedUpWhileAnOldPodUsesIt(t *testing.T) {
	c := newCluster(t)
	c.writePrivate("saved")
	d := &appsv1.Deployment{}
	c.get("notes", d)
	pod := &corev1.Pod{ObjectMeta: named("old", v1alpha1.LabelAddon, "notes"), Spec: d.Spec.Template.Spec}
	pod.Spec.NodeName = "node"
	c.create(pod)
	c.protectClaim(true)

	task := c.await(c.start(taskSpec{Action: v1alpha1.ActionBackup, Addon: "notes"}), v1alpha1.BackupStopping)
	c.must(c.api.Delete(t.Context(), pod))
	status := c.finish(task, "")
	c.equal("the backup", contents(status.Backup), "[pvc/notes] without []")
	c.equal("the warnings", status.Warnings, "[]")

	c.writePrivate("current")
	c.restore(taskSpec{Backup: status.Backup.ID}, "")
	c.expect("saved")
}

func TestProtectedClaim_ReinstallContinuesTheBackups(t *testing.T) {
	c := newCluster(t)
	c.protectClaim(true)
	c.backUp()

	removed := c.addon("notes")
	added := &v1alpha1.ZaentrumAddon{ObjectMeta: named("notes")}
	added.UID = "added"
	c.must(c.controller.AssignOrigin(t.Context(), added, nil))
	known, _, err := ledgerStore{c.api, namespace}.load(t.Context())
	c.must(err)
	c.equal("the origin of an addon that does not render the PVC either", known.originOf(added), removed.UID)
}
