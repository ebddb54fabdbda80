package stack

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"zaentrum.io/zae/testbed/pods"
)

// Empty is a stack for testing zae install. It creates nothing in the cluster, and runs the zae Deployments that are
// later created there.
type Empty struct {
	*Stack
	Pods *pods.Runner
	// Values is a values file with the testbed's URL, issuer and development flags.
	Values string
}

// StartEmpty starts an Empty stack. It uses only the options Bed, Zae, Namespace, Primary and Progress. Without a
// Namespace, it runs the Deployments of all namespaces. Pods can also connect to the loopback addresses listed in
// reachable.
func StartEmpty(ctx context.Context, o Options, reachable ...string) (_ *Empty, err error) {
	e := &Empty{Stack: &Stack{Bed: o.Bed, Namespace: o.Namespace, options: o}}
	defer func() {
		if err != nil {
			err = errors.Join(err, e.Stop())
		}
	}()
	if e.Home, err = os.MkdirTemp(o.Bed.Dir, "home-"); err != nil {
		return nil, err
	}
	primary, err := e.startPrimary(ctx)
	if err != nil {
		return nil, err
	}
	if e.Pods, err = pods.Start(o.Bed, pods.Options{Namespace: o.Namespace, Reachable: append(reachable, primary), Logf: e.logf}); err != nil {
		return nil, err
	}
	e.URL, e.Values = e.Pods.URL, filepath.Join(e.Home, "values.yaml")
	return e, os.WriteFile(e.Values, fmt.Appendf(nil, `url: %s
issuer: %s
extraArgs: ["--allow-loopback-registry=%s"]
api:
  extraArgs: ["--resolve=example=%s"]
`, e.URL, o.Bed.Issuer, o.Bed.Registry, primary), 0o600)
}

// UseStandIns adds a catalog of the stand-in charts to Values, and runs the fake PostgreSQL operator until ctx is done.
func (e *Empty) UseStandIns(ctx context.Context) error {
	path, err := e.pushStandIns(ctx)
	if err != nil {
		return err
	}
	catalog, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	values, err := os.ReadFile(e.Values)
	if err != nil {
		return err
	}
	if err := os.WriteFile(e.Values, fmt.Appendf(values, "services:\n  catalog: %q\n", catalog), 0o600); err != nil {
		return err
	}
	return e.StartFakePostgresOperator(ctx)
}

// Stop stops all of the stack's processes.
func (e *Empty) Stop() error {
	if e.Pods == nil {
		return e.Stack.Stop()
	}
	return errors.Join(e.Pods.Stop(), e.Stack.Stop())
}
