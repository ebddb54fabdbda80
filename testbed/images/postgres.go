package images

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"
)

// PostgresVersion is conda-forge's newest release of the major version that CloudNativePG installs by default.
const PostgresVersion = "18.6"

var sharedLibrary = regexp.MustCompile(`(/\S+) \(0x`)

// PostgresPrefix returns the directory of that PostgreSQL on this machine. Only its programs can read the node's dumps.
func PostgresPrefix(ctx context.Context, progress io.Writer) (string, error) {
	return condaPrefix(ctx, progress, "postgresql", PostgresVersion)
}

// Postgres returns an image for CloudNativePG, which reads the version from the image's tag. Like the
// published image, it has Debian's shell and tools, on which zae's scripts depend.
func Postgres(ctx context.Context, progress io.Writer) (Image, error) {
	prefix, err := PostgresPrefix(ctx, progress)
	if err != nil {
		return Image{}, err
	}
	image, err := application(ctx, progress, []string{prefix}, map[string]string{
		"/etc/passwd": "root:x:0:0::/:/bin/sh\npostgres:x:26:26::/var/lib/postgresql:/bin/sh\n",
		"/etc/group":  "root:x:0:\npostgres:x:26:\n",
	}, v1.Config{User: "26"})
	if err != nil {
		return Image{}, err
	}
	tools, err := debianTools(ctx)
	if err != nil {
		return Image{}, err
	}
	image.Layers = append(image.Layers, tools)
	image.Config.Env = []string{"PATH=/usr/bin:" + prefix + "/bin"} // without BusyBox's /bin
	return image, nil
}

// debianTools returns a layer with the programs and locales of this machine's essential packages.
func debianTools(ctx context.Context) ([]byte, error) {
	packages := strings.Fields("bash coreutils dash diffutils findutils grep gzip libc-bin mawk sed tar")
	files, err := exec.CommandContext(ctx, "dpkg-query", append([]string{"--listfiles"}, packages...)...).Output()
	if err != nil {
		return nil, fmt.Errorf("list the files of Debian's packages %v: %w", packages, err)
	}
	l := layer{copies: map[string]string{}, links: map[string]string{"/bin/sh": "/usr/bin/dash", "/usr/bin/awk": "mawk"}}
	var programs []string
	for path := range strings.SplitSeq(string(files), "\n") {
		if info, err := os.Stat(path); err != nil || info.IsDir() { // small installations omit the documentation
			continue
		}
		switch dir := filepath.Dir(path); {
		case dir == "/bin", dir == "/usr/bin":
			l.copies["/usr/bin/"+filepath.Base(path)] = path
			programs = append(programs, path)
		case strings.HasPrefix(dir, "/usr/lib/locale/"):
			l.copies[path] = path
		}
	}
	return l.archiveWithLibraries(ctx, programs...)
}

// archiveWithLibraries adds this machine's shared libraries that the programs need.
func (l layer) archiveWithLibraries(ctx context.Context, programs ...string) ([]byte, error) {
	ldd := exec.CommandContext(ctx, "ldd", programs...)
	ldd.Env = append(os.Environ(), "LD_LIBRARY_PATH="+l.libraryPath)
	libraries, err := ldd.Output()
	if len(libraries) == 0 { // it also fails if one of the programs is a script
		return nil, fmt.Errorf("ldd: %w", err)
	}
	for _, match := range sharedLibrary.FindAllStringSubmatch(string(libraries), -1) {
		l.copies[match[1]] = match[1]
	}
	return l.archive()
}
