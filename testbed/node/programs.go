package node

import (
	"context"
	"fmt"
	"io"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/debian"
)

// programs locates what the node runs.
type programs struct {
	testbed.Binaries
	conda   string // the prefix with the kubelet, kube-proxy and CoreDNS
	debian  string // the root of the unpacked packages
	traefik string
	netpol  string // the NetworkPolicy controller
}

func provide(ctx context.Context, progress io.Writer) (p programs, err error) {
	if p.Binaries, err = testbed.Build(ctx, progress); err != nil {
		return p, err
	}
	version := testbed.KubernetesVersion()
	if p.conda, err = testbed.Cached(ctx, "node-"+version, progress, func(prefix string) error {
		return testbed.CondaCreate(ctx, prefix, "kubernetes-node="+version, "coredns")
	}); err != nil {
		return p, fmt.Errorf("the real node needs the kubelet from conda-forge: %w", err)
	}
	if p.traefik, err = testbed.Traefik(ctx, progress); err != nil {
		return p, err
	}
	if p.netpol, err = images.BuildPolicyController(ctx, progress); err != nil {
		return p, err
	}
	p.debian, err = debian.Unpack(ctx, progress, "containerd", "runc", "containernetworking-plugins",
		"iptables", "libip4tc2", "libip6tc2", "libxtables12", "libnetfilter-conntrack3", "libnfnetlink0", "libmnl0", "ipset", "libipset13")
	return p, err
}

const pauseImage = Registry + "/pause:3.10"

// pushPause pushes the sandbox image. Through the mirror, it also serves as the stand-in charts' registry.k8s.io/pause.
func (n *Node) pushPause(ctx context.Context) error {
	pause, err := images.Pause(ctx, n.options.Progress)
	if err != nil {
		return err
	}
	return pause.Push(ctx, n.RegistryOnHost()+pauseImage[len(Registry):])
}

// RegistryOnHost returns the loopback address at which this process reaches the [Registry] over plain HTTP.
func (n *Node) RegistryOnHost() string { return n.edge.registry.Addr() }
