package node

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

const (
	cgroupRoot = "/sys/fs/cgroup"
	// cgroupPrefix is followed by the supervisor's PID.
	cgroupPrefix = "zae-node-"
)

// requiredControllers are those without which the kubelet does not start.
var requiredControllers = []string{"cpu", "cpuset", "memory", "pids"}

// hierarchy is one line of /proc/self/cgroup.
type hierarchy struct {
	controllers string // such as "cpu,cpuacct" or "name=systemd"; empty for cgroup v2
	own         string // this process's cgroup
}

func (h hierarchy) mountPoint() string {
	return filepath.Join(cgroupRoot, strings.TrimPrefix(h.controllers, "name="))
}

func (h hierarchy) has(controller string) bool {
	return slices.Contains(strings.Split(h.controllers, ","), controller)
}

// parent returns the directory of the cgroup under which nodes run. With v1 it is this process's own, so that its limits
// apply. With v2 only the root can have both processes and children with controllers.
func (h hierarchy) parent() string {
	if h.controllers == "" {
		return cgroupRoot
	}
	return filepath.Join(h.mountPoint(), h.own)
}

// cgroups are the v1 hierarchies, or else the v2 hierarchy.
type cgroups []hierarchy

func parseCgroups(text string) cgroups {
	var v1, v2 cgroups
	for line := range strings.Lines(text) {
		switch fields := strings.SplitN(strings.TrimSpace(line), ":", 3); {
		case len(fields) < 3:
		case fields[1] == "":
			v2 = cgroups{{own: fields[2]}}
		default:
			v1 = append(v1, hierarchy{controllers: fields[1], own: fields[2]})
		}
	}
	if v1.has("memory") || v2 == nil {
		return v1
	}
	return v2
}

func (c cgroups) has(controller string) bool {
	return slices.ContainsFunc(c, func(h hierarchy) bool { return h.has(controller) })
}

func (c cgroups) unified() bool { return len(c) == 1 && c[0].controllers == "" }

func readCgroups() (cgroups, error) {
	text, err := os.ReadFile("/proc/self/cgroup")
	return parseCgroups(string(text)), err
}

// ownCgroups returns this process's hierarchies, or an error if a node cannot run under them.
func ownCgroups() (cgroups, error) {
	c, err := readCgroups()
	if err != nil {
		return nil, fmt.Errorf("the real node needs cgroups: %w", err)
	}
	delegated, _ := os.ReadFile(filepath.Join(cgroupRoot, "cgroup.subtree_control")) // exists only with v2
	for _, controller := range requiredControllers {
		if !c.has(controller) && !slices.Contains(strings.Fields(string(delegated)), controller) {
			return nil, fmt.Errorf("the real node needs the cgroup controller %s, which is not enabled under %s", controller, cgroupRoot)
		}
	}
	for _, h := range c {
		if err := unix.Access(h.parent(), unix.W_OK); err != nil {
			return nil, fmt.Errorf("the real node needs to create a cgroup in %s: %w", h.parent(), err)
		}
	}
	return c, nil
}

func (c cgroups) create(name string) error {
	for _, h := range c {
		if err := h.create(filepath.Join(h.parent(), name)); err != nil {
			return err
		}
	}
	return nil
}

func (h hierarchy) create(dir string) error {
	if err := os.Mkdir(dir, 0o755); err != nil {
		return err
	}
	if h.has("cpu") { // by default, the whole cluster would get the share of one process
		return writeValue(dir, "cpu.shares", "4096")
	}
	if !h.has("cpuset") {
		return nil
	}
	for _, file := range []string{"cpuset.cpus", "cpuset.mems"} { // a new cpuset is empty
		value, err := os.ReadFile(filepath.Join(dir, "..", file))
		if err != nil {
			return err
		}
		if err := writeValue(dir, file, string(value)); err != nil {
			return err
		}
	}
	return nil
}

func writeValue(dir, file, value string) error {
	return os.WriteFile(filepath.Join(dir, file), []byte(value), 0o644)
}

func enterCgroup(dir string) error { return writeValue(dir, "cgroup.procs", strconv.Itoa(os.Getpid())) }

func (c cgroups) join(name string) error {
	for _, h := range c {
		if err := enterCgroup(filepath.Join(h.parent(), name)); err != nil {
			return err
		}
	}
	return nil
}

func (c cgroups) leave() error {
	var errs []error
	for _, h := range c {
		errs = append(errs, enterCgroup(filepath.Join(h.mountPoint(), h.own)))
	}
	return errors.Join(errs...)
}

// remove retries, because a cgroup stays busy for a moment after its last process has exited.
func (c cgroups) remove(name string) error {
	var errs []error
	for _, h := range c {
		errs = append(errs, retryBusy(func() error { return removeCgroup(filepath.Join(h.parent(), name)) }))
	}
	return errors.Join(errs...)
}

func retryBusy(try func() error) error {
	deadline := time.Now().Add(time.Minute)
	for {
		if err := try(); !errors.Is(err, unix.EBUSY) || time.Now().After(deadline) {
			return err
		}
		time.Sleep(50 * time.Millisecond)
	}
}

func removeCgroup(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, entry := range entries {
		if entry.IsDir() {
			err = errors.Join(err, removeCgroup(filepath.Join(dir, entry.Name())))
		}
	}
	return errors.Join(err, os.Remove(dir))
}

// removeStale removes the cgroups of supervisors that were killed.
func (c cgroups) removeStale() {
	for _, h := range c {
		dirs, _ := filepath.Glob(filepath.Join(h.parent(), cgroupPrefix+"*"))
		for _, dir := range dirs {
			pid, err := strconv.Atoi(strings.TrimPrefix(filepath.Base(dir), cgroupPrefix))
			if err == nil && (pid == os.Getpid() || errors.Is(unix.Kill(pid, 0), unix.ESRCH)) {
				_ = removeCgroup(dir) // the next node tries again
			}
		}
	}
}

// mountCgroups mounts the node's own subtree as the root, and moves this process into a child of it.
func mountCgroups() error {
	c, err := readCgroups()
	if err != nil {
		return err
	}
	if c.unified() {
		return mountUnified(c[0])
	}
	if err := mount("tmpfs", cgroupRoot, "tmpfs", 0, "mode=755"); err != nil {
		return err
	}
	for _, h := range c {
		if err := os.Mkdir(h.mountPoint(), 0o755); err != nil {
			return err
		}
		options := strings.Replace(h.controllers, "name=", "none,name=", 1)
		if err := mount("cgroup", h.mountPoint(), "cgroup", 0, options); err != nil {
			return err
		}
		if err := h.enterSystem(); err != nil {
			return err
		}
	}
	return nil
}

func mountUnified(h hierarchy) error {
	if err := mount("cgroup2", cgroupRoot, "cgroup2", 0, ""); err != nil {
		return err
	}
	if err := h.enterSystem(); err != nil {
		return err
	}
	controllers, err := os.ReadFile(filepath.Join(cgroupRoot, "cgroup.controllers"))
	if err != nil {
		return err
	}
	enable := "+" + strings.Join(strings.Fields(string(controllers)), " +")
	// It is busy until the supervisor has left.
	return retryBusy(func() error { return writeValue(cgroupRoot, "cgroup.subtree_control", enable) })
}

func (h hierarchy) enterSystem() error {
	dir := filepath.Join(h.mountPoint(), "system")
	if err := h.create(dir); err != nil {
		return err
	}
	return enterCgroup(dir)
}
