package images

import (
	"context"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"zaentrum.io/zae/testbed/internal/debian"
)

// Busybox returns an image with Debian's static BusyBox in /bin. Its programs cannot resolve names, except nslookup.
func Busybox(ctx context.Context, progress io.Writer) (Image, error) {
	root, err := debian.Unpack(ctx, progress, "busybox-static")
	if err != nil {
		return Image{}, err
	}
	path := filepath.Join(root, "usr/bin/busybox")
	if _, err := os.Stat(path); err != nil { // before Debian 13
		path = filepath.Join(root, "bin/busybox")
	}
	applets, err := exec.CommandContext(ctx, path, "--list").Output()
	if err != nil {
		return Image{}, err
	}
	l := layer{copies: map[string]string{"/bin/busybox": path}, links: map[string]string{}}
	for applet := range strings.FieldsSeq(string(applets)) {
		if applet != "busybox" {
			l.links["/bin/"+applet] = "busybox"
		}
	}
	archive, err := l.archive()
	return Image{Layers: [][]byte{archive}, Config: v1.Config{User: nonRoot, Env: []string{"PATH=/bin"}, Cmd: []string{"sh"}}}, err
}

// Pause returns an image that waits for a signal.
func Pause(ctx context.Context, progress io.Writer) (Image, error) {
	image, err := Busybox(ctx, progress)
	image.Config.Cmd = nil
	image.Config.Entrypoint = []string{"/bin/sh", "-c", "trap exit TERM INT; sleep 2147483647 & wait"}
	return image, err
}
