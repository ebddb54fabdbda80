package backup

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestRestore_DoesNotWaitAfterAJobHasFailed(t *testing.T) {
	c := newCluster(t)
	c.diverge()
	restore := c.await(c.start(restoreNotes), v1alpha1.BackupStarting)
	began := restore.Status.Since.Time
	reportFailure := func(started time.Time) {
		c.editStatus = func(s *v1alpha1.ZaentrumAddonStatus) {
			s.Phase = v1alpha1.PhaseDegraded
			s.Message = "Job/migrate: failed"
			s.Jobs = []v1alpha1.JobRun{{Name: "migrate", State: v1alpha1.JobFailed, StartTime: new(metav1.NewTime(started))}}
		}
		c.settle()
		c.get(restore.Name, restore)
		c.must(c.controller.newRun(restore).advance(t.Context()))
	}

	reportFailure(began.Add(-time.Hour))
	c.equal("the phase while an earlier run is reported", restore.Status.Phase, v1alpha1.BackupStarting)
	reportFailure(c.clock)
	c.equal("the phase after the new run has failed", restore.Status.Phase, v1alpha1.BackupUnhealthy)
	c.equal("the wait was shorter than for other failures", c.clock.Sub(began) < failingTimeout, true)
	c.contains(restore.Status.Message, "Job/migrate: failed")
}
