package rollout

import (
	"io"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/client"
)

func TestWaitReady_FailsAtOnceOnlyForAFailedMigration(t *testing.T) {
	for name, tc := range map[string]struct {
		operation operation.Kind
		job       v1alpha1.JobState
		fails     bool
	}{
		"the migration has failed":   {operation.PreUpgrade, v1alpha1.JobFailed, true},
		"the migration cannot start": {operation.PreUpgrade, v1alpha1.JobRunning, false},
		"another Job has failed":     {operation.Jobs, v1alpha1.JobFailed, false},
	} {
		process := cmdutil.Process{Stdout: io.Discard, Stderr: io.Discard, Now: func() time.Time { return time.Unix(1000, 0) }}
		r := &Rollout{App: cmdutil.NewApp(process, cmdutil.DefaultTiming), Name: "notes"}
		w := &readyWaiter{Rollout: r, view: r.newProgress()}
		_, err := w.observe(&client.Response[apitype.AddonChart]{Doc: apitype.AddonChart{
			Phase:      v1alpha1.PhaseDegraded,
			Jobs:       []v1alpha1.JobRun{{Name: "migrate", State: tc.job}},
			Operations: []operation.Operation{{Kind: tc.operation}},
		}})
		if (err != nil) != tc.fails {
			t.Errorf("%s: got the error %v, want one: %t", name, err, tc.fails)
		}
	}
}
