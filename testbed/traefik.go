package testbed

import (
	"context"
	"io"
	"path/filepath"
)

const traefikVersion = "3.7.1"

// Traefik installs Traefik from conda-forge, and returns the program's path.
func Traefik(ctx context.Context, progress io.Writer) (string, error) {
	prefix, err := Cached(ctx, "traefik-"+traefikVersion, progress, func(prefix string) error {
		return CondaCreate(ctx, prefix, "traefik="+traefikVersion)
	})
	return filepath.Join(prefix, "bin", "traefik"), err
}
