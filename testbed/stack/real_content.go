package stack

import (
	"cmp"
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/registry"
)

// PushImage pushes an image as name:tag and returns its reference.
func (r *Real) PushImage(ctx context.Context, name string, image images.Image) (string, error) {
	return r.Image(name), image.Push(ctx, r.Bed.Registry+"/"+name)
}

// PushBusybox pushes the image that test charts name as REGISTRY/busybox:1. On the node, busybox:1 works too.
func (r *Real) PushBusybox(ctx context.Context) error {
	busybox, err := images.Busybox(ctx, r.options.Progress)
	if err == nil {
		_, err = r.PushImage(ctx, "busybox:1", busybox)
	}
	if err == nil && r.Node != nil {
		_, err = r.PushImage(ctx, "library/busybox:1", busybox)
	}
	return err
}

// PushRestic pushes the image that backup Jobs use, and returns the path of the same restic on this machine.
func (r *Real) PushRestic(ctx context.Context) (program string, err error) {
	image, program, err := images.Restic(ctx, r.options.Progress)
	if err == nil {
		_, err = r.PushImage(ctx, "restic/restic:"+images.ResticVersion, image)
	}
	return program, err
}

// PushFS pushes a chart as name, tagged with its version, and returns the untagged reference. It replaces the word
// REGISTRY in the chart's files with r.Registry, and applies edits, which are pairs of old and new strings.
func (r *Real) PushFS(ctx context.Context, name string, chart fs.FS, edits ...string) (string, error) {
	dir, err := os.MkdirTemp(r.Home, "chart-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	if err := copyResolved(dir, chart, append(edits, "REGISTRY", r.Registry)...); err != nil {
		return "", err
	}
	archive, err := registry.Package(dir)
	if err != nil {
		return "", err
	}
	_, err = registry.Push(ctx, r.Bed.Registry+"/charts/"+name, archive, remote.WithAuthFromKeychain(authn.DefaultKeychain))
	return "oci://" + r.Registry + "/charts/" + name, err
}

// PushExample builds and pushes the images and both versions of the example addon, and returns the chart's reference.
func (r *Real) PushExample(ctx context.Context) (ref string, err error) {
	binary, err := BuildPrimary(ctx, r.Home)
	if err != nil {
		return "", err
	}
	primary, err := images.Program(binary)
	if err != nil {
		return "", err
	}
	// It verifies tokens, so it must trust the issuer.
	certificates := cmp.Or(os.Getenv("SSL_CERT_FILE"), systemCertificates)
	if r.Node != nil {
		certificates = r.Node.CAFile
	}
	if primary, err = primary.WithFile(systemCertificates, certificates); err != nil {
		return "", err
	}
	worker := primary
	worker.Config.Entrypoint = append(slices.Clone(primary.Config.Entrypoint), "-worker")
	for chart, app := range map[string]string{"1.2.0": "4.1.0", "1.3.0": "4.2.0"} {
		for name, image := range map[string]images.Image{"example/example:": primary, "example/example-worker:": worker} {
			if _, err := r.PushImage(ctx, name+app, image); err != nil {
				return "", err
			}
		}
		source := os.DirFS(filepath.Join(testbed.Root(), "examples", "example", chart))
		if ref, err = r.PushFS(ctx, "example", source, "ghcr.io/example/", r.Image("example/")); err != nil {
			return "", err
		}
	}
	return ref, nil
}

const systemCertificates = "/etc/ssl/certs/ca-certificates.crt"
