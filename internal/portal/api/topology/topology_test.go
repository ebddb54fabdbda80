package topology

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/logs"
)

type podOption func(*logs.ControlledPod)

// newPod returns a ready pod of the component web.
func newPod(name string, options ...podOption) logs.ControlledPod {
	p := logs.ControlledPod{Workload: "web", Pod: &corev1.Pod{}}
	p.Name = name
	p.OwnerReferences = []metav1.OwnerReference{{Kind: "ReplicaSet", Name: "web-abc", Controller: new(true)}}
	p.Status = corev1.PodStatus{
		Phase:      corev1.PodRunning,
		Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}},
		ContainerStatuses: []corev1.ContainerStatus{
			{Name: "app", Image: "example.org/hunter2", Ready: true, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}},
		},
	}
	for _, option := range options {
		option(&p)
	}
	return p
}

func old(p *logs.ControlledPod)         { p.Old = true }
func terminating(p *logs.ControlledPod) { p.DeletionTimestamp = &metav1.Time{} }

func unready(p *logs.ControlledPod) {
	p.Status.Conditions = nil
	p.Status.ContainerStatuses[0].Ready = false
}

func waiting(reason string) podOption {
	return func(p *logs.ControlledPod) {
		unready(p)
		p.Status.Phase = corev1.PodPending
		p.Status.ContainerStatuses[0].State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason}}
	}
}

func crashing(p *logs.ControlledPod) {
	waiting("CrashLoopBackOff")(p)
	p.Status.ContainerStatuses[0].RestartCount = 2
	p.Status.ContainerStatuses[0].LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 3}
}

func failed(p *logs.ControlledPod) {
	unready(p)
	p.Status.Phase = corev1.PodFailed
	p.Status.ContainerStatuses[0].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1}}
}

func evicted(p *logs.ControlledPod) {
	failed(p)
	p.Status.Reason = "Evicted"
	p.Status.Message = `Usage of EmptyDir volume "hunter2" exceeds the limit`
}

func unschedulable(message string) podOption {
	return func(p *logs.ControlledPod) {
		condition := corev1.PodCondition{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, Message: message}
		p.Status = corev1.PodStatus{Phase: corev1.PodPending, Conditions: []corev1.PodCondition{condition}}
	}
}

func ofRun(workload, run string) podOption {
	return func(p *logs.ControlledPod) {
		p.Workload = workload
		p.OwnerReferences = []metav1.OwnerReference{{Kind: "Job", Name: run, Controller: new(true)}}
	}
}

func mounting(claim string) podOption {
	return func(p *logs.ControlledPod) {
		source := corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim}}
		p.Spec.Volumes = append(p.Spec.Volumes, corev1.Volume{VolumeSource: source})
	}
}

func summarize(topology apitype.Topology) []string {
	var lines []string
	for _, workload := range topology.Workloads {
		for _, p := range workload.Pods {
			line := fmt.Sprintf("%s/%s %s %s %s %s", workload.Kind, workload.Name, p.Name, p.Rollout, p.State, p.Cause)
			lines = append(lines, strings.Join(strings.Fields(line), " "))
		}
	}
	if topology.Changing {
		lines = append(lines, "changing")
	}
	return lines
}

func TestDescribe_ComponentPods(t *testing.T) {
	const crash = "CrashLoopBackOff: container app exited with code 3 repeatedly"
	for name, tc := range map[string]struct {
		component v1alpha1.Component
		pods      []logs.ControlledPod
		want      []string
	}{
		"healthy, after an eviction": {
			pods: []logs.ControlledPod{newPod("a"), newPod("b", evicted)},
			want: []string{"Deployment/web a Ready"},
		},
		"a rollout without pods": {
			component: v1alpha1.Component{RollingOut: true},
			want:      []string{"changing"},
		},
		"a rollout": {
			pods: []logs.ControlledPod{newPod("a", waiting("ContainerCreating")), newPod("b", unready), newPod("c", old), newPod("d", old, terminating)},
			want: []string{
				"Deployment/web a New Starting a container is being created",
				"Deployment/web b New NotReady a container is running but not ready",
				"Deployment/web c Old Ready",
				"Deployment/web d Old Terminating",
				"changing",
			},
		},
		"a crash that the status reports": {
			component: v1alpha1.Component{Reason: crash + ": run zae addon logs example web", Failing: true},
			pods:      []logs.ControlledPod{newPod("a", old), newPod("b", crashing)},
			want:      []string{"Deployment/web b New Failing " + crash, "Deployment/web a Old Ready", "changing"},
		},
		"causes whose names the status does not confirm": {
			component: v1alpha1.Component{Reason: "ImagePullBackOff: image example.org/[redacted] cannot be pulled", Failing: true},
			pods: []logs.ControlledPod{
				newPod("a", evicted), newPod("b", waiting("ErrImagePull")), newPod("c", crashing), newPod("d", waiting("CreateContainerConfigError")),
				newPod("e", unschedulable(`persistentvolumeclaim "hunter2" not found`)),
			},
			want: []string{
				"Deployment/web b Failing an image cannot be pulled",
				"Deployment/web c Failing CrashLoopBackOff: a container exited with code 3 repeatedly",
				"Deployment/web d Failing a container cannot be started",
				"Deployment/web e Failing no node is available",
				"Deployment/web a Failed the pod was evicted",
				"changing",
			},
		},
		"a PVC that the scheduler has not seen yet": {
			pods: []logs.ControlledPod{newPod("a", unschedulable(`persistentvolumeclaim "data" not found`))},
			want: []string{"Deployment/web a Starting waiting for a PersistentVolumeClaim to be bound", "changing"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			tc.component.Name = "web"
			addon := &v1alpha1.ZaentrumAddon{}
			addon.Status.Components = []v1alpha1.Component{tc.component}
			addon.Status.VolumeClaims = []string{"data"}
			if diff := cmp.Diff(tc.want, summarize(describe(addon, tc.pods, nil))); diff != "" {
				t.Errorf("pods (-want +got):\n%s", diff)
			}
		})
	}
}

func TestDescribe_JobPods(t *testing.T) {
	failedRun := &v1alpha1.JobRun{Name: "report-2", State: v1alpha1.JobFailed}
	addon := &v1alpha1.ZaentrumAddon{}
	addon.Status.Components = []v1alpha1.Component{{Name: "web"}}
	addon.Status.Jobs = []v1alpha1.JobRun{
		{Name: "seed", State: v1alpha1.JobComplete},
		{Name: "web", State: v1alpha1.JobFailed, Reason: "BackoffLimitExceeded: container app exited with code 1"},
	}
	addon.Status.Schedules = []v1alpha1.ScheduledJob{
		{Name: "never"},
		{Name: "report", LastRun: &v1alpha1.JobRun{Name: "report-3", State: v1alpha1.JobRunning}, FailedRun: failedRun},
	}
	pods := []logs.ControlledPod{
		newPod("retried", ofRun("seed", "seed"), failed),
		newPod("same-name", ofRun("web", "web"), failed),
		newPod("third", ofRun("report", "report-3"), unready),
		newPod("second", ofRun("report", "report-2"), failed),
		newPod("first", ofRun("report", "report-1"), failed),
	}
	want := []string{
		"Job/web same-name Failed container app exited with code 1",
		"Job/report third Running",
		"Job/report second Failed a container exited with code 1",
	}
	if diff := cmp.Diff(want, summarize(describe(addon, pods, nil))); diff != "" {
		t.Errorf("pods (-want +got):\n%s", diff)
	}
}

func TestDescribe_LimitKeepsFailingPod(t *testing.T) {
	addon := &v1alpha1.ZaentrumAddon{}
	addon.Status.Components = []v1alpha1.Component{{Name: "web"}}
	var pods []logs.ControlledPod
	for i := range maxPods + 2 {
		pods = append(pods, newPod(fmt.Sprint(i)))
	}
	got := describe(addon, append(pods, newPod("oldest", crashing)), nil).Workloads[0]
	if len(got.Pods) != maxPods || got.PodsOmitted != 3 || got.Pods[0].Name != "oldest" || got.Pods[0].Restarts != 2 {
		t.Errorf("got %+v, want the crashing pod first, and 3 omitted", got)
	}
}

func TestDescribe_Volumes(t *testing.T) {
	addon := &v1alpha1.ZaentrumAddon{}
	addon.Status.LastAppliedChart = &v1alpha1.AppliedChart{}
	addon.Status.VolumeClaims = []string{"data", "idle", "new"}
	addon.Status.KeptVolumeClaims = []string{"earlier"}
	addon.Status.PendingPrune = []v1alpha1.ObjectRef{{Kind: "PersistentVolumeClaim", Name: "dropped"}, {Kind: "ConfigMap", Name: "settings"}}
	pods := []logs.ControlledPod{
		newPod("a", mounting("data")),
		newPod("b", mounting("data"), mounting("new"), mounting("redacted"), waiting("ContainerCreating")),
		newPod("c", mounting("idle"), evicted),
	}
	want := []apitype.TopologyVolume{
		{Name: "data", State: apitype.VolumeInUse, UsedBy: []string{"web"}},
		{Name: "dropped", State: apitype.VolumeKept},
		{Name: "earlier", State: apitype.VolumeKept},
		{Name: "idle", State: apitype.VolumeUnused},
		{Name: "new", State: apitype.VolumeWaiting, UsedBy: []string{"web"}},
	}
	if diff := cmp.Diff(want, describe(addon, pods, nil).Volumes); diff != "" {
		t.Errorf("volumes (-want +got):\n%s", diff)
	}

	addon.Annotations = map[string]string{v1alpha1.AnnotationKeepData: "false"}
	got := describe(addon, nil, fault.New(fault.Unavailable, "forbidden")).Volumes
	if got[0].State != apitype.VolumeDeployed || got[1].State != apitype.VolumePendingDeletion {
		t.Errorf("without pods and with keep-data false, the volumes are %+v", got)
	}
}
