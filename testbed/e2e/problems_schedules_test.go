package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
)

const scheduledTemplate = `
apiVersion: v1
kind: Service
metadata: {name: example}
spec: {selector: {app: example}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: example}
spec:
  selector: {matchLabels: {app: example}}
  template:
    metadata: {labels: {app: example}}
    spec: {containers: [{name: web, image: example.org/app:1}]}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: example-report
  annotations: {zaentrum.io/schedule: {{ quote .Values.schedule }}}
spec:
  backoffLimit: 0
  template:
    metadata:
      annotations: { {{- with .Values.fault }}testbed.zaentrum.io/fault: {{ . }}{{ end -}} }
    spec:
      restartPolicy: Never
      containers: [{name: report, image: example.org/app:1}]
`

func TestSchedules_FromPlanToRemoval(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.push("example", "9.0.0", map[string]string{"values.yaml": `{schedule: "0 0 1 1 *", fault: fail}`, "templates/all.yaml": scheduledTemplate})
	run := func(exit int, command string, want ...string) {
		t.Helper()
		result := h.zae(exit, strings.Fields(command)...)
		for _, text := range want {
			if !strings.Contains(result.Stdout+result.Stderr, text) {
				t.Errorf("zae %s does not print %q:\n%s", command, text, result)
			}
		}
	}
	waitReported := func(want bool) {
		t.Helper()
		wait.For(h, "the list of problems", func() error {
			list := h.zae(0, "problem", "list").Stdout
			return wait.That(strings.Contains(list, "scheduled-job-failed/example") == want, "got %s", list)
		})
	}

	run(0, "addon add oci://"+h.chartPrefix+"/charts/example --version 9.0.0 --yes --wait", "CronJob/example-report", `schedule "0 0 1 1 *" (UTC)`)
	run(0, "addon status example", "SCHEDULED JOB", fmt.Sprint(time.Now().UTC().Year()+1, "-01-01T00:00:00Z"))
	run(1, "addon upgrade example --set schedule=nightly --yes", "invalid schedule: use five cron fields")

	// Kubernetes now finds that a run is due.
	h.kubectl("patch", "cronjob/example-report", "--subresource=status", "--type=merge", "-p", `{"status":{"lastScheduleTime":"2020-01-01T00:00:00Z"}}`)
	waitReported(true)
	run(0, "problem list", "zae addon logs example example-report")
	run(0, "addon upgrade example --set schedule=@yearly --yes --atomic", `schedule "@yearly" (UTC)`)
	run(1, "addon rerun example example-report --wait", "the rerun of example-report failed")

	run(0, "addon upgrade example --set fault=image-pull --yes --wait")
	run(0, "addon rerun example example-report")
	wait.For(h, "the run", func() error {
		return wait.Equal(h.get("zaddon/example", ".status.schedules[0].lastRun.state"), "Running")
	})
	run(1, "addon rerun example example-report", "has not finished")
	run(0, "addon status example", "suspended during a rerun")

	run(0, "addon upgrade example --set fault= --yes --wait")
	wait.For(h, "the change ends that run", func() error {
		return wait.Equal(h.get("zaddon/example", ".status.schedules[0].lastRun.deleted"), "true")
	})
	run(0, "addon rerun example example-report --wait")
	waitReported(false)

	run(0, "addon remove example --dry-run", "CronJob/example-report")
	run(0, "addon remove example --yes")
	wait.For(h, "the removal", func() error { return wait.Len(h.list("cronjobs,jobs,pods", "zaentrum.io/addon=example"), 0) })
}
