// Package nodetest tests zae with real pods. zae is installed with zae install and no development flag. Most tests
// share one installation, which is on the testbed's node or, with ZAE_TEST_CLUSTER, the user's own.
package nodetest

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/stack"
)

var (
	zae      string
	scratch  string
	existing = os.Getenv("ZAE_TEST_CLUSTER") != ""
	// sharedNode is set while the shared node runs.
	sharedNode atomic.Pointer[node.Node]
)

func TestMain(m *testing.M) {
	zae = tier.ZaeOrExit("test-node")
	if err := run(m); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(m *testing.M) (err error) {
	if !existing {
		if err := node.Supported(); err != nil {
			return err
		}
	}
	var remove func() error
	if scratch, remove, err = testbed.TempDir(); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, remove()) }()
	// Tests wait for each other, so only their slots may limit how many run.
	flag.Parse()
	if err := flag.Set("test.parallel", "1000"); err != nil {
		return err
	}
	// Real pods take longer to start, and some tests must act during a short phase.
	wait.Timeout = 4 * time.Minute
	wait.MaxPause = 300 * time.Millisecond
	m.Run()
	return stopShared()
}

func stopShared() error {
	n := sharedNode.Swap(nil)
	if n == nil {
		return nil
	}
	shared = sync.OnceValues(startShared) // for the next round of -count
	return n.Stop()
}

func startNode(ctx context.Context, o node.Options) (*node.Node, error) {
	o.Progress = os.Stderr
	return node.Start(ctx, o)
}

// shared is the installation that most tests use.
var shared = sync.OnceValues(startShared)

func startShared() (*stack.Real, error) {
	ctx := context.Background()
	if existing {
		return attachExisting(ctx)
	}
	n, err := startNode(ctx, node.Options{})
	if err != nil {
		return nil, err
	}
	sharedNode.Store(n)
	r, err := onNode(ctx, n, "zaentrum")
	if err != nil {
		return nil, err
	}
	services, err := r.PushCloudNativePG(ctx)
	if err != nil {
		return nil, err
	}
	apps, err := r.PushApplications(ctx)
	if err != nil {
		return nil, err
	}
	return r, r.Install(ctx, slices.Concat(services, apps, smallInstallation)...)
}

// smallInstallation lets several installations and their addons fit the allocatable CPU of a two-core node.
var smallInstallation = []string{"--set", "operator.replicas=1,services.replicas=1"}

func onNode(ctx context.Context, n *node.Node, namespace string) (*stack.Real, error) {
	r, err := stack.OnNode(n, stack.Options{Zae: zae, Namespace: namespace})
	if err != nil {
		return nil, err
	}
	return r, r.PushBusybox(ctx)
}

func attachExisting(ctx context.Context) (*stack.Real, error) {
	e := stack.Existing{Dir: scratch}
	for name, value := range map[string]*string{"KUBECONFIG": &e.Kubeconfig, "ZAE_URL": &e.URL, "ZAE_TOKEN": &e.Token, "ZAE_TEST_REGISTRY": &e.Registry} {
		if *value = os.Getenv(name); *value == "" {
			return nil, fmt.Errorf("%s is not set; see docs/development/testing.md", name)
		}
	}
	r, err := stack.OnExisting(e, stack.Options{Zae: zae, Namespace: cmp.Or(os.Getenv("ZAE_TEST_NAMESPACE"), "zaentrum")})
	if err != nil {
		return nil, err
	}
	return r, r.PushBusybox(ctx)
}
