package nodetest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// reportsTemplate has a Job that runs every minute. Each run appends its start and end to /data/log. A run
// lasts while /data/hold exists, and fails if /data/fail does.
const reportsTemplate = `
apiVersion: v1
kind: Service
metadata: {name: reports}
spec: {selector: {app: reports}, ports: [{port: 80, targetPort: 3000}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: reports}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reports}
spec:
  selector: {matchLabels: {app: reports}}
  template:
    metadata: {labels: {app: reports}}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      containers:
        - name: web
          image: busybox:1
          command: [sh, -c, "trap exit TERM; busybox httpd -f -p 3000 & wait"]
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: reports}}]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: reports-run
  annotations: {zaentrum.io/schedule: "* * * * *", zaentrum.io/time-zone: Europe/Zurich}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      containers:
        - name: run
          image: busybox:1
          command:
            - sh
            - -c
            - |
              trap 'echo end >>/data/log' EXIT
              trap exit TERM
              echo start >>/data/log
              while [ -e /data/hold ]; do sleep 1; done
              if [ -e /data/fail ]; then echo no report today; exit 1; fi
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: reports}}]
`

type reportsHarness struct{ *backupHarness }

func (h reportsHarness) shell(command string) string { return h.exec("deploy/reports", command) }

func (h reportsHarness) schedule(field string) string {
	return h.get("zaddon/reports", ".status.schedules[0]."+field)
}

// awaitHeldRun waits for a run that lasts until /data/hold is deleted, and returns the name of its Job.
func (h reportsHarness) awaitHeldRun() string {
	h.Helper()
	h.shell("touch /data/hold")
	wait.For(h, "a run has started", func() error {
		return wait.Equal(strings.TrimSpace(h.shell("tail -n 1 /data/log"))+" "+h.schedule("lastRun.state"), "start Running")
	})
	return h.schedule("lastRun.name")
}

// awaitNextMinute waits until Kubernetes would have started the next run.
func (h reportsHarness) awaitNextMinute() {
	h.Helper()
	due := time.Now().Truncate(time.Minute).Add(time.Minute + 3*time.Second)
	wait.For(h, "the next run is due", func() error { return wait.That(time.Now().After(due), "it is due at %s", due) })
}

// checkNoOverlap checks that each run has ended before the next has started.
func (h reportsHarness) checkNoOverlap() {
	h.Helper()
	log := strings.Join(strings.Fields(h.shell("cat /data/log")), " ")
	h.Log(log)
	if strings.Contains(log, "start start") {
		h.Errorf("two runs have overlapped: %s", log)
	}
}

// awaitBackupWithoutRun waits until a backup has copied the data, and checks that no run has started meanwhile.
func (h reportsHarness) awaitBackupWithoutRun(task string) {
	h.Helper()
	lastStart := func() string { return h.get("cronjob/reports-run", ".status.lastScheduleTime") }
	before := lastStart()
	h.shell("rm /data/hold")
	wait.For(h, "the backup has copied the data", func() error {
		started := lastStart()
		phase := h.get(task, ".status.phase")
		if slices.Contains([]string{"Pruning", "Succeeded", "Failed"}, phase) {
			return nil
		}
		if started != before {
			h.Fatalf("a run has started while the backup was %s", phase)
		}
		return fmt.Errorf("it is %s", phase)
	})
}

func TestScheduledJob_EveryMinute(t *testing.T) {
	tier.Slow(t)
	const problem = "scheduled-job-failed/reports"
	h := reportsHarness{withVolumeBackups(newNode(t), seededStorage(t))}
	receiver := &webhook{}
	h.kubectl("create", "secret", "generic", "zae-notifications", "--from-literal=webhook="+h.serveOnNode(receiver))
	h.install("--set", "notifications.secretName=zae-notifications,notifications.delay=1s")
	h.run(0, "addon add "+h.pushChart("reports", "", reportsTemplate, `zaentrum.io/manifest: "{}"`)+" --version 1.0.0 --mode shared --yes --wait")
	awaitMessage := func(event string) {
		wait.Within(h, 5*time.Minute, "the notification "+event, func() error {
			receiver.mu.Lock()
			defer receiver.mu.Unlock()
			return wait.That(slices.Contains(receiver.events, event), "received %q", receiver.events)
		})
	}

	t.Log("a run starts and fails while the operator is down")
	replicas := h.get("deploy/zae-operator", ".spec.replicas")
	h.kubectl("scale", "deploy/zae-operator", "--replicas=0")
	wait.For(h, "the operator is down", func() error { return wait.Len(h.list("pods", "app.kubernetes.io/name=zae-operator"), 0) })
	h.shell("touch /data/fail")
	wait.For(h, "a run has failed", func() error {
		return wait.NotEqual(h.kubectl("get", "jobs", "-l", "zaentrum.io/addon=reports", "-o", "jsonpath={.items[*].status.failed}"), "")
	})
	h.kubectl("scale", "deploy/zae-operator", "--replicas="+replicas)
	awaitMessage("+" + problem)
	h.run(0, strings.TrimPrefix(receiver.alertOf(problem).command, "zae "), "no report today")
	h.must(wait.Equal(h.get("zaddon/reports", ".status.phase"), "Ready"))

	t.Log("a backup waits for a run that outlasts the minute, and the run that became due follows the backup")
	h.shell("rm /data/fail")
	held := h.awaitHeldRun()
	h.run(1, "addon rerun reports reports-run", "has not finished")
	h.awaitNextMinute()
	task := h.startTask("action: Backup, addon: reports")
	wait.For(h, "the schedule is suspended", func() error { return wait.Equal(h.schedule("suspendedFor"), "Backup") })
	h.must(wait.Equal(h.schedule("lastRun.name")+" "+h.get("deploy/reports", ".status.readyReplicas"), held+" 1"))
	h.awaitBackupWithoutRun(task)
	h.awaitTask(task, "Succeeded")
	wait.For(h, "the next run", func() error { return wait.NotEqual(h.schedule("lastRun.name"), held) })
	h.waitPhase("reports", "Ready")
	awaitMessage("-" + problem)

	t.Log("--end-jobs and a restore end a run")
	for _, command := range []string{"addon backup reports --end-jobs", "addon restore reports --yes"} {
		h.checkNoOverlap()
		held = h.awaitHeldRun()
		h.run(0, command)
		h.must(wait.Equal(h.get("job/"+held, ".metadata.uid"), ""))
		h.waitPhase("reports", "Ready")
		wait.For(h, "the schedule is resumed", func() error { return wait.Equal(h.get("cronjob/reports-run", ".spec.suspend"), "false") })
	}
	h.checkNoOverlap()

	h.shell("rm /data/hold")
	h.run(0, "addon remove reports --yes")
	wait.For(h, "the removal", func() error { return wait.Len(h.list("cronjobs,jobs,pods,pvc", "zaentrum.io/addon=reports"), 0) })
}
