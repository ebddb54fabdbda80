package archive

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

func TestNextAttempt(t *testing.T) {
	start := metav1.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for phases, want := range map[string]time.Duration{ // newest first; -1 is never
		"Completed Failed":                          -1,
		"Running Failed":                            -1,
		"Failed Running":                            -1,
		"Failed Completed Failed":                   time.Minute,
		"Failed Failed":                             4 * time.Minute,
		"Failed Failed Failed Failed Failed Failed": 256 * time.Minute,
	} {
		var runs []servicesv1.BackupRun
		for phase := range strings.FieldsSeq(phases) {
			runs = append(runs, servicesv1.BackupRun{Phase: servicesv1.BackupPhase(phase), StartedAt: start})
		}
		if at, needed := nextAttempt(runs); needed != (want > 0) || (needed && at.Sub(start.Time) != want) {
			t.Errorf("%s: got %v, %t; want a delay of %v", phases, at, needed, want)
		}
	}
}

func TestFindBackupCause_UsesTheLatestError(t *testing.T) {
	const log = `ERROR: Barman cloud WAL archiver exception: An error occurred (403) when calling the HeadBucket operation: Forbidden
ERROR: Can't connect to cloud provider: Could not connect to the endpoint URL: "https://s3/bucket"
exit status 2`
	if got, want := findBackupCause(log), "cannot connect to the endpoint"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
