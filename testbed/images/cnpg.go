package images

import (
	"context"
	"io"
	"runtime"

	v1 "github.com/google/go-containerregistry/pkg/v1"
)

const cnpgModule = "github.com/cloudnative-pg/cloudnative-pg"

// CloudNativePG is the release of the operator that testbed/cnpg pins.
type CloudNativePG struct {
	Version string
	// Source is the module's directory.
	Source string
	// Manager is the path of the binary. It hashes itself at operator/manager_ARCH under its working directory.
	Manager string
}

// BuildCloudNativePG builds the operator once per version.
func BuildCloudNativePG(ctx context.Context, progress io.Writer) (c CloudNativePG, err error) {
	const pins = module("cnpg")
	if c.Version, c.Source, err = pins.download(ctx, cnpgModule); err != nil {
		return c, err
	}
	c.Manager, err = pins.build(ctx, progress, "cloudnative-pg-"+c.Version, managerPath, cnpgModule+"/cmd/manager")
	return c, err
}

const managerPath = "/operator/manager_" + runtime.GOARCH

// Image returns the operator's image.
func (c CloudNativePG) Image() (Image, error) {
	archive, err := layer{copies: map[string]string{managerPath: c.Manager}, links: map[string]string{"/manager": managerPath}}.archive()
	return Image{Layers: [][]byte{archive}, Config: v1.Config{User: nonRoot, WorkingDir: "/", Entrypoint: []string{"/manager"}}}, err
}
