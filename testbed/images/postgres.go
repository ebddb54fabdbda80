package images

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"zaentrum.io/zae/testbed"
)

var (
	postgresVersion = regexp.MustCompile(`\d+\.\d+`)
	sharedLibrary   = regexp.MustCompile(`(/\S+) \(0x`)
)

// Postgres returns an image for CloudNativePG with the PostgreSQL that Debian installed on this machine, and its
// version. CloudNativePG reads the version from the image's tag.
func Postgres(ctx context.Context, progress io.Writer) (image Image, version string, err error) {
	servers, _ := filepath.Glob("/usr/lib/postgresql/*/bin/postgres")
	if len(servers) == 0 {
		return image, "", errors.New("the PostgreSQL image needs Debian's package postgresql")
	}
	server := servers[len(servers)-1]
	output, err := exec.CommandContext(ctx, server, "--version").Output()
	if err != nil {
		return image, "", err
	}
	version = string(postgresVersion.Find(output))
	dir, err := testbed.Cached(ctx, "postgresql-"+version+"-locale", progress, func(dir string) error {
		archive, err := postgresLayer(ctx, filepath.Dir(filepath.Dir(server)))
		if err != nil {
			return err
		}
		if err := os.Mkdir(dir, 0o755); err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(dir, "layer.tar"), archive, 0o644)
	})
	if err != nil {
		return image, "", err
	}
	archive, err := os.ReadFile(filepath.Join(dir, "layer.tar"))
	if err != nil {
		return image, "", err
	}
	image, err = Busybox(ctx, progress)
	image.Layers = append(image.Layers, archive)
	image.Config.User, image.Config.Env = "26", []string{"PATH=" + filepath.Dir(server) + ":/usr/bin:/bin"}
	return image, version, err
}

func postgresLayer(ctx context.Context, prefix string) ([]byte, error) {
	l := layer{
		copies: map[string]string{"/usr/bin/locale": "/usr/bin/locale"},
		texts: map[string]string{
			"/etc/passwd": "root:x:0:0::/:/bin/sh\npostgres:x:26:26::/var/lib/postgresql:/bin/sh\n",
			"/etc/group":  "root:x:0:\npostgres:x:26:\n",
		},
	}
	programs := []string{"/usr/bin/locale"}
	for _, root := range []string{prefix, "/usr/share/postgresql/" + filepath.Base(prefix), "/usr/share/zoneinfo", "/usr/lib/locale/C.utf8"} {
		if err := filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
			info, unreadable := os.Stat(path)
			jit := strings.Contains(path, "/bitcode/") || strings.Contains(path, "llvmjit") // it would add all of LLVM
			if err != nil || unreadable != nil || info.IsDir() || jit {
				return err
			}
			l.copies[path] = path
			if filepath.Dir(path) == prefix+"/bin" || filepath.Ext(path) == ".so" {
				programs = append(programs, path)
			}
			return nil
		}); err != nil {
			return nil, err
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
