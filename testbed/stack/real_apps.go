package stack

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/images"
)

// PushBuiltinImage pushes the stand-in for a built-in chart's image under the name that the chart pins, and returns the
// version of the program in it.
func (r *Real) PushBuiltinImage(ctx context.Context, chart string) (version string, err error) {
	pin, err := images.ReadPin(chart)
	if err != nil {
		return "", err
	}
	image, version, err := images.Builtin[chart](ctx, r.options.Progress)
	if err == nil {
		_, err = r.PushImage(ctx, pin.Name(), image)
	}
	return version, err
}

// PushApplications pushes the charts of Miniflux and WebDAV unchanged, and their images under the upstream names, to the
// node's registry. It returns the arguments of zae install that offer them in the catalog and serve isolated addons.
// Only one installation on a node can use these.
func (r *Real) PushApplications(ctx context.Context) (installArgs []string, err error) {
	values := []string{"apps.domain=" + r.Node.AppsDomain()}
	for i, chart := range []string{"miniflux", "webdav"} {
		if _, err := r.PushBuiltinImage(ctx, chart); err != nil {
			return nil, err
		}
		ref, err := r.PushApplication(ctx, chart)
		if err != nil {
			return nil, err
		}
		values = append(values, fmt.Sprintf("catalog.sources[%d].name=%s,catalog.sources[%[1]d].url=%[3]s", i, chart, ref))
	}
	return []string{"--set", strings.Join(values, ",")}, nil
}

// PushApplication pushes a built-in chart, with edits as in PushFS.
func (r *Real) PushApplication(ctx context.Context, name string, edits ...string) (string, error) {
	return r.PushFS(ctx, name, os.DirFS(filepath.Join(testbed.Root(), "catalog", name)), edits...)
}

// PushCatalogImages pushes the stand-ins for the images of all built-in charts, and reports their versions.
func (r *Real) PushCatalogImages(ctx context.Context, report io.Writer) error {
	for _, chart := range slices.Sorted(maps.Keys(images.Builtin)) {
		version, err := r.PushBuiltinImage(ctx, chart)
		if err != nil {
			return fmt.Errorf("the image of %s: %w", chart, err)
		}
		fmt.Fprintf(report, "the image of %s has version %s\n", chart, version)
	}
	return nil
}

// AddonURL returns the origin of an isolated addon, on the node or after UseDomain.
func (r *Real) AddonURL(name string) string {
	if r.domain != "" {
		return "https://" + name + ".apps." + r.domain
	}
	return r.Node.URL(name + ".apps")
}
