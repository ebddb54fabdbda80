package backup

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/operator"
)

// The Jobs pass the restricted Pod Security level and have no service account token. They run no code of the addon, and
// PostgreSQL's tools run in a container without the repository's credentials.

// job is a Job that a phase needs.
type job struct {
	step     string
	part     string // the PVC or the database that it works on, if any
	activity string // such as "copying pvc/files"
	pod      func(context.Context) (*corev1.PodSpec, error)
}

const (
	// startTimeout limits how long a Job's pod may take to start.
	startTimeout = 5 * time.Minute
	// progressAfter is when a running Job's progress becomes worth a request.
	progressAfter = 4 * time.Second
)

// with returns the Job with a further variable in its containers.
func (j job) with(name, value string) job {
	build := j.pod
	j.pod = func(ctx context.Context) (*corev1.PodSpec, error) {
		pod, err := build(ctx)
		if err != nil {
			return nil, err
		}
		for i := range pod.Containers {
			setEnv(&pod.Containers[i], name, value)
		}
		return pod, nil
	}
	return j
}

func (j job) withIf(condition bool, name, value string) job {
	if condition {
		return j.with(name, value)
	}
	return j
}

// as returns the Job under another name, for a task that runs its step more than once.
func (j job) as(step string) job {
	j.step = step
	return j
}

// jobOutcome is the state of a Job. err is like the result of a step.
type jobOutcome struct {
	part string // that of the job
	pods []corev1.Pod
	err  error
}

func (o jobOutcome) succeeded() bool { return o.err == nil }

// rolledBack reports whether a dump is known not to have been committed.
func (o jobOutcome) rolledBack() bool {
	return isFailure(o.err) && len(o.pods) == 1 && slices.ContainsFunc(o.pods[0].Status.ContainerStatuses, func(c corev1.ContainerStatus) bool {
		exit := c.State.Terminated
		return exit != nil && (exit.ExitCode == exitNoConnection || exit.ExitCode == exitRejected)
	})
}

// jobRunner creates, observes and deletes a task's Jobs.
type jobRunner struct {
	*taskState
	live    client.Client
	logs    func(context.Context, *corev1.Pod, *corev1.PodLogOptions) ([]byte, error)
	options *Options
	owner   taskOwner
	objects objectReader
	blobs   blobStore
}

// run runs Jobs side by side until all have succeeded, or one has failed.
func (r jobRunner) run(ctx context.Context, jobs ...job) error {
	outcomes, err := r.observe(ctx, jobs...)
	if err != nil {
		return err
	}
	return combine(outcomes)
}

func combine(outcomes []jobOutcome) error {
	var activities []string
	for _, o := range outcomes {
		if isFailure(o.err) {
			return o.err
		}
		if o.err != nil {
			activities = append(activities, o.err.Error())
		}
	}
	if len(activities) > 0 {
		return waiting(strings.Join(activities, "; "))
	}
	return nil
}

// observe creates the Jobs that do not exist, once those of earlier attempts have exited. Kubernetes retries none: a
// volume must have only one writer.
func (r jobRunner) observe(ctx context.Context, jobs ...job) (outcomes []jobOutcome, _ error) {
	var existing batchv1.JobList
	if err := r.objects.list(ctx, &existing, r.owner.labels()); err != nil {
		return nil, err
	}

	var pods corev1.PodList
	if err := r.objects.list(ctx, &pods, r.owner.labels()); err != nil {
		return nil, err
	}

	earlier := func(name string) bool { return attemptOf(name) < r.task.Status.Attempt }
	for i := range existing.Items {
		if j := &existing.Items[i]; earlier(j.Name) && !r.keepsLog(j, pods.Items) {
			if err := r.delete(ctx, j); err != nil {
				return nil, err
			}
		}
	}

	if slices.ContainsFunc(pods.Items, func(p corev1.Pod) bool { return earlier(p.Labels[batchv1.JobNameLabel]) && !operator.HasExited(p) }) {
		return nil, r.failAfter(shortTimeout, "waiting for the pods of the previous attempt to terminate")
	}

	for i, j := range jobs {
		meta := r.owner.objectMeta(fmt.Sprintf("%s-%d-%d", j.step, i, r.task.Status.Attempt))
		outcome := jobOutcome{part: j.part, pods: podsOf(meta.Name, pods.Items)}
		if n := slices.IndexFunc(existing.Items, func(e batchv1.Job) bool { return e.Name == meta.Name }); n >= 0 {
			outcome.err = r.assess(ctx, j, &existing.Items[n], outcome.pods)
		} else {
			outcome.err = r.start(ctx, j, meta, outcome.pods)
		}
		outcomes = append(outcomes, outcome)
	}

	return outcomes, nil
}

// start creates a Job that does not exist, unless its pods show that it did.
func (r jobRunner) start(ctx context.Context, j job, meta metav1.ObjectMeta, pods []corev1.Pod) error {
	if len(pods) > 0 {
		return j.deleted(meta.Name)
	}
	if err := r.create(ctx, meta, j); err != nil {
		return err
	}
	return waiting(j.activity)
}

func (j job) deleted(name string) *failure {
	return failf(v1alpha1.BackupJobFailed, "%s: Job %s was deleted", j.activity, name)
}

// assess returns the state of an existing Job, as the result of a step.
func (r jobRunner) assess(ctx context.Context, j job, live *batchv1.Job, pods []corev1.Pod) error {
	if live.DeletionTimestamp != nil {
		return j.deleted(live.Name)
	}
	if slices.ContainsFunc(pods, succeeded) {
		r.warnOfSkipped(j, pods)
		return nil
	}
	if slices.ContainsFunc(pods, operator.HasExited) || live.Status.Failed+live.Status.Succeeded > 0 {
		return j.explain(pods, r.options.Secret)
	}
	progress, failed := r.progress(ctx, live, pods)
	if failed != nil {
		return failf(failed.reason, "%s: %s", j.activity, failed.message)
	}
	return waiting(j.activity + progress)
}

// warnOfSkipped names the statements that a load has left out. A trial's server lacks the roles anyway.
func (r jobRunner) warnOfSkipped(j job, pods []corev1.Pod) {
	restoresDump := j.step == stepStageDump || j.step == stepOverwriteDump
	if skipped := reported(pods, "skipped"); restoresDump && len(skipped) > 0 {
		r.warn("%s differs from the backup, because a role is missing or its user lacks a privilege; not applied: %s", j.part, display.JoinFirst(skipped, 10))
	}
}

func attemptOf(jobName string) int32 {
	n, _ := strconv.ParseInt(jobName[strings.LastIndex(jobName, "-")+1:], 10, 32) // observe has named the Job
	return int32(n)
}

func podsOf(jobName string, pods []corev1.Pod) []corev1.Pod {
	return slices.DeleteFunc(slices.Clone(pods), func(p corev1.Pod) bool { return p.Labels[batchv1.JobNameLabel] != jobName })
}

// succeeded does not wait for the pod's phase, which the kubelet reports only after it has removed the sandbox.
func succeeded(pod corev1.Pod) bool {
	statuses := pod.Status.ContainerStatuses
	incomplete := func(c corev1.ContainerStatus) bool {
		return c.State.Terminated == nil || c.State.Terminated.ExitCode != 0
	}
	return pod.Status.Phase == corev1.PodSucceeded || (len(statuses) > 0 && !slices.ContainsFunc(statuses, incomplete))
}

// refusal returns why the cluster has refused a Job's pod, which only an event records, and whether waiting cannot help.
func (r jobRunner) refusal(ctx context.Context, j *batchv1.Job) (cause string, final bool) {
	var events corev1.EventList
	_ = r.live.List(ctx, &events, client.InNamespace(j.Namespace), client.MatchingFields{"involvedObject.name": j.Name}) // optional
	for _, event := range events.Items {
		if event.Reason == "FailedCreate" {
			_, cause, final = strings.Cut(event.Message, "is forbidden: ")
			// Other pods may free their share of a quota.
			return cmp.Or(cause, event.Message), final && !strings.HasPrefix(cause, "exceeded quota")
		}
	}
	return "", false
}

func (r jobRunner) create(ctx context.Context, meta metav1.ObjectMeta, j job) error {
	pod, err := j.pod(ctx)
	if err != nil {
		return err
	}
	// restic's locks name the host, which thus identifies this namespace of this cluster.
	secret := &corev1.Secret{}
	switch found, err := r.objects.get(ctx, r.options.Secret, secret); {
	case err != nil:
		return err
	case found:
		pod.Hostname = "zae-" + string(secret.UID)
	case slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == containerRestic }):
		return failf(v1alpha1.BackupNotConfigured, "Secret %s was deleted", r.options.Secret)
	}
	err = r.live.Create(ctx, &batchv1.Job{
		ObjectMeta: meta,
		Spec: batchv1.JobSpec{
			BackoffLimit: new(int32(0)),
			Template:     corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: r.owner.labels()}, Spec: *pod},
		},
	})
	if apierrors.IsForbidden(err) || apierrors.IsInvalid(err) { // for example by a quota or an admission policy
		return failf(v1alpha1.BackupJobFailed, "cannot create Job %s: %v", meta.Name, err)
	}
	return err
}

// progress describes a Job that has not finished, and fails if it is taking too long to start.
func (r jobRunner) progress(ctx context.Context, j *batchv1.Job, pods []corev1.Pod) (string, *failure) {
	age := r.now().Sub(j.CreationTimestamp.Time)
	// A pod whose init container has failed stays Pending for a moment. Once it has exited, explain names the cause.
	if decisiveExit(pods) != nil && age <= startTimeout {
		return "", nil
	}

	started := len(pods) > 0 && (pods[0].Status.Phase != corev1.PodPending ||
		slices.ContainsFunc(pods[0].Status.InitContainerStatuses, func(c corev1.ContainerStatus) bool { return c.State.Running != nil }))
	problem := health.PodProblem(pods)
	final := false
	if len(pods) == 0 {
		problem, final = r.refusal(ctx, j)
	}

	switch {
	case final:
		return "", failf(v1alpha1.BackupUnavailable, "the cluster refuses the pod: %s; addonBackups.resources sets its resources", problem)
	case health.PullHasFailed(pods, age):
		return "", failf(v1alpha1.BackupUnavailable, "%s", problem)
	case !started && age > startTimeout:
		return "", failf(v1alpha1.BackupTimedOut, "the Job %s did not start within %s: %s",
			j.Name, startTimeout, cmp.Or(problem, "see the namespace's events"))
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

func (r jobRunner) readLog(ctx context.Context, pod *corev1.Pod, container string) ([]byte, error) {
	options := &corev1.PodLogOptions{Container: container, LimitBytes: new(int64(maxSealed + 1))}
	if container == containerRestic { // the sealed line is the whole log, and a tail would count its fragments as lines
		options.TailLines = new(int64(1))
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	return r.logs(ctx, pod, options)
}

// runForResult runs Jobs, and returns the result of the last, whose pod was passed through withResult.
func (r jobRunner) runForResult(ctx context.Context, jobs ...job) (result, error) {
	outcomes, err := r.observe(ctx, jobs...)
	if err != nil {
		return result{}, err
	}
	if err := combine(outcomes); err != nil {
		return result{}, err
	}
	j := jobs[len(jobs)-1]
	pods := outcomes[len(jobs)-1].pods
	pod := &pods[slices.IndexFunc(pods, succeeded)]
	return r.readResult(ctx, j, pod)
}

func (r jobRunner) readResult(ctx context.Context, j job, pod *corev1.Pod) (result, error) {
	line, err := r.readLog(ctx, pod, containerResult)
	if err != nil {
		return result{}, fmt.Errorf("cannot read the log of pod %s: %w", pod.Name, err)
	}
	key, err := r.blobs.get(ctx, blobKey)
	if err != nil {
		return result{}, err
	}
	out, err := unseal(line, string(key))
	if err != nil {
		return out, failf(v1alpha1.BackupJobFailed, "%s: the log of pod %s does not hold a valid result", j.activity, pod.Name)
	}
	return out, nil
}

// keptAttempts is how many of a task's last attempts keep their failed Jobs.
const keptAttempts = 4 * maxFailures

func (r jobRunner) keepsLog(j *batchv1.Job, pods []corev1.Pod) bool {
	exit := decisiveExit(podsOf(j.Name, pods))
	repeated := exit != nil && (exit.ExitCode == exitRowSecurity || exit.ExitCode == exitUnprepared)
	if repeated && r.in(v1alpha1.BackupSucceeded) { // another Job has done its work
		return false
	}
	failed := slices.ContainsFunc(podsOf(j.Name, pods), func(p corev1.Pod) bool { return p.Status.Phase == corev1.PodFailed })
	return failed && r.task.Status.Attempt-attemptOf(j.Name) <= keptAttempts
}

func (r jobRunner) delete(ctx context.Context, j *batchv1.Job) error {
	return client.IgnoreNotFound(r.live.Delete(ctx, j, client.PropagationPolicy(metav1.DeletePropagationBackground)))
}

// deleteAll deletes the task's Jobs, except that failed ones stay for their logs.
func (r jobRunner) deleteAll(ctx context.Context) error {
	var pods corev1.PodList
	if err := r.objects.list(ctx, &pods, r.owner.labels()); err != nil {
		return err
	}
	return r.deleteIf(ctx, func(j *batchv1.Job) bool { return !r.keepsLog(j, pods.Items) })
}

func (r jobRunner) deleteIf(ctx context.Context, matches func(*batchv1.Job) bool) error {
	var jobs batchv1.JobList
	if err := r.objects.list(ctx, &jobs, r.owner.labels()); err != nil {
		return err
	}
	for i := range jobs.Items {
		j := &jobs.Items[i]
		if !matches(j) {
			continue
		}
		if err := r.delete(ctx, j); err != nil {
			return err
		}
	}
	return nil
}
