// Package pods runs zae's Deployments on a testbed: one process for each, from its image, under bubblewrap. The pod
// template supplies the arguments, environment, mounts, user and ServiceAccount. kwok still reports the pods' status.
package pods

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"reflect"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"

	"zaentrum.io/zae/testbed"
)

const (
	selector     = "app.kubernetes.io/name in (zae-operator, zae-api, zae-services, zae-templates)"
	restartDelay = 5 * time.Second
	readyTimeout = 2 * time.Minute
)

// Options configure a Runner.
type Options struct {
	// Namespace, if set, is the only one whose Deployments run.
	Namespace string
	// Reachable lists loopback addresses that pods can connect to, besides the API server, registry and issuer.
	Reachable []string
	// Logf reports starts and failures.
	Logf func(format string, args ...any)
}

// Runner keeps the processes in sync with the Deployments.
type Runner struct {
	// URL forwards to the Deployment zae-api, in place of an ingress.
	URL string

	bed     *testbed.Bed
	options Options
	kube    kubernetes.Interface
	dir     string
	ingress net.Listener
	cancel  func()
	loop    sync.WaitGroup

	mu   sync.Mutex
	pods map[types.NamespacedName]*pod
}

// Start runs Deployments as they appear, until Stop is called.
func Start(bed *testbed.Bed, o Options) (*Runner, error) {
	if _, err := exec.LookPath("bwrap"); err != nil {
		return nil, fmt.Errorf("install bubblewrap: %w", err)
	}
	config, err := bed.RestConfig()
	if err != nil {
		return nil, err
	}
	config.QPS = -1
	r := &Runner{bed: bed, options: o, pods: map[types.NamespacedName]*pod{}}
	if r.kube, err = kubernetes.NewForConfig(config); err != nil {
		return nil, err
	}
	if r.dir, err = os.MkdirTemp(bed.Dir, "pods-"); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	if r.ingress, err = forward("tcp", "127.0.0.1:0", func() (net.Conn, error) { return r.dialAPI(ctx) }); err != nil {
		cancel()
		return nil, err
	}
	r.URL, r.cancel = "http://"+r.ingress.Addr().String(), cancel
	r.loop.Go(func() {
		wait.UntilWithContext(ctx, func(ctx context.Context) { _, _ = r.sync(ctx) }, time.Second) // the next pass retries
	})
	return r, nil
}

// Stop stops all processes and deletes their volumes.
func (r *Runner) Stop() error {
	r.cancel()
	r.loop.Wait()
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, p := range r.pods {
		p.stop()
	}
	return errors.Join(r.ingress.Close(), os.RemoveAll(r.dir))
}

// sync starts, replaces and stops processes, and returns the current ones.
func (r *Runner) sync(ctx context.Context) (current []*pod, _ error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	list, err := r.kube.AppsV1().Deployments(r.options.Namespace).List(ctx, metav1.ListOptions{LabelSelector: selector})
	if err != nil {
		return nil, err
	}
	desired := map[types.NamespacedName]*appsv1.Deployment{}
	for _, d := range list.Items {
		if *d.Spec.Replicas > 0 {
			desired[types.NamespacedName{Namespace: d.Namespace, Name: d.Name}] = &d
		}
	}
	for key, p := range r.pods {
		crashed := p.exited() && time.Since(p.started) > restartDelay
		if crashed {
			r.options.Logf("%s failed: %v", key, p.err)
		}
		if d := desired[key]; crashed || d == nil || !reflect.DeepEqual(d.Spec.Template, p.template) {
			p.stop()
			delete(r.pods, key)
		}
	}
	for key, d := range desired {
		if r.pods[key] == nil {
			r.pods[key] = r.start(ctx, key, d.Spec.Template)
		}
		current = append(current, r.pods[key])
	}
	return current, nil
}

// Ready waits until every Deployment's process passes its probes. It fails as soon as one exits.
func (r *Runner) Ready(ctx context.Context) error {
	current, err := r.sync(ctx)
	for _, p := range current {
		err = errors.Join(err, p.awaitReady(ctx))
	}
	return err
}

// RunJob runs a Job's pod to completion.
func (r *Runner) RunJob(ctx context.Context, namespace, name string) error {
	job, err := r.kube.BatchV1().Jobs(namespace).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return err
	}
	r.mu.Lock()
	p := r.start(ctx, types.NamespacedName{Namespace: namespace, Name: name}, job.Spec.Template)
	r.mu.Unlock()
	defer p.stop()
	select {
	case <-p.done:
		return p.err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// dialAPI connects to zae-api. It first waits for the probes to pass, because kwok reports its pod ready before the
// process starts.
func (r *Runner) dialAPI(ctx context.Context) (net.Conn, error) {
	current, err := r.sync(ctx)
	for _, p := range current {
		if p.key.Name == "zae-api" && p.awaitReady(ctx) == nil {
			return p.dial("http")
		}
	}
	return nil, errors.Join(err, errors.New("zae-api is not running"))
}
