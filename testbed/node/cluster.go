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
		if _, err := os.Stat(fmt.Sprintf("/proc/%d/root%s", b.pid, containerdSocket)); err != nil {
			return err
		}
		return n.client.Discovery().RESTClient().Get().AbsPath("/readyz").Do(ctx).Error()
	}); err != nil {
		return err
	}
	if err := b.run(n.apiClients()); err != nil {
		return err
	}
	if err := n.createStorageClasses(ctx); err != nil {
		return err
	}
	b.background(n.provisionVolumes)
	if err := b.await(ctx, "the node", func() error { return n.checkReady(ctx, started) }); err != nil {
		return err
	}
	if !n.options.IgnoreNetworkPolicies { // the controller needs the Node's address
		if err := b.run([]program{{Name: "netpol", Args: []string{n.programs.netpol, n.Kubeconfig, serviceCIDR}}}); err != nil {
			return err
		}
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
		{Name: "kube-apiserver", Args: append([]string{
			n.programs.APIServer,
			"--etcd-servers=http://127.0.0.1:2379",
			"--advertise-address=" + nodeIP,
			"--service-cluster-ip-range=" + serviceCIDR,
			"--kubelet-preferred-address-types=InternalIP",
			"--allow-privileged=true",
		}, n.pki.APIServerArgs()...)},
		{
			Name: "containerd", Env: []string{"SSL_CERT_FILE=" + n.CAFile},
			Args: []string{filepath.Join(n.programs.debian, "usr/bin/containerd"), "--config=" + n.path("etc/containerd.toml")},
		},
	}
}

func (n *Node) apiClients() []program {
	conda := func(name string) string { return filepath.Join(n.programs.conda, "bin", name) }
	common := []string{"--secure-port=0", "--leader-elect=false", "--kube-api-qps=200", "--kube-api-burst=400"}
	return []program{
		{Name: "kube-controller-manager", Args: slices.Concat([]string{
			n.programs.ControllerManager,
			"--kubeconfig=" + n.path("etc/kube-controller-manager.kubeconfig"),
			"--flex-volume-plugin-dir=/var/lib/volume-plugins",
			"--pvclaimbinder-sync-period=3s",
		}, common, n.pki.ControllerManagerArgs())},
		{Name: "kube-scheduler", Args: append([]string{n.programs.Scheduler, "--kubeconfig=" + n.path("etc/kube-scheduler.kubeconfig")}, common...)},
		{Name: "kubelet", Args: []string{conda("kubelet"), "--config=" + n.path("etc/kubelet.yaml"), "--kubeconfig=" + n.Kubeconfig, "--node-ip=" + nodeIP}},
		{Name: "kube-proxy", Args: []string{conda("kube-proxy"), "--config=" + n.path("etc/kube-proxy.yaml")}},
		{Name: "coredns", Args: []string{conda("coredns"), "-conf", n.path("etc/Corefile")}},
	}
}

// checkReady returns why pods cannot run yet.
func (n *Node) checkReady(ctx context.Context, started time.Time) error {
	core := n.client.CoreV1()
	node, err := core.Nodes().Get(ctx, hostname, metav1.GetOptions{})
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
	if _, err := core.ServiceAccounts("default").Get(ctx, "default", metav1.GetOptions{}); err != nil {
		return err
	}
	conn, err := n.Dial(ctx, "tcp", "kubernetes.default.svc.cluster.local:443") // needs DNS and kube-proxy
	if err != nil {
		return err
	}
	return conn.Close()
}
