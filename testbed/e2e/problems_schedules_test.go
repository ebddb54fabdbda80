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
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: web, image: example.org/shop:1}]}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: shop-report
  annotations: {zaentrum.io/schedule: {{ quote .Values.schedule }}}
spec:
  backoffLimit: 0
  template:
    metadata:
      annotations: { {{- with .Values.fault }}testbed.zaentrum.io/fault: {{ . }}{{ end -}} }
    spec:
      restartPolicy: Never
      containers: [{name: report, image: example.org/shop:1}]
`

func TestSchedules_FromPlanToRemoval(t *testing.T) {
	h := newHarness(t)
	h.push("shop", "1.0.0", map[string]string{"values.yaml": `{schedule: "0 0 1 1 *", fault: fail}`, "templates/all.yaml": scheduledTemplate})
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
			return wait.That(strings.Contains(list, "scheduled-job-failed/shop") == want, "got %s", list)
		})
	}

	run(0, "addon add "+h.ref("shop")+" --version 1.0.0 --yes --wait", "CronJob/shop-report", `schedule "0 0 1 1 *" (UTC)`)
	run(0, "addon status shop", "SCHEDULED JOB", fmt.Sprint(time.Now().UTC().Year()+1, "-01-01T00:00:00Z"))
	run(1, "addon upgrade shop --set schedule=nightly --yes", "invalid schedule: use five cron fields")

	// Kubernetes now finds that a run is due.
	h.kubectl("patch", "cronjob/shop-report", "--subresource=status", "--type=merge", "-p", `{"status":{"lastScheduleTime":"2020-01-01T00:00:00Z"}}`)
	waitReported(true)
	run(0, "problem list", "zae addon logs shop shop-report")
	run(0, "addon upgrade shop --set schedule=@yearly --yes --atomic", `schedule "@yearly" (UTC)`)
	run(1, "addon rerun shop shop-report --wait", "the rerun of shop-report failed")

	run(0, "addon upgrade shop --set fault=image-pull --yes --wait")
	run(0, "addon rerun shop shop-report")
	wait.For(h, "the run", func() error { return wait.Equal(h.get("zaddon/shop", ".status.schedules[0].lastRun.state"), "Running") })
	run(1, "addon rerun shop shop-report", "has not finished")
	run(0, "addon status shop", "suspended during a rerun")

	run(0, "addon upgrade shop --set fault= --yes --wait")
	wait.For(h, "the change ends that run", func() error { return wait.Equal(h.get("zaddon/shop", ".status.schedules[0].lastRun.deleted"), "true") })
	run(0, "addon rerun shop shop-report --wait")
	waitReported(false)

	run(0, "addon remove shop --yes", "CronJob/shop-report")
	wait.For(h, "the removal", func() error { return wait.Len(h.list("cronjobs,jobs,pods", "zaentrum.io/addon=shop"), 0) })
}
