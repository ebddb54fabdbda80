package nodetest

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// stall is an addon with one workload that has a fault. The YAML fields are entries of flow mappings.
type stall struct {
	name                 string
	job                  bool
	spec, pod, container string
	image                string // defaults to BusyBox
	object               string // another object of the chart

	phase  string
	reason string // a part of the status message
	// once is set if the phase does not last, so that only an event shows it.
	once bool
}

const (
	stallSleep    = `command: [sleep, "3600"]`
	stallUnready  = "readinessProbe: {tcpSocket: {port: 8080}}, "
	stallMount    = "volumeMounts: [{name: v, mountPath: /v}], "
	stallFullDisk = "volumes: [{name: v, emptyDir: {sizeLimit: 1Mi}}]"
	stallFill     = "dd if=/dev/zero of=/v/big bs=1M count=2; "
	stallConfig   = "{apiVersion: v1, kind: ConfigMap, metadata: {name: NAME}, data: {settings: x}}"
	stallBadKey   = "volumes: [{name: v, configMap: {name: NAME, items: [{key: setings, path: settings}]}}]"
	// stallLogLine is printed by a container, and must reach no status or event.
	stallLogLine = "c4n4ry-in-a-log"
)

// stalls follows the table in docs/reference/status.md.
var stalls = []stall{
	{name: "invalid-image", image: "REGISTRY/UPPER:1", phase: "Degraded", reason: "is not a valid image name"},
	{name: "missing-image", image: "REGISTRY/absent:1", phase: "Degraded", reason: "not found: check its name and tag"},
	{name: "denied-image", image: "private.zae.test/app:1", phase: "Degraded", reason: "requires a pull secret"},
	{name: "untrusted", image: "not.covered.zae.test/app:1", phase: "Degraded", reason: "the node does not trust the registry's certificate"},
	{name: "foreign-index", image: "REGISTRY/stalls:index", phase: "Degraded", reason: "is not built for the node's architecture"},
	{name: "unreachable", image: "REGISTRY:1/app:1", phase: "Installing", reason: "the node cannot reach the registry"},

	{name: "root", image: "REGISTRY/stalls:root", phase: "Degraded", reason: "the image runs as root"},
	{name: "named-user", image: "REGISTRY/stalls:named", phase: "Degraded", reason: "cannot verify that the image's user is non-root"},
	{name: "missing-secret", container: "envFrom: [{secretRef: {name: absent-tls}}]", phase: "Degraded", reason: "Secret absent-tls not found"},
	{
		name: "missing-key", object: stallConfig, container: "env: [{name: A, valueFrom: {configMapKeyRef: {name: NAME, key: setings}}}]",
		phase: "Degraded", reason: "ConfigMap missing-key has no key setings",
	},
	{name: "no-command", container: "command: [/absent]", phase: "Degraded", reason: "command not found in the image"},
	{
		name: "crash", container: stallUnready + `terminationMessagePolicy: FallbackToLogsOnError, command: [sh, -c, "echo ` + stallLogLine + `; exit 3"]`,
		phase: "Installing", reason: "CrashLoopBackOff: container app exited with code 3 repeatedly: run zae addon logs crash crash",
	},
	{
		name: "foreign-image", image: "REGISTRY/stalls:foreign", container: stallUnready + "command: [/foreign]",
		phase: "Installing", reason: "repeatedly: run zae addon logs foreign-image foreign-image",
	},
	{
		name: "out-of-memory", container: stallUnready + "resources: {limits: {memory: 24Mi}}, command: [sh, -c, 'sleep 1; exec dd if=/dev/zero of=/dev/null bs=100M']",
		phase: "Installing", reason: "exceeded its memory limit (OOMKilled)",
	},
	{
		name: "never-ready", spec: "progressDeadlineSeconds: 20", container: stallUnready + stallSleep,
		phase: "Degraded", reason: "ProgressDeadlineExceeded: 0 of 1 pods available, container app is running but not ready",
	},

	{
		name: "mount", object: stallConfig, pod: stallBadKey, container: stallMount + stallSleep,
		phase: "Degraded", reason: "FailedMount: volume v: ConfigMap mount has no key setings",
	},
	{
		name: "mount-secret", pod: "volumes: [{name: v, secret: {secretName: absent-tls}}]", container: stallMount + stallSleep,
		phase: "Installing", reason: "ContainerCreating: the pod is still waiting for its volumes",
	},
	{
		name: "evicted", pod: stallFullDisk, container: stallMount + `command: [sh, -c, "` + stallFill + `exec sleep 3600"]`,
		phase: "Degraded", reason: "Evicted: emptyDir volume v exceeded its sizeLimit", once: true,
	},
	{
		name: "evicted-cleanly", pod: stallFullDisk, container: stallMount + `command: [sh, -c, "` + stallFill + `trap 'exit 0' TERM; sleep 3600 & wait"]`,
		phase: "Degraded", reason: "Evicted: ", once: true, // the kubelet keeps the cause only if it has to kill the container
	},

	{
		name: "missing-pvc", pod: "volumes: [{name: v, persistentVolumeClaim: {claimName: media}}]",
		phase: "Degraded", reason: "PersistentVolumeClaim media not found",
	},
	{
		name: "unbound-pvc", pod: "volumes: [{name: v, persistentVolumeClaim: {claimName: NAME}}]",
		object: "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: NAME}, spec: {storageClassName: absent, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}",
		phase:  "Installing", reason: "waiting for a PersistentVolumeClaim to be bound",
	},
	{name: "no-node", container: "resources: {requests: {cpu: 5000}}", phase: "Installing", reason: "no node is available: not enough cpu"},

	{name: "quota", container: "resources: {requests: {ephemeral-storage: 2Mi}}", phase: "Degraded", reason: "quota stalls exceeded (requests.ephemeral-storage)"},
	{name: "limit-range", container: "resources: {limits: {memory: 32Gi}}", phase: "Degraded", reason: "rejected by a LimitRange"},
	{name: "policy", phase: "Degraded", reason: "rejected by a ValidatingAdmissionPolicy"},
	{name: "webhook-down", phase: "Installing", reason: "an admission webhook is unavailable"},
	{name: "paused", spec: "paused: true", phase: "Degraded", reason: "DeploymentPaused"},

	{
		name: "job-mount", job: true, object: stallConfig, pod: "restartPolicy: Never, " + stallBadKey, container: stallMount + stallSleep,
		phase: "Degraded", reason: "Job/job-mount: FailedMount: volume v: ConfigMap job-mount has no key setings",
	},
	{
		name: "job-no-command", job: true, spec: "backoffLimit: 1", pod: "restartPolicy: Never", container: "command: [/absent]",
		phase: "Degraded", reason: "failed (BackoffLimitExceeded: RunContainerError: container app cannot be started: command not found in the image)",
	},
	{
		name: "job-exits", job: true, spec: "backoffLimit: 2", pod: "restartPolicy: OnFailure", container: "command: [sh, -c, exit 7]",
		phase: "Degraded", reason: "failed (BackoffLimitExceeded: container app exited with code 7)",
	},
	{
		name: "job-exits-once", job: true, spec: "backoffLimit: 0", pod: "restartPolicy: OnFailure", container: "command: [sh, -c, exit 7]",
		phase: "Degraded", reason: "failed (BackoffLimitExceeded: container app exited with code 7)",
	},
}

func (s stall) template() string {
	workload := "apiVersion: apps/v1, kind: Deployment, spec: {selector: {matchLabels: {app: NAME}}"
	if s.job {
		workload = "apiVersion: batch/v1, kind: Job, spec: {parallelism: 1"
	}
	return strings.ReplaceAll(fmt.Sprintf(`---
{%s, template: {metadata: {labels: {app: NAME}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: app, image: %q, %s}], %s } }, %s }, metadata: {name: NAME} }
---
{apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {selector: {app: NAME}, ports: [{port: 80}]}}
---
%s
`, workload, cmp.Or(s.image, "REGISTRY/busybox:1"), s.container, s.pod, s.spec, s.object), "NAME", s.name)
}

// privateRegistry is a fake that answers 401 at private.zae.test.
const privateRegistry = `
{apiVersion: v1, kind: Service, metadata: {name: private}, spec: {selector: {app: private}, ports: [{port: 80, targetPort: 8080}]}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: private}
spec:
  rules:
  - host: private.zae.test
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: private, port: {number: 80}}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: private, labels: {app: private}}
spec:
  containers: [{name: app, image: "REGISTRY/busybox:1", command: [sh, -c, "echo /:user:password >/dev/shm/c; exec httpd -f -p 8080 -c /dev/shm/c"]}]
`

// stallAdmission affects only the test's namespace.
const stallAdmission = `
apiVersion: v1
kind: ResourceQuota
metadata: {name: stalls}
spec: {hard: {requests.ephemeral-storage: 1Mi}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: stalls}
spec: {limits: [{type: Container, max: {memory: 16Gi}, defaultRequest: {memory: 1Mi}}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: stalls}
webhooks:
- name: stalls.example.org
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {namespace: stalls, name: absent}}
  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: stalls}}
  objectSelector: {matchLabels: {app: webhook-down}}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: stalls}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: stalls}}
    objectSelector: {matchLabels: {app: policy}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  validations: [{expression: "false"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: stalls}
spec: {policyName: stalls, validationActions: [Deny]}
`

// pushStallImages pushes the variants of BusyBox that stalls uses.
func (h *harness) pushStallImages() {
	h.Helper()
	busybox, err := images.Busybox(h.ctx, os.Stderr)
	h.must(err)
	root, named := busybox, busybox
	root.Config.User, named.Config.User = "", "app"
	// The kernel rejects this file as it does a program for another architecture, even on a host with emulators.
	program := filepath.Join(h.TempDir(), "foreign")
	h.must(os.WriteFile(program, []byte("\x7fELF"), 0o600))
	foreign, err := busybox.WithFile("/foreign", program)
	h.must(err)
	foreign.Architecture = "s390x"
	for tag, image := range map[string]images.Image{"root": root, "named": named, "foreign": foreign} {
		_, err := h.PushImage(h.ctx, "stalls:"+tag, image)
		h.must(err)
	}
	repository, err := name.NewRepository(h.Bed.Registry + "/stalls")
	h.must(err)
	image, err := remote.Image(repository.Tag("foreign"), remote.WithContext(h.ctx))
	h.must(err)
	h.must(remote.WriteIndex(repository.Tag("index"), mutate.AppendManifests(empty.Index, mutate.IndexAddendum{
		Add: image, Platform: &v1.Platform{OS: "linux", Architecture: foreign.Architecture},
	}), remote.WithContext(h.ctx)))
}

// stallEvents returns the events of each addon as "REASON: NOTE", in chronological order.
func (h *harness) stallEvents() map[string][]string {
	h.Helper()
	events := map[string][]string{}
	all := h.get("events", `range .items[?(@.involvedObject.kind=="ZaentrumAddon")]}{.eventTime} {.involvedObject.name} {.reason}: {.message}{"\n"}{end`)
	for _, line := range slices.Sorted(strings.SplitSeq(all, "\n")) {
		if f := strings.SplitN(line, " ", 3); len(f) == 3 {
			events[f[1]] = append(events[f[1]], f[2])
		}
	}
	return events
}

// waitStalls waits until every addon reports its fault.
func (h *harness) waitStalls() {
	h.Helper()
	for deadline := time.Now().Add(wait.Timeout); ; time.Sleep(time.Second) {
		var wrong []string
		events := h.stallEvents()
		for _, s := range stalls {
			got := h.get("zaddon/"+s.name, ".status.phase}: {.status.message")
			reported := strings.HasPrefix(got, s.phase) && strings.Contains(got, s.reason)
			if s.once {
				got = strings.Join(events[s.name], "; ")
				reported = strings.Contains(got, s.phase) && strings.Contains(got, s.reason)
			}
			if strings.HasPrefix(got, "Failed") {
				deadline = time.Now()
			}
			if !reported {
				wrong = append(wrong, fmt.Sprintf("%s: got %q, want %s with %q", s.name, got, s.phase, s.reason))
			}
		}
		if len(wrong) == 0 {
			return
		}
		if time.Now().After(deadline) {
			h.Fatal(strings.Join(wrong, "\n"))
		}
	}
}

// The faults need their own namespace for its admission rules and platform settings.
func TestStalledRollouts(t *testing.T) {
	h := newNamespace(t, "stalls")
	h.kubectl("create", "namespace", "private")
	_, err := h.Kubectl(h.ctx, strings.ReplaceAll(privateRegistry, "REGISTRY", h.Registry), "apply", "--namespace", "private", "-f", "-")
	h.must(err)
	h.Cleanup(func() {
		h.dumpIfFailed()
		h.kubectl("delete", "namespace", "stalls", "private", "--wait=false")
	})
	h.install()
	h.apply(stallAdmission)
	h.pushStallImages()
	h.kubectl("wait", "--namespace", "private", "--for=condition=Ready", "--timeout=4m", "pod/private")
	h.kubectl("delete", "pvc", "media")
	h.kubectl("patch", h.list("zaentrum", "")[0], "--type=merge", "-p", `{"spec":{"eventStreaming":{"mode":"external","bootstrap":"kafka:9093","certSecret":"absent-tls"}}}`)
	wait.For(h, "the quota is in force", func() error { return wait.NotEqual(h.get("quota/stalls", ".status.hard"), "") })
	var addons []string
	for _, s := range stalls {
		addons = append(addons, fmt.Sprintf("apiVersion: zaentrum.io/v1alpha1\nkind: ZaentrumAddon\nmetadata: {name: %s}\nspec: {chart: {ref: %q, version: 1.0.0}}\n",
			s.name, h.pushChart(s.name, "", s.template())))
	}
	start := time.Now()
	h.apply(strings.Join(addons, "---\n"))
	h.waitStalls()
	h.Logf("%d faults were reported after %.0f s", len(stalls), time.Since(start).Seconds())

	// The causes outlive the failed pods and the operator.
	h.kubectl("delete", "pod", "--field-selector", "status.phase=Failed")
	h.kubectl("delete", "pod", "--selector", "app.kubernetes.io/name=zae-operator")
	h.kubectl("patch", "zaddon", "job-exits", "--type=merge", "-p", `{"spec":{"suspend":true}}`)
	h.waitPhase("job-exits", "Planned")
	h.kubectl("patch", "zaddon", "job-exits", "--type=merge", "-p", `{"spec":{"suspend":false}}`)
	h.waitStalls()

	events := h.stallEvents()
	for _, s := range stalls {
		got := events[s.name]
		degraded := slices.IndexFunc(got, func(e string) bool { return strings.HasPrefix(e, "Degraded") })
		recovered := degraded >= 0 && slices.ContainsFunc(got[degraded:], func(e string) bool {
			return strings.HasPrefix(e, "Ready") || strings.HasPrefix(e, "Installing")
		})
		if recovered && !s.once {
			t.Errorf("%s left the phase Degraded although nothing was corrected: %q", s.name, got)
		}
	}
	if strings.Contains(fmt.Sprint(events)+h.get("zaddon", ".items[*].status"), stallLogLine) {
		t.Error("a container's log was copied to a status or an event")
	}
	if logs := h.kubectl("logs", "deploy/foreign-image"); !strings.Contains(logs, "exec format error") {
		t.Errorf("the log of an image for another architecture is %q", logs)
	}
}

func TestInstall_NamesPodProblems(t *testing.T) {
	h := newNamespace(t, "broken")
	h.Cleanup(func() {
		h.dumpIfFailed()
		h.kubectl("delete", "namespace", "broken", "--wait=false")
	})
	install := strings.Join(slices.Concat(h.InstallArgs(), smallInstallation), " ")
	absent := strings.Replace(install, "--push-image "+h.Registry+"/tools", "--image "+h.Image("zae:absent"), 1)
	r := h.run(1, absent+" --timeout 10m", "ImagePullBackOff: image "+h.Image("zae:absent")+" not found")
	if strings.Contains(r.Stderr, "timed out") {
		t.Errorf("waited for a missing image until the timeout: %s", r)
	}

	// A crash loop may end, so it is only reported. The problem of the rollout that it replaces must not end the wait.
	ctx, stop := context.WithCancel(h.ctx)
	defer stop()
	output := &stopOnText{text: "repeatedly: run kubectl logs --namespace broken zae-operator-", stop: stop}
	_, err := h.Zae(ctx, stack.Call{Args: strings.Fields(install + " --set operator.extraArgs={--trust-policy=/absent}"), Echo: output})
	if got := output.String(); !strings.Contains(got, "waiting for Deployment/broken/zae-operator: CrashLoopBackOff") || strings.Contains(got, "error:") {
		t.Errorf("zae install with a crashing operator: %v\n%s", err, got)
	}
}

// stopOnText collects a command's output and stops the command when it has printed a text.
type stopOnText struct {
	strings.Builder
	text string
	stop func()
}

func (w *stopOnText) Write(p []byte) (int, error) {
	w.Builder.Write(p)
	if strings.Contains(w.String(), w.text) {
		w.stop()
	}
	return len(p), nil
}
