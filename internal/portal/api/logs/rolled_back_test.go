package logs

import (
	"encoding/json"
	"testing"
	"testing/synctest"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func TestKeptLogs_LeaveTheMemory(t *testing.T) {
	addon := func(generation int64, state v1alpha1.AtomicState, current int64) *v1alpha1.ZaentrumAddon {
		request, err := json.Marshal(v1alpha1.AtomicRequest{UID: "uid", Generation: 2, Current: current, State: state})
		if err != nil {
			t.Fatal(err)
		}
		a := &v1alpha1.ZaentrumAddon{}
		a.UID = "uid"
		a.Generation = generation
		a.Annotations = map[string]string{v1alpha1.AnnotationAtomic: string(request)}
		return a
	}
	pending := addon(2, v1alpha1.AtomicPending, 2)
	rolledBack := addon(3, v1alpha1.AtomicRolledBack, 3)
	for name, tc := range map[string]struct {
		after   *v1alpha1.ZaentrumAddon
		elapsed time.Duration
		kept    bool
	}{
		"rolled back":      {after: rolledBack, elapsed: keptFor - time.Second, kept: true},
		"seven days later": {after: rolledBack, elapsed: 7 * 24 * time.Hour},
		"succeeded":        {after: addon(2, v1alpha1.AtomicSucceeded, 2)},
		"changed":          {after: addon(4, v1alpha1.AtomicRolledBack, 3)},
		"deleted":          {},
	} {
		synctest.Test(t, func(t *testing.T) {
			var s Service
			s.kept.put(pending, []apitype.LogLine{{Text: "line"}})
			s.ForgetFailure(pending, tc.after)
			time.Sleep(tc.elapsed)
			synctest.Wait()
			if kept := len(s.kept.byAddon) > 0; kept != tc.kept {
				t.Errorf("%s: the log is kept: %t, want %t", name, kept, tc.kept)
			}
		})
	}
}
