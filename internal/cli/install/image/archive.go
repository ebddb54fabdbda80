package image

import (
	"fmt"
	"io"
	"os"

	"github.com/google/go-containerregistry/pkg/v1/tarball"
)

// Name is the repository of the image in an archive. It names no registry.
const Name = "zae"

// Archive describes a file with zae's image, in the format of docker save.
type Archive struct {
	Reference, Version, Architecture string
}

// ReadArchive reads the metadata of an archive.
func ReadArchive(path string) (Archive, error) {
	file, err := os.Open(path)
	if err != nil {
		return Archive{}, err
	}
	defer file.Close()

	rewind := func() (io.ReadCloser, error) {
		_, err := file.Seek(0, io.SeekStart)
		return io.NopCloser(file), err
	}
	manifest, err := tarball.LoadManifest(rewind)
	if err != nil {
		return Archive{}, fmt.Errorf("%s is not an uncompressed image archive: %w", path, err)
	}
	if len(manifest) != 1 || len(manifest[0].RepoTags) == 0 {
		return Archive{}, fmt.Errorf("%s must have one image, with a tag", path)
	}

	image, err := tarball.Image(rewind, nil)
	if err != nil {
		return Archive{}, err
	}

	config, err := image.ConfigFile()
	if err != nil {
		return Archive{}, err
	}
	if config.Config.Labels[labelTitle] != Name {
		return Archive{}, fmt.Errorf("%s is not an image of zae", path)
	}
	return Archive{Reference: manifest[0].RepoTags[0], Version: config.Config.Labels[labelVersion], Architecture: config.Architecture}, nil
}
