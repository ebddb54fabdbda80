package health_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/apply/health"
)

// pod returns a pod of Deployment d's current ReplicaSet.
func pod(t *testing.T, status string) *corev1.Pod {
	t.Helper()
	return podOf(t, "ReplicaSet", "d-1", status)
}

func podOf(t *testing.T, kind, controller, status string) *corev1.Pod {
	t.Helper()
	p := &corev1.Pod{}
	if err := yaml.UnmarshalStrict([]byte(status), &p.Status); err != nil {
		t.Fatalf("%v: %s", err, status)
	}
	p.Name, p.UID = controller+"-x", "uid-of-a-pod"
	p.Labels = map[string]string{v1alpha1.LabelAddon: "example", v1alpha1.LabelComponent: "d", "app": "c4n4ry"}
	p.Annotations = map[string]string{"note": "c4n4ry"}
	yes := true
	p.OwnerReferences = []metav1.OwnerReference{
		{Kind: "Other", Name: "other"},
		{APIVersion: "x", Kind: kind, Name: controller, UID: "uid-of-" + "controller", Controller: &yes},
	}
	p.Spec.NodeName = "worker-2"
	p.Spec.Containers = []corev1.Container{{Name: "w", Image: "example/w:1", Env: []corev1.EnvVar{{Name: "KEY", Value: "c4n4ry"}}}}
	return p
}

// rolling is the status of a Deployment that is rolling out ReplicaSet d-1 and has no available pod.
const rolling = `observedGeneration: 2, replicas: 1, updatedReplicas: 1, conditions: [{type: Progressing, status: "True", reason: ReplicaSetUpdated, message: 'ReplicaSet "d-1" is progressing.'}]`

// lostConditions are those of a pod whose node has stopped responding.
const lostConditions = "{type: Ready, status: 'False'}, {type: ContainersReady, status: 'True'}"

// waitingStatus returns the status of a pod with a waiting container.
func waitingStatus(reason, message string) string {
	return fmt.Sprintf("containerStatuses: [{name: w, image: 'example/w:1', ready: false, restartCount: 0, state: {waiting: {reason: %s, message: %q}}}]", reason, message)
}

// unschedulableStatus returns the status of a pod that fits no node.
func unschedulableStatus(message string) string {
	return fmt.Sprintf("phase: Pending\nconditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: %q}]", message)
}

func TestAssess_PodProblems(t *testing.T) {
	const (
		degraded   = health.Degraded
		installing = health.Installing
		waits      = "0 of 1 pods available"
		ended      = "lastState: {terminated: {exitCode: 3, reason: Error, message: c4n4ry}}"
		never      = "lastState: {terminated: {exitCode: 128, reason: StartError, message: 'exec: \"c4n4ry\": executable file not found in $PATH'}}"
		crash      = "CrashLoopBackOff: container w exited with code 3 repeatedly: run zae addon logs example d"
		noStart    = "RunContainerError: container w cannot be started: command not found in the image"
		pull       = "ImagePullBackOff: image example/w:1 "
	)
	for name, tc := range map[string]struct {
		status string
		state  health.State
		reason string
	}{
		"image not found":              {waitingStatus("ErrImagePull", `rpc error: code = NotFound desc = failed to pull "c4n4ry": example/w:1: not found`), degraded, pull + "not found: check its name and tag"},
		"image not found, in back-off": {waitingStatus("ImagePullBackOff", `Back-off pulling image "example/w:1": ErrImagePull: manifest unknown`), degraded, pull + "not found: check its name and tag"},
		"an image that is private":     {waitingStatus("ErrImagePull", "pull access denied, repository does not exist or may require authorization"), degraded, pull + "requires a pull secret: set the platform's spec.imagePullSecrets"},
		"a registry out of reach":      {waitingStatus("ErrImagePull", "dial tcp: lookup c4n4ry: no such host"), installing, pull + "cannot be pulled: the node cannot reach the registry"},
		"a registry that limits":       {waitingStatus("ErrImagePull", "429 Too Many Requests"), installing, pull + "cannot be pulled: rate limit exceeded"},
		"an unknown certificate":       {waitingStatus("ErrImagePull", "x509: certificate signed by unknown authority"), degraded, pull + "cannot be pulled: the node does not trust the registry's certificate"},
		"another architecture":         {waitingStatus("ErrImagePull", "no match for platform in manifest: not found"), degraded, pull + "is not built for the node's architecture"},
		"an image, unknown cause":      {waitingStatus("ImagePullBackOff", "c4n4ry"), installing, pull + "cannot be pulled"},
		"an image name that matches a pattern": {
			`containerStatuses: [{name: w, image: 'example/unauthorized:1', state: {waiting: {reason: ErrImagePull, message: 'example/unauthorized:1: not found'}}}]`, degraded,
			"ImagePullBackOff: image example/unauthorized:1 not found: check its name and tag",
		},
		"invalid image name":              {waitingStatus("InvalidImageName", "c4n4ry"), degraded, "InvalidImageName: example/w:1 is not a valid image name"},
		"pull policy Never":               {waitingStatus("ErrImageNeverPull", "c4n4ry"), degraded, "ErrImageNeverPull: image example/w:1 is not on the node and imagePullPolicy is Never"},
		"an image that runs as root":      {waitingStatus("CreateContainerConfigError", `container has runAsNonRoot and image will run as root (pod: "d-1-x_ns(uid)", container: w)`), degraded, "CreateContainerConfigError: container w: the image runs as root: build it with a non-root USER, or set runAsUser"},
		"an image with a user's name":     {waitingStatus("CreateContainerConfigError", `container has runAsNonRoot and image has non-numeric user (c4n4ry), cannot verify user is non-root (pod: "x", container: w)`), degraded, "CreateContainerConfigError: container w: cannot verify that the image's user is non-root: build it with a numeric USER, or set runAsUser"},
		"a user that is root":             {waitingStatus("CreateContainerConfigError", `container's runAsUser breaks non-root policy (pod: "x", container: w)`), degraded, "CreateContainerConfigError: container w: runAsUser 0 is not allowed"},
		"a key that is missing":           {waitingStatus("CreateContainerConfigError", "couldn't find key database-url in Secret ns/example-env"), degraded, "CreateContainerConfigError: container w: Secret example-env has no key database-url"},
		"a key of a ConfigMap":            {waitingStatus("CreateContainerConfigError", "couldn't find key a.yaml in ConfigMap ns/example"), degraded, "CreateContainerConfigError: container w: ConfigMap example has no key a.yaml"},
		"a Secret that is missing":        {waitingStatus("CreateContainerConfigError", `secret "example-env" not found`), degraded, "CreateContainerConfigError: container w: Secret example-env not found"},
		"a ConfigMap that is missing":     {waitingStatus("CreateContainerConfigError", `configmap "example" not found`), degraded, "CreateContainerConfigError: container w: ConfigMap example not found"},
		"invalid names are omitted":       {waitingStatus("CreateContainerConfigError", `couldn't find key c4n4ry/+? in Secret "c4n4ry"`), installing, "CreateContainerConfigError: container w: invalid configuration: see the pod's events"},
		"a runtime that fails":            {waitingStatus("CreateContainerError", "c4n4ry"), installing, "CreateContainerError: container w cannot be started: see the pod's events"},
		"a command that is missing":       {waitingStatus("RunContainerError", `exec: "c4n4ry": executable file not found in $PATH`), degraded, noStart},
		"the same, between two starts":    {"containerStatuses: [{name: w, restartCount: 2, state: {waiting: {reason: CrashLoopBackOff}}, " + never + "}]", degraded, noStart},
		"a subPath that is missing":       {waitingStatus("RunContainerError", `error mounting "c4n4ry" to rootfs: no such file or directory`), degraded, "RunContainerError: container w cannot be started: a volume cannot be mounted"},
		"a crash loop":                    {"containerStatuses: [{name: w, restartCount: 2, state: {waiting: {reason: CrashLoopBackOff, message: c4n4ry}}, " + ended + "}]", installing, crash},
		"a crash loop, just crashed":      {"containerStatuses: [{name: w, restartCount: 4, state: {terminated: {exitCode: 3}}}]", installing, crash},
		"a crash loop, just restarted":    {"containerStatuses: [{name: w, restartCount: 2, state: {running: {}}, " + ended + "}]", installing, crash},
		"out of memory":                   {"containerStatuses: [{name: w, restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}}]", installing, "CrashLoopBackOff: container w exceeded its memory limit (OOMKilled) repeatedly: run zae addon logs example d"},
		"killed":                          {"containerStatuses: [{name: w, restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: Error}}}]", installing, "CrashLoopBackOff: container w exited with code 137 (signal 9) repeatedly: run zae addon logs example d"},
		"an init container comes first":   {"initContainerStatuses: [{name: init, restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, " + ended + "}]\ncontainerStatuses: [{name: w, state: {waiting: {reason: PodInitializing}}}]", installing, "CrashLoopBackOff: container init exited with code 3 repeatedly: run zae addon logs example d --container init"},
		"the worst container is reported": {"containerStatuses: [{name: a, restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, " + ended + "}, {name: w, image: 'example/w:1', state: {waiting: {reason: ErrImagePull}}}]", installing, pull + "cannot be pulled"},

		"no room on any node":                      {unschedulableStatus("0/3 nodes are available: 2 Insufficient memory, 3 Insufficient cpu. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod."), installing, "Unschedulable: no node is available: not enough cpu, memory"},
		"no matching node":                         {unschedulableStatus("0/3 nodes are available: 1 node(s) had untolerated taint {c4n4ry: }, 2 node(s) didn't match Pod's node affinity/selector."), installing, "Unschedulable: no node is available: no node matches its node selector or affinity; nodes have untolerated taints"},
		"a PVC that is missing":                    {unschedulableStatus(`persistentvolumeclaim "media" not found`), degraded, "Unschedulable: no node is available: PersistentVolumeClaim media not found"},
		"no node, unknown cause":                   {unschedulableStatus("c4n4ry"), installing, "Unschedulable: no node is available"},
		"a PVC that is not bound yet is transient": {unschedulableStatus("0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims."), installing, "waiting for a PersistentVolumeClaim to be bound"},
		"no volume to bind":                        {unschedulableStatus("0/1 nodes are available: 1 node(s) didn't find available persistent volumes to bind."), installing, "Unschedulable: no node is available: no PersistentVolume is available for its PVC"},
		"volume on another node":                   {unschedulableStatus("0/1 nodes are available: 1 node(s) didn't match PersistentVolume's node affinity."), installing, "Unschedulable: no node is available: no node matches its volume's node affinity or zone"},
		"kubelet pull limit":                       {waitingStatus("ErrImagePull", "pull QPS exceeded"), installing, pull + "cannot be pulled: rate limit exceeded"},
		"timeout on a signed URL":                  {waitingStatus("ErrImagePull", "Get /blob?Signature=c4n4ry: i/o timeout"), installing, pull + "cannot be pulled: the node cannot reach the registry"},
		"permanent problem wins":                   {"containerStatuses: [{name: a, state: {waiting: {reason: CreateContainerError}}}, {name: w, image: 'example/w:1', state: {waiting: {reason: ErrImagePull, message: not found}}}]", degraded, pull + "not found: check its name and tag"},
		"a gate is transient":                      {"conditions: [{type: PodScheduled, status: 'False', reason: SchedulingGated, message: c4n4ry}]", installing, waits},

		"a lost node":      {"phase: Running\nconditions: [" + lostConditions + "]", installing, "node worker-2 is not responding"},
		"a readiness gate": {"phase: Running\nconditions: [{type: Ready, status: 'False', reason: ReadinessGatesNotReady}, {type: ContainersReady, status: 'True'}]", installing, waits},

		"being created is transient":     {waitingStatus("ContainerCreating", ""), installing, waits},
		"an unknown reason is transient": {waitingStatus("SomethingNew", "c4n4ry"), installing, waits},
		"one crash is transient":         {"containerStatuses: [{name: w, restartCount: 0, state: {terminated: {exitCode: 3}}}]", installing, waits},
		"two crashes are transient":      {"containerStatuses: [{name: w, restartCount: 1, state: {waiting: {reason: CrashLoopBackOff}}, " + ended + "}]", installing, waits},
		"a crash loop of unknown kind":   {"containerStatuses: [{name: w, restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}}]", installing, waits},
		"one restart is transient":       {"containerStatuses: [{name: w, restartCount: 1, state: {running: {}}, " + ended + "}]", installing, waits},
		"not ready is transient":         {"containerStatuses: [{name: w, state: {running: {}}}]", installing, waits},
		"no status is transient":         {"{}", installing, waits},
	} {
		t.Run(name, func(t *testing.T) {
			live := applytest.Parse(t, deployment("d", "replicas: 1", rolling))
			p := pod(t, tc.status)
			p.CreationTimestamp = metav1.NewTime(now)
			for which, p := range map[string]*corev1.Pod{"as it is": p, "slim": health.SlimPod(p), "slim twice": health.SlimPod(health.SlimPod(p))} {
				h := health.Assess(live, []*corev1.Pod{p}, health.Recorded{}, now)
				if c := h.Components[0]; h.State != tc.state || h.Reason+h.Advice != "Deployment/d: "+tc.reason || c.Reason != tc.reason {
					t.Errorf("%s: %v, %s, want %v, %s", which, h.State, h.Reason, tc.state, tc.reason)
				}
				if cause := h.Components[0].Cause; strings.Contains(h.Reason+cause, "zae addon logs") || (h.Advice != "" && cause+h.Advice != tc.reason) {
					t.Errorf("%s: the advice is not separate: %+v", which, h)
				}
				if strings.Contains(fmt.Sprint(h), "c4n4ry") {
					t.Errorf("%s: leaked a raw message: %v", which, h)
				}
			}
			p.DeletionTimestamp = &metav1.Time{}
			if h := health.Assess(live, []*corev1.Pod{p}, health.Recorded{}, now); h.State != installing || h.Reason != "Deployment/d: "+waits {
				t.Errorf("being deleted: %v, %s", h.State, h.Reason)
			}
		})
	}
}

// Normal startup steps are reported only after the progress deadline.
func TestAssess_ExplainsExceededDeadline(t *testing.T) {
	past := strings.NewReplacer(`"True"`, `"False"`, "ReplicaSetUpdated", "ProgressDeadlineExceeded").Replace(rolling)
	h := health.Assess(applytest.Parse(t, deployment("d", "replicas: 1", past)), []*corev1.Pod{pod(t, "containerStatuses: [{name: w, state: {running: {}}}]")}, health.Recorded{}, now)
	if want := "Deployment/d: ProgressDeadlineExceeded: 0 of 1 pods available, container w is running but not ready"; h.Reason != want || h.State != health.Degraded {
		t.Errorf("%v, %s", h.State, h.Reason)
	}
}

func TestAssess_OnlyCurrentReplicaSet(t *testing.T) {
	broken := waitingStatus("ImagePullBackOff", "not found")
	for name, p := range map[string]*corev1.Pod{
		"an older ReplicaSet's":      podOf(t, "ReplicaSet", "d-0", broken),
		"another Deployment's":       podOf(t, "ReplicaSet", "e-1", broken),
		"a Job's":                    podOf(t, "Job", "d-1", broken),
		"a pod without a controller": {Status: pod(t, broken).Status},
	} {
		h := health.Assess(applytest.Parse(t, deployment("d", "replicas: 1", rolling)), []*corev1.Pod{p}, health.Recorded{}, now)
		if h.State != health.Installing {
			t.Errorf("%s: %v, %s", name, h.State, h.Reason)
		}
	}
	unnamed := strings.Replace(rolling, `"d-1"`, "it", 1)
	if h := health.Assess(applytest.Parse(t, deployment("d", "replicas: 1", unnamed)), []*corev1.Pod{podOf(t, "ReplicaSet", "d-0", broken)}, health.Recorded{}, now); h.State != health.Degraded {
		t.Errorf("a Deployment that does not name its ReplicaSet: %v, %s", h.State, h.Reason)
	}
	ready := "observedGeneration: 2, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1"
	if h := health.Assess(applytest.Parse(t, deployment("d", "replicas: 1", ready)), []*corev1.Pod{pod(t, broken)}, health.Recorded{}, now); h.State != health.Ready {
		t.Errorf("all available, and one pod too many: %v, %s", h.State, h.Reason)
	}
}

func TestAssess_IgnoresPodOrder(t *testing.T) {
	pods := []*corev1.Pod{
		pod(t, waitingStatus("CreateContainerConfigError", `secret "b" not found`)), pod(t, waitingStatus("CreateContainerConfigError", `secret "a" not found`)),
		pod(t, waitingStatus("ErrImagePull", "")), pod(t, "containerStatuses: [{name: w, state: {running: {}}}]"), pod(t, "{}"),
	}
	live := applytest.Parse(t, deployment("d", "replicas: 1", rolling))
	want := health.Assess(live, pods, health.Recorded{}, now)
	if want.Reason != "Deployment/d: CreateContainerConfigError: container w: Secret a not found" {
		t.Errorf("not the worst problem: %s", want.Reason)
	}
	slices.Reverse(pods)
	if d := cmp.Diff(want, health.Assess(live, pods, health.Recorded{}, now)); d != "" {
		t.Error(d)
	}
}

func TestSlimPod(t *testing.T) {
	long := strings.Repeat("x", 5000)
	p := pod(t, "podIP: 192.0.2.1\nmessage: c4n4ry\nphase: Running\nconditions: [{type: PodScheduled, status: 'True', message: c4n4ry}]\ncontainerStatuses: [{name: w, imageID: c4n4ry, containerID: c4n4ry, state: {waiting: {reason: ErrImagePull, message: "+long+"}}, lastState: {terminated: {exitCode: 1, message: c4n4ry}}}]")
	slim := health.SlimPod(p)
	text, err := yaml.Marshal(slim)
	if err != nil {
		t.Fatal(err)
	}
	if len(text) > 2500 || strings.Contains(string(text), "c4n4ry") || strings.Contains(string(text), "192.0.2.1") {
		t.Errorf("%d bytes:\n%s", len(text), text)
	}
	if slim.Name != p.Name || slim.UID != p.UID || slim.Labels[v1alpha1.LabelAddon] != "example" || len(slim.OwnerReferences) != 1 || slim.OwnerReferences[0].UID != "uid-of-controller" {
		t.Errorf("owner metadata was dropped: %+v", slim.ObjectMeta)
	}
}

// Ordinary pod lifecycle events already show in the workload's status and must not trigger a reconcile.
func TestPodChanged(t *testing.T) {
	deleted := func(p *corev1.Pod) *corev1.Pod {
		p = p.DeepCopy()
		p.DeletionTimestamp = &metav1.Time{}
		return p
	}
	creating, running, pulling := pod(t, waitingStatus("ContainerCreating", "")), pod(t, "phase: Running"), pod(t, waitingStatus("ErrImagePull", ""))
	crashed := func(restarts, state string) *corev1.Pod {
		return pod(t, "containerStatuses: [{name: w, restartCount: "+restarts+", state: "+state+", lastState: {terminated: {exitCode: 1}}}]")
	}
	const backOff = "{waiting: {reason: CrashLoopBackOff}}"
	active, succeeded, failed := podOf(t, "Job", "j", "phase: Running"), podOf(t, "Job", "j", "phase: Succeeded"), podOf(t, "Job", "j", "phase: Failed\ncontainerStatuses: [{name: w, state: {terminated: {exitCode: 3}}}]")
	for name, tc := range map[string]struct {
		before, after *corev1.Pod
		counts        bool
	}{
		"unbound PVC":                                 {nil, pod(t, unschedulableStatus("pod has unbound immediate PersistentVolumeClaims")), true},
		"a restart after a crash":                     {crashed("2", backOff), crashed("3", "{running: {}}"), false},
		"another crash":                               {crashed("3", "{running: {}}"), crashed("3", backOff), true},
		"a new pod":                                   {nil, creating, false},
		"a pod that runs":                             {creating, running, false},
		"a deleted pod":                               {running, nil, false},
		"a pod that gets stuck":                       {creating, pulling, true},
		"stuck in the same":                           {pulling, pod(t, waitingStatus("ImagePullBackOff", "")), false},
		"stuck, and then not":                         {pulling, running, true},
		"stuck, and gone":                             {pulling, nil, true},
		"new and stuck":                               {nil, pulling, true},
		"stuck, and being deleted":                    {pulling, deleted(pulling), true},
		"an old pod that is terminating":              {running, deleted(running), true},
		"an old pod that has terminated":              {deleted(running), nil, true},
		"an evicted pod":                              {running, pod(t, evictedStatus(emptyDirMessage, 1)), true},
		"a pod that loses readiness":                  {running, podAged(t, "d-1", 60, readiness("False", 1)), true},
		"a new pod of a Job":                          {nil, active, false},
		"a pod of a Job that completed":               {active, succeeded, true}, // the Job may be gone
		"a pod of a Job that failed":                  {active, failed, true},
		"a pod of a Job that is gone":                 {active, nil, true},
		"a pod of a Job that is gone, all done":       {succeeded, nil, false},
		"a pod of a Job that is terminating":          {active, deleted(active), false},
		"a pod of a Job that exits while terminating": {deleted(active), deleted(succeeded), true},
	} {
		if got := health.PodChanged(tc.before, tc.after); got != tc.counts {
			t.Errorf("%s: %t", name, got)
		}
	}
}

// The scheduler may see a pod before the PVC that was created just before it.
func TestAssess_WaitsForOwnPVC(t *testing.T) {
	t.Parallel()
	live := applytest.Parse(t, deployment("d", "replicas: 1", rolling)+"\n---\napiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: own}\n")
	for claim, want := range map[string]health.State{"own": health.Installing, "media": health.Degraded} {
		h := health.Assess(live, []*corev1.Pod{pod(t, unschedulableStatus(`persistentvolumeclaim "`+claim+`" not found`))}, health.Recorded{}, now)
		if h.State != want {
			t.Errorf("%s: %v, %s", claim, h.State, h.Reason)
		}
	}
}

func TestDiagnosePods_ExitCodeZero(t *testing.T) {
	const exited = ": [{name: w, restartCount: 4, state: {terminated: {exitCode: 0}}}]"
	for name, tc := range map[string]struct {
		pod  *corev1.Pod
		want string
	}{
		"a server":          {podOf(t, "Cluster", "c", "containerStatuses"+exited), "CrashLoopBackOff"},
		"an init container": {podOf(t, "Cluster", "c", "initContainerStatuses"+exited), ""},
		"a Job":             {podOf(t, "Job", "j", "containerStatuses"+exited), ""},
	} {
		if got := health.DiagnosePods([]corev1.Pod{*tc.pod}); got.Code != tc.want {
			t.Errorf("%s: got %+v, want the code %q", name, got, tc.want)
		}
	}
}
