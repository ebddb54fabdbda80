package nodetest

import (
	"crypto/rand"
	"crypto/sha256"
	"io"
	"net/http"
	"strings"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
)

const uploadPath = "/upload.bin"

func largeText() string { return strings.Repeat(rand.Text(), 150_000) }

func (v *appVisit) wantUploaded(after, content string) {
	v.Helper()
	stored := v.do(http.MethodGet, uploadPath, "")
	if got, want := sha256.Sum256([]byte(stored)), sha256.Sum256([]byte(content)); got != want {
		v.Errorf("after %s, the file has %d bytes and the checksum %x, want %d and %x", after, len(stored), got, len(content), want)
	}
}

// startUpload begins a PUT of size bytes, or of an unknown length if size is -1. The channel gets its status, or 0.
func (v *appVisit) startUpload(size int) (*io.PipeWriter, <-chan int) {
	body, w := io.Pipe()
	req, err := http.NewRequestWithContext(v.ctx, http.MethodPut, v.origin+uploadPath, body)
	v.must(err)
	req.ContentLength = int64(size)
	status := make(chan int, 1)
	go func() {
		defer close(status)
		if resp, err := v.HTTP.Do(req); err == nil {
			resp.Body.Close()
			status <- resp.StatusCode
		}
	}()
	return w, status
}

// checkFailedUploads requires that WebDAV replaces a file only with a complete one.
func (v *appVisit) checkFailedUploads() {
	old, next := largeText(), largeText()
	v.do(http.MethodPut, uploadPath, old)
	receiving := func() bool { return v.exec("deploy/webdav", "find /data -name '.davfs.tmp*' -size +0") != "" }
	for _, size := range []int{len(next), -1} {
		w, status := v.startUpload(size)
		_, err := io.WriteString(w, next[:len(next)/4])
		v.must(err)
		wait.For(v, "the server has a part", func() error { return wait.That(receiving(), "it has none") })
		w.CloseWithError(io.ErrUnexpectedEOF)
		<-status
		wait.For(v, "the server has dropped the part", func() error { return wait.That(!receiving(), "it still has it") })
		v.wantUploaded("an upload that was cut", old)
	}
	for want, header := range map[int][]string{
		http.StatusBadRequest:         {"Content-Range", "bytes 10-13/14"},
		http.StatusPreconditionFailed: {"If-Match", `"stale"`},
	} {
		if got, _, err := v.send(http.MethodPut, v.origin+uploadPath, "tail", header...); got != want {
			v.Errorf("PUT with %s: %d %v, want %d", header, got, err, want)
		}
		v.wantUploaded("a PUT with "+header[0], old)
	}
	v.do(http.MethodPut, "/saving.tmp", next)
	v.do("MOVE", "/saving.tmp", "", "Destination", v.origin+uploadPath)
	v.wantUploaded("a MOVE", next)
}

// checkLongUpload uploads for longer than Traefik's default limit.
func (v *appVisit) checkLongUpload() {
	const seconds = 75
	part := strings.Repeat(rand.Text(), 2000)
	w, status := v.startUpload(seconds * len(part))
	for range seconds {
		_, err := io.WriteString(w, part)
		v.must(err)
		time.Sleep(time.Second)
	}
	w.Close()
	if got := <-status; got != http.StatusNoContent {
		v.Errorf("an upload of %d seconds got the status %d", seconds, got)
	}
	v.wantUploaded("a long upload", strings.Repeat(part, seconds))
}
