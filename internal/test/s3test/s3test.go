// Package s3test serves a directory as a fake S3 server on loopback. It checks no signature.
package s3test

import (
	"encoding/binary"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// pageSize makes most listings take several requests.
const pageSize = 2

// Server has one bucket for each subdirectory.
type Server struct {
	*httptest.Server
	Dir string
	// Down makes every request fail with status 503.
	Down atomic.Bool
}

// Start serves dir until the test ends.
func Start(tb testing.TB, dir string) *Server {
	s := &Server{Dir: dir}
	s.Server = httptest.NewServer(s)
	tb.Cleanup(s.Close)
	return s
}

// Put stores an object at BUCKET/KEY.
func (s *Server) Put(name string, data []byte) error {
	file := filepath.Join(s.Dir, filepath.Clean("/"+name))
	return errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, data, 0o644))
}

func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch {
	case s.Down.Load():
		w.WriteHeader(http.StatusServiceUnavailable)
	case r.Method == http.MethodPut:
		if data, err := io.ReadAll(r.Body); err != nil || s.Put(r.URL.Path, data) != nil {
			w.WriteHeader(http.StatusInternalServerError)
		}
	case r.URL.Query().Has("list-type"):
		s.list(w, r)
	default:
		http.FileServer(http.Dir(s.Dir)).ServeHTTP(w, r)
	}
}

func (s *Server) list(w http.ResponseWriter, r *http.Request) {
	dir, prefix := path.Split(r.URL.Query().Get("prefix"))
	entries, _ := os.ReadDir(filepath.Join(s.Dir, filepath.Clean(r.URL.Path+dir))) // a missing directory is empty
	entries = slices.DeleteFunc(entries, func(e os.DirEntry) bool {
		return !strings.HasPrefix(e.Name(), prefix) || e.Name() <= r.URL.Query().Get("continuation-token")
	})
	body := "<ListBucketResult>"
	if len(entries) > pageSize {
		entries = entries[:pageSize]
		body += "<IsTruncated>true</IsTruncated><NextContinuationToken>" + entries[pageSize-1].Name() + "</NextContinuationToken>"
	}
	for _, e := range entries {
		if e.IsDir() {
			body += "<CommonPrefixes><Prefix>" + dir + e.Name() + "/</Prefix></CommonPrefixes>"
		} else {
			body += "<Contents><Key>" + dir + e.Name() + "</Key></Contents>"
		}
	}
	_, _ = io.WriteString(w, body+"</ListBucketResult>")
}

// WALSegment returns a fake WAL file of one page, with a commit at the LSN 0/3000028.
func WALSegment(committed time.Time) []byte {
	le, page := binary.LittleEndian, make([]byte, 8192)
	le.PutUint64(page[8:], 0x3000000)
	le.PutUint32(page[32:], 8192)
	le.PutUint32(page[36:], 8192)
	record := page[40:]
	record[0], record[17], record[24], record[25] = 34, 1, 255, 8
	le.PutUint64(record[26:], uint64(committed.Sub(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)).Microseconds()))
	return page
}
