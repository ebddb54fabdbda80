package proxy

import (
	"bufio"
	"context"
	"errors"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/telemetry"
)

// idleConn times out after a period without traffic in either direction.
type idleConn struct {
	net.Conn
	idle time.Duration
	last atomic.Int64 // time of the last traffic, in Unix nanoseconds
}

func (c *idleConn) touch() time.Time {
	now := time.Now()
	c.last.Store(now.UnixNano())
	return now
}

func (c *idleConn) Read(p []byte) (int, error) {
	until := c.touch().Add(c.idle)
	for {
		if err := c.SetReadDeadline(until); err != nil {
			return 0, err
		}
		n, err := c.Conn.Read(p)
		if n > 0 {
			c.touch()
		}
		if n == 0 && errors.Is(err, os.ErrDeadlineExceeded) {
			// Writes count as traffic, since a long upload gets no response until it finishes.
			if until = time.Unix(0, c.last.Load()).Add(c.idle); time.Now().Before(until) {
				continue
			}
		}
		return n, err
	}
}

func (c *idleConn) Write(p []byte) (int, error) {
	if err := c.SetWriteDeadline(c.touch().Add(c.idle)); err != nil {
		return 0, err
	}
	n, err := c.Conn.Write(p)
	if n > 0 {
		c.touch()
	}
	return n, err
}

// deadlineBody replaces the server's whole-request timeout with a per-read timeout, to allow large uploads.
type deadlineBody struct {
	body    io.Reader
	control *http.ResponseController
	timeout time.Duration
	err     error
	ended   atomic.Bool
	closed  atomic.Bool
}

func (b *deadlineBody) Read(p []byte) (int, error) {
	// The transport reads once more after the last byte. The server closes the body when the response begins, and an
	// error from that read would cut the response off.
	if b.err != nil {
		return 0, b.err
	}
	if b.closed.Load() {
		return 0, http.ErrBodyReadAfterClose
	}
	_ = b.control.SetReadDeadline(time.Now().Add(b.timeout)) // fails only on a closed connection
	n, err := b.body.Read(p)
	if err != nil {
		b.err = err
		b.done()
	}
	return n, err
}

// Close ends one attempt to send the request. It leaves the client's body open, because a request that got no connection
// is held again. The server closes that body.
func (b *deadlineBody) Close() error {
	b.closed.Store(true)
	return nil
}

// done clears the deadline. From now on the server reads only to detect a disconnect.
func (b *deadlineBody) done() {
	b.ended.Store(true)
	_ = b.control.SetReadDeadline(time.Time{})
}

// isolatedWriter gives ReverseProxy its own header map and drops 1xx responses and trailers. ReverseProxy clears the
// map after a 1xx response, which would otherwise let an app remove the portal's security headers.
type isolatedWriter struct {
	w           http.ResponseWriter
	request     *deadlineBody
	control     *http.ResponseController
	timeout     time.Duration
	header      http.Header
	wroteHeader bool
	// interim counts 1xx responses. onFlood is called when the count exceeds maxInterim.
	interim int
	onFlood func()
}

// maxInterim limits 1xx responses per request. The transport has no limit once ReverseProxy subscribes to them.
const maxInterim = 16

func (a *isolatedWriter) Header() http.Header { return a.header }

func (a *isolatedWriter) WriteHeader(status int) {
	if status < 200 && status != http.StatusSwitchingProtocols {
		if a.interim++; a.interim > maxInterim {
			a.onFlood()
		}
		return
	}
	if a.wroteHeader {
		return
	}
	a.wroteHeader = true
	a.w.Header()["Content-Type"] = nil // the server must not guess one
	maps.Copy(a.w.Header(), a.header)
	if !a.request.ended.Load() {
		// To reuse the connection, the server would discard a part of the body, which the app may still be reading.
		// EnableFullDuplex prevents that too, but makes the server panic if the app never reads the rest.
		a.w.Header().Set("Connection", "close")
	}
	a.w.WriteHeader(status) // only buffers, so it needs no deadline
}

func (a *isolatedWriter) Write(p []byte) (int, error) {
	if !a.wroteHeader {
		a.WriteHeader(http.StatusOK)
	}
	_ = a.control.SetWriteDeadline(time.Now().Add(a.timeout))
	return a.w.Write(p)
}

// FlushError supports http.ResponseController.
func (a *isolatedWriter) FlushError() error {
	if !a.wroteHeader {
		return nil
	}
	_ = a.control.SetWriteDeadline(time.Now().Add(a.timeout))
	return a.control.Flush()
}

// done sets deadlines for the server's own I/O after the handler returns.
func (a *isolatedWriter) done() {
	soon := time.Now().Add(a.timeout)
	_ = a.control.SetWriteDeadline(soon)
	_ = a.control.SetReadDeadline(soon)
}

func (a *isolatedWriter) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	conn, buffered, err := a.control.Hijack()
	if err != nil {
		return nil, nil, err
	}
	a.wroteHeader = true
	if o, ok := a.w.(*httpx.Recorder); ok {
		o.Status = http.StatusSwitchingProtocols
	}
	return &deadlineConn{Conn: conn, timeout: a.timeout}, buffered, nil
}

// deadlineConn applies a timeout to each write.
type deadlineConn struct {
	net.Conn
	timeout time.Duration
}

func (c *deadlineConn) Write(p []byte) (int, error) {
	if err := c.SetWriteDeadline(time.Now().Add(c.timeout)); err != nil {
		return 0, err
	}
	return c.Conn.Write(p)
}

// socketBuffer is smaller than io.Copy's buffer, because each idle WebSocket holds two.
const socketBuffer = 4 << 10

// ReadFrom and WriteTo implement io.Copy with a small buffer. The wrappers hide these methods from io.CopyBuffer.
func (c *deadlineConn) ReadFrom(r io.Reader) (int64, error) {
	return io.CopyBuffer(struct{ io.Writer }{c}, struct{ io.Reader }{r}, make([]byte, socketBuffer))
}

func (c *deadlineConn) WriteTo(w io.Writer) (int64, error) {
	return io.CopyBuffer(struct{ io.Writer }{w}, struct{ io.Reader }{c}, make([]byte, socketBuffer))
}

// streamBody ends with a clean EOF once the proxy has ended the stream.
type streamBody struct {
	io.ReadCloser
	ended context.Context
}

func (b *streamBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if err != nil && b.ended.Err() != nil {
		err = io.EOF
	}
	return n, err
}

// upstreamBody records a truncated response as a failure of the app.
type upstreamBody struct {
	io.ReadCloser
	ex  *exchange
	ctx context.Context
}

func (b *upstreamBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if err != nil && !errors.Is(err, io.EOF) && b.ctx.Err() == nil {
		b.ex.result = telemetry.ProxyFailed
	}
	return n, err
}

type bufferPool struct{ pool sync.Pool }

const bufferSize = 32 << 10

func (b *bufferPool) Get() []byte {
	if p, ok := b.pool.Get().(*[bufferSize]byte); ok {
		return p[:]
	}
	return make([]byte, bufferSize)
}

func (b *bufferPool) Put(p []byte) {
	if len(p) == bufferSize {
		b.pool.Put((*[bufferSize]byte)(p))
	}
}
