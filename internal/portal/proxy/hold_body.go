package proxy

import (
	"bytes"
	"io"
	"net/http"
	"time"
)

// maxHeldBody is the size of the largest body that is read before its request is held.
const maxHeldBody = 16 << 10

// bufferSmallBody reads a small body, because only then does the server notice a client that gives up. The time that this
// takes does not count as waiting for a pod.
func (p *Proxy) bufferSmallBody(w http.ResponseWriter, r *http.Request, ex *exchange) error {
	if r.ContentLength <= 0 || r.ContentLength > maxHeldBody {
		return nil
	}

	started := time.Now()
	control := http.NewResponseController(w)
	body := &deadlineBody{body: r.Body, control: control, timeout: p.Limits.Caller}
	buffered, err := readUntil(body, int(r.ContentLength), ex.holdUntil)

	ex.holdUntil = ex.holdUntil.Add(time.Since(started))
	_ = control.SetWriteDeadline(ex.holdUntil.Add(p.Limits.Caller)) // for a refusal; fails only on a closed connection
	if err != nil {
		_ = control.SetReadDeadline(time.Now()) // the server would otherwise wait for the rest
		return err
	}

	if len(buffered) < int(r.ContentLength) {
		r.Body = io.NopCloser(io.MultiReader(bytes.NewReader(buffered), r.Body))
		return nil
	}
	body.done()
	r.Body = io.NopCloser(bytes.NewReader(buffered))
	return nil
}

// readUntil reads size bytes, but starts no read after the deadline, so that a slow client cannot keep its place among the
// held requests for hours.
func readUntil(body io.Reader, size int, deadline time.Time) ([]byte, error) {
	buffer := make([]byte, size)
	filled := 0
	for filled < size && time.Now().Before(deadline) {
		n, err := io.ReadAtLeast(body, buffer[filled:], 1)
		if err != nil {
			return nil, err
		}
		filled += n
	}
	return buffer[:filled], nil
}
