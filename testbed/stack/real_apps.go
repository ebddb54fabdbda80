package stack

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/images"
)

// applications are the built-in charts that many tests use, with the repository and the content of each one's image.
var applications = []struct {
	chart, repository string
	build             func(context.Context, io.Writer) (images.Image, string, error)
}{
	{"miniflux", "miniflux/miniflux", images.Miniflux},
	{"webdav", "rclone/rclone", images.Rclone},
}

// PushApplications pushes those charts unchanged, and their images under the upstream names, to the
// node's registry. It returns the arguments of zae install that offer them in the catalog and serve isolated addons.
// Only one installation on a node can use these.
func (r *Real) PushApplications(ctx context.Context) (installArgs []string, err error) {
	values := []string{"apps.domain=" + r.Node.AppsDomain()}
	for i, app := range applications {
		image, version, err := app.build(ctx, r.options.Progress)
		if err != nil {
			return nil, err
		}
		if _, err := r.PushImage(ctx, app.repository+":"+version, image); err != nil {
			return nil, err
		}
		ref, err := r.PushApplication(ctx, app.chart)
		if err != nil {
			return nil, err
		}
		values = append(values, fmt.Sprintf("catalog.sources[%d].name=%s,catalog.sources[%[1]d].url=%[3]s", i, app.chart, ref))
	}
	return []string{"--set", strings.Join(values, ",")}, nil
}

// PushApplication pushes a built-in chart, with edits as in PushFS.
func (r *Real) PushApplication(ctx context.Context, name string, edits ...string) (string, error) {
	return r.PushFS(ctx, name, os.DirFS(filepath.Join(testbed.Root(), "catalog", name)), edits...)
}

// AddonURL returns the origin of an isolated addon on the node.
func (r *Real) AddonURL(name string) string { return r.Node.URL(name + ".apps") }
