package images

import (
	"context"
	"debug/elf"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"zaentrum.io/zae/testbed"
)

// Miniflux returns an image of the release that testbed/miniflux pins, and its version.
func Miniflux(ctx context.Context, progress io.Writer) (image Image, version string, err error) {
	const pins, path = module("miniflux"), "miniflux.app/v2"
	if version, _, err = pins.download(ctx, path); err != nil {
		return image, "", err
	}
	binary, err := pins.build(ctx, progress, "miniflux-"+version, "miniflux", path)
	if err != nil {
		return image, "", err
	}
	image, err = Program(binary)
	return image, version, err
}

// Rclone returns an image with rclone from conda-forge, and its version.
func Rclone(ctx context.Context, progress io.Writer) (image Image, version string, err error) {
	version = "1.73.3"
	prefix, err := testbed.Cached(ctx, "rclone-"+version, progress, func(prefix string) error {
		return testbed.CondaCreate(ctx, prefix, "rclone="+version)
	})
	if err != nil {
		return image, "", err
	}
	binary := filepath.Join(prefix, "bin", "rclone")
	loader, err := interpreter(binary) // it uses no library, but is position-independent
	if err != nil {
		return image, "", err
	}
	if image, err = Program(binary); err == nil {
		image, err = image.WithFile(loader, loader)
	}
	return image, version, err
}

// interpreter returns the path of a program's dynamic loader.
func interpreter(path string) (string, error) {
	program, err := elf.Open(path)
	if err != nil {
		return "", err
	}
	defer program.Close()
	section := program.Section(".interp")
	if section == nil {
		return "", fmt.Errorf("%s has no interpreter", path)
	}
	name, err := section.Data()
	return strings.TrimRight(string(name), "\x00"), err
}
