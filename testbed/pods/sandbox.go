package pods

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	sandboxVariable = "ZAE_TESTBED_SANDBOX"
	stopGrace       = 15 * time.Second
)

// sandbox is a copy of this program in a new network namespace, so that pods can use the same ports. It runs bwrap and
// relays connections through Unix sockets in Dir. Closing its stdin stops it, so it cannot outlive the runner.
type sandbox struct {
	Dir       string
	Args      []string          // arguments for bwrap
	Ports     map[string]string // addresses in the pod, by port name
	Reachable []string          // addresses on the host
}

func init() {
	if config := os.Getenv(sandboxVariable); config != "" {
		if err := runSandbox(config); err != nil {
			fmt.Fprintln(os.Stderr, "sandbox:", err)
			os.Exit(1)
		}
		os.Exit(0)
	}
}

func (s *sandbox) start(log *os.File) (*exec.Cmd, io.Closer, error) {
	config, err := json.Marshal(s)
	if err != nil {
		return nil, nil, err
	}
	cmd := exec.CommandContext(context.Background(), "/proc/self/exe")
	cmd.Env, cmd.Stdout, cmd.Stderr = []string{sandboxVariable + "=" + string(config), "PATH=" + os.Getenv("PATH")}, log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Setpgid:     true, // Ctrl-C reaches only the runner
		Cloneflags:  syscall.CLONE_NEWUSER | syscall.CLONE_NEWNET,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{HostID: os.Getgid(), Size: 1}},
	}
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return nil, nil, err
	}
	return cmd, stdin, cmd.Start()
}

func runSandbox(config string) error {
	var s sandbox
	if err := json.Unmarshal([]byte(config), &s); err != nil {
		return err
	}
	if err := enableLoopback(); err != nil {
		return err
	}
	for name, address := range s.Ports {
		if _, err := forward("unix", filepath.Join(s.Dir, name), dialer("tcp", address)); err != nil {
			return err
		}
	}
	for _, address := range s.Reachable {
		if _, err := forward("tcp", address, dialer("unix", filepath.Join(s.Dir, address))); err != nil {
			return err
		}
	}
	info, infoWriter, err := os.Pipe()
	if err != nil {
		return err
	}
	ctx, kill := context.WithCancel(context.Background())
	defer kill()
	cmd := exec.CommandContext(ctx, "bwrap", append([]string{"--die-with-parent", "--info-fd", "3"}, s.Args...)...)
	cmd.Stdout, cmd.Stderr, cmd.ExtraFiles = os.Stdout, os.Stderr, []*os.File{infoWriter}
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		time.AfterFunc(stopGrace, kill)
		var child struct {
			PID int `json:"child-pid"`
		}
		if json.NewDecoder(info).Decode(&child) == nil && child.PID > 0 {
			_ = syscall.Kill(child.PID, syscall.SIGTERM) // bwrap does not forward signals
		}
	}()
	return cmd.Run()
}

func enableLoopback() error {
	socket, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM, 0)
	if err != nil {
		return err
	}
	defer unix.Close(socket)
	request, err := unix.NewIfreq("lo")
	if err != nil {
		return err
	}
	request.SetUint16(unix.IFF_UP)
	return unix.IoctlIfreq(socket, unix.SIOCSIFFLAGS, request)
}

func dialer(network, address string) func() (net.Conn, error) {
	return func() (net.Conn, error) { return new(net.Dialer).DialContext(context.Background(), network, address) }
}

// forward relays each connection to dial, until the listener is closed.
func forward(network, address string, dial func() (net.Conn, error)) (net.Listener, error) {
	listener, err := new(net.ListenConfig).Listen(context.Background(), network, address)
	if err != nil {
		return nil, err
	}
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go relay(conn, dial)
		}
	}()
	return listener, nil
}

func relay(from net.Conn, dial func() (net.Conn, error)) {
	defer from.Close()
	to, err := dial()
	if err != nil {
		return
	}
	go func() {
		defer to.Close()
		_, _ = io.Copy(to, from)
	}()
	_, _ = io.Copy(from, to)
}
