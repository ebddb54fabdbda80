package addons

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestVerdict(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		progress            progress
		lasted              time.Duration
		expired, registered bool
		want                string
	}{
		"slow rollout":                      {rollingOut, time.Hour, false, true, "undecided"},
		"rollout at the deadline":           {rollingOut, 0, true, true, "failed"},
		"briefly broken":                    {broken, time.Second, false, true, "undecided"},
		"broken":                            {broken, settleTime, false, true, "failed"},
		"briefly healthy":                   {healthy, time.Second, false, true, "undecided"},
		"healthy":                           {healthy, settleTime, false, true, "succeeded"},
		"healthy after an API outage":       {healthy, settleTime, true, true, "succeeded"},
		"registering after an API outage":   {registering, settleTime, true, true, "undecided"},
		"registration is never attempted":   {registering, registrationGrace, true, true, "succeeded"},
		"manifest that never worked":        {unregistered, settleTime, false, false, "succeeded"},
		"working manifest fails at first":   {unregistered, settleTime, false, true, "undecided"},
		"working manifest breaks":           {unregistered, registrationGrace, false, true, "failed"},
		"manifest is broken by the timeout": {unregistered, settleTime, true, true, "failed"},
	} {
		now := time.Unix(1000, 0)
		request := &v1alpha1.AtomicRequest{Deadline: metav1.NewTime(now.Add(time.Second)), Registered: test.registered}
		if test.expired {
			request.Deadline = metav1.NewTime(now)
		}
		got := "undecided"
		if decided, failure := verdict(request, observation{progress: test.progress, lasted: test.lasted}, now); decided && failure == "" {
			got = "succeeded"
		} else if decided {
			got = "failed"
		}
		if got != test.want {
			t.Errorf("%s: %s, want %s", name, got, test.want)
		}
	}
}
