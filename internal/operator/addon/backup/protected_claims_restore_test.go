package backup

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

// passMonths takes enough backups for the earlier ones to expire.
func (c *fakeCluster) passMonths() (expired []string) {
	for range 5 {
		c.clock = c.clock.AddDate(0, 0, 20)
		expired = append(expired, c.do(v1alpha1.ActionBackup, taskSpec{Live: true}, "").Expired...)
	}
	return expired
}

// changeUser leaves the addon only a workload of another user, who cannot read private files.
func (c *fakeCluster) changeUser() {
	d := &appsv1.Deployment{}
	c.get("notes", d)
	d.Spec.Template.Spec.SecurityContext.RunAsUser = new(int64(3000))
	c.must(c.api.Update(c.Context(), d))
}

// forbidMounts fails the test if a Job mounts the PVC notes.
func (c *fakeCluster) forbidMounts() {
	c.intercept = func(pod *corev1.Pod) int32 {
		c.equal(pod.Name+" mounts the PVC", mounter(&pod.Spec, "notes") != nil, false)
		return 0
	}
}

func withoutClaims(s *v1alpha1.ZaentrumAddonStatus) { s.VolumeClaims = nil }

func TestProtectedClaim_ReturnsInARecovery(t *testing.T) {
	c := newCluster(t)
	c.writePrivate("saved")
	first := c.backUp()
	c.writePrivate("last")
	c.protectClaim(true)
	c.contains(c.passMonths(), first)

	for range 2 { // the second cluster is lost before its addon has taken the PVC
		c = c.successor()
		c.editStatus = withoutClaims
		c.contains(c.restore(taskSpec{}, "").Warnings, "pvc/notes is created as kept data")
		c.expect("last")

		claim := &corev1.PersistentVolumeClaim{}
		c.get("notes", claim)
		c.equal("the PVC's owner", claim.Annotations[v1alpha1.AnnotationOwner], v1alpha1.OwnerKept)
		c.addWorkload("notes")
		c.backUp()
	}
}

func TestProtectedClaim_AddsNoDowntime(t *testing.T) {
	c := withPostgres(t, managed)
	c.writePrivate("saved")
	c.protectClaim(true)
	c.intercept = func(pod *corev1.Pod) int32 {
		c.equal("stopped while "+pod.Name+" mounts the PVC", c.stopped() && mounter(&pod.Spec, "notes") != nil, false)
		return 0
	}
	status := c.do(v1alpha1.ActionBackup, taskSpec{}, "")
	c.equal("the backup", contents(status.Backup), "[postgres/ledger pvc/notes] without []")
	c.equal("stopped for the database", status.StoppedAt != nil, true)
}

func TestProtectedClaim_UnreadableKeepsItsLastBackup(t *testing.T) {
	c := newCluster(t)
	c.write("saved")
	last := c.backUp()
	c.protectClaim(true)
	c.files("chmod 0 saved")
	c.equal("its last backup has expired", slices.Contains(c.passMonths(), last), false)
	c.equal("the backup", contents(c.summary("notes").Last), "[] without [pvc/notes]")
	c.contains(c.restore(taskSpec{}, "").Warnings, "this backup leaves out pvc/notes; the last backup that has it is "+last)

	t.Log("it does not fail the backup or the restore of an unhealthy upgrade either")
	c.protectClaim(false)
	status := c.do(v1alpha1.ActionBackup, taskSpec{}, "")
	c.contains(status.Warnings, "the backup leaves out the kept pvc/notes")
	c.restore(taskSpec{Backup: status.Backup.ID}, "")
	c.files("chmod 600 saved")
	c.expect("saved")

	t.Log("once the PVC is deleted, its last backup expires")
	c.must(c.api.Delete(t.Context(), &corev1.PersistentVolumeClaim{ObjectMeta: named("notes")}))
	c.contains(c.do(v1alpha1.ActionBackup, taskSpec{Live: true}, "").Expired, last)
}

func TestProtectedClaim_StuckJobDoesNotFailTheBackup(t *testing.T) {
	c := newCluster(t)
	c.write("saved")
	c.protectClaim(true)
	backup := c.await(c.start(taskSpec{Action: v1alpha1.ActionBackup, Addon: "notes"}), v1alpha1.BackupRecording)
	for _, pod := range items[*corev1.Pod](c, &corev1.PodList{}) {
		if strings.Contains(pod.Name, jobSaveProtected) {
			pod.Status = corev1.PodStatus{Phase: corev1.PodRunning}
			c.must(c.api.Status().Update(t.Context(), pod))
		}
	}
	c.clock = c.clock.Add(protectedTimeout)
	c.equal("the backup", contents(c.finish(backup, "").Backup), "[] without [pvc/notes]")
}

func TestProtectedClaim_IsNotReplaced(t *testing.T) {
	for name, healthy := range map[string]bool{"healthy": true, "after an unhealthy upgrade": false} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			c.writePrivate("saved")
			c.protectClaim(true)
			c.do(v1alpha1.ActionBackup, taskSpec{}, "")
			c.writePrivate("edited")
			c.protectClaim(healthy)
			c.forbidMounts()

			status := c.restore(taskSpec{}, "")
			c.equal("the replaced data", status.Plan.Replaces, "[]")
			c.equal("the warnings", status.Warnings, "[pvc/notes is not replaced, because the addon only keeps it]")
			c.expect("edited")
		})
	}
}

func TestProtectedClaim_ForeignClaimDoesNotBlockARestore(t *testing.T) {
	c := newCluster(t)
	c.write("saved")
	c.protectClaim(true)
	c.backUp()

	c = c.successor()
	c.editStatus = withoutClaims
	c.create(&corev1.PersistentVolumeClaim{ObjectMeta: named("notes")})
	c.forbidMounts()
	c.contains(c.restore(taskSpec{}, "").Warnings, "the kept pvc/notes is not restored")
}

func TestProtectedClaim_IsReplacedOnceTheAddonUsesItAgain(t *testing.T) {
	c := newCluster(t)
	c.write("saved")
	c.protectClaim(true)
	c.changeUser()
	c.backUp()

	c = c.successor()
	c.addAddon("notes")
	c.write("current")
	safety := c.restore(taskSpec{}, "").Backup
	c.expect("saved")
	c.equal("the safety backup", contents(safety), "[pvc/notes] without []")
	for _, pod := range c.pods {
		if strings.Contains(pod.Name, stepStageVolume) {
			c.equal("the user who restores the files", *pod.Spec.SecurityContext.RunAsUser, appUser)
		}
	}
}

func TestRestore_UncheckedChartDeletesOnlyPrunedClaims(t *testing.T) {
	c := newCluster(t)
	c.editStatus = withoutClaims
	c.settle()
	c.backUp()
	c.editStatus = nil
	c.controller.addons.Plan = func(context.Context, *v1alpha1.ZaentrumAddon, v1alpha1.ZaentrumAddonSpec, []client.Object) (SpecPlan, error) {
		return SpecPlan{}, errors.New("the renderer is unavailable")
	}

	for keepData, want := range map[string]string{"true": "[]", "false": "[pvc/notes]"} {
		addon := c.addon("notes")
		addon.Annotations = map[string]string{v1alpha1.AnnotationKeepData: keepData}
		c.must(c.api.Update(t.Context(), addon))
		planned := c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes"}), v1alpha1.BackupPlanned)
		c.equal("the deletions with keep-data "+keepData, planned.Status.Plan.Deletes, want)
	}
}
