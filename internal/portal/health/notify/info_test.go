package notify

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"zaentrum.io/zae/internal/apitype"
)

// stage is a period in which one addon's problem keeps its severity. With none, the addon is healthy.
type stage struct {
	severity     apitype.Severity
	minutes      int
	receiverDown bool
}

// deliveries returns each message with its time. Unless listInfo is set, a problem with the severity info is not listed.
func deliveries(stages []stage, listInfo bool) []string {
	const interval = 15 * time.Second
	var ledger Ledger
	var sent []string
	var elapsed time.Duration
	for _, s := range stages {
		rollingOut := s.severity == apitype.SeverityInfo
		o := Observation{Delay: 3 * time.Minute, Undecided: func(string) bool { return rollingOut }}
		if s.severity == apitype.SeverityWarning || (rollingOut && listInfo) {
			o.Problems = []apitype.HealthProblem{{ID: "addon-degraded/notes", Severity: s.severity, Outage: true}}
		}

		end := elapsed + time.Duration(s.minutes)*time.Minute
		for ; elapsed < end; elapsed += interval {
			o.Now = time.Unix(1e9, 0).Add(elapsed)
			m := ledger.Advance(o)
			if m == nil || s.receiverDown {
				continue
			}
			ledger.Delivered(m)
			sent = append(sent, fmt.Sprintf("%s: %d started, %d ended", elapsed, len(m.Started), len(m.Ended)))
		}
	}
	return sent
}

func TestLedger_InfoChangesNoMessage(t *testing.T) {
	info := func(minutes int) stage { return stage{severity: apitype.SeverityInfo, minutes: minutes} }
	warning := func(minutes int) stage { return stage{severity: apitype.SeverityWarning, minutes: minutes} }
	undelivered := stage{severity: apitype.SeverityWarning, minutes: 4, receiverDown: true}
	healthy := stage{minutes: 10}

	for name, tc := range map[string]struct {
		stages []stage
		want   []string
	}{
		"a migration of six minutes": {[]stage{info(6), healthy}, nil},
		"the progress deadline": {
			[]stage{info(10), warning(10), healthy},
			[]string{"13m0s: 1 started, 0 ended", "23m0s: 0 started, 1 ended"},
		},
		"a slow fix of a reported fault": {
			[]stage{warning(5), info(10), healthy},
			[]string{"3m0s: 1 started, 0 ended", "18m0s: 0 started, 1 ended"},
		},
		"a slow fix of a brief fault": {[]stage{warning(1), info(10), healthy}, nil},
		"a slow fix of an undelivered fault": {
			[]stage{undelivered, info(10), healthy},
			[]string{"17m0s: 0 started, 1 ended"},
		},
	} {
		for _, listInfo := range []bool{false, true} {
			if got := deliveries(tc.stages, listInfo); !slices.Equal(got, tc.want) {
				t.Errorf("%s, with info listed %t: sent %q, want %q", name, listInfo, got, tc.want)
			}
		}
	}
}
