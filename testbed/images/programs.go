package images

import (
	"context"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"strings"
)

// WithPrograms returns BusyBox with dynamically linked programs of this machine in /bin, and their libraries.
func WithPrograms(ctx context.Context, progress io.Writer, paths ...string) (Image, error) {
	l := layer{copies: map[string]string{}}
	for _, path := range paths {
		resolved, err := filepath.EvalSymlinks(path) // libraries may be found relative to the program
		if err != nil {
			return Image{}, err
		}
		libraries, err := exec.CommandContext(ctx, "ldd", resolved).Output()
		if err != nil {
			return Image{}, fmt.Errorf("ldd %s: %w", path, err)
		}
		l.copies["/bin/"+filepath.Base(path)] = resolved
		for _, match := range sharedLibrary.FindAllStringSubmatch(string(libraries), -1) {
			library, target := match[1], "/lib/"+filepath.Base(match[1])
			if strings.HasPrefix(filepath.Base(library), "ld-linux") { // programs name the loader by its path
				target = library
			}
			l.copies[target] = library
		}
	}
	archive, err := l.archive()
	if err != nil {
		return Image{}, err
	}
	image, err := Busybox(ctx, progress)
	image.Layers = append(image.Layers, archive)
	return image, err
}
