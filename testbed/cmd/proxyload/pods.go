package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/stack"
)

// traefikOnNode is on the loopback interface of the node's own network. The node's ingress speaks only TLS.
const traefikOnNode = "127.0.0.1:8088"

// runWithPods compares the proxies on the real node, where zae and the application run in pods.
func runWithPods(ctx context.Context, binary string, round time.Duration) (err error) {
	n, err := node.Start(ctx, node.Options{Progress: os.Stderr})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, n.Stop()) }()
	network = &http.Transport{DialContext: n.Dial}

	cluster, err := stack.OnNode(n, stack.Options{Zae: binary, Namespace: "zaentrum"})
	if err != nil {
		return err
	}
	zae, err := installZae(ctx, cluster)
	if err != nil {
		return err
	}
	traefik, stop, err := startTraefikOnNode(ctx, cluster, zae)
	if err != nil {
		return err
	}
	defer stop()

	cookies, err := zae.signInUsers(ctx, activeUsers)
	if err != nil {
		return err
	}
	return compare(ctx, round, cookies[:activeUsers], zae, traefik)
}

// installZae installs zae with an isolated addon, and returns its API server's pod.
func installZae(ctx context.Context, cluster *stack.Real) (*proxy, error) {
	const addon = "web"
	if err := cluster.PushRolloutApp(ctx); err != nil {
		return nil, err
	}
	chart, err := cluster.PushRolloutChart(ctx, addon)
	if err != nil {
		return nil, err
	}
	if err := cluster.Install(ctx, "--set", "apps.domain="+cluster.Node.AppsDomain()); err != nil {
		return nil, err
	}
	result, err := cluster.Zae(ctx, stack.Call{Args: []string{"addon", "add", chart, "--version=1.0.0", "--yes", "--wait"}})
	if err != nil {
		return nil, err
	}
	if result.Exit != 0 {
		return nil, errors.New(result.String())
	}

	p := &proxy{name: "zae", addon: addon, provider: cluster.Node.Identity, host: strings.TrimPrefix(cluster.AddonURL(addon), "https://")}
	if p.address, err = podAddress(ctx, cluster, "app.kubernetes.io/name=zae-api"); err != nil {
		return nil, err
	}
	p.pid, err = findDescendant(os.Getpid(), "serve-api")
	return p, err
}

func podAddress(ctx context.Context, cluster *stack.Real, selector string) (string, error) {
	return cluster.Kubectl(ctx, "", "get", "pod", "-l", selector, "-o", "jsonpath={.items[0].status.podIP}:8080")
}

// startTraefikOnNode routes the addon's host to its pod, as an Ingress would.
func startTraefikOnNode(ctx context.Context, cluster *stack.Real, like *proxy) (_ *proxy, stop func(), err error) {
	app, err := podAddress(ctx, cluster, "app="+like.addon)
	if err != nil {
		return nil, nil, err
	}
	command, err := traefikCommand(ctx, cluster.Home, traefikOnNode, like.host, "http://"+app)
	if err != nil {
		return nil, nil, err
	}
	log, err := os.Create(filepath.Join(cluster.Home, "traefik.log"))
	if err != nil {
		return nil, nil, err
	}
	defer log.Close()

	cmd := exec.CommandContext(ctx, cluster.Enter, command...)
	cmd.Stdout = log
	if err := cmd.Start(); err != nil {
		return nil, nil, err
	}
	stop = func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	}

	p := &proxy{name: "traefik", pid: cmd.Process.Pid, address: traefikOnNode, host: like.host}
	if err := wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, time.Minute, true, p.servesApp); err != nil {
		stop()
		return nil, nil, fmt.Errorf("wait for Traefik: %w", err)
	}
	return p, stop, nil
}

func (p *proxy) servesApp(ctx context.Context) (bool, error) {
	response, err := network.RoundTrip(p.request(ctx, http.MethodGet, "/small"))
	return err == nil && response.Body.Close() == nil && response.StatusCode == http.StatusOK, nil
}

// findDescendant returns the process below pid that has an argument.
func findDescendant(pid int, argument string) (int, error) {
	for _, child := range testbed.Children(pid) {
		command, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", child)) // it may have exited
		if strings.Contains(string(command), "\x00"+argument+"\x00") {
			return child, nil
		}
		if found, err := findDescendant(child, argument); err == nil {
			return found, nil
		}
	}
	return 0, fmt.Errorf("no process has the argument %s", argument)
}
