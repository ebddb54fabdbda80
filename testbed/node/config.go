package node

import (
	"embed"
	"os"
	"path/filepath"
	"strings"
	"text/template"

	"zaentrum.io/zae/testbed/internal/audit"
)

const containerdSocket = "/run/containerd/containerd.sock"

//go:embed config
var configTemplates embed.FS

// writeFiles renders the templates for the first node or a worker, each of which has its own directory and pod network.
func (n *Node) writeFiles(dir, pods string, paths ...string) error {
	templates, err := template.New("").Option("missingkey=error").ParseFS(configTemplates, "config/*")
	if err != nil {
		return err
	}
	values := map[string]any{
		"Dir": dir, "Debian": n.programs.debian, "CA": n.CAFile, "Kubeconfig": n.Kubeconfig, "Socket": containerdSocket,
		"NodeIP": nodeIP, "EdgeIP": edgeIP, "PodCIDR": pods, "Zone": zone, "Registry": Registry, "Pause": pauseImage,
		"ServerCert": n.pki.ServerCertFile(), "ServerKey": n.pki.ServerKeyFile(),
		"ACME": n.options.ACME, "Domain": Domain, "ClusterCIDR": clusterCIDR,
	}
	for _, path := range paths {
		var text strings.Builder
		if err := templates.ExecuteTemplate(&text, filepath.Base(path), values); err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(dir, path), []byte(text.String()), 0o755); err != nil {
			return err
		}
	}
	return nil
}

// writeConfig writes the programs' configuration files and the scripts.
func (n *Node) writeConfig() error {
	err := n.writeFiles(n.Dir, podCIDR,
		"etc/containerd.toml", "etc/cni/bridge.conflist", "etc/kubelet.yaml", "etc/kube-proxy.yaml", "etc/Corefile",
		"etc/hosts", "etc/resolv.conf", "etc/traefik-tls.yaml", "bin/iptables", "bin/ipset", "enter",
		"etc/pebble.json", "bin/ctr")
	if err != nil {
		return err
	}
	if err := os.WriteFile(n.path("etc/audit-policy.yaml"), audit.Policy, 0o644); err != nil {
		return err
	}
	links := map[string]string{"kubectl": n.programs.Kubectl}
	for _, program := range []string{"usr/bin/containerd-shim-runc-v2", "usr/sbin/runc"} {
		links[filepath.Base(program)] = filepath.Join(n.programs.debian, program)
	}
	for _, name := range []string{"iptables-save", "iptables-restore", "ip6tables", "ip6tables-save", "ip6tables-restore"} {
		links[name] = "iptables"
	}
	for name, target := range links {
		if err := os.Symlink(target, n.path("bin", name)); err != nil {
			return err
		}
	}
	return nil
}
