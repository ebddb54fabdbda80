package images

import (
	"context"
	"debug/elf"
	"fmt"
	"io"
	"strings"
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

const rcloneVersion = "1.73.3"

// RcloneProgram returns the path of rclone from conda-forge.
func RcloneProgram(ctx context.Context, progress io.Writer) (string, error) {
	return condaProgram(ctx, progress, "rclone", rcloneVersion)
}

// Rclone returns an image with that program, and its version.
func Rclone(ctx context.Context, progress io.Writer) (image Image, version string, err error) {
	binary, err := RcloneProgram(ctx, progress)
	if err != nil {
		return image, "", err
	}
	image.Config.User, image.Config.Entrypoint = nonRoot, []string{"/program"}
	image, err = withProgram(image, "/program", binary)
	return image, rcloneVersion, err
}

// withProgram adds a program that uses no library, but is position-independent and so needs the loader.
func withProgram(image Image, path, binary string) (Image, error) {
	loader, err := interpreter(binary)
	if err == nil {
		image, err = image.WithFile(loader, loader)
	}
	if err != nil {
		return image, err
	}
	return image.WithFile(path, binary)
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
