package stack

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/tools/clientcmd"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/node"
)

// Real is a stack on a cluster with real pods: the testbed's node, or an existing cluster. Its CLI is signed in as an
// admin. It has no local servers, so the process fields of Stack are nil.
type Real struct {
	*Stack
	Reader Reader
	// Node is nil on an existing cluster.
	Node *node.Node
	// Registry is the prefix of pushed charts and images, as the cluster reaches it.
	Registry string
	// HTTP reaches URL.
	HTTP  *http.Client
	Token string
	// Enter is a program that runs its arguments in the cluster's network.
	Enter string

	domain string
	zae    string // the binary, without the script around it
}

// OnNode returns a stack for a namespace of the node, in which zae is not installed yet. It uses only the options Zae,
// Namespace and Progress.
func OnNode(n *node.Node, o Options) (*Real, error) {
	config, err := n.RestConfig()
	if err != nil {
		return nil, err
	}
	r := &Real{Node: n, Registry: node.Registry, HTTP: &http.Client{Transport: n.Transport}}
	if r.Token, err = n.Identity.Token("admin", "zae"); err != nil {
		return nil, err
	}
	o.Bed = &testbed.Bed{Dir: n.Dir, LogDir: n.LogDir, Kubeconfig: n.Kubeconfig, Registry: n.RegistryOnHost()}
	return r, r.attach(o, NewReader(config), n.URL(o.Namespace), n.Enter)
}

// Existing describes a cluster on which zae is installed.
type Existing struct {
	Kubeconfig, URL, Token string
	// Registry is a repository prefix that this machine can push to and the cluster can pull from.
	Registry string
	// Dir holds temporary files.
	Dir string
}

// OnExisting returns a stack for an existing installation. It uses only the options Zae, Namespace and Progress.
func OnExisting(e Existing, o Options) (*Real, error) {
	if _, err := exec.LookPath("kubectl"); err != nil {
		return nil, err
	}
	config, err := clientcmd.BuildConfigFromFlags("", e.Kubeconfig)
	if err != nil {
		return nil, err
	}
	r := &Real{Registry: e.Registry, HTTP: &http.Client{Transport: http.DefaultTransport}, Token: e.Token}
	o.Bed = &testbed.Bed{Dir: e.Dir, Kubeconfig: e.Kubeconfig, Registry: e.Registry}
	return r, r.attach(o, NewReader(config), e.URL, "env")
}

// attach writes the scripts that run zae and kubectl against the cluster, through the program enter.
func (r *Real) attach(o Options, reader Reader, url, enter string) error {
	home, err := os.MkdirTemp(o.Bed.Dir, "home-"+o.Namespace+"-")
	if err != nil {
		return err
	}
	r.Enter, r.zae = enter, o.Zae
	zae := fmt.Sprintf("#!/bin/sh\nexport KUBECONFIG=%q ZAE_URL=${ZAE_URL:-%s} ZAE_TOKEN=${ZAE_TOKEN-%s}\n", o.Bed.Kubeconfig, url, r.Token)
	if certificates := os.Getenv("SSL_CERT_FILE"); certificates != "" {
		zae += fmt.Sprintf("export SSL_CERT_FILE=%q\n", certificates)
	}
	zae += fmt.Sprintf("exec %q %q \"$@\"\n", enter, o.Zae)
	o.Zae, o.Bed.Binaries.Kubectl = filepath.Join(home, "zae"), filepath.Join(home, "kubectl")
	r.Stack, r.Reader = &Stack{Bed: o.Bed, Namespace: o.Namespace, URL: url, Home: home, options: o}, reader
	return errors.Join(
		os.WriteFile(o.Zae, []byte(zae), 0o700),
		os.WriteFile(o.Bed.Binaries.Kubectl, fmt.Appendf(nil, "#!/bin/sh\nexec %q kubectl \"$@\"\n", enter), 0o700),
	)
}

// UseDomain addresses the installation that zae install --domain creates. The CLI then needs zae login.
func (r *Real) UseDomain(domain string) error {
	o := r.options
	o.Zae, r.domain, r.Token = r.zae, domain, ""
	return r.attach(o, r.Reader, "https://zae."+domain, r.Enter)
}

// InstallArgs returns the arguments that install zae on the node, as a user would on a real cluster.
func (r *Real) InstallArgs() []string {
	return []string{
		"install", "-n", r.Namespace, "--url", r.URL, "--issuer", r.Node.Identity.Issuer(), "--push-image", r.Registry + "/tools",
		"--set-file", "privateCA=" + r.Node.CAFile, "--set", "ingress.enabled=true", "--yes",
	}
}

// Install runs zae install with additional arguments, and waits until the API answers through the ingress.
func (r *Real) Install(ctx context.Context, args ...string) error {
	result, err := r.Zae(ctx, Call{Args: append(r.InstallArgs(), args...), Echo: r.options.Progress})
	if err == nil && result.Exit != 0 {
		err = errors.New(result.String())
	}
	if err != nil {
		return err
	}
	return r.WaitForAPI(ctx)
}

// WaitForAPI waits until the API answers through the ingress.
func (r *Real) WaitForAPI(ctx context.Context) error {
	var last error
	ready := testbed.HTTPReady(r.HTTP, r.URL+"/api/portal/cli/discovery")
	err := wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, 5*time.Minute, true, func(ctx context.Context) (bool, error) {
		last = ready(ctx)
		return last == nil, nil
	})
	if err != nil {
		return cmp.Or(last, err)
	}
	return nil
}

// Image returns the reference of an image that was pushed as name:tag.
func (r *Real) Image(name string) string { return r.Registry + "/" + name }
