package portal_test

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"os"
	"regexp"
	"strconv"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/portal"
)

// During a rollout, a Service can route a connection to a deleted pod, which never answers.
func TestProxy_ReplacesAnUnansweredConnection(t *testing.T) {
	t.Parallel()
	inBothModes(t, func(t *testing.T, p proxiedApp) {
		p.app.last()
		var responses *bufio.Reader
		p.neverAnswerNextConnection(p.app, func() { _, responses = p.raw(p.head("Content-Length: 4") + "text") })
		status, _ := p.readResponse(responses)

		p.app.mu.Lock()
		defer p.app.mu.Unlock()
		if status != http.StatusOK || len(p.app.seen) != 1 {
			t.Errorf("got status %d, and the app got %d requests; want 200 and 1", status, len(p.app.seen))
		}
	})
}

func TestRegistration_ReplacesAnUnansweredConnection(t *testing.T) {
	t.Parallel()
	for name, declared := range map[string]bool{"a served manifest": false, "a declared manifest": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			app := newBackend(t)
			app.with(serveText(exampleManifest))
			b := newMemoryFixture(t, func(o *portal.Options) {
				o.Resolve = map[string]string{"example": app.address()}
				o.RetryInterval = time.Hour // only the first try counts
			})
			b.run()
			b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
			b.neverAnswerNextConnection(app, func() {
				b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
					running(a)
					if declared {
						a.Status.Plan.Chart.Annotations[v1alpha1.ChartAnnotationManifest] = "{}"
					}
				})
			})
			b.waitForRegistration("example", true, "")
		})
	}
}

// neverAnswerNextConnection makes the app's socket drop every packet of the first connection that connect causes.
func (b *fixture) neverAnswerNextConnection(app *backend, connect func()) {
	b.t.Helper()
	listener := app.server.Listener.(*net.TCPListener)
	drop := unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K}
	accept := unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K, K: 1 << 20}
	b.setFilter(listener, drop)
	connect()

	// The columns are the local address, the remote address and the state, in which 02 is SYN_SENT.
	connecting := regexp.MustCompile(fmt.Sprintf(`:([0-9A-F]{4}) [0-9A-F]{8}:%04X 02 `, listener.Addr().(*net.TCPAddr).Port))
	var port uint64
	b.eventually("a connection is attempted", func() error {
		sockets, err := os.ReadFile("/proc/net/tcp")
		if err != nil {
			return err
		}
		match := connecting.FindSubmatch(sockets)
		if match == nil {
			return fmt.Errorf("no socket connects to %s", listener.Addr())
		}
		port, err = strconv.ParseUint(string(match[1]), 16, 16)
		return err
	})

	loadSourcePort := unix.SockFilter{Code: unix.BPF_LD | unix.BPF_H | unix.BPF_ABS}
	skipUnlessFirst := unix.SockFilter{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: uint32(port), Jf: 1}
	b.setFilter(listener, loadSourcePort, skipUnlessFirst, drop, accept)
}

func (b *fixture) setFilter(listener *net.TCPListener, program ...unix.SockFilter) {
	b.t.Helper()
	socket, err := listener.SyscallConn()
	b.must(err)
	b.must(socket.Control(func(fd uintptr) {
		filter := unix.SockFprog{Len: uint16(len(program)), Filter: &program[0]}
		err = unix.SetsockoptSockFprog(int(fd), unix.SOL_SOCKET, unix.SO_ATTACH_FILTER, &filter)
	}))
	b.must(err)
}
