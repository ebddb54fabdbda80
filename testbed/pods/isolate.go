package pods

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// Isolate runs bwrap with args in a network namespace that reaches only one TCP address of the host, under the same
// address. It is for programs that listen on every interface. stop sends SIGTERM and waits for the program.
func Isolate(address string, log *os.File, args ...string) (stop func() error, err error) {
	dir, err := os.MkdirTemp("", "isolate")
	if err != nil {
		return nil, err
	}
	listener, err := forward("unix", filepath.Join(dir, address), dialer("tcp", address))
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(dir))
	}
	cleanUp := func() error { return errors.Join(listener.Close(), os.RemoveAll(dir)) }
	cmd, stdin, err := (&sandbox{Dir: dir, Args: args, Reachable: []string{address}}).start(log)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("start a sandbox, which needs user namespaces: %w", err), cleanUp())
	}
	return func() error { return errors.Join(stdin.Close(), cmd.Wait(), cleanUp()) }, nil
}
