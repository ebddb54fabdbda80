package node

import (
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"
)

// supervise runs init in new namespaces and cgroups, prints its PID once it is set up, and cleans up after it.
func supervise(dir string) error {
	caller := os.Getppid()
	// Init exits with the caller, so these signals would only prevent the cleanup.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGPIPE)
	hierarchies, err := ownCgroups()
	if err != nil {
		return err
	}
	hierarchies.removeStale()
	name := fmt.Sprint(cgroupPrefix, os.Getpid())
	err = hierarchies.create(name)
	if err == nil {
		err = superviseInit(dir, hierarchies, name)
	}
	err = errors.Join(err, hierarchies.remove(name))
	if os.Getppid() != caller {
		return errors.Join(err, os.RemoveAll(dir))
	}
	return err
}

func superviseInit(dir string, hierarchies cgroups, name string) error {
	cmd := reexec(initName, dir)
	cmd.Stdin, cmd.Stderr = os.Stdin, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags: syscall.CLONE_NEWNS | syscall.CLONE_NEWNET | syscall.CLONE_NEWPID | syscall.CLONE_NEWUTS |
			syscall.CLONE_NEWIPC | syscall.CLONE_NEWCGROUP,
		Pdeathsig: syscall.SIGKILL,
	}
	ready, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	// A cgroup namespace is rooted at the cgroups of the process that creates it.
	err = hierarchies.join(name)
	if err == nil {
		err = cmd.Start()
	}
	if err := errors.Join(err, hierarchies.leave()); err != nil {
		return err
	}
	if _, err := ready.Read(make([]byte, 1)); err == nil {
		fmt.Println(cmd.Process.Pid)
	}
	return cmd.Wait()
}
