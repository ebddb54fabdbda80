package node

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/testbed/internal/audit"
)

// startCluster starts the programs in dependency order.
func (n *Node) startCluster(ctx context.Context, b *boot, started time.Time) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	if err := n.edge.listen(b); err != nil {
		return err
	}
	if err := b.run(n.firstPrograms()); err != nil {
		return err
	}
	if err := b.await(ctx, "the API server and containerd", func() error {
		if err := b.checkContainerd(); err != nil {
			return err
		}
		return n.client.Discovery().RESTClient().Get().AbsPath("/readyz").Do(ctx).Error()
	}); err != nil {
		return err
	}
	if err := b.run(append(n.apiClients(), n.agents(nodeIP)...)); err != nil {
		return err
	}
	if err := n.createStorageClasses(ctx); err != nil {
		return err
	}
	b.background(n.provisionVolumes)
	if err := b.await(ctx, "the node", func() error { return n.checkReady(ctx, started) }); err != nil {
		return err
	}
	if err := n.enforcePolicies(b); err != nil {
		return err
	}
	if n.options.ACME {
		if err := n.startACME(ctx, b); err != nil {
			return err
		}
	}
	return n.startIngress(ctx, b)
}

func (n *Node) firstPrograms() []program {
	return []program{
		{Name: "etcd", Args: []string{n.programs.Etcd, "--data-dir=/var/lib/etcd", "--log-level=warn", "--unsafe-no-fsync"}},
		n.kubeAPIServer(),
		n.containerd(n.Dir),
	}
}

func (n *Node) kubeAPIServer() program {
	args := []string{
		n.programs.APIServer,
		"--etcd-servers=http://127.0.0.1:2379",
		"--advertise-address=" + nodeIP,
		"--service-cluster-ip-range=" + serviceCIDR,
		"--kubelet-preferred-address-types=InternalIP",
		"--allow-privileged=true",
	}
	args = append(args, n.pki.APIServerArgs()...)
	if n.options.Audit {
		args = append(args, audit.APIServerArgs(n.path("etc/audit-policy.yaml"), n.AuditLog)...)
	}
	return program{Name: "kube-apiserver", Args: args}
}

func (n *Node) containerd(dir string) program {
	return program{
		Name: "containerd", Env: []string{"SSL_CERT_FILE=" + n.CAFile},
		Args: []string{filepath.Join(n.programs.debian, "usr/bin/containerd"), "--config=" + filepath.Join(dir, "etc/containerd.toml")},
	}
}

func (b *boot) checkContainerd() error {
	_, err := os.Stat(fmt.Sprintf("/proc/%d/root%s", b.pid, containerdSocket))
	return err
}

func (n *Node) conda(name string) string { return filepath.Join(n.programs.conda, "bin", name) }

func (n *Node) apiClients() []program {
	common := []string{"--secure-port=0", "--leader-elect=false", "--kube-api-qps=200", "--kube-api-burst=400"}
	return []program{
		{Name: "kube-controller-manager", Args: slices.Concat([]string{
			n.programs.ControllerManager,
			"--kubeconfig=" + n.path("etc/kube-controller-manager.kubeconfig"),
			"--flex-volume-plugin-dir=/var/lib/volume-plugins",
			"--pvclaimbinder-sync-period=3s",
		}, common, n.pki.ControllerManagerArgs())},
		{Name: "kube-scheduler", Args: append([]string{n.programs.Scheduler, "--kubeconfig=" + n.path("etc/kube-scheduler.kubeconfig")}, common...)},
		{Name: "coredns", Args: []string{n.conda("coredns"), "-conf", n.path("etc/Corefile")}},
	}
}

// agents returns the Kubernetes components of the node with this address.
func (n *Node) agents(address string) []program {
	return []program{
		{Name: "kubelet", Args: []string{n.conda("kubelet"), "--config=" + n.path("etc/kubelet.yaml"), "--kubeconfig=" + n.Kubeconfig, "--node-ip=" + address}},
		{Name: "kube-proxy", Args: []string{n.conda("kube-proxy"), "--config=" + n.path("etc/kube-proxy.yaml")}},
	}
}

// enforcePolicies starts the NetworkPolicy controller, which needs the Node's address.
func (n *Node) enforcePolicies(b *boot) error {
	if n.options.IgnoreNetworkPolicies {
		return nil
	}
	return b.run([]program{{Name: "netpol", Args: []string{n.programs.netpol, n.Kubeconfig, serviceCIDR}}})
}

// checkSchedulable returns why a node does not accept pods yet.
func (n *Node) checkSchedulable(ctx context.Context, name string, started time.Time) error {
	node, err := n.client.CoreV1().Nodes().Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return err
	}
	// After a kill, the stored status is Ready until the new kubelet reports.
	ready := slices.ContainsFunc(node.Status.Conditions, func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue && c.LastHeartbeatTime.After(started)
	})
	if !ready || len(node.Spec.Taints) > 0 {
		return fmt.Errorf("the node is not ready; taints: %v", node.Spec.Taints)
	}
	return nil
}

// checkReady returns why pods cannot run yet.
func (n *Node) checkReady(ctx context.Context, started time.Time) error {
	if err := n.checkSchedulable(ctx, Name, started); err != nil {
		return err
	}
	if _, err := n.client.CoreV1().ServiceAccounts("default").Get(ctx, "default", metav1.GetOptions{}); err != nil {
		return err
	}
	conn, err := n.Dial(ctx, "tcp", "kubernetes.default.svc.cluster.local:443") // needs DNS and kube-proxy
	if err != nil {
		return err
	}
	return conn.Close()
}
