package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"strings"
	"sync"

	"zaentrum.io/zae/testbed/internal/bench"
)

// Maximum numbers of concurrent processes.
const (
	helmProcesses    = 8
	kubectlProcesses = 4
)

// commands returns one Helm command per addon, or kubectl commands that divide the addons between them.
func (t *trial) commands(ctx context.Context, action, version string) ([]*exec.Cmd, error) {
	var commands []*exec.Cmd
	add := func(stdin, program string, args ...string) {
		cmd := exec.CommandContext(ctx, program, append(args, "-f", "-", "--kubeconfig", t.kubeconfig, "-n", bench.Namespace)...)
		cmd.Env, cmd.Stdin = []string{"HOME=" + t.bed.Dir}, strings.NewReader(stdin)
		commands = append(commands, cmd)
	}
	if t.tool == "helm" {
		values, err := json.Marshal(bench.Values())
		for i := range t.addons {
			add(string(values), t.helm, action, bench.Name(i), bench.Ref(t.bed, i), "--version", version, "--plain-http", "--wait")
		}
		return commands, err
	}
	parts := make([]strings.Builder, min(kubectlProcesses, t.addons))
	for i := range t.addons {
		text, err := t.manifests(i, version)
		if err != nil {
			return nil, err
		}
		parts[i%len(parts)].WriteString(text)
	}
	for i := range parts {
		add(parts[i].String(), t.kubectl, "apply", "--server-side")
	}
	return commands, nil
}

func (t *trial) manifests(i int, version string) (string, error) {
	if t.tool == "zae" {
		return bench.Addon(t.bed, i, version), nil
	}
	return bench.Rendered(i, version)
}

func (t *trial) execute(commands []*exec.Cmd) error {
	var running sync.WaitGroup
	slots := make(chan struct{}, helmProcesses)
	errs := make([]error, len(commands))
	for i, cmd := range commands {
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			if out, err := cmd.CombinedOutput(); err != nil {
				errs[i] = fmt.Errorf("%s: %w\n%s", cmd, err, out)
				return
			}
			t.commandCPU.Add(int64(cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()))
		})
	}
	running.Wait()
	return cmp.Or(errs...)
}
