// Package registry provides an unauthenticated OCI registry for tests, and packages and pushes charts.
package registry

import (
	"context"
	"io"
	"log"
	"net/http"

	"github.com/google/go-containerregistry/pkg/registry"

	"zaentrum.io/zae/testbed/internal/server"
)

// Options configure a registry. All fields are optional.
type Options struct {
	// Addr is the loopback address to listen on; empty takes a free port.
	Addr string
	// BlobDir is an existing directory for the blobs; empty keeps them in memory.
	BlobDir string
	// Log gets one line per request. May be nil.
	Log io.Writer
	// Wrap is middleware for observing requests or injecting faults.
	Wrap func(http.Handler) http.Handler
}

// Server is a running registry. Its address and content survive a restart.
type Server struct{ *server.Server }

// Serve starts a plain HTTP registry that runs until it is stopped or ctx is done.
func Serve(ctx context.Context, o Options) (*Server, error) {
	if o.Log == nil {
		o.Log = io.Discard
	}
	blobs := registry.NewInMemoryBlobHandler()
	if o.BlobDir != "" {
		blobs = registry.NewDiskBlobHandler(o.BlobDir)
	}
	h := registry.New(registry.WithBlobHandler(blobs), registry.Logger(log.New(o.Log, "", log.LstdFlags)))
	if o.Wrap != nil {
		h = o.Wrap(h)
	}
	s, err := server.Listen(o.Addr, h)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { _ = s.Kill() })
	return &Server{s}, nil
}
