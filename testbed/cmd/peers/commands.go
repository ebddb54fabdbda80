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

// job is a sequence of commands.
type job []*exec.Cmd

// jobs returns one zae or Helm command per addon, or kubectl commands that divide the addons between them.
func (t *trial) jobs(ctx context.Context, action, version string) (jobs []job, _ error) {
	command := func(stdin, program string, args ...string) *exec.Cmd {
		cmd := exec.CommandContext(ctx, program, append(args, "-f", "-", "--kubeconfig", t.kubeconfig, "-n", bench.Namespace)...)
		cmd.Env, cmd.Stdin = []string{"HOME=" + t.bed.Dir}, strings.NewReader(stdin)
		return cmd
	}
	if t.tool == "cli" {
		return []job{{t.cliCommand(ctx, action, version)}}, nil
	}
	if t.tool == "helm" {
		values, err := json.Marshal(bench.Values())
		for i := range t.addons {
			jobs = append(jobs, job{command(string(values), t.helm, action, bench.Name(i), bench.Ref(t.bed, i), "--version", version, "--plain-http", "--wait")})
		}
		return jobs, err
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
		var commands job
		if t.tool == "dry-run" {
			commands = append(commands, command(parts[i].String(), t.kubectl, "apply", "--server-side", "--dry-run=server"))
		}
		jobs = append(jobs, append(commands, command(parts[i].String(), t.kubectl, "apply", "--server-side")))
	}
	return jobs, nil
}

// cliCommand plans and applies the first addon, and waits until it is Ready.
func (t *trial) cliCommand(ctx context.Context, action, version string) *exec.Cmd {
	args := []string{"addon", "upgrade", bench.Name(0)}
	if action == "install" {
		args = []string{"addon", "add", bench.Ref(t.bed, 0), "--mode", "shared", "--set-secret", "token=env:TOKEN"}
	}
	cmd := exec.CommandContext(ctx, t.zae, append(args, "--version", version, "--yes", "--wait")...)
	cmd.Env = append(t.stack.Env(), "TOKEN="+bench.Secret)
	return cmd
}

func (t *trial) manifests(i int, version string) (string, error) {
	if t.tool == "zae" {
		return bench.Addon(t.bed, i, version), nil
	}
	return bench.Rendered(i, version)
}

func (t *trial) execute(jobs []job) error {
	var running sync.WaitGroup
	slots := make(chan struct{}, helmProcesses)
	errs := make([]error, len(jobs))
	for i, commands := range jobs {
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			for _, cmd := range commands {
				if out, err := cmd.CombinedOutput(); err != nil {
					errs[i] = fmt.Errorf("%s: %w\n%s", cmd, err, out)
					return
				}
				t.commandCPU.Add(int64(cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()))
			}
		})
	}
	running.Wait()
	return cmp.Or(errs...)
}
