package nodetest

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
)

func TestNode_HasNoRouteOut(t *testing.T) {
	needNode(t)
	h := newHarness(t)
	routes, err := exec.CommandContext(h.ctx, h.Node.Enter, "ip", "route", "show").Output()
	h.must(err)
	for route := range strings.Lines(string(routes)) {
		if !slices.Contains([]string{"10.96.0.0/16", "10.200.0.0/24", "10.244.0.0/24"}, strings.Fields(route)[0]) {
			t.Errorf("the node has the route %s", route)
		}
	}
	links, err := exec.CommandContext(h.ctx, h.Node.Enter, "ip", "-oneline", "link", "show", "eth0").Output()
	h.must(err)
	if !strings.Contains(string(links), "eth0@void") {
		t.Errorf("the peer of eth0 is outside the node: %s", links)
	}
}

// ownerEnv makes TestNode_CleansUpAfterAKill act as the process that is killed.
const ownerEnv = "ZAE_TEST_NODE_OWNER"

func TestNode_CleansUpAfterAKill(t *testing.T) {
	needNode(t)
	if os.Getenv(ownerEnv) != "" {
		runPodUntilKilled(t)
		return
	}
	awaitNodeSlot(t)
	h := &harness{T: t, ctx: t.Context()}
	before := hostState(t)
	owner := exec.CommandContext(h.ctx, os.Args[0], "-test.run=^"+t.Name()+"$")
	owner.Env, owner.Stderr = append(os.Environ(), ownerEnv+"=1", "ZAE_BIN="+zae, "TMPDIR="+scratch), t.Output()
	_, err := owner.StdinPipe() // it exits when this process does
	h.must(err)
	stdout, err := owner.StdoutPipe()
	h.must(err)
	h.must(owner.Start())
	dir, err := bufio.NewReader(stdout).ReadString('\n')
	h.must(err)
	dir = strings.TrimSpace(dir)
	pid, err := os.ReadFile(filepath.Join(dir, "pid"))
	h.must(err)
	cgroup := nodeCgroup(t, string(pid))
	if len(cgroupDirs(cgroup)) == 0 || !slices.Contains(processesIn(cgroup), "sleep") {
		t.Fatalf("the pod does not run in the cgroup %s: %v", cgroup, processesIn(cgroup))
	}

	h.must(owner.Process.Kill())
	_ = owner.Wait() // it was killed
	wait.For(h, "the node's processes, cgroups and files are gone", func() error {
		_, err := os.Stat(dir)
		return errors.Join(
			wait.Len(processesIn(cgroup), 0),
			wait.Len(cgroupDirs(cgroup), 0),
			wait.That(os.IsNotExist(err), "stat %s: %v", dir, err),
		)
	})
	if after := hostState(t); after != before {
		t.Errorf("the host changed from\n%s\nto\n%s", before, after)
	}
}

func runPodUntilKilled(t *testing.T) {
	h := newNode(t)
	h.Namespace = "default"
	h.kubectl("run", "sleeper", "--image", h.Image("busybox:1"), "--", "sleep", "3600")
	h.kubectl("wait", "--for=condition=Ready", "--timeout=4m", "pod/sleeper")
	fmt.Println(h.Node.Dir)
	_, _ = os.Stdin.Read(make([]byte, 1))
}

// nodeCgroup returns the name of the cgroup subtree of a node's process.
func nodeCgroup(t *testing.T, pid string) string {
	text, _ := os.ReadFile("/proc/" + pid + "/cgroup")
	for part := range strings.SplitSeq(string(text), "/") {
		if strings.HasPrefix(part, "zae-node-") {
			return part
		}
	}
	t.Fatalf("process %s is not in a node's cgroup: %s", pid, text)
	return ""
}

func cgroupDirs(name string) (dirs []string) {
	_ = filepath.WalkDir("/sys/fs/cgroup", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && strings.HasPrefix(entry.Name(), "zae-node-") {
			if entry.Name() == name {
				dirs = append(dirs, path)
			}
			return fs.SkipDir
		}
		return nil
	})
	return dirs
}

func processesIn(cgroup string) (names []string) {
	files, _ := filepath.Glob("/proc/[0-9]*/cgroup")
	for _, file := range files {
		if text, _ := os.ReadFile(file); strings.Contains(string(text), "/"+cgroup+"/") {
			name, _ := os.ReadFile(filepath.Join(filepath.Dir(file), "comm"))
			names = append(names, strings.TrimSpace(string(name)))
		}
	}
	return names
}

// hostState lists the host's mounts, interfaces and firewall tables, and the settings that a kubelet or kube-proxy
// would change.
func hostState(t *testing.T) string {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	state, err := exec.CommandContext(ctx, "sh", "-c", `cut -d ' ' -f 1-3 /proc/mounts; ls /sys/class/net
grep -s '' /proc/net/ip_tables_names /proc/net/ip6_tables_names /proc/sys/vm/overcommit_memory /proc/sys/vm/panic_on_oom \
  /proc/sys/kernel/panic /proc/sys/kernel/panic_on_oops /proc/sys/net/ipv4/ip_forward /proc/sys/net/netfilter/nf_conntrack_max
true`).Output()
	if err != nil {
		t.Fatal(err)
	}
	return string(state)
}
