package nodetest

import (
	"context"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

// externalPostgresURI reaches an externalPostgres from a node that has the option ACME.
const externalPostgresURI = "postgresql://app:c4n4ry-company@db." + node.Domain + "/app"

// externalPostgres is a PostgreSQL server on this machine, which outlives the nodes. It listens on a socket in dir.
type externalPostgres struct {
	bin, dir string
}

// startExternalPostgres runs a server with the database app until the test ends.
func (h *harness) startExternalPostgres() *externalPostgres {
	h.Helper()
	prefix, err := images.PostgresPrefix(h.ctx, os.Stderr)
	h.must(err)
	p := &externalPostgres{bin: filepath.Join(prefix, "bin"), dir: h.TempDir()}

	const script = `"$0/initdb" -D data -U postgres -A trust -E UTF8 --no-locale --no-sync && exec "$0/postgres" -D data -F -h '' -k "$PWD"`
	cmd := exec.CommandContext(h.Context(), "sh", "-c", script, p.bin)
	cmd.Dir = p.dir
	cmd.Stderr = h.Output()
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGQUIT) }
	// PostgreSQL refuses to run as root, and another user cannot read root's cache. In a user namespace, root has another ID.
	rootAsNobody := []syscall.SysProcIDMap{{ContainerID: 65534, HostID: 0, Size: 1}}
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  syscall.CLONE_NEWUSER,
		UidMappings: rootAsNobody,
		GidMappings: rootAsNobody,
		Pdeathsig:   syscall.SIGQUIT,
	}
	h.must(cmd.Start())
	h.Cleanup(func() { _ = cmd.Wait() }) // the test's context has stopped it

	wait.For(h, "the external database starts", func() error { return p.command(h.ctx, "postgres", "SELECT").Run() })
	h.must(p.command(h.ctx, "postgres", "CREATE USER app").Run())
	h.must(p.command(h.ctx, "postgres", "CREATE DATABASE app OWNER app").Run())
	return p
}

// command runs a statement as a user, in the database of the same name.
func (p *externalPostgres) command(ctx context.Context, user, statement string) *exec.Cmd {
	return exec.CommandContext(ctx, filepath.Join(p.bin, "psql"), "-qAt", "-h", p.dir, "-U", user, "-c", statement)
}

// query runs a statement as another client of the database would, and returns the rows with spaces between them.
func (p *externalPostgres) query(h *harness, statement string) string {
	h.Helper()
	out, err := p.command(h.ctx, "app", statement).CombinedOutput()
	if err != nil {
		h.Fatalf("%s: %v: %s", statement, err, out)
	}
	return strings.Join(strings.Fields(string(out)), " ")
}

// connect lets a node reach the server at externalPostgresURI, and returns a counter of its connections.
func (p *externalPostgres) connect(h *harness) *atomic.Int32 {
	h.Helper()
	listener, err := h.Node.Listen(h.ctx, net.JoinHostPort(h.get("nodes", ".items[0].status.addresses[0].address"), "5432"))
	h.must(err)
	h.Cleanup(func() { listener.Close() })

	var connections atomic.Int32
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			connections.Add(1)
			go p.forward(client)
		}
	}()
	return &connections
}

// forward copies in both directions until either side closes its connection.
func (p *externalPostgres) forward(client net.Conn) {
	defer client.Close()
	server, err := net.Dial("unix", filepath.Join(p.dir, ".s.PGSQL.5432"))
	if err != nil {
		return
	}
	go func() {
		_, _ = io.Copy(server, client)
		server.Close()
	}()
	_, _ = io.Copy(client, server)
}
