package main

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"time"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/stack"
)

//go:embed chart
var files embed.FS

// bench is a node with zae installed. Helm's releases share its namespace.
type bench struct {
	options
	cluster  *stack.Real
	timeline *timeline
	releases int
}

func start(ctx context.Context, o options) (_ *bench, err error) {
	n, err := node.Start(ctx, node.Options{Progress: os.Stderr})
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, n.Stop())
		}
	}()

	cluster, err := stack.OnNode(n, stack.Options{Zae: o.zae, Namespace: "zaentrum"})
	if err != nil {
		return nil, err
	}
	if err := pushApp(ctx, cluster); err != nil {
		return nil, err
	}
	if err := cluster.Install(ctx, "--set", "apps.domain="+n.AppsDomain()); err != nil {
		return nil, err
	}
	timeline, err := watchTimeline(ctx, cluster)
	if err != nil {
		return nil, err
	}
	return &bench{options: o, cluster: cluster, timeline: timeline}, nil
}

func pushApp(ctx context.Context, cluster *stack.Real) error {
	binary, err := stack.BuildTestbedCommand(ctx, "rollout/app", cluster.Home)
	if err != nil {
		return err
	}
	image, err := images.Program(binary)
	if err != nil {
		return err
	}
	_, err = cluster.PushImage(ctx, "rollout:1", image)
	return err
}

// measurement is the timeline of one change.
type measurement struct {
	tool, sigterm, action string
	milestones            map[string]time.Duration
}

// cycleBoth runs a cycle with each application.
func (b *bench) cycleBoth(ctx context.Context, r release, requests *tally) error {
	for _, r.sigterm = range sigtermModes {
		if _, err := b.cycle(ctx, r, requests); err != nil {
			return err
		}
	}
	return nil
}

// cycle installs, upgrades, rolls back and removes a release under a new name.
func (b *bench) cycle(ctx context.Context, r release, requests *tally) (measured []measurement, err error) {
	b.releases++
	r.name = fmt.Sprint("web-", b.releases)
	chart, err := fs.Sub(files, "chart")
	if err != nil {
		return nil, err
	}
	if r.chart, err = b.cluster.PushFS(ctx, r.name, chart, "NAME", r.name); err != nil {
		return nil, err
	}

	for _, action := range actions {
		milestones, err := b.change(ctx, r, action, requests)
		if err != nil {
			return nil, err
		}
		fmt.Fprintf(os.Stderr, "%s: %s %s, %s on SIGTERM: %.1f s\n", r.name, r.tool, action, r.sigterm, milestones[commandExited].Seconds())
		measured = append(measured, measurement{tool: r.tool, sigterm: r.sigterm, action: action, milestones: milestones})
	}

	if err := b.execute(ctx, r, actionRemove); err != nil {
		return nil, err
	}
	settle()
	return measured, nil
}

// change runs one command. Requests go through zae's proxy during an upgrade or a rollback, and until the node has settled.
func (b *bench) change(ctx context.Context, r release, action string, requests *tally) (map[string]time.Duration, error) {
	var load traffic
	if r.tool == toolZae && action != actionInstall {
		load.start(ctx, b.cluster, r.url(b.cluster))
	}

	b.timeline.begin(r.name)
	err := b.execute(ctx, r, action)
	exited := time.Now()
	b.timeline.mark(r.name, commandExited)
	settle()

	requests.add(load.stop(), versionAfter[action], exited)
	return b.timeline.end(), err
}

// settle lets the node become idle. The random part keeps the changes out of step with the one-second loops of the
// kubelet and kube-proxy.
func settle() {
	time.Sleep(2*time.Second + rand.N(time.Second))
}

func (b *bench) execute(ctx context.Context, r release, action string) error {
	if r.tool == toolZae {
		result, err := b.cluster.Zae(ctx, stack.Call{Args: r.zaeArgs(action)})
		if err == nil && result.Exit != 0 {
			return errors.New(result.String())
		}
		return err
	}

	args := append([]string{b.helm, "--namespace", b.cluster.Namespace}, r.helmArgs(action)...)
	cmd := exec.CommandContext(ctx, b.cluster.Enter, args...)
	cmd.Env = []string{"HOME=" + b.cluster.Home, "PATH=" + os.Getenv("PATH")}
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", cmd, err, out)
	}
	return nil
}
