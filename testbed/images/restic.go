package images

import (
	"context"
	"io"
	"path/filepath"

	"zaentrum.io/zae/testbed"
)

// ResticVersion is that of the image that zae's chart names.
const ResticVersion = "0.18.1"

// Restic returns an image with restic from conda-forge and BusyBox, as in the official image, and the program's path.
func Restic(ctx context.Context, progress io.Writer) (image Image, binary string, err error) {
	if binary, err = condaProgram(ctx, progress, "restic", ResticVersion); err != nil {
		return image, "", err
	}
	if image, err = Busybox(ctx, progress); err != nil {
		return image, "", err
	}
	image.Config.User = ""
	image, err = withProgram(image, "/bin/restic", binary)
	return image, binary, err
}

// condaProgram installs a package from conda-forge, and returns the path of the program of that name.
func condaProgram(ctx context.Context, progress io.Writer, name, version string) (string, error) {
	prefix, err := testbed.Cached(ctx, name+"-"+version, progress, func(prefix string) error {
		return testbed.CondaCreate(ctx, prefix, name+"="+version)
	})
	return filepath.Join(prefix, "bin", name), err
}
