package nodetest

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// debuggedChart prints its pod's name from each container. With .Values.crash, the server exits instead of starting.
const debuggedChart = `
apiVersion: v1
kind: Service
metadata: {name: debugged}
spec: {selector: {app: debugged}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: debugged}
spec:
  progressDeadlineSeconds: {{ if .Values.crash }}20{{ else }}600{{ end }}
  selector: {matchLabels: {app: debugged}}
  template:
    metadata: {labels: {app: debugged}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: REGISTRY/busybox:1
          command: [sh, -c]
          {{- if .Values.crash }}
          args: ['printf "\033[31mcannot open the database\033[0m\n"; exit 3']
          {{- else }}
          args: ['echo "serving on $HOSTNAME"; exec httpd -f -p 8080']
          {{- end }}
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
---
apiVersion: batch/v1
kind: Job
metadata: {name: debugged-migrate}
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: REGISTRY/busybox:1
          command: [sh, -c, 'echo "migrating on $HOSTNAME"; sleep 5; echo migrated']
`

func TestDebugging(t *testing.T) {
	h := newHarness(t)
	h.own("zaddon/debugged")
	chart := h.pushChart("debugged", "crash: false\n", debuggedChart)
	nameOf := func(pod string) string { return pod[strings.Index(pod, "/")+1:] }

	failed := h.run(1, "addon add "+chart+" --version 1.0.0 --set crash=true --yes --wait -o json")
	if !strings.Contains(failed.Stderr, "  | cannot open the database\n") || strings.Contains(failed.Stdout, "cannot open") {
		t.Errorf("the failed wait did not print the container's last line, without colors, to stderr only: %s", failed)
	}
	wait.For(h, "the previous run's log can be read", func() error {
		// This can fail while the kubelet replaces the container.
		r, err := h.Zae(h.ctx, stack.Call{Args: strings.Fields("addon logs debugged debugged --previous")})
		if err != nil {
			return err
		}
		return wait.Contains(r.Stdout, "/server] cannot open the database\n")
	})

	h.run(0, "addon upgrade debugged --set crash=false --yes")
	h.waitPhase("debugged", "Ready")
	wait.For(h, "one server is left and the Job is complete", func() error {
		return errors.Join(
			wait.Len(h.list("pods", "app=debugged"), 1),
			wait.Equal(h.get("zaddon/debugged", ".status.jobs[0].state"), "Complete"),
		)
	})
	oldServer := h.list("pods", "app=debugged")[0]
	oldJob := h.get("job/debugged-migrate", ".metadata.uid")
	h.run(0, "addon logs debugged", "serving on "+nameOf(oldServer), "migrated")
	if got := h.run(0, "addon logs debugged -c migrate --tail 1 --since 1h --prefix=false").Stdout; got != "migrated\n" {
		t.Errorf("got %q, want only the Job's last line", got)
	}
	revisions := func() string { return h.get("zaddon/debugged", ".metadata.generation} {.status.history[*].revision") }
	before := revisions()

	// --follow waits for the new Job's pod, and exits when the Job finishes.
	h.run(0, "addon rerun debugged debugged-migrate")
	wait.For(h, "the Job is replaced", func() error { return wait.NotEqual(h.get("job/debugged-migrate", ".metadata.uid"), oldJob) })
	followed := h.run(0, "addon logs debugged debugged-migrate --follow --prefix=false").Stdout
	if want := "migrating on " + nameOf(h.list("pods", "job-name=debugged-migrate")[0]) + "\nmigrated\n"; followed != want {
		t.Errorf("--follow printed %q, want %q", followed, want)
	}
	secondJob := h.get("job/debugged-migrate", ".metadata.uid")
	h.run(0, "addon rerun debugged debugged-migrate --wait", "debugged-migrate completed")
	if h.get("job/debugged-migrate", ".metadata.uid") == secondJob || h.get("job/debugged-migrate", ".status.succeeded") != "1" {
		t.Error("rerun --wait returned before a new Job had succeeded")
	}

	h.run(0, "addon restart debugged --wait", "debugged restarted and ready")
	servers := slices.DeleteFunc(h.list("pods", "app=debugged"), func(pod string) bool { return pod == oldServer })
	if len(servers) != 1 || h.get(servers[0], ".status.containerStatuses[0].ready") != "true" {
		t.Fatalf("restart --wait returned with the new pods %v, want one that is ready", servers)
	}
	h.run(0, "addon logs debugged debugged", "serving on "+nameOf(servers[0]))
	if after := revisions(); after != before || strings.Contains(h.run(0, "addon events debugged").Stdout, "Drift") {
		t.Errorf("the generation and revisions went from %q to %q, or drift was reported", before, after)
	}
}
