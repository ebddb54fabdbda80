package nodetest

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// writerTemplate inserts numbered rows, each through a new connection, and records the acknowledged ones on a PVC. It
// ignores SIGTERM, so it writes until the end of its grace period. The chart sets no replica count.
const writerTemplate = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ .Release.Name }}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Secret
metadata: {name: {{ .Release.Name }}}
stringData: {URI: {{ .Values.uri | quote }}}
---
apiVersion: v1
kind: Service
metadata: {name: {{ .Release.Name }}}
spec: {selector: {app: {{ .Release.Name }}}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Release.Name }}}
spec:
  selector: {matchLabels: {app: {{ .Release.Name }}}}
  template:
    metadata: {labels: {app: {{ .Release.Name }}}}
    spec:
      securityContext: {runAsUser: 26, fsGroup: 26}
      terminationGracePeriodSeconds: 3
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{ .Release.Name }}}}]
      containers:
        - name: app
          image: {{ .Values.image }}
          envFrom: [{secretRef: {name: {{ .Release.Name }}}}]
          env: [{name: PGCONNECT_TIMEOUT, value: "2"}]
          volumeMounts: [{name: data, mountPath: /data}]
          command:
            - sh
            - -c
            - |
              trap '' TERM
              while sleep 0.2; do
                psql -XAtqd "$URI" -c 'INSERT INTO numbers DEFAULT VALUES RETURNING n' >>/data/acknowledged 2>>/data/errors
              done
`

// writer is an addon that writes to the PostgreSQL service of the same name.
type writer struct {
	*harness
	name, far    string // far is the service that plays an external server
	acknowledged int
	passwords    []string
	output       strings.Builder
}

func (h *harness) newWriter(name string) *writer {
	w := &writer{harness: h, name: name, far: name + "-far"}
	h.own("zaddon/"+name, "postgresclusters/"+name, "postgresclusters/"+w.far)
	h.Cleanup(func() {
		if h.Failed() {
			status, _ := h.Kubectl(h.ctx, "", "get", "postgresclusters/"+name, "-o", "yaml")
			logs, _ := h.Kubectl(h.ctx, "", "logs", "--prefix", "-l", "zaentrum.io/copy="+name)
			h.Log(status, logs)
		}
	})
	h.run(0, "service create postgres/"+w.far+" --yes")
	h.run(0, "service create postgres/"+name+" --yes --wait")
	h.run(0, "service status postgres/"+w.far+" --wait")
	h.psql(name, "SET ROLE app; CREATE TABLE numbers (n serial PRIMARY KEY)")
	image := h.get("clusters.postgresql.cnpg.io/"+name, ".status.image")
	chart := h.pushChart(name, "{uri: '', image: '"+image+"'}", writerTemplate)
	h.run(0, "addon add "+chart+" --version 1.0.0 --yes --bind uri=postgres/"+name)
	w.passwords = []string{h.connectionKey(w.far, "password")}
	w.check("at the start", name)
	return w
}

// update runs zae service update, and keeps the output.
func (w *writer) update(exit int, flags string, want ...string) {
	w.Helper()
	w.output.WriteString(w.run(exit, "service update postgres/"+w.name+" --yes "+flags, want...).String())
}

func (w *writer) toExternal() string { return "--external " + w.far + "-postgres-connection" }

// check waits for more acknowledged rows, and checks that a Cluster has every row that was ever acknowledged. A row that
// was lost would have its number acknowledged twice.
func (w *writer) check(when, cluster string) {
	w.Helper()
	w.waitPhase(w.name, "Ready")
	read := func() []string {
		out, _ := w.Kubectl(w.ctx, "", "exec", "deploy/"+w.name, "--", "cat", "/data/acknowledged") // the pod may be replaced
		return strings.Fields(out)
	}
	var before, rows []string
	wait.For(w, "the addon writes "+when, func() error {
		if rows = read(); len(before) == 0 {
			before = rows
		}
		return wait.AtLeast(len(rows), len(before)+3)
	})
	stored := map[string]bool{}
	for n := range strings.FieldsSeq(w.psql(cluster, "SELECT n FROM numbers")) {
		stored[n] = true
	}
	for _, n := range rows {
		if !stored[n] {
			w.Fatalf("%s, row %s was acknowledged twice or is missing from %s", when, n, cluster)
		}
		delete(stored, n)
	}
	w.Logf("%s: all %d acknowledged rows are in %s, %d of them new", when, len(rows), cluster, len(rows)-w.acknowledged)
	w.acknowledged, w.passwords = len(rows), append(w.passwords, w.connectionKey(w.name, "password"))
}

func (w *writer) checkNoPassword() {
	w.Helper()
	w.output.WriteString(w.kubectl("logs", "-n", "zae-services", "deploy/zae-services") + w.kubectl("logs", "deploy/zae-operator"))
	w.output.WriteString(w.kubectl("get", "events,postgresclusters,zaddon,jobs,pods", "-o", "yaml"))
	for _, password := range w.passwords {
		if strings.Contains(w.output.String(), password) {
			w.Error("a log, an object or the CLI's output contains a password")
		}
	}
	if events := w.kubectl("get", "events", "--field-selector", "reason=DriftCorrected,involvedObject.name="+w.name, "-o", "name"); events != "" {
		w.Errorf("the stop was reported as drift: %s", events)
	}
}

func TestServiceCopy(t *testing.T) {
	w := newHarness(t).newWriter("ledger")
	pod := func() string { return w.kubectl("get", "pods", "-l", "app="+w.name, "-o", "name") }

	w.psql(w.far, "CREATE TABLE occupied ()")
	before := pod()
	w.update(1, w.toExternal()+" --copy-data --wait", "stops addon/ledger", "is not empty")
	w.output.WriteString(w.kubectl("get", "jobs,pods", "-o", "yaml") + w.kubectl("logs", "-l", "zaentrum.io/copy="+w.name))
	if after := pod(); after != before {
		t.Errorf("the refused copy replaced %s by %s", before, after)
	}
	w.psql(w.far, "DROP TABLE occupied")
	w.update(0, "--copy-data --wait")
	if w.get("clusters.postgresql.cnpg.io/"+w.name, ".metadata.uid") != "" {
		t.Error("the old Cluster still exists")
	}
	w.check("after the copy to the external server", w.far)
	w.run(1, "service rotate postgres/"+w.name+" --yes", "zae never modifies Secret/")

	w.update(0, "--mode managed --copy-data --wait")
	w.check("after the copy back", w.name)

	old := w.connectionKey(w.name, "uri")
	w.output.WriteString(w.run(0, "service rotate postgres/"+w.name+" --yes --wait").String())
	w.queryService(w.name, w.name, "SELECT 1") // the server accepts what is published
	if _, err := w.Kubectl(w.ctx, "", "exec", w.name+"-1", "-c", "postgres", "--", "psql", "-wd", old, "-c", "SELECT 1"); err == nil {
		t.Error("the old password still works")
	}
	wait.For(w, "the addon has the new password", func() error {
		return wait.Equal(w.get("secret/"+w.name, ".data.URI"), base64.StdEncoding.EncodeToString([]byte(w.connectionKey(w.name, "uri"))))
	})
	w.kubectl("rollout", "status", "deploy/"+w.name)
	w.check("after the rotation", w.name)
	t.Logf("connections rejected during the rotation: %s", w.exec("deploy/"+w.name, "grep -c 'password authentication failed' /data/errors || true"))
	w.checkNoPassword()
}

// TestServiceCopy_Killed is not parallel, because it kills the services controller.
func TestServiceCopy_Killed(t *testing.T) {
	needNode(t)
	tier.Slow(t)
	r, err := shared()
	w := wrap(t, r, err).newWriter("journal")
	var hit []string
	for _, step := range []struct{ flags, cluster string }{
		{w.toExternal(), w.far}, {"--mode managed", w.name}, {"--datastore-name journal-next", "journal-next"},
	} {
		w.update(0, step.flags+" --copy-data")
		hit = append(hit, w.killInEachPhase()...)
		w.run(0, "service status postgres/"+w.name+" --wait")
		w.check("after "+step.flags+" with kills", step.cluster)
	}
	for _, phase := range copyPhases {
		if !slices.Contains(hit, phase) {
			t.Errorf("no kill hit the phase %q", phase)
		}
	}
	w.checkNoPassword()
}

// copyPhases ends with the empty phase of a copy that has switched.
var copyPhases = []string{"Checking", "Stopping", "Copying", "Switching", ""}

// killInEachPhase kills the controller as soon as a copy reaches each phase. It returns the phases that the kills hit.
func (w *writer) killInEachPhase() (hit []string) {
	service, published := "postgresclusters/"+w.name, "secret/"+w.name+"-postgres-connection"
	phase := func() string {
		got := w.get(service, ".status.copy.phase")
		if got == "Failed" {
			w.Fatal(w.get(service, ".status.copy.message"))
		}
		return got
	}
	wait.For(w, "the copy starts", func() error { return wait.NotEqual(phase(), "") })
	for i, want := range copyPhases {
		wait.For(w, fmt.Sprintf("the copy reaches phase %q", want), func() error {
			got := phase()
			return wait.That(slices.Index(copyPhases, got) >= i, "the phase is %q", got)
		})
		w.killServicesController(func() {
			hit = append(hit, phase())
			switch want {
			case "Copying": // Switching would last only milliseconds, so keep the controller from writing the Secret
				w.kubectl("annotate", "--overwrite", published, "zaentrum.io/owner=none")
			case "Switching":
				w.kubectl("annotate", "--overwrite", published, "zaentrum.io/owner=postgres/"+w.name)
			}
		})
	}
	w.Logf("killed the controller in the phases %q", hit)
	return hit
}

// killServicesController sends SIGKILL to the controller's container, calls meanwhile, and starts a new pod.
func (h *harness) killServicesController(meanwhile func()) {
	h.Helper()
	wait.For(h, "the controller has a process to kill", func() error {
		killed := false
		for id := range strings.FieldsSeq(h.kubectl("get", "pods", "-n", "zae-services", "-o", "jsonpath={.items[*].status.containerStatuses[*].containerID}")) {
			killed = killContainer(strings.TrimPrefix(id, "containerd://")) || killed
		}
		return wait.That(killed, "no container is running")
	})
	meanwhile()
	// A new pod has no restart backoff, and without the Lease it does not wait for its expiry.
	h.kubectl("delete", "-n", "zae-services", "pods,leases", "--all", "--wait=false")
}

// killContainer kills the processes in the cgroup of one of the node's containers, and reports whether there were any.
func killContainer(id string) (killed bool) {
	files, _ := filepath.Glob("/proc/[0-9]*/cgroup")
	for _, file := range files {
		if cgroups, _ := os.ReadFile(file); len(id) == 64 && strings.Contains(string(cgroups), id) {
			pid, _ := strconv.Atoi(filepath.Base(filepath.Dir(file)))
			killed = syscall.Kill(pid, syscall.SIGKILL) == nil || killed
		}
	}
	return killed
}
