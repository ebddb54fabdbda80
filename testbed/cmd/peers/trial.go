package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/bench"
	"zaentrum.io/zae/testbed/stack"
)

// trial measures one tool with a given number of addons, on its own control plane.
type trial struct {
	options
	tool   string
	addons int

	bed        *testbed.Bed
	stack      *stack.Stack // nil unless the tool is zae or cli
	kubeconfig string
	commandCPU atomic.Int64 // of the commands that have exited, in nanoseconds
}

// usage is cumulative resource use. For zae, toolCPU includes the operator, its render workers, the API and the command
// that submits the addons; requests are the operator's.
type usage struct {
	toolCPU, serverCPU, otherCPU time.Duration
	requests                     bench.Requests
}

type result struct {
	tool, action string
	wall         time.Duration
	usage
}

// account is the ServiceAccount of Helm and kubectl, which identifies their requests.
const account = "peer"

const access = `
apiVersion: v1
kind: Namespace
metadata: {name: ` + bench.Namespace + `}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: ` + account + `}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: ` + account + `}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: ` + account + `, namespace: ` + bench.Namespace + `}]
`

func (t *trial) run(ctx context.Context) (_ []result, err error) {
	ctx, cancel := context.WithTimeout(ctx, t.timeout)
	defer cancel()
	o := testbed.Full()
	o.Nodes = bench.Nodes(t.addons)
	if t.bed, err = testbed.Start(ctx, o); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, t.bed.Stop()) }()
	t.kubectl = cmp.Or(t.kubectl, t.bed.Binaries.Kubectl)
	if t.tool == "zae" || t.tool == "cli" {
		if t.stack, err = bench.StartZae(ctx, t.bed, t.zae); err != nil {
			return nil, err
		}
	}
	if t.tool == "cli" {
		if r, err := t.stack.Login(ctx, "admin", nil); err != nil || r.Exit != 0 {
			return nil, errors.Join(err, fmt.Errorf("cannot sign in: %s", r))
		}
	}
	if err := (&stack.Stack{Bed: t.bed, Namespace: bench.Namespace}).Apply(ctx, access); err != nil {
		return nil, err
	}
	if t.kubeconfig, err = t.bed.KubeconfigFor(ctx, bench.Namespace, account); err != nil {
		return nil, err
	}
	install, err := t.measure(ctx, "install", 1)
	if err != nil || !t.upgrade {
		return []result{install}, err
	}
	upgrade, err := t.measure(ctx, "upgrade", 2)
	return []result{install, upgrade}, err
}

// settleTime lets trailing status updates and events be counted. It is not part of the wall time.
const settleTime = 2 * time.Second

// measure times one action, after which every addon and Deployment has the given generation.
func (t *trial) measure(ctx context.Context, action string, generation int64) (result, error) {
	r := result{tool: t.tool, action: action}
	version := fmt.Sprintf("%d.0.0", generation)
	if err := bench.PushCharts(ctx, t.bed, t.addons, version); err != nil {
		return r, err
	}
	jobs, err := t.jobs(ctx, action, version)
	if err != nil {
		return r, err
	}
	before, err := t.usage()
	if err != nil {
		return r, err
	}
	start := time.Now()
	if err := t.execute(jobs); err != nil {
		return r, err
	}
	if t.tool != "cli" { // it has waited, and its plan takes a generation of its own
		if err := t.waitReady(ctx, generation); err != nil {
			return r, err
		}
	}
	r.wall = time.Since(start)
	time.Sleep(settleTime)
	after, err := t.usage()
	r.usage = usage{
		after.toolCPU - before.toolCPU, after.serverCPU - before.serverCPU, after.otherCPU - before.otherCPU,
		after.requests.Since(before.requests),
	}
	fmt.Fprintf(os.Stderr, "%s %s of %d addons: %.1fs, requests %v\n", t.tool, action, t.addons, r.wall.Seconds(), r.requests)
	if t.stack != nil && err == nil {
		var peak int64
		peak, err = testbed.PeakMemory(t.stack.Operator.PID())
		fmt.Fprintf(os.Stderr, "  operator peak memory: %d MiB\n", peak>>20)
	}
	return r, err
}

func (t *trial) usage() (u usage, err error) {
	u.toolCPU = time.Duration(t.commandCPU.Load())
	for _, p := range t.bed.Processes() {
		if p.PID() == 0 {
			continue
		}
		own, children, err := bench.CPUTime(p.PID())
		switch {
		case err != nil:
			return u, err
		case strings.HasPrefix(p.Name(), "zae-"):
			u.toolCPU += own + children
		case p.Name() == "kube-apiserver":
			u.serverCPU += own
		default:
			u.otherCPU += own
		}
	}
	user := account
	if t.stack != nil {
		user = "zae-operator"
	}
	u.requests, err = bench.CountRequests(t.bed, user)
	return u, err
}
