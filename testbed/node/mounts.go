package node

import (
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

func mount(source, target, kind string, flags uintptr, data string) error {
	if err := unix.Mount(source, target, kind, flags, data); err != nil {
		return fmt.Errorf("mount %s: %w", target, err)
	}
	return nil
}

func bind(source, target string) error { return mount(source, target, "", unix.MS_BIND, "") }

// setUpMounts makes the host's root file system and kernel settings read-only, and gives the node its own state in dir.
func setUpMounts(dir string) error {
	const readOnly = unix.MS_REMOUNT | unix.MS_BIND | unix.MS_RDONLY
	for _, m := range []struct {
		source, target, kind string
		flags                uintptr
	}{
		{target: "/", flags: unix.MS_REC | unix.MS_PRIVATE},
		{source: clusterDir(dir), target: clusterDir(dir), flags: unix.MS_BIND}, // has the volumes of all nodes
		{source: "proc", target: "/proc", kind: "proc"},
		{source: "/proc/sys", target: "/proc/sys", flags: unix.MS_BIND},
		{source: "/proc/sys/net", target: "/proc/sys/net", flags: unix.MS_BIND}, // belongs to the network namespace
		{target: "/proc/sys", flags: readOnly},
		{source: "sysfs", target: "/sys", kind: "sysfs", flags: unix.MS_RDONLY},
		{source: "tmpfs", target: "/run", kind: "tmpfs"},
		{source: filepath.Join(dir, "var/lib"), target: "/var/lib", flags: unix.MS_BIND},
		{source: filepath.Join(dir, "var/log"), target: "/var/log", flags: unix.MS_BIND},
		{source: filepath.Join(dir, "etc/hosts"), target: "/etc/hosts", flags: unix.MS_BIND},
		{target: "/", flags: readOnly},
	} {
		if err := mount(m.source, m.target, m.kind, m.flags, ""); err != nil {
			return err
		}
	}
	for _, step := range []func() error{mountCgroups, mountDevices, maskKernelSettings} {
		if err := step(); err != nil {
			return err
		}
	}
	if err := replaceResolvConf(filepath.Join(dir, "etc/resolv.conf")); err != nil {
		return err
	}
	// The kubelet needs shared mounts. They form new peer groups, so nothing propagates to the host.
	return mount("", "/", "", unix.MS_REC|unix.MS_SHARED, "")
}

func replaceResolvConf(source string) error {
	const path = "/etc/resolv.conf"
	target, err := os.Readlink(path)
	if _, missing := os.Stat(path); err != nil || missing == nil {
		return bind(source, path)
	}
	// It is a link into the host's /run, as with systemd-resolved.
	if !filepath.IsAbs(target) {
		target = filepath.Join("/etc", target)
	}
	if err := os.MkdirAll(filepath.Dir(target), 0o755); err != nil {
		return err
	}
	return os.Symlink(source, target)
}

// maskKernelSettings mounts plain files over host-wide settings. The kubelet would otherwise change them, or exit.
func maskKernelSettings() error {
	for setting, value := range map[string]string{
		"vm/overcommit_memory": "1", "vm/panic_on_oom": "0", "kernel/panic": "10", "kernel/panic_on_oops": "1",
		"kernel/keys/root_maxkeys": "1000000", "kernel/keys/root_maxbytes": "25000000",
	} {
		file := filepath.Base(setting)
		if err := writeValue("/run", file, value+"\n"); err != nil {
			return err
		}
		if err := bind(filepath.Join("/run", file), filepath.Join("/proc/sys", setting)); err != nil {
			return err
		}
	}
	return nil
}

// mountDevices replaces /dev with one that has no disks.
func mountDevices() error {
	if err := mount("tmpfs", "/dev", "tmpfs", 0, "mode=755"); err != nil {
		return err
	}
	defer unix.Umask(unix.Umask(0))
	for name, device := range map[string]uint64{
		"null": unix.Mkdev(1, 3), "zero": unix.Mkdev(1, 5), "full": unix.Mkdev(1, 7),
		"random": unix.Mkdev(1, 8), "urandom": unix.Mkdev(1, 9), "tty": unix.Mkdev(5, 0),
	} {
		if err := unix.Mknod("/dev/"+name, unix.S_IFCHR|0o666, int(device)); err != nil {
			return fmt.Errorf("create /dev/%s: %w", name, err)
		}
	}
	for name, target := range map[string]string{
		"fd": "/proc/self/fd", "stdin": "fd/0", "stdout": "fd/1", "stderr": "fd/2", "ptmx": "pts/ptmx",
		"kmsg": "null", // the kubelet exits without it
	} {
		if err := os.Symlink(target, "/dev/"+name); err != nil {
			return err
		}
	}
	for _, dir := range []string{"/dev/pts", "/dev/shm"} {
		if err := os.Mkdir(dir, 0o755); err != nil {
			return err
		}
	}
	return mount("devpts", "/dev/pts", "devpts", 0, "newinstance,ptmxmode=666")
}
