package logs

import (
	"cmp"
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/portal/httpx"
)

// pod is a pod that an addon controls through a Deployment, a Job or a CronJob.
type pod struct {
	*corev1.Pod
	workload string
}

// finder finds an addon's pods. Any pod can carry the addon's label, so the label only narrows the search: a pod counts
// if its controller references lead to the addon's UID.
type finder struct {
	service *Service
	name    string
	uid     types.UID
	// workloads maps the controllers of the pods seen last to their workload, or to "" if they are not the addon's.
	workloads map[types.UID]string
	// replicaSets are those that were listed together with workloads.
	replicaSets []metav1.PartialObjectMetadata
}

func (s *Service) newFinder(addon string) *finder { return &finder{service: s, name: addon} }

// find returns the addon and its pods, newest first. It fails with fault.NotFound if the addon was replaced since the
// previous call.
func (f *finder) find(ctx context.Context) (*v1alpha1.ZaentrumAddon, []pod, error) {
	r, err := f.service.Cluster.Get(ctx, f.name)
	if err != nil {
		return nil, nil, err
	}

	addon := &r.Addon
	if f.uid = cmp.Or(f.uid, addon.UID); f.uid != addon.UID {
		return nil, nil, httpx.AddonNotFound(f.name)
	}

	pods, err := f.podsOf(ctx, addon)
	if err != nil {
		return nil, nil, err
	}
	return addon, pods, nil
}

// podsOf returns the addon's pods, newest first.
func (f *finder) podsOf(ctx context.Context, addon *v1alpha1.ZaentrumAddon) ([]pod, error) {
	var list corev1.PodList
	if err := f.list(ctx, &list); err != nil {
		return nil, err
	}
	if err := f.resolveControllers(ctx, addon, list.Items); err != nil {
		return nil, err
	}

	// Workloads whose names derive from a secret are redacted in the status, and their pods' names would reveal them.
	names := workloadNames(addon)
	var pods []pod
	for i := range list.Items {
		p := &list.Items[i]
		if workload := f.workloads[controllerUID(p)]; workload != "" && slices.Contains(names, workload) {
			pods = append(pods, pod{p, workload})
		}
	}

	slices.SortFunc(pods, func(a, b pod) int {
		return cmp.Or(b.CreationTimestamp.Compare(a.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	return pods, nil
}

// resolveControllers updates f.workloads if a pod has an unknown controller.
func (f *finder) resolveControllers(ctx context.Context, addon *v1alpha1.ZaentrumAddon, pods []corev1.Pod) error {
	unknown := slices.ContainsFunc(pods, func(p corev1.Pod) bool {
		_, known := f.workloads[controllerUID(&p)]
		return !known
	})
	if !unknown {
		return nil
	}

	var deployments, replicaSets, jobs metav1.PartialObjectMetadataList
	deployments.SetGroupVersionKind(schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "DeploymentList"})
	replicaSets.SetGroupVersionKind(schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "ReplicaSetList"})
	jobs.SetGroupVersionKind(schema.GroupVersionKind{Group: "batch", Version: "v1", Kind: "JobList"})

	for _, list := range []client.ObjectList{&deployments, &replicaSets, &jobs} {
		if err := f.list(ctx, list); err != nil {
			return err
		}
	}

	controlled := map[types.UID]string{}
	for _, o := range slices.Concat(deployments.Items, jobs.Items) {
		if controllerUID(&o) == f.uid {
			controlled[o.UID] = o.Name
		}
	}

	for _, s := range addon.Status.Schedules { // the API server needs no permission for CronJobs
		if s.CronJobUID != "" {
			controlled[s.CronJobUID] = s.Name
		}
	}

	for _, o := range slices.Concat(replicaSets.Items, jobs.Items) {
		if workload := controlled[controllerUID(&o)]; workload != "" {
			controlled[o.UID] = workload
		}
	}

	f.replicaSets = replicaSets.Items
	f.workloads = map[types.UID]string{}
	for i := range pods {
		uid := controllerUID(&pods[i])
		f.workloads[uid] = controlled[uid]
	}
	return nil
}

func (f *finder) list(ctx context.Context, into client.ObjectList) error {
	c := f.service.Cluster
	if err := c.API.List(ctx, into, client.InNamespace(c.Namespace), client.MatchingLabels{v1alpha1.LabelAddon: f.name}); err != nil {
		return f.service.explain(ctx, f.name, err)
	}
	return nil
}

func controllerUID(o metav1.Object) types.UID {
	return ptr.Deref(metav1.GetControllerOfNoCopy(o), metav1.OwnerReference{}).UID
}

// workloadNames returns the names of the addon's components and Jobs.
func workloadNames(a *v1alpha1.ZaentrumAddon) []string {
	var names []string
	for _, c := range a.Status.Components {
		names = append(names, c.Name)
	}
	for _, j := range a.Status.Jobs {
		names = append(names, j.Name)
	}
	for _, s := range a.Status.Schedules {
		names = append(names, s.Name)
	}
	return names
}

// container is a container of a pod. Its status has only a name until the kubelet reports one.
type container struct {
	corev1.ContainerStatus
	pod pod
}

// containers returns the pod's containers, init containers first.
func (p pod) containers() []container {
	statuses := slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses)
	var out []container
	for _, spec := range slices.Concat(p.Spec.InitContainers, p.Spec.Containers) {
		c := container{corev1.ContainerStatus{Name: spec.Name}, p}
		if i := slices.IndexFunc(statuses, func(s corev1.ContainerStatus) bool { return s.Name == spec.Name }); i >= 0 {
			c.ContainerStatus = statuses[i]
		}
		out = append(out, c)
	}
	return out
}

func (c container) String() string { return c.pod.Name + "/" + c.Name }

// hasRun reports whether the container has logs. While it waits to be restarted, they are those of its last run.
func (c container) hasRun() bool {
	return c.State.Running != nil || c.State.Terminated != nil || c.hasPrevious()
}

func (c container) hasPrevious() bool { return c.LastTerminationState.Terminated != nil }

// crashed reports whether the container is unready and its last run failed.
func (c container) crashed() bool {
	last := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)
	return !c.Ready && last != nil && last.ExitCode != 0
}

// failingContainer returns the container whose logs most likely explain why the addon is not ready: the first one that
// crashed or, failing that, runs without being ready. A scheduled Job counts only if it is the selected workload.
func failingContainer(a *v1alpha1.ZaentrumAddon, selected string, all []container) []container {
	all = slices.DeleteFunc(slices.Clone(all), func(c container) bool {
		suspect := unhealthy(a, c.pod.workload) || inIncompleteRun(a, selected, c.pod)
		return c.pod.DeletionTimestamp != nil || !suspect
	})
	for _, failing := range []func(container) bool{
		container.crashed,
		func(c container) bool { return c.State.Running != nil && !c.Ready },
		func(c container) bool {
			return c.State.Running != nil && c.pod.Spec.RestartPolicy != corev1.RestartPolicyAlways
		}, // an unfinished Job
	} {
		if i := slices.IndexFunc(all, failing); i >= 0 {
			return all[i : i+1]
		}
	}
	return nil
}

// inIncompleteRun reports whether a pod belongs to the last or the failed run of a scheduled Job, unless that is complete.
func inIncompleteRun(a *v1alpha1.ZaentrumAddon, job string, p pod) bool {
	owns := func(run *v1alpha1.JobRun) bool {
		return run != nil && run.State != v1alpha1.JobComplete && run.Name == metav1.GetControllerOfNoCopy(p.Pod).Name
	}
	return slices.ContainsFunc(a.Status.Schedules, func(s v1alpha1.ScheduledJob) bool {
		return s.Name == job && (owns(s.LastRun) || owns(s.FailedRun))
	})
}

// unhealthy reports whether a component is not ready or a Job is not complete.
func unhealthy(a *v1alpha1.ZaentrumAddon, workload string) bool {
	return slices.ContainsFunc(a.Status.Components, func(c v1alpha1.Component) bool { return c.Name == workload && c.Reason != "" }) ||
		slices.ContainsFunc(a.Status.Jobs, func(j v1alpha1.JobRun) bool { return j.Name == workload && j.State != v1alpha1.JobComplete })
}
