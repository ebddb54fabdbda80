package images

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"zaentrum.io/zae/testbed/internal/debian"
)

// HTTPD returns an image with Debian's Apache HTTP Server, and its version. It follows 2.4/Dockerfile in docker-library/httpd.
func HTTPD(ctx context.Context, progress io.Writer) (Image, string, error) {
	root, err := debian.Unpack(ctx, progress, "apache2-bin", "apache2-utils", "libapr1", "libaprutil1", "libexpat1", "media-types")
	if err != nil {
		return Image{}, "", err
	}
	drivers, _ := filepath.Glob(root + "/usr/lib/*/apr-util-1/apr_dbm_db-1.so") // the patterns are valid
	modules, _ := filepath.Glob(root + "/usr/lib/apache2/modules/*.so")
	unwinders, _ := filepath.Glob("/lib/*-linux-gnu/libgcc_s.so.1") // glibc loads it when a thread exits
	if len(drivers) == 0 {
		return Image{}, "", errors.New("libaprutil1 has no driver for the lock database")
	}
	const prefix = "/usr/local/apache2"
	server, libraries := root+"/usr/sbin/apache2", filepath.Dir(filepath.Dir(drivers[0]))
	l := layer{
		libraryPath: libraries + ":" + root + "/lib/" + filepath.Base(libraries),
		copies:      map[string]string{"/usr/sbin/apache2": server, prefix + "/bin/htpasswd": root + "/usr/bin/htpasswd"},
		texts:       map[string]string{prefix + "/bin/httpd": launcher("/usr/sbin/apache2 -d " + prefix)},
	}
	for _, path := range slices.Concat(drivers, unwinders) {
		l.copies[path] = path
	}
	programs := slices.Collect(maps.Values(l.copies))
	l.copies[prefix+"/conf/mime.types"] = root + "/etc/mime.types"
	for _, path := range modules {
		l.copies[prefix+"/modules/"+filepath.Base(path)] = path
	}
	archive, err := l.archiveWithLibraries(ctx, programs...)
	if err != nil {
		return Image{}, "", err
	}
	cmd := exec.CommandContext(ctx, server, "-v")
	cmd.Env = []string{"LD_LIBRARY_PATH=" + l.libraryPath, "PATH=" + prefix + "/bin:/bin"}
	banner, err := cmd.Output()
	if err != nil {
		return Image{}, "", fmt.Errorf("apache2 -v: %w", err)
	}
	image, err := Busybox(ctx, progress)
	image.Layers = append(image.Layers, archive)
	image.Config = v1.Config{WorkingDir: prefix, Env: cmd.Env, StopSignal: "SIGWINCH", Cmd: []string{"httpd", "-DFOREGROUND"}}
	return image, string(regexp.MustCompile(`\d[\d.]+`).Find(banner)), err
}
