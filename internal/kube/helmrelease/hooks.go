package helmrelease

import (
	"context"
	"fmt"
	"time"

	"helm.sh/helm/v3/pkg/kube"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply/health"
)

const hookPoll = 5 * time.Second

// hookMonitor records why a hook's Job does not complete. Helm reports only a timeout, and may then delete the Job.
type hookMonitor struct {
	ctx      context.Context // Helm's interface has no context
	kube     client.Reader
	onChange func(problem string) // optional
	problem  string
}

// WatchUntilReady is how Helm waits for a hook.
func (c *guardedClient) WatchUntilReady(hook kube.ResourceList, timeout time.Duration) error {
	done := make(chan error, 1)
	go func() { done <- c.Client.WatchUntilReady(hook, timeout) }()
	for poll := time.Tick(hookPoll); ; {
		select {
		case <-poll:
			c.hooks.check(hook)
		case err := <-done:
			if err == nil {
				c.hooks.set("")
			} else {
				c.hooks.check(hook)
			}
			return err
		}
	}
}

// check only adds detail, so it ignores failed reads. It keeps the last problem, because a failed Job deletes its pods.
func (m *hookMonitor) check(hook kube.ResourceList) {
	for _, o := range hook {
		job, err := meta.Accessor(o.Object)
		if err != nil || o.Mapping.GroupVersionKind.Kind != "Job" {
			continue
		}
		var pods corev1.PodList
		_ = m.kube.List(m.ctx, &pods, client.InNamespace(o.Namespace), client.MatchingLabels{batchv1.ControllerUidLabel: string(job.GetUID())})
		if problem := health.PodProblem(pods.Items); problem != "" {
			m.set("hook " + problem)
		} else if m.problem == "" {
			m.set("hook Job/" + o.Name + " has not completed")
		}
	}
}

func (m *hookMonitor) set(problem string) {
	if problem != m.problem && m.onChange != nil {
		m.onChange(problem)
	}
	m.problem = problem
}

// explain adds the problem of the hook that failed to the error of an operation.
func (m *hookMonitor) explain(err error) error {
	if err == nil || m.problem == "" {
		return err
	}
	return fmt.Errorf("%s: %w", m.problem, err)
}
