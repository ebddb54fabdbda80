package pods

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
)

// Isolate runs bwrap with args in a network namespace that reaches only some TCP addresses of the host, under the same
// addresses. It is for programs that listen on every interface. stop sends SIGTERM and waits for the program.
func Isolate(addresses []string, log *os.File, args ...string) (stop func() error, err error) {
	dir, err := os.MkdirTemp("", "isolate")
	if err != nil {
		return nil, err
	}
	var listeners []io.Closer
	cleanUp := func() (err error) {
		for _, listener := range listeners {
			err = errors.Join(err, listener.Close())
		}
		return errors.Join(err, os.RemoveAll(dir))
	}
	for _, address := range addresses {
		listener, err := forward("unix", filepath.Join(dir, address), dialer("tcp", address))
		if err != nil {
			return nil, errors.Join(err, cleanUp())
		}
		listeners = append(listeners, listener)
	}
	cmd, stdin, err := (&sandbox{Dir: dir, Args: args, Reachable: addresses}).start(log)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("start a sandbox, which needs user namespaces: %w", err), cleanUp())
	}
	return func() error { return errors.Join(stdin.Close(), cmd.Wait(), cleanUp()) }, nil
}
