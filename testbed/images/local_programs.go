package images

import (
	"context"
	"io"
)

// MinifluxProgram returns the path of the program in the image that Miniflux returns.
func MinifluxProgram(ctx context.Context, progress io.Writer) (string, error) {
	const pins, path = module("miniflux"), "miniflux.app/v2"
	version, _, err := pins.download(ctx, path)
	if err != nil {
		return "", err
	}
	return pins.build(ctx, progress, "miniflux-"+version, "miniflux", path)
}

const giteaVersion = "1.25.5"

// GiteaProgram returns the path of Gitea from conda-forge.
func GiteaProgram(ctx context.Context, progress io.Writer) (string, error) {
	return condaProgram(ctx, progress, "gitea", giteaVersion)
}
