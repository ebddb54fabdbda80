// Package node runs Kubernetes with a real kubelet, containerd, kube-proxy, DNS, a NetworkPolicy
// controller and Traefik. It needs root, but no container engine. The node has its own namespaces and cgroup subtree and
// no route out, and it never outlives the process that started it.
//
// The registry and the OpenID provider run in the calling process, so they survive [Node.Kill].
package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/oidc"
)

// Addresses in the node's network namespace.
const (
	nodeIP      = "10.200.0.1" // the API server, the kubelet, DNS and Traefik
	edgeIP      = "10.200.0.2" // the registry and the OpenID provider
	serviceCIDR = "10.96.0.0/16"
	clusterCIDR = "10.244.0.0/16"
	podCIDR     = "10.244.0.0/24"
	apiServer   = "https://" + nodeIP + ":6443"

	// Names in zone resolve to nodeIP, except those of the registry and the provider.
	zone = "zae.test"
	// Registry is the host of the node's registry. containerd looks for every image there first, whatever its host.
	Registry = "registry." + zone
	// RegistryLogin is the user and password for its repositories under private/.
	RegistryLogin = "tester:secret"
)

// Options configure a Node. All fields are optional.
type Options struct {
	// Progress gets one line per step.
	Progress io.Writer
	// Publish serves the ingress and the OpenID provider on a port of the host's loopback too, for a browser. Their
	// URLs then use plain HTTP and names under localhost.
	Publish bool
	// Users replace the OpenID provider's default users.
	Users []oidc.User
	// IgnoreNetworkPolicies runs no policy controller, like a cluster whose network plugin has none.
	IgnoreNetworkPolicies bool
	// ACME runs Pebble, its DNS server for the names under [Domain], and a fake of k3s's Helm controller.
	// It cannot be combined with Publish.
	ACME bool
	// Workers is the number of additional nodes, which run only pods. See [Node.KillWorker].
	Workers int
	// Audit makes the API server log its requests to [Node.AuditLog].
	Audit bool
}

// Node is a running cluster. Its fields are set by [Start] and must not be changed.
type Node struct {
	Dir        string
	LogDir     string
	AuditLog   string // path; exists only with [Options.Audit]
	Kubeconfig string // path; has cluster-admin permissions, and works only inside the node's network
	CAFile     string // signs the certificates of the API server, the registry, the provider and the ingress
	// Enter is the path of a program that runs its arguments in the node's network, with KUBECONFIG and SSL_CERT_FILE
	// set and kubectl in PATH.
	Enter    string
	Identity *oidc.Provider
	// Transport reaches the node's network, resolves its names and trusts its CA.
	Transport *http.Transport

	options   Options
	programs  programs
	pki       testbed.PKI
	edge      *edge
	client    kubernetes.Interface
	removeDir func() error
	boot      atomic.Pointer[boot] // nil while the node is down
	workers   []*worker
}

// Start starts a node and waits until pods can be scheduled. ctx covers only startup. On error, nothing is left running.
func Start(ctx context.Context, o Options) (_ *Node, err error) {
	if err := Supported(); err != nil {
		return nil, err
	}
	if o.ACME && o.Publish {
		return nil, errors.New("a published node serves plain HTTP, so it cannot use ACME")
	}
	n := &Node{options: o}
	if n.programs, err = provide(ctx, o.Progress); err != nil {
		return nil, err
	}
	if n.Dir, n.removeDir, err = testbed.TempDir(); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, n.Stop())
		}
	}()
	if err := n.prepare(); err != nil {
		return nil, err
	}
	if n.edge, err = startEdge(n, o.Publish); err != nil {
		return nil, err
	}
	if err := n.writeConfig(); err != nil {
		return nil, err
	}
	if err := n.prepareWorkers(); err != nil {
		return nil, err
	}
	if err := n.pushPause(ctx); err != nil {
		return nil, err
	}
	return n, n.Boot(ctx)
}

// Supported returns a one-line error if this machine cannot run a node.
func Supported() error {
	if os.Geteuid() != 0 {
		return errors.New("the real node needs root")
	}
	_, err := ownCgroups()
	return err
}

func (n *Node) path(elem ...string) string {
	return filepath.Join(append([]string{n.Dir}, elem...)...)
}

func (n *Node) prepare() (err error) {
	for _, dir := range []string{"bin", "etc/cni", "logs", "var/lib", "var/log", "volumes"} {
		if err := os.MkdirAll(n.path(dir), 0o755); err != nil {
			return err
		}
	}
	if n.pki, err = testbed.CreatePKI(n.path("pki"), net.ParseIP(nodeIP), "*."+zone, "*.apps."+zone); err != nil {
		return err
	}
	for _, name := range []string{"admin", "kube-controller-manager", "kube-scheduler"} {
		if err := n.pki.WriteKubeconfig(n.path("etc", name+".kubeconfig"), apiServer, name); err != nil {
			return err
		}
	}
	n.LogDir, n.CAFile = n.path("logs"), n.pki.CAFile()
	n.AuditLog = n.path("logs/audit.log")
	if n.options.ACME {
		n.CAFile = n.path("etc/trusted.crt")
		if err := n.writeTrusted(n.pki.CAFile(), nil); err != nil {
			return err
		}
	}
	n.Kubeconfig, n.Enter = n.path("etc", "admin.kubeconfig"), n.path("enter")
	config, err := n.RestConfig()
	if err != nil {
		return err
	}
	if n.client, err = kubernetes.NewForConfig(config); err != nil {
		return err
	}
	trust, err := rest.TLSConfigFor(rest.AnonymousClientConfig(config))
	if err != nil {
		return err
	}
	// Without keep-alives, each request is balanced by kube-proxy, and none is sent to a node that was killed.
	n.Transport = &http.Transport{DialContext: n.Dial, TLSClientConfig: trust, DisableKeepAlives: true}
	return nil
}

// RestConfig returns a new client configuration for cluster-admin.
func (n *Node) RestConfig() (*rest.Config, error) {
	config, err := clientcmd.BuildConfigFromFlags("", n.Kubeconfig)
	if err != nil {
		return nil, err
	}
	config.Dial, config.QPS = n.Dial, -1
	config.Proxy = http.ProxyURL(nil)
	return config, nil
}

// URL returns the origin at which Traefik serves the Ingresses for a host. name is the host's part before the node's
// zone: a single label, or one under apps.
func (n *Node) URL(name string) string { return n.edge.url(name) }

// AppsDomain returns the domain, with its port if it has one, whose subdomains reach Traefik.
func (n *Node) AppsDomain() string {
	_, domain, _ := strings.Cut(n.URL("apps"), "://")
	return domain
}

// Boot starts a node again after [Node.Kill], with the data that it had.
func (n *Node) Boot(ctx context.Context) error {
	if n.boot.Load() != nil {
		return errors.New("the node is running")
	}
	start := time.Now()
	b, err := startBoot(n.Dir)
	if err != nil {
		return err
	}
	n.boot.Store(b)
	if err := n.startCluster(ctx, b, start); err != nil {
		return errors.Join(err, n.Kill())
	}
	for _, w := range n.workers {
		if err := n.bootWorker(ctx, b, w); err != nil {
			return errors.Join(fmt.Errorf("%s: %w", w.name, err), n.Kill())
		}
	}
	if n.options.Progress != nil {
		fmt.Fprintf(n.options.Progress, "the node is ready after %.1f s\n", time.Since(start).Seconds())
	}
	return nil
}

// Kill kills all processes of the node and its workers, and keeps their data.
func (n *Node) Kill() (err error) {
	if b := n.boot.Swap(nil); b != nil {
		err = b.kill()
	}
	for _, w := range n.workers {
		err = errors.Join(err, w.kill())
	}
	return err
}

// Stop kills the node and deletes its data.
func (n *Node) Stop() error {
	err := n.Kill()
	if n.edge != nil {
		n.edge.stop()
	}
	return errors.Join(err, n.removeDir())
}
