package images

import (
	"context"
	"fmt"
	"io"
	"runtime"

	v1 "github.com/google/go-containerregistry/pkg/v1"
)

const cnpgModule = "github.com/cloudnative-pg/cloudnative-pg"

// The minor versions of CloudNativePG: the one that zae's catalog pins, and the one that it pinned before.
const (
	PinnedCloudNativePG   = "1.31"
	PreviousCloudNativePG = "1.30"
)

var cnpgPins = map[string]module{PinnedCloudNativePG: "cnpg", PreviousCloudNativePG: "cnpgprevious"}

// CloudNativePG is a release of the operator.
type CloudNativePG struct {
	Version string
	// Source is the module's directory.
	Source string
	// Manager is the path of the binary. It hashes itself at operator/manager_ARCH under its working directory.
	Manager string
}

// BuildCloudNativePG builds the operator once per version.
func BuildCloudNativePG(ctx context.Context, progress io.Writer, minor string) (c CloudNativePG, err error) {
	pins, known := cnpgPins[minor]
	if !known {
		return c, fmt.Errorf("the testbed has CloudNativePG %s and %s, but not %s", PreviousCloudNativePG, PinnedCloudNativePG, minor)
	}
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
