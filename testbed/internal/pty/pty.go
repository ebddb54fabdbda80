// Package pty opens pseudo-terminals, on which tests answer the CLI's prompts.
package pty

import (
	"errors"
	"os"
	"os/exec"
	"strconv"
	"syscall"

	"golang.org/x/sys/unix"
)

// Start starts cmd on a new terminal of the given width, and returns the user's end of it, which the caller closes.
// cmd keeps its Stdout if that is set.
func Start(cmd *exec.Cmd, columns uint16) (*os.File, error) {
	master, slave, err := open(columns)
	if err != nil {
		return nil, err
	}
	defer slave.Close()
	cmd.Stdin = slave
	cmd.Stderr = slave
	if cmd.Stdout == nil {
		cmd.Stdout = slave
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	if err := cmd.Start(); err != nil {
		return nil, errors.Join(err, master.Close())
	}
	return master, nil
}

func open(columns uint16) (master, slave *os.File, err error) {
	// Without O_NONBLOCK, a pending read would keep a closed terminal open.
	fd, err := unix.Open("/dev/ptmx", unix.O_RDWR|unix.O_NOCTTY|unix.O_CLOEXEC|unix.O_NONBLOCK, 0)
	if err != nil {
		return nil, nil, err
	}
	master = os.NewFile(uintptr(fd), "/dev/ptmx")
	fail := func(err error) (*os.File, *os.File, error) { return nil, nil, errors.Join(err, master.Close()) }
	if err := unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0); err != nil {
		return fail(err)
	}
	n, err := unix.IoctlGetInt(fd, unix.TIOCGPTN)
	if err != nil {
		return fail(err)
	}
	if err := unix.IoctlSetWinsize(fd, unix.TIOCSWINSZ, &unix.Winsize{Row: 40, Col: columns}); err != nil {
		return fail(err)
	}
	if slave, err = os.OpenFile("/dev/pts/"+strconv.Itoa(n), os.O_RDWR|unix.O_NOCTTY, 0); err != nil {
		return fail(err)
	}
	return master, slave, nil
}
