package pods

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"zaentrum.io/zae/testbed"
)

// pod is the process of a pod template's first container.
type pod struct {
	key       types.NamespacedName
	template  corev1.PodTemplateSpec
	dir       string // for sockets and volumes
	started   time.Time
	stdin     io.Closer
	listeners []net.Listener

	done chan struct{}
	err  error // valid once done is closed
}

// start launches a pod. On failure it returns a pod that has already exited, so that the failure is retried like a
// crash.
func (r *Runner) start(ctx context.Context, key types.NamespacedName, template corev1.PodTemplateSpec) *pod {
	p := &pod{key: key, template: template, started: time.Now(), done: make(chan struct{})}
	if err := r.launch(ctx, p); err != nil {
		p.err = err
		close(p.done)
	}
	return p
}

func (r *Runner) launch(ctx context.Context, p *pod) (err error) {
	if p.dir, err = os.MkdirTemp(r.dir, ""); err != nil {
		return err
	}
	s := &sandbox{Dir: p.dir, Ports: map[string]string{}}
	if s.Args, err = r.bwrapArgs(ctx, p); err != nil {
		return err
	}
	if err := r.connect(p, s); err != nil {
		return err
	}
	log, err := os.OpenFile(filepath.Join(r.bed.LogDir, p.key.Namespace+"_"+p.key.Name+".log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	defer log.Close()
	offset, err := log.Seek(0, io.SeekEnd) // a failure reports only this run's output
	if err != nil {
		return err
	}
	cmd, stdin, err := s.start(log)
	if err != nil {
		return fmt.Errorf("start a sandbox, which needs user namespaces: %w", err)
	}
	p.stdin = stdin
	r.options.Logf("started %s, see %s", p.key, log.Name())
	go func() {
		defer close(p.done)
		if err := cmd.Wait(); err != nil {
			text, _ := os.ReadFile(log.Name())
			p.err = fmt.Errorf("%w:\n%s", err, text[max(min(int(offset), len(text)), len(text)-2000):])
		}
	}()
	return nil
}

// connect sets up the host's side of the pod's network.
func (r *Runner) connect(p *pod, s *sandbox) error {
	for _, address := range append([]string{r.bed.APIServer, r.bed.Registry, r.bed.Issuer}, r.options.Reachable...) {
		address = address[strings.LastIndex(address, "/")+1:]
		listener, err := forward("unix", filepath.Join(p.dir, address), dialer("tcp", address))
		if err != nil {
			return err
		}
		p.listeners, s.Reachable = append(p.listeners, listener), append(s.Reachable, address)
	}
	for _, port := range p.container().Ports {
		s.Ports[port.Name] = "127.0.0.1:" + strconv.Itoa(int(port.ContainerPort))
	}
	if s.Ports["webhook"] != "" { // the testbed's API server cannot reach a Service
		listener, err := forward("tcp", "127.0.0.1:0", func() (net.Conn, error) { return p.dial("webhook") })
		if err != nil {
			return err
		}
		p.listeners, s.Args = append(p.listeners, listener), append(s.Args, "--webhook-url=https://"+listener.Addr().String())
	}
	return nil
}

func (p *pod) container() *corev1.Container { return &p.template.Spec.Containers[0] }

// dial connects to a named container port.
func (p *pod) dial(port string) (net.Conn, error) {
	return dialer("unix", filepath.Join(p.dir, port))()
}

func (p *pod) exited() bool {
	select {
	case <-p.done:
		return true
	default:
		return false
	}
}

func (p *pod) stop() {
	if p.stdin != nil {
		p.stdin.Close()
	}
	<-p.done
	for _, listener := range p.listeners {
		listener.Close()
	}
	os.RemoveAll(p.dir)
}

func (p *pod) awaitReady(ctx context.Context) error {
	var last error
	err := wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, readyTimeout, true, func(ctx context.Context) (bool, error) {
		if p.exited() {
			return false, errors.Join(errors.New("exited"), p.err)
		}
		c := p.container()
		last = errors.Join(p.probe(ctx, c.StartupProbe), p.probe(ctx, c.LivenessProbe), p.probe(ctx, c.ReadinessProbe))
		return last == nil, nil
	})
	if err != nil {
		return fmt.Errorf("%s: %w", p.key, errors.Join(err, last))
	}
	return nil
}

func (p *pod) probe(ctx context.Context, probe *corev1.Probe) error {
	if probe == nil || probe.HTTPGet == nil {
		return nil
	}
	client := &http.Client{Transport: &http.Transport{
		DisableKeepAlives: true,
		DialContext:       func(context.Context, string, string) (net.Conn, error) { return p.dial(probe.HTTPGet.Port.String()) },
	}}
	return testbed.HTTPReady(client, "http://localhost"+probe.HTTPGet.Path)(ctx)
}
