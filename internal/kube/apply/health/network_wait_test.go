package health_test

import (
	"testing"

	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/apply/health"
)

func TestWaitFailure(t *testing.T) {
	const (
		waits  = "template: {spec: {initContainers: [{name: zae-wait, args: [internal-await-network]}]}}"
		charts = "template: {spec: {initContainers: [{name: zae-wait}]}}"
	)
	waitIs := func(state string) string { return "initContainerStatuses: [{name: zae-wait, state: " + state + "}]\n" }
	notPulled := waitIs("{waiting: {reason: ImagePullBackOff}}")
	killed := "phase: Failed\n" + waitIs("{terminated: {exitCode: 137, reason: OOMKilled}}")
	passed := waitIs("{terminated: {exitCode: 0}}")
	for name, tc := range map[string]struct {
		spec, status string
		pods         []string
		want         string
	}{
		"waiting":                       {waits, "active: 1", []string{waitIs("{running: {}}")}, ""},
		"not pulled":                    {waits, "active: 1", []string{notPulled}, "ImagePullBackOff"},
		"not started":                   {waits, "active: 1", []string{waitIs("{terminated: {exitCode: 128, reason: StartError}}")}, "StartError"},
		"it failed the Job":             {waits, backoffExceeded, []string{killed}, "PodFailed"},
		"a later attempt is running":    {waits, "active: 1", []string{killed, passed}, ""},
		"a later attempt has completed": {waits, complete, []string{killed}, ""},
		"the Job's own failure":         {waits, backoffExceeded, []string{"phase: Failed\n" + passed + "containerStatuses: [{name: w, state: {terminated: {exitCode: 1}}}]"}, ""},
		"evicted":                       {waits, "active: 1", []string{killed + "reason: Evicted"}, ""},
		"the chart's own container":     {charts, "active: 1", []string{notPulled}, ""},
		"no pod yet":                    {waits, "startTime: " + ago(9), nil, ""},
		"no pod":                        {waits, "startTime: " + ago(10), nil, "FailedCreate"},
		"suspended":                     {waits + ", suspend: true", "startTime: " + ago(60), nil, ""},
	} {
		var list pods
		for _, status := range tc.pods {
			list = append(list, health.SlimPod(podOf(t, "Job", "j", status)))
		}
		if got := health.WaitFailure(applytest.Parse(t, job("j", tc.spec, tc.status))[0], list, now); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
