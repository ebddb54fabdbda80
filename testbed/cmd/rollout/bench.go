package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/stack"
)

const (
	// s3Address is in the node's network, where the server runs outside the cluster.
	s3Address    = "10.200.0.2:9000"
	backupValues = "addonBackups.repository=s3:http://" + s3Address + "/backups,addonBackups.schedule=,addonBackups.checkSchedule="
)

// bench is a node for zae. Helm's releases share its namespace.
type bench struct {
	options
	cluster  *stack.Real
	timeline *timeline
	releases int
}

// onNewNode runs some of the parts on a node that has the application's image.
func onNewNode(ctx context.Context, o options, run func(*bench, context.Context) error) (err error) {
	n, err := node.Start(ctx, node.Options{Progress: os.Stderr})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, n.Stop()) }()

	cluster, err := stack.OnNode(n, stack.Options{Zae: o.zae, Namespace: "zaentrum"})
	if err != nil {
		return err
	}
	if err := cluster.PushRolloutApp(ctx); err != nil {
		return err
	}
	return run(&bench{options: o, cluster: cluster}, ctx)
}

// install installs zae with further arguments.
func (b *bench) install(ctx context.Context, args ...string) error {
	return b.cluster.Install(ctx, append(args, "--set", "apps.domain="+b.cluster.Node.AppsDomain(), "--set", backupValues)...)
}

// startRepository serves the empty repository of the node's tests, whose key is cheap to derive.
func (b *bench) startRepository(ctx context.Context) (stop func(), err error) {
	if _, err := b.cluster.PushRestic(ctx); err != nil {
		return nil, err
	}
	storage := filepath.Join(b.cluster.Home, "s3")
	empty := os.DirFS(filepath.Join(testbed.Root(), "testbed/nodetest/testdata/empty-repository"))
	if err := os.CopyFS(filepath.Join(storage, "backups"), empty); err != nil {
		return nil, err
	}
	_, err = b.cluster.Kubectl(ctx, "", "create", "secret", "generic", "zae-backups", "--from-literal=RESTIC_PASSWORD=c4n4ry-restic-password",
		"--from-literal=AWS_ACCESS_KEY_ID=benchmark", "--from-literal=AWS_SECRET_ACCESS_KEY=benchmark")
	if err != nil {
		return nil, err
	}
	return b.cluster.ServeS3(ctx, storage, s3Address, "benchmark,benchmark")
}

// withRelease pushes the chart under a new name, calls use, which installs it, and removes the release.
func (b *bench) withRelease(ctx context.Context, r release, use func(release) error) error {
	b.releases++
	r.name = fmt.Sprint("web-", b.releases)
	var err error
	if r.chart, err = b.cluster.PushRolloutChart(ctx, r.name); err != nil {
		return err
	}
	if err := use(r); err != nil {
		return err
	}
	return b.execute(ctx, r, actionRemove)
}

func (b *bench) runZae(ctx context.Context, args ...string) error {
	result, err := b.cluster.Zae(ctx, stack.Call{Args: args})
	if err == nil && result.Exit != 0 {
		return errors.New(result.String())
	}
	return err
}

func (b *bench) execute(ctx context.Context, r release, action string) error {
	if r.tool == toolZae {
		return b.runZae(ctx, r.zaeArgs(action)...)
	}

	for _, args := range r.helmCommands(b.helm, action) {
		cmd := exec.CommandContext(ctx, b.cluster.Enter, append(args, "--namespace", b.cluster.Namespace)...)
		cmd.Env = []string{"HOME=" + b.cluster.Home, "PATH=" + os.Getenv("PATH")}
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("%s: %w\n%s", cmd, err, out)
		}
	}
	return nil
}
