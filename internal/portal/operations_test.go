package portal_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
)

func notReady(reason, message string) []metav1.Condition {
	return []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: "False", Reason: reason, Message: message, LastTransitionTime: metav1.Now()}}
}

func TestAutoUpdate_IsWithdrawnWhenItsWindowCloses(t *testing.T) {
	t.Parallel()
	u := newUpdateFixture(t, 100*time.Millisecond)
	u.publish("1.3.0", v1alpha1.Plan{})
	now := time.Now().UTC()
	u.optIn(fmt.Sprintf(`{"range":"^1","window":"%s-%s"}`, now.Add(-time.Hour).Format("15:04"), now.Add(time.Hour).Format("15:04")))
	u.run()
	u.waitChart("1.3.0", digestOfVersion("1.3.0"))
	u.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Conditions = notReady(v1alpha1.ReasonBackupFailed, "unreachable")
	})
	const exit = "zae addon backup example --skip"
	if r := u.do(http.MethodGet, chartPath("example"), nil); !strings.Contains(r.String(), exit) {
		t.Errorf("the status does not name the exit: %s", r)
	}
	if r := u.do(http.MethodPost, chartPath("example")+"/restart", "{}"); r.status < 400 || !strings.Contains(r.String(), exit) {
		t.Errorf("a restart during the hold: %s", r)
	}
	u.eventually("the controller has seen the hold", func() error {
		if request := u.addon("example").AtomicRequest(); time.Until(request.Deadline.Time) < time.Duration(request.TimeoutSeconds+5)*time.Second {
			return fmt.Errorf("the deadline is still %s", request.Deadline)
		}
		return nil
	})

	u.skew.Store(int64(2 * time.Hour))
	u.waitChart("1.2.0", "")
	if status := u.addon("example").Annotations[v1alpha1.AnnotationAutoUpdateStatus]; !strings.Contains(status, "Withdrawn") {
		t.Errorf("got the status %s", status)
	}
	u.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Conditions = nil })
	u.apply(v1alpha1.PhaseReady)
	u.skew.Store(int64(24 * time.Hour))
	u.waitChart("1.3.0", digestOfVersion("1.3.0"))
}

func TestAtomic_RefusedRollbackLetsBackupsRun(t *testing.T) {
	t.Parallel()
	u := newUpdateFixture(t, time.Hour)
	u.publish("1.3.0", v1alpha1.Plan{})
	u.optIn(`{"range":"^1"}`)
	u.run()
	u.waitChart("1.3.0", digestOfVersion("1.3.0"))
	u.apply(v1alpha1.PhaseDegraded)
	u.waitChart("1.2.0", digestOfVersion("1.2.0"))
	u.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.ObservedGeneration = a.Generation
		a.Status.Phase = v1alpha1.PhaseFailed
		a.Status.Conditions = notReady("Failed", "the image is refused")
	})
	u.eventually("a backup may run", func() error {
		u.skew.Add(int64(time.Second))
		if blocker := operation.Check(u.addon("example"), operation.Backup); blocker != nil {
			return blocker
		}
		return nil
	})
	if request := u.addon("example").AtomicRequest(); request.State != v1alpha1.AtomicFailed || !strings.Contains(request.Note, "the image is refused") {
		t.Errorf("got %+v, want Failed with the cause", request)
	}
	u.apply(v1alpha1.PhaseReady)
	u.waitChart("1.2.0", "")
}

func TestCheck_ReportsTheBackupRepository(t *testing.T) {
	t.Parallel()
	u := newUpdateFixture(t, time.Hour)
	now := metav1.Now()
	for want, health := range map[string]v1alpha1.RepositoryHealth{
		"has not been checked":      {},
		"passed its check":          {CheckedAt: &now},
		"cannot be checked: locked": {CheckedAt: &now, Error: "locked"},
		"damage was found: pack":    {DamagedAt: &now, Error: "pack"},
	} {
		u.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Backups = &v1alpha1.AddonBackups{Repository: health} })
		if r := u.do(http.MethodGet, "/api/portal/check", nil); !strings.Contains(r.String(), want) {
			t.Errorf("got %s, want %q", r, want)
		}
	}
}
