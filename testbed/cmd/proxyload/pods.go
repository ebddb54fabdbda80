package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/stack"
)

// runWithPods compares the proxies on the real node, where both of them and the application run in pods.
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
	traefik, err := startTraefikPod(ctx, cluster, zae)
	if err != nil {
		return err
	}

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
	result, err := cluster.Zae(ctx, stack.Call{Args: []string{"addon", "add", chart, "--version=1.0.0", "--peer=app=traefik", "--yes", "--wait"}})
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

// traefikPod has the CPU request of zae's API server, so that the kernel gives both the same share.
const traefikPod = `
apiVersion: v1
kind: Pod
metadata: {name: traefik, labels: {app: traefik}}
spec:
  containers:
    - name: traefik
      image: %s
      args: %s
      resources: {requests: {cpu: 50m}}
      readinessProbe: {httpGet: {path: /ping, port: 8080}, periodSeconds: 1}
      volumeMounts: [{name: routes, mountPath: /routes}]
  volumes: [{name: routes, configMap: {name: traefik}}]
`

// startTraefikPod routes the addon's host to its pod, as an Ingress would.
func startTraefikPod(ctx context.Context, cluster *stack.Real, like *proxy) (*proxy, error) {
	app, err := podAddress(ctx, cluster, "app="+like.addon)
	if err != nil {
		return nil, err
	}
	routes := "--from-literal=routes.yaml=" + traefikRoutes(like.host, "http://"+app)
	if _, err := cluster.Kubectl(ctx, "", "create", "configmap", "traefik", routes); err != nil {
		return nil, err
	}
	if err := pushTraefik(ctx, cluster); err != nil {
		return nil, err
	}
	args, err := json.Marshal(traefikArgs(":8080", "/routes/routes.yaml"))
	if err != nil {
		return nil, err
	}
	if err := cluster.Apply(ctx, fmt.Sprintf(traefikPod, cluster.Image("traefik:1"), args)); err != nil {
		return nil, err
	}
	if _, err := cluster.Kubectl(ctx, "", "wait", "--for=condition=Ready", "--timeout=3m", "pod/traefik"); err != nil {
		return nil, err
	}

	p := &proxy{name: "traefik", host: like.host}
	if p.address, err = podAddress(ctx, cluster, "app=traefik"); err != nil {
		return nil, err
	}
	if p.pid, err = findDescendant(os.Getpid(), "--providers.file.filename=/routes/routes.yaml"); err != nil {
		return nil, err
	}
	if err := wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, time.Minute, true, p.servesApp); err != nil {
		return nil, fmt.Errorf("wait for Traefik: %w", err)
	}
	return p, nil
}

func pushTraefik(ctx context.Context, cluster *stack.Real) error {
	image, err := images.Traefik(ctx, os.Stdout)
	if err != nil {
		return err
	}
	_, err = cluster.PushImage(ctx, "traefik:1", image)
	return err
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
