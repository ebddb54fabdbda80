package addonbackup

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/operator"
)

// job is a Job that a phase needs.
type job struct {
	step     string
	activity string // such as "copying pvc/files"
	pod      func(context.Context) (*corev1.PodSpec, error)
}

const (
	// startTimeout limits how long a Job's pod may take to start.
	startTimeout = 5 * time.Minute
	// progressAfter is when a running Job's progress becomes worth a request.
	progressAfter = 4 * time.Second
)

// runJobs runs Jobs side by side, and returns their pods once all have succeeded. No Job is retried: a part must have only
// one snapshot, and a volume only one writer.
func (r *run) runJobs(ctx context.Context, jobs ...job) ([]corev1.Pod, error) {
	var existing batchv1.JobList
	var pods corev1.PodList
	if err := cmp.Or(r.list(ctx, &existing, r.labels()), r.list(ctx, &pods, r.labels())); err != nil {
		return nil, err
	}
	var activities []string
	for i, j := range jobs {
		meta := r.objectMeta(fmt.Sprintf("%s-%d-%d", j.step, i, r.task.Status.Attempt))
		n := slices.IndexFunc(existing.Items, func(e batchv1.Job) bool { return e.Name == meta.Name })
		own := slices.DeleteFunc(slices.Clone(pods.Items), func(p corev1.Pod) bool { return p.Labels[batchv1.JobNameLabel] != meta.Name })
		switch {
		case n < 0 && len(own) > 0, n >= 0 && existing.Items[n].DeletionTimestamp != nil:
			return nil, failf(v1alpha1.BackupJobFailed, "%s: Job %s was deleted", j.activity, meta.Name)
		case n < 0:
			if err := r.createJob(ctx, meta, j); err != nil {
				return nil, err
			}
			activities = append(activities, j.activity)
		case slices.ContainsFunc(own, func(p corev1.Pod) bool { return p.Status.Phase == corev1.PodSucceeded }):
		case slices.ContainsFunc(own, operator.HasExited), existing.Items[n].Status.Failed+existing.Items[n].Status.Succeeded > 0:
			return nil, j.explain(own)
		default:
			progress, err := r.progress(ctx, &existing.Items[n], own)
			if err != nil {
				return nil, failf(v1alpha1.BackupTimedOut, "%s: %v", j.activity, err)
			}
			activities = append(activities, j.activity+progress)
		}
	}
	if len(activities) > 0 {
		return nil, waiting(strings.Join(activities, "; "))
	}
	return pods.Items, nil
}

func (r *run) createJob(ctx context.Context, meta metav1.ObjectMeta, j job) error {
	pod, err := j.pod(ctx)
	if err != nil {
		return err
	}
	// restic's locks name the host, which thus identifies this namespace of this cluster.
	secret := &corev1.Secret{}
	if found, err := r.get(ctx, r.options.Secret, secret); !found {
		return cmp.Or[error](err, failf(v1alpha1.BackupNotConfigured, "Secret %s was deleted", r.options.Secret))
	}
	pod.Hostname = "zae-" + string(secret.UID)
	err = r.live.Create(ctx, &batchv1.Job{ObjectMeta: meta, Spec: batchv1.JobSpec{
		BackoffLimit: new(int32(0)), Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: r.labels()}, Spec: *pod},
	}})
	if apierrors.IsForbidden(err) || apierrors.IsInvalid(err) { // for example by a quota or an admission policy
		return failf(v1alpha1.BackupJobFailed, "cannot create Job %s: %v", meta.Name, err)
	}
	return err
}

// progress describes a Job that has not finished, and fails if it is taking too long to start.
func (r *run) progress(ctx context.Context, j *batchv1.Job, pods []corev1.Pod) (string, error) {
	age := r.now().Sub(j.CreationTimestamp.Time)
	started := len(pods) > 0 && (pods[0].Status.Phase != corev1.PodPending ||
		slices.ContainsFunc(pods[0].Status.InitContainerStatuses, func(c corev1.ContainerStatus) bool { return c.State.Running != nil }))
	switch problem := health.PodProblem(pods); {
	case !started && age > startTimeout:
		return "", fmt.Errorf("the Job %s did not start within %s: %s", j.Name, startTimeout, cmp.Or(problem, "see the namespace's events"))
	case !started && problem != "":
		return ": " + problem, nil
	case !started, age < progressAfter:
		return "", nil
	}
	// Only numbers are taken from the log. A dump has no total.
	var status struct {
		Percent float64 `json:"percent_done"`
		Bytes   int64   `json:"bytes_done"`
	}
	line, _ := r.readLog(ctx, &pods[0], containerRestic) // progress is optional
	_ = json.Unmarshal(line, &status)
	switch {
	case status.Percent > 0:
		return fmt.Sprintf(": %.0f%%", 100*min(status.Percent, 1)), nil
	case status.Bytes > 0:
		return fmt.Sprintf(": %d MiB", status.Bytes>>20), nil
	}
	return "", nil
}

func (r *run) readLog(ctx context.Context, pod *corev1.Pod, container string) ([]byte, error) {
	options := &corev1.PodLogOptions{Container: container, LimitBytes: new(int64(maxSealed + 1))}
	if container == containerRestic { // the sealed line is the whole log, and a tail would count its fragments as lines
		options.TailLines = new(int64(1))
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	return r.pods.Pods(pod.Namespace).GetLogs(pod.Name, options).DoRaw(ctx)
}

// runForResult runs a Job whose pod was passed through withResult.
func (r *run) runForResult(ctx context.Context, j job) (result, error) {
	pods, err := r.runJobs(ctx, j)
	if err != nil {
		return result{}, err
	}
	pod := &pods[slices.IndexFunc(pods, func(p corev1.Pod) bool {
		return p.Status.Phase == corev1.PodSucceeded && strings.HasPrefix(p.Name, r.objectMeta(j.step+"-").Name)
	})]
	line, err := r.readLog(ctx, pod, containerResult)
	if err != nil {
		return result{}, fmt.Errorf("cannot read the log of pod %s: %w", pod.Name, err)
	}
	key, err := r.getBlob(ctx, blobKey)
	if err != nil {
		return result{}, err
	}
	out, err := unseal(line, string(key))
	if err != nil {
		return out, failf(v1alpha1.BackupJobFailed, "%s: the log of pod %s does not hold a valid result", j.activity, pod.Name)
	}
	return out, nil
}

// deleteJobs deletes the task's Jobs, except that failed ones stay for their logs unless they keep accumulating.
func (r *run) deleteJobs(ctx context.Context) error {
	var pods corev1.PodList
	if err := r.list(ctx, &pods, r.labels()); err != nil {
		return err
	}
	return r.deleteJobsIf(ctx, func(j *batchv1.Job) bool {
		failed := slices.ContainsFunc(pods.Items, func(p corev1.Pod) bool {
			return p.Labels[batchv1.JobNameLabel] == j.Name && p.Status.Phase == corev1.PodFailed
		})
		return !failed || r.task.Status.Attempt > 2*maxAttempts
	})
}

func (r *run) deleteJobsIf(ctx context.Context, matches func(*batchv1.Job) bool) error {
	var jobs batchv1.JobList
	if err := r.list(ctx, &jobs, r.labels()); err != nil {
		return err
	}
	for i := range jobs.Items {
		j := &jobs.Items[i]
		if !matches(j) {
			continue
		}
		if err := r.live.Delete(ctx, j, client.PropagationPolicy(metav1.DeletePropagationBackground)); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return nil
}
