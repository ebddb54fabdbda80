package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

const workersDir = "workers"

// worker is a node that runs only pods. A veth pair connects it to the first node, which routes between the workers.
type worker struct {
	name, dir     string
	address, pods string
	boot          atomic.Pointer[boot] // nil while it is down
}

// clusterDir returns the directory of the first node, given that of any node.
func clusterDir(dir string) string {
	if parent := filepath.Dir(dir); filepath.Base(parent) == workersDir {
		return filepath.Dir(parent)
	}
	return dir
}

// Workers returns the names of the workers.
func (n *Node) Workers() (names []string) {
	for _, w := range n.workers {
		names = append(names, w.name)
	}
	return names
}

func (n *Node) prepareWorkers() error {
	for i := 1; i <= n.options.Workers; i++ {
		w := &worker{name: fmt.Sprint("worker-", i), address: fmt.Sprint("10.200.0.", 10+i), pods: fmt.Sprintf("10.244.%d.0/24", i)}
		w.dir = n.path(workersDir, w.name)
		for _, dir := range []string{"etc/cni", "logs", "var/lib", "var/log"} {
			if err := os.MkdirAll(filepath.Join(w.dir, dir), 0o755); err != nil {
				return err
			}
		}
		if err := os.Symlink(n.path("bin"), filepath.Join(w.dir, "bin")); err != nil {
			return err
		}
		if err := n.writeFiles(w.dir, w.pods, "etc/containerd.toml", "etc/cni/bridge.conflist", "etc/hosts", "etc/resolv.conf"); err != nil {
			return err
		}
		n.workers = append(n.workers, w)
	}
	return nil
}

func (n *Node) bootWorker(ctx context.Context, first *boot, w *worker) error {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Minute)
	defer cancel()
	started := time.Now().Add(-time.Second) // heartbeats have whole seconds
	b, err := startBoot(w.dir)
	if err != nil {
		return err
	}
	w.boot.Store(b)
	if err := w.connect(first, b); err != nil {
		return err
	}
	if err := b.run([]program{n.containerd(w.dir)}); err != nil {
		return err
	}
	if err := b.await(ctx, "containerd", b.checkContainerd); err != nil {
		return err
	}
	if err := b.run(n.agents(w.address)); err != nil {
		return err
	}
	if err := b.await(ctx, "the node", func() error { return n.checkSchedulable(ctx, w.name, started) }); err != nil {
		return err
	}
	return n.enforcePolicies(b)
}

// The commands of ip for the two ends of a worker's link.
const (
	linkToWorker = `link add NAME type veth peer name eth0 netns PID
link set NAME up
route add ADDRESS dev NAME src FIRST
route add PODS via ADDRESS dev NAME src FIRST
route replace ` + clusterCIDR + ` dev eth0 src FIRST`  // the pods of a lost worker time out

	linkToFirstNode = `link set eth0 up
address add ADDRESS/32 dev eth0
route add FIRST dev eth0
route add 10.200.0.0/24 via FIRST
route add ` + clusterCIDR + ` via FIRST
route add ` + serviceCIDR + ` via FIRST`
)

func (w *worker) connect(first, own *boot) error {
	fill := strings.NewReplacer("NAME", w.name, "PID", strconv.Itoa(own.pid), "ADDRESS", w.address, "PODS", w.pods, "FIRST", nodeIP)
	if err := first.ip(fill.Replace(linkToWorker)); err != nil {
		return err
	}
	return own.ip(fill.Replace(linkToFirstNode))
}

// ip configures the node's network. A child process inherits the namespace of the thread that starts it.
func (b *boot) ip(commands string) error {
	return b.inNetwork(func() error { return runIP(commands) })
}

// KillWorker kills a worker as if it had lost power: its link is deleted first, so that no peer sees a connection close.
func (n *Node) KillWorker(name string) error {
	first := n.boot.Load()
	i := slices.Index(n.Workers(), name)
	if first == nil || i < 0 {
		return fmt.Errorf("worker %q is not running", name)
	}
	err := first.ip("link delete " + name)
	return errors.Join(err, n.workers[i].kill())
}

// BootWorker starts a worker again after [Node.KillWorker], with the data that it had.
func (n *Node) BootWorker(ctx context.Context, name string) error {
	first := n.boot.Load()
	i := slices.Index(n.Workers(), name)
	if first == nil || i < 0 || n.workers[i].boot.Load() != nil {
		return fmt.Errorf("%q is not a stopped worker of a running cluster", name)
	}
	return n.bootWorker(ctx, first, n.workers[i])
}

func (w *worker) kill() error {
	if b := w.boot.Swap(nil); b != nil {
		return b.kill()
	}
	return nil
}
