package nodetest

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// fragileTemplate is an application that cannot start on a damaged file, and needs 64 MiB to start on a large one.
const fragileTemplate = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: notes}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: notes}
spec: {selector: {app: notes}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notes}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: notes}}
  template:
    metadata: {labels: {app: notes}}
    spec:
      securityContext: {runAsUser: 1234, runAsGroup: 1234, fsGroup: 1234}
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, persistentVolumeClaim: {claimName: notes}}]
      containers:
        - name: app
          image: REGISTRY/busybox:1
          command:
            - sh
            - -ec
            - |
              touch /data/db
              if grep -q damaged /data/db; then echo "file is not a database"; exit 1; fi
              if grep -q large /data/db; then dd if=/dev/zero of=/dev/null bs=64M count=1; fi
              exec httpd -f -p 8080 -h /data
          resources: {limits: {memory: {{ .Values.memory }} }}
          volumeMounts: [{name: data, mountPath: /data}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
`

// serveOnNode runs a server at the address of the cluster's node, which must be this machine, and returns its URL.
func (h *harness) serveOnNode(handler http.Handler) string {
	h.Helper()
	listen := func(_ context.Context, address string) (net.Listener, error) { return net.Listen("tcp", address) }
	if h.Node != nil {
		listen = h.Node.Listen
	}
	listener, err := listen(h.ctx, net.JoinHostPort(h.get("nodes", ".items[0].status.addresses[0].address"), "0"))
	h.must(err)
	server := &httptest.Server{Listener: listener, Config: &http.Server{Handler: handler}}
	server.Start()
	h.Cleanup(server.Close)
	return server.URL
}

// webhook records the starts and ends that it accepts, as +ID and -ID.
type webhook struct {
	down   atomic.Bool
	mu     sync.Mutex
	events []string
	alerts sync.Map // the last alert of each ID
}

// alert is the message about the start of a problem, and the command of its next step.
type alert struct{ text, command string }

func (w *webhook) alertOf(id string) alert {
	stored, _ := w.alerts.Load(id)
	found, _ := stored.(alert)
	return found
}

func (w *webhook) ServeHTTP(response http.ResponseWriter, r *http.Request) {
	if w.down.Load() {
		response.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	var message struct {
		Text           string
		Started, Ended []struct {
			ID   string
			Next struct{ Command string }
		}
	}
	body, _ := io.ReadAll(r.Body)
	w.mu.Lock()
	defer w.mu.Unlock()
	if json.Unmarshal(body, &message) != nil || strings.Contains(string(body), "c4n4ry") {
		w.events = append(w.events, "unexpected: "+string(body))
	}
	for _, problem := range message.Started {
		w.events = append(w.events, "+"+problem.ID)
		w.alerts.Store(problem.ID, alert{text: message.Text, command: problem.Next.Command})
	}
	for _, problem := range message.Ended {
		w.events = append(w.events, "-"+problem.ID)
	}
	w.events = slices.DeleteFunc(w.events, environmental)
}

// take waits until the event of each ID has arrived, and fails if there was any other since the last call.
func (w *webhook) take(h *harness, sign string, ids ...string) {
	h.Helper()
	wait.For(h, "the webhook has received "+sign+strings.Join(ids, " "+sign), func() error {
		w.mu.Lock()
		defer w.mu.Unlock()
		if slices.ContainsFunc(ids, func(id string) bool { return !slices.Contains(w.events, sign+id) }) {
			return fmt.Errorf("received %q", w.events)
		}
		if len(w.events) != len(ids) {
			h.Errorf("the webhook received %q, want only %s%q", w.events, sign, ids)
		}
		w.events = nil
		return nil
	})
}

// nextStep waits until a problem is listed, and returns the arguments of its command.
func (d *dexHarness) nextStep(id string) (args string) {
	d.Helper()
	wait.For(d, id+" is listed", func() error {
		var list struct {
			Problems []struct {
				ID   string
				Next struct{ Command string }
			}
		}
		d.must(json.Unmarshal([]byte(d.cli(0, "problem list -o json").Stdout), &list))
		for _, problem := range list.Problems {
			if problem.ID == id {
				_, args, _ = strings.Cut(problem.Next.Command, " ")
			}
		}
		return wait.That(args != "", "problems: %v", list.Problems)
	})
	return args
}

func (d *dexHarness) awaitEnd(id string) {
	d.Helper()
	wait.For(d, id+" has ended", func() error { return wait.NotContains(d.cli(0, "problem list -o name").Stdout, id) })
}

// upgradeOutdatedChart follows the next step for a built-in chart of an earlier release.
func (h *harness) upgradeOutdatedChart(name, version string) {
	h.Helper()
	id, step := "chart-outdated/"+name, "addon upgrade "+name
	h.run(0, "problem list", id, "zae "+step)
	h.Log(h.run(0, step+" --version "+version+" --yes --wait"))
	wait.For(h, id+" has ended", func() error { return wait.NotContains(h.run(0, "problem list -o name").Stdout, id) })
}

// writeDatabase replaces the file of the addon notes with zae addon exec.
func (d *dexHarness) writeDatabase(content string) {
	d.Helper()
	r, err := d.Zae(d.ctx, stack.Call{Args: strings.Fields("addon exec notes -i -- tee /data/db"), Env: []string{"ZAE_TOKEN="}, Stdin: content})
	if err != nil || r.Exit != 0 || r.Stdout != content {
		d.Fatalf("%v\n%s", err, r)
	}
}

func (d *dexHarness) setResticPassword(password string) {
	d.kubectl("patch", "secret/zae-backups", "-p", `{"stringData":{"RESTIC_PASSWORD":"`+password+`"}}`)
}

func (d *dexHarness) scaleDexAndServices(replicas string) {
	d.kubectl("scale", "deploy/zae-dex", "--replicas="+replicas)
	d.kubectl("scale", "-n", "zae-services", "deploy/zae-services", "--replicas="+replicas)
}

func (d *dexHarness) restartAPIServer() {
	d.kubectl("rollout", "restart", "deploy/zae-api")
	d.kubectl("rollout", "status", "deploy/zae-api")
}

func TestProblems_AreReportedUntilRepaired(t *testing.T) {
	d, receiver := prepareDexNode(newNode(t), seededStorage(t)), &webhook{}
	d.pushDex()
	d.kubectl("create", "secret", "generic", "zae-notifications", "--from-literal=webhook="+d.serveOnNode(receiver)+"/c4n4ry-webhook")
	installed := d.cli(0, d.installArgs+" --set services.enabled=true,notifications.secretName=zae-notifications,notifications.delay=30s")
	d.loginAsAdmin(dex.Password(installed.Stdout))
	d.cli(0, "problem test-notification", "delivered: webhook")

	t.Log("an install, a backup and an upgrade send nothing")
	d.cli(0, "addon add "+d.pushChart("notes", "memory: 24Mi", fragileTemplate)+" --version 1.0.0 --yes --wait")
	d.cli(0, d.nextStep("no-backup/notes"))
	d.awaitEnd("no-backup/notes")
	d.cli(0, "addon upgrade notes --set memory=32Mi --yes --wait")
	d.cli(0, "addon backups --check")
	wait.For(d, "the check's trial has ended", func() error {
		return wait.NotEqual(d.get("zaddon/notes", ".status.backups.trial.backup"), "")
	})
	d.silenceEnvironmental()
	t.Log(d.cli(0, "check --strict", "ok provider", "ok services", "ok notifications").Stdout)
	t.Log(d.cli(0, "addon status notes --details", "disk notes: ", "memory notes/app: limit 32.0 MiB, use unknown: the cluster has no metrics-server").Stdout)
	receiver.take(d.harness, "")

	t.Log("a backup fails, the addon crashes, and two components stop, while the receiver is down")
	receiver.down.Store(true)
	d.setResticPassword("c4n4ry-wrong")
	d.cli(1, "addon backup notes")
	d.startTask("action: Sync") // one may be due anyway, so its failure is always expected
	d.writeDatabase("damaged")
	d.kubectl("delete", "pod", "-l", "app=notes")
	wait.For(d, "the next step is to read the logs", func() error {
		return wait.Equal(d.nextStep("addon-degraded/notes"), "addon logs notes")
	})
	d.cli(0, "addon logs notes", "file is not a database")
	d.cli(0, "check", "warning backups", "outage addons") // a script can go on to repair it
	d.cli(1, "check --strict")
	d.scaleDexAndServices("0")
	faults := []string{
		"component-down/zae-dex",
		"component-down/zae-services",
		"addon-degraded/notes",
		"backup-failed/notes",
		"people-unsaved/repository",
	}
	for _, id := range faults[:2] {
		if out := d.kubectl(strings.Fields(d.nextStep(id))...); !strings.Contains(out, "0 desired") {
			t.Errorf("the next step of %s printed:\n%s", id, out)
		}
	}
	d.nextStep("notifications-failing/zae")
	wait.For(d, "no pod has taken over the Lease", func() error {
		return wait.Contains(d.cli(1, "check").Stdout, "zae-services is down: its Lease")
	})
	t.Log(d.cli(1, "check", "failed provider", "failed services").Stdout)
	d.restartAPIServer()
	receiver.down.Store(false)
	receiver.take(d.harness, "+", faults...)
	d.restartAPIServer()

	t.Log("each is repaired")
	d.scaleDexAndServices("1")
	d.awaitDex()
	receiver.take(d.harness, "-", faults[:2]...)
	d.cli(0, "addon exec notes -- cat /data/db", "temporary copy", "damaged")
	d.writeDatabase("repaired")
	d.cli(0, "addon restart notes --wait")
	d.cli(2, "addon exec notes -- grep x /missing", "No such file")
	d.setResticPassword(resticPassword)
	d.cli(0, d.nextStep("backup-failed/notes"))
	receiver.take(d.harness, "-", faults[2:]...)
	d.cli(0, "check --strict")
	d.cli(0, "audit -o json", "execInAddon")
	if pods := d.list("pod", "zaentrum.io/addon=notes"); len(pods) != 1 {
		t.Errorf("a copy of the pod remains: %q", pods)
	}

	t.Log("the addon runs out of memory")
	d.writeDatabase("large")
	d.kubectl("delete", "pod", "-l", "app=notes")
	d.cli(0, d.nextStep("out-of-memory/notes")+" --set memory=128Mi --yes --wait")
	d.awaitEnd("out-of-memory/notes")
	d.checkNoSecrets("c4n4ry-webhook")
}

func (d *dexHarness) silenceEnvironmental() {
	for id := range strings.FieldsSeq(d.cli(0, "problem list -o name").Stdout) {
		if environmental(id) {
			d.cli(0, "problem silence "+id+" --for 1d")
		}
	}
}

// environmental reports whether a problem depends on the host's disk, the checkout's age or the testbed's PostgreSQL.
func environmental(id string) bool {
	return strings.Contains(id, "volume-full/") || strings.Contains(id, "release-old/") || strings.Contains(id, "datastore-outdated/")
}

// hasWarning ignores the warning that the checkout is old.
func hasWarning(output string) bool {
	return strings.Count(output, "warning") > strings.Count(output, "more than 90 days old")
}
