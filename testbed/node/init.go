package node

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
)

// Name is the name of the first node, which runs the control plane, DNS and Traefik.
const Name = "node"

// runInit is PID 1 of the node. It returns when its standard input is closed or one of its programs exits.
func runInit(dir string) error {
	if os.Getpid() != 1 {
		return errors.New("init must run in its own namespaces")
	}
	if err := setUpMounts(dir); err != nil {
		return err
	}
	if err := setUpNetwork(dir); err != nil {
		return err
	}
	exits := make(chan os.Signal, 1)
	signal.Notify(exits, syscall.SIGCHLD)
	fmt.Println()

	requests, running := readRequests(), map[int]string{}
	for {
		select {
		case p, ok := <-requests:
			if !ok {
				return nil
			}
			killProgram(running, p.Name)
			pid, err := startProgram(dir, p)
			if err != nil {
				return fmt.Errorf("start %s: %w", p.Name, err)
			}
			running[pid] = p.Name
		case <-exits:
			if name := reap(running); name != "" {
				log, _ := os.ReadFile(logPath(dir, name))
				return fmt.Errorf("%s exited:\n%s", name, log[max(0, len(log)-2000):])
			}
		}
	}
}

func readRequests() <-chan program {
	requests := make(chan program)
	go func() {
		defer close(requests)
		for decoder := json.NewDecoder(os.Stdin); ; {
			var p program
			if decoder.Decode(&p) != nil {
				return
			}
			requests <- p
		}
	}()
	return requests
}

func logPath(dir, name string) string { return filepath.Join(dir, "logs", name+".log") }

func startProgram(dir string, p program) (pid int, err error) {
	log, err := os.OpenFile(logPath(dir, p.Name), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return 0, err
	}
	defer log.Close()
	cmd := exec.Command(p.Args[0], p.Args[1:]...) //nolint:noctx // it runs as long as init
	cmd.Dir, cmd.Stdout, cmd.Stderr = dir, log, log
	// GOGC trades memory for CPU, which limits the speed of the tests.
	cmd.Env = append([]string{"PATH=" + filepath.Join(dir, "bin") + ":" + systemPath, "TMPDIR=/run", "HOME=/run", "GOGC=400"}, p.Env...)
	if err := cmd.Start(); err != nil {
		return 0, err
	}
	return cmd.Process.Pid, nil
}

func killProgram(running map[int]string, name string) {
	for pid := range running {
		if running[pid] == name {
			_ = syscall.Kill(pid, syscall.SIGKILL) // both calls fail only if it has exited
			_, _ = syscall.Wait4(pid, nil, 0, nil)
			delete(running, pid)
		}
	}
}

// reap collects exited children, including orphans. It returns the name of a program that was among them.
func reap(running map[int]string) string {
	for {
		pid, _ := syscall.Wait4(-1, nil, syscall.WNOHANG, nil)
		if name := running[pid]; pid <= 0 || name != "" {
			return name
		}
	}
}

const firstNodeNetwork = `link set lo up
link add eth0 type veth peer name void
link set void up
link set eth0 up
address add ` + nodeIP + `/24 dev eth0
address add ` + edgeIP + `/24 dev eth0
route add ` + serviceCIDR + ` dev eth0 src ` + nodeIP

// runIP runs commands of ip in the network namespace of the calling thread.
func runIP(commands string) error {
	cmd := exec.Command("ip", "-batch", "-") //nolint:noctx // it returns at once
	cmd.Stdin = strings.NewReader(commands + "\n")
	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("ip: %w: %s", err, output)
	}
	return nil
}

// setUpNetwork creates no default route, so that nothing in the node can reach the host or the internet.
func setUpNetwork(dir string) error {
	hostname := Name
	commands := firstNodeNetwork
	if isWorker := clusterDir(dir) != dir; isWorker {
		hostname = filepath.Base(dir)
		commands = "link set lo up" // the first node connects it
	}
	if err := syscall.Sethostname([]byte(hostname)); err != nil {
		return err
	}
	// Chromium cancels its requests whenever an address changes, such as the link-local one of a pod's interface.
	if err := writeValue("/proc/sys/net", "ipv6/conf/default/disable_ipv6", "1"); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	if err := runIP(commands); err != nil {
		return err
	}
	if err := writeValue("/proc/sys/net", "bridge/bridge-nf-call-iptables", "1"); err != nil {
		return fmt.Errorf("the real node needs the kernel module br_netfilter: %w", err)
	}
	return writeValue("/proc/sys/net", "ipv4/ip_forward", "1")
}
