package e2e

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// encodings returns the forms in which a secret could leak: raw, JSON, URL-encoded, and base64 at each alignment.
func encodings(secret string) [][]byte {
	quoted, _ := json.Marshal(secret)
	out := [][]byte{
		[]byte(secret), quoted[1 : len(quoted)-1],
		[]byte(url.QueryEscape(secret)), []byte(url.PathEscape(secret)), []byte(url.User(secret).String()),
	}
	for _, encoding := range []*base64.Encoding{base64.StdEncoding, base64.URLEncoding} {
		for pad := range 3 {
			text := encoding.EncodeToString([]byte(strings.Repeat("x", pad) + secret))
			// Trim the ends, which depend on the surrounding bytes.
			out = append(out, []byte(text[4:len(text)-4]))
		}
	}
	return out
}

var base64Gzip = regexp.MustCompile(`H4sI[A-Za-z0-9+/]+=*`)

// unpackArchives returns the content of the compressed data in a text, such as stored charts.
func unpackArchives(text []byte) (content []byte) {
	for _, encoded := range base64Gzip.FindAll(text, -1) {
		if unzipped, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, bytes.NewReader(encoded))); err == nil {
			data, _ := io.ReadAll(unzipped) // also search the start of a truncated one
			content = append(content, data...)
		}
	}
	return content
}

// checkNoLeak searches logs, events, objects, metrics and recorded output for the canary.
func (h *harness) checkNoLeak() {
	h.Helper()
	texts := map[string][]byte{"CLI and API output": []byte(h.output.String())}
	sizes, err := logSizes()
	if err != nil {
		h.Error(err)
	}
	for path, size := range sizes {
		from := h.logOffsets[path]
		if size == from {
			continue // most logs belong to tests that have finished
		}
		if size < from {
			from = 0 // the log was rotated
		}
		text, err := readFrom(path, from)
		if err != nil {
			h.Error(err)
		}
		texts[path] = text
	}
	for kind := range strings.SplitSeq(allKinds+",zaddon,zaentrum,rs,pod,lease,events,postgresclusters,capabilities,templateinstances", ",") {
		path := ".items"
		if kind == "secret" {
			path = ".items[*].metadata"
		}
		out, err := reader().jsonPath(context.Background(), h.Namespace, kind, path)
		if err != nil {
			h.Error(err)
		}
		texts[kind] = []byte(out)
	}
	token, err := bed.Token("admin", "zae")
	if err != nil {
		h.Error(err)
	}
	for _, path := range []string{"/api/portal/addons", "/api/portal/addon-charts/example", "/api/portal/cli/discovery", "/metrics"} {
		texts[path] = httpGet(h, h.URL+path, token)
	}
	// The operator may have been stopped, or have exited because its namespace was deleted.
	if resp, err := http.Get(h.MetricsURL); err == nil { //nolint:noctx // the operator's own address
		text, err := io.ReadAll(resp.Body)
		resp.Body.Close()
		if err != nil && h.Operator.Running() {
			h.Error(err)
		}
		texts["operator metrics"] = text
	}
	for where, text := range texts {
		text = append(text, unpackArchives(text)...)
		for _, form := range encodings(h.canary) {
			if at := bytes.Index(text, form); at >= 0 {
				from, to := max(0, at-80), min(len(text), at+len(form)+40)
				h.Errorf("secret leaked in %s: …%s…", where, text[from:to])
			}
		}
	}
}

// logSizes returns the size of each testbed log by path.
func logSizes() (map[string]int64, error) {
	sizes := map[string]int64{}
	err := filepath.WalkDir(bed.LogDir, func(path string, d os.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		info, err := d.Info()
		if err == nil {
			sizes[path] = info.Size()
		}
		return err
	})
	return sizes, err
}

func readFrom(path string, offset int64) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	if _, err := f.Seek(offset, io.SeekStart); err != nil {
		return nil, err
	}
	return io.ReadAll(f)
}
