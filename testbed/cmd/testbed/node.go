package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os/exec"

	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/stack"
)

// upNode runs an empty real node whose registry has the example addon and applications, BusyBox and CloudNativePG.
func upNode(ctx context.Context, args []string, stdout, _ io.Writer) (err error) {
	fs := flag.NewFlagSet("node", flag.ContinueOnError)
	envFile := fs.String("env-file", "", "write the node's addresses and paths to this file as shell export commands")
	publish := fs.Bool("publish", false, "serve the ingress on the host's loopback too, with names under localhost, for a browser")
	ignore := fs.Bool("ignore-network-policies", false, "run no NetworkPolicy controller")
	acme := fs.Bool("acme", false, "run Pebble and provide cert-manager, for zae install --domain")
	catalog := fs.Bool("catalog", false, "provide the images of all built-in charts, not only Miniflux and WebDAV")
	workers := fs.Int("workers", 0, "add this many nodes that run only pods")
	if _, err := parse(fs, args, 0); err != nil {
		return err
	}
	if _, err := exec.LookPath("zae"); err != nil {
		return fmt.Errorf("%w; run make build, and add the directory bin to PATH", err)
	}
	n, err := node.Start(ctx, node.Options{Progress: stdout, Publish: *publish, IgnoreNetworkPolicies: *ignore, ACME: *acme, Workers: *workers})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, n.Stop()) }()
	r, err := stack.OnNode(n, stack.Options{Zae: "zae", Namespace: "zaentrum", Progress: stdout})
	if err != nil {
		return err
	}
	fmt.Fprintln(stdout, "building and pushing the images and charts")
	if _, err := r.PushRestic(ctx); err != nil {
		return err
	}
	if err := r.PushBusybox(ctx); err != nil {
		return err
	}
	if *catalog {
		if err := r.PushCatalogImages(ctx, stdout); err != nil {
			return err
		}
	}
	if *acme {
		return announceACME(ctx, r, stdout, *envFile)
	}
	if _, err := r.PushCloudNativePG(ctx); err != nil {
		return err
	}
	if _, err := r.PushExample(ctx); err != nil {
		return err
	}
	if _, err := r.PushApplications(ctx); err != nil {
		return err
	}
	return announce(ctx, stdout, *envFile, [][2]string{
		{"TESTBED_ENTER", n.Enter},
		{"TESTBED_REGISTRY", r.Registry},
		{"TESTBED_ISSUER", n.Identity.Issuer()},
		{"TESTBED_CA", n.CAFile},
		{"TESTBED_CATALOG", r.Catalog()},
		{"TESTBED_APPS_DOMAIN", n.AppsDomain()},
		{"TESTBED_LOGS", n.LogDir},
		{"ZAE_URL", r.URL},
		{"ZAE_TOKEN", r.Token},
	})
}

// announceACME prepares the node for the tutorial. It sets no URL or token, because zae install and zae login provide them.
func announceACME(ctx context.Context, r *stack.Real, stdout io.Writer, envFile string) error {
	values, provider, err := r.PushTutorial(ctx)
	if err != nil {
		return err
	}
	fmt.Fprintln(stdout, "the bundled provider is", provider)
	return announce(ctx, stdout, envFile, [][2]string{
		{"TESTBED_ENTER", r.Node.Enter},
		{"TESTBED_REGISTRY", r.Registry},
		{"TESTBED_DOMAIN", node.Domain},
		{"TESTBED_VALUES", values},
		{"TESTBED_RATE_LIMIT", r.Node.RateLimitFile()},
		{"TESTBED_CA", r.Node.CAFile},
		{"TESTBED_LOGS", r.Node.LogDir},
	})
}
