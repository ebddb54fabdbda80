package engine

import (
	"context"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine/variables"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// A policy controller admits a new pod a moment after it starts. A Deployment's container is restarted in the same pod,
// but each attempt of a Job is a new pod. A Job therefore gets an init container that waits until it is admitted.
//
// The container is added after both digests are computed, and an existing Job keeps what it has, so it is never a change.

const (
	serviceWaitLimit = "30s"
	// primaryWaitLimit is short, because the application may not be ready until the Job has run.
	primaryWaitLimit = "5s"
)

// NetworkWait describes what a new Job waits for.
type NetworkWait struct {
	// Image is zae's own. Without it, no Job waits.
	Image string
	// Services are the addresses of the bound datastores in the namespace.
	Services []string
	// SkippedRuns are the runs that an earlier plan listed in SkippedWaits.
	SkippedRuns []string
}

// SkippedWait is a run of a Job in which the container cannot run.
type SkippedWait struct {
	Job manifest.ID
	Run string
	// Cause is empty for one of NetworkWait.SkippedRuns.
	Cause string
}

// dryRun sets p.Changeset. If the cluster rejects a new run of a Job with the container, it tries again without it.
func (e *Engine) dryRun(ctx context.Context, r Request, owner apply.Owner, p *Previewed, anyAge bool) (err error) {
	waits := e.chooseWaits(r, owner, p)
	p.addScheduleWaits(waits, r.NetworkWait)
	desired := withNewSchedulesSuspended(p.Desired, p.Observed.Owned)
	p.Changeset, err = e.Cluster.DryRun(ctx, owner, withWaits(desired, waits), p.Observed, anyAge)
	if err != nil {
		return err
	}

	retry := false
	for _, refusal := range p.Changeset.Refused {
		job, _ := p.Desired.Find(refusal.ID)
		live, exists := p.Observed.Owned.Find(refusal.ID)
		isSameRun := exists && object.IsJob(job) && runOf(live) == runOf(job) // removing the container would rerun it
		if waits[refusal.ID] == nil || isSameRun {
			continue
		}
		delete(waits, refusal.ID)
		p.skipWait(job, "rejected by the cluster")
		retry = true
	}
	if retry {
		p.Changeset, err = e.Cluster.DryRun(ctx, owner, withWaits(desired, waits), p.Observed, anyAge)
		if err != nil {
			return err
		}
	}
	omitScheduleFields(p.Changeset)
	p.Changeset.Changes = variables.OmitAnnotations(p.Changeset.Changes)
	return nil
}

// chooseWaits returns the container of each Job that has or gets one. Omitting it from a live Job replaces that Job.
func (e *Engine) chooseWaits(r Request, owner apply.Owner, p *Previewed) map[manifest.ID]map[string]any {
	targets := p.waitTargets(r.NetworkWait)
	waits := map[manifest.ID]map[string]any{}
	for _, job := range p.Desired {
		if !object.IsJob(job) || usesWaitName(job) {
			continue
		}

		live, exists := p.Observed.Owned.Find(job.ID())
		kept := object.NetworkWait(live.Tree)
		var failure string
		if kept != nil && runOf(live) == runOf(job) {
			failure = health.WaitFailure(live, e.Cluster.Pods(owner), e.now())
		}

		switch {
		case failure != "":
			p.skipWait(job, failure)
		case kept != nil:
			waits[job.ID()] = runtime.DeepCopyJSON(kept)
		case slices.Contains(r.NetworkWait.SkippedRuns, runOf(job)):
			p.skipWait(job, "")
		case !exists && len(targets) > 0:
			waits[job.ID()] = waitContainer(r.NetworkWait.Image, targets, job)
		}
	}
	return waits
}

func (p *Previewed) skipWait(job manifest.Object, cause string) {
	p.SkippedWaits = append(p.SkippedWaits, SkippedWait{Job: job.ID(), Run: runOf(job), Cause: cause})
}

func (p *Previewed) waitTargets(wait NetworkWait) (targets []any) {
	if wait.Image == "" {
		return nil
	}
	for _, address := range wait.Services {
		targets = append(targets, serviceWaitLimit+"="+address)
	}
	if p.Route != nil && p.Route.Isolated() {
		targets = append(targets, primaryWaitLimit+"="+p.primary()+":80")
	}
	return targets
}

// runOf returns the run ID of a Job, or that of a CronJob's template.
func runOf(job manifest.Object) string {
	if job.IsCronJob() {
		return values.At[string](job.Tree, "spec", "jobTemplate", "metadata", "annotations", v1alpha1.AnnotationRun)
	}
	return values.At[string](job.Tree, "metadata", "annotations", v1alpha1.AnnotationRun)
}

// usesWaitName reports whether the chart has a container of that name.
func usesWaitName(job manifest.Object) bool {
	all := slices.Concat(object.JobContainers(job.Tree, "initContainers"), object.JobContainers(job.Tree, "containers"))
	return slices.ContainsFunc(all, func(c map[string]any) bool { return c["name"] == object.WaitContainer })
}

// withWaits returns the objects with each container as its Job's first.
func withWaits(desired manifest.Set, waits map[manifest.ID]map[string]any) manifest.Set {
	out := slices.Clone(desired)
	for i, o := range out {
		wait := waits[o.ID()]
		if wait == nil {
			continue
		}
		out[i] = o.Clone()
		spec := object.Child(out[i].AsJob().Tree, "spec", "template", "spec")
		others, _ := spec["initContainers"].([]any)
		spec["initContainers"] = append([]any{wait}, others...)
	}
	return out
}

// waitContainer inherits the pod's user and pull Secrets. zae's own pull Secret would also serve the chart's images.
func waitContainer(image string, targets []any, job manifest.Object) map[string]any {
	return map[string]any{
		"name":      object.WaitContainer,
		"image":     image,
		"args":      append([]any{object.WaitCommand}, targets...),
		"resources": waitResources(job),
		"securityContext": map[string]any{
			"allowPrivilegeEscalation": false,
			"readOnlyRootFilesystem":   true,
			"capabilities":             map[string]any{"drop": []any{"ALL"}},
		},
		// With its defaults, the container is the same when it is read back.
		"imagePullPolicy":          string(corev1.PullIfNotPresent),
		"terminationMessagePath":   corev1.TerminationMessagePathDefault,
		"terminationMessagePolicy": string(corev1.TerminationMessageReadFile),
	}
}

// waitResources returns those of the Job's first container. A pod is charged for the larger of the two, so it needs no more
// quota, and a LimitRange accepts it.
func waitResources(job manifest.Object) map[string]any {
	out := map[string]any{}
	containers := object.JobContainers(job.Tree, "containers")
	if len(containers) == 0 {
		return out
	}
	isDevice := func(name string, _ any) bool {
		return !slices.Contains([]string{"cpu", "memory", "ephemeral-storage"}, name)
	}
	for _, kind := range []string{"requests", "limits"} {
		amounts := maps.Clone(values.At[map[string]any](containers[0], "resources", kind))
		maps.DeleteFunc(amounts, isDevice)
		if len(amounts) > 0 {
			out[kind] = amounts
		}
	}
	return out
}
