// Package images builds the container images of the real-node tests from Go binaries and Debian packages.
package images

import (
	"archive/tar"
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"runtime"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// Image is a container image. Change the fields of a copy to derive another one.
type Image struct {
	// Layers are tar archives. They are pushed uncompressed, which is faster on loopback.
	Layers [][]byte
	Config v1.Config
	// Architecture defaults to this machine's.
	Architecture string
}

// Push pushes the image with the credentials of docker login. Loopback registries use plain HTTP.
func (i Image) Push(ctx context.Context, ref string) error {
	tag, err := name.NewTag(ref, name.StrictValidation)
	if err != nil {
		return err
	}
	base := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON)
	image, err := mutate.ConfigFile(base, &v1.ConfigFile{
		OS: "linux", Architecture: cmp.Or(i.Architecture, runtime.GOARCH), Config: i.Config, RootFS: v1.RootFS{Type: "layers"},
	})
	if err != nil {
		return err
	}
	for _, layer := range i.Layers {
		if image, err = mutate.AppendLayers(image, static.NewLayer(layer, types.OCIUncompressedLayer)); err != nil {
			return err
		}
	}
	if err := remote.Write(tag, image, remote.WithContext(ctx), remote.WithAuthFromKeychain(authn.DefaultKeychain)); err != nil {
		return fmt.Errorf("push %s: %w", ref, err)
	}
	return nil
}

// WithFile returns a copy of the image that has a file of this machine at path.
func (i Image) WithFile(path, source string) (Image, error) {
	archive, err := layer{copies: map[string]string{path: source}}.archive()
	i.Layers = append(slices.Clone(i.Layers), archive)
	return i, err
}

// layer is the content of a tar archive, by absolute path. Files are readable and executable by everyone.
type layer struct {
	copies map[string]string // from files on the host
	texts  map[string]string
	links  map[string]string
	// libraryPath is a directory with libraries that are not installed on the host.
	libraryPath string
}

func (l layer) archive() ([]byte, error) {
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	write := func(path string, data []byte) error {
		if err := w.WriteHeader(&tar.Header{Name: strings.TrimPrefix(path, "/"), Mode: 0o755, Size: int64(len(data))}); err != nil {
			return err
		}
		_, err := w.Write(data)
		return err
	}
	for _, path := range slices.Sorted(maps.Keys(l.copies)) {
		data, err := os.ReadFile(l.copies[path])
		if err != nil {
			return nil, err
		}
		if err := write(path, data); err != nil {
			return nil, err
		}
	}
	for _, path := range slices.Sorted(maps.Keys(l.texts)) {
		if err := write(path, []byte(l.texts[path])); err != nil {
			return nil, err
		}
	}
	for _, path := range slices.Sorted(maps.Keys(l.links)) {
		if err := w.WriteHeader(&tar.Header{Name: strings.TrimPrefix(path, "/"), Typeflag: tar.TypeSymlink, Linkname: l.links[path], Mode: 0o777}); err != nil {
			return nil, err
		}
	}
	err := w.Close()
	return out.Bytes(), err
}

// nonRoot is the user of most images.
const nonRoot = "65532:65532"

// Program returns an image with a static binary as its entry point.
func Program(path string) (Image, error) {
	archive, err := layer{copies: map[string]string{"/program": path}}.archive()
	return Image{Layers: [][]byte{archive}, Config: v1.Config{User: nonRoot, Entrypoint: []string{"/program"}}}, err
}
