package stack

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing/fstest"

	"zaentrum.io/zae/testbed/images"
)

// PushBarmanCloudImage pushes the Barman Cloud plugin for a minor version of CloudNativePG, and returns a chart that
// installs it. The chart omits the plugin's certificates.
func (r *Real) PushBarmanCloudImage(ctx context.Context, minor string) (chart fs.FS, err error) {
	plugin, err := images.BuildBarmanCloud(ctx, r.options.Progress, minor)
	if err != nil {
		return nil, err
	}
	image, err := plugin.Image(ctx, r.options.Progress)
	if err != nil {
		return nil, err
	}
	name := "cloudnative-pg/plugin-barman-cloud:v" + plugin.Version
	if _, err := r.PushImage(ctx, name, image); err != nil {
		return nil, err
	}
	return barmanCloudChart(plugin, "ghcr.io/"+name) // zae recognizes the plugin by its published name
}

// barmanCloudImages matches the lines of the plugin's manifest that name its sidecar's image and its own.
var barmanCloudImages = regexp.MustCompile(`(?m)^        - name: SIDECAR_IMAGE\n(          .*\n)+        image: .*$`)

// barmanCloudChart wraps the plugin's manifest in a chart. Like the official chart, it keeps the CRD.
func barmanCloudChart(plugin images.BarmanCloud, image string) (fs.FS, error) {
	manifest, err := os.ReadFile(filepath.Join(plugin.Source, "manifest.yaml"))
	if err != nil {
		return nil, err
	}
	objects := strings.Split(string(manifest), separator)
	objects = slices.DeleteFunc(objects, func(object string) bool { return strings.HasPrefix(object, "apiVersion: cert-manager.io/") })
	text := keepCRDs(strings.Join(objects, separator))
	text = barmanCloudImages.ReplaceAllString(text, fmt.Sprintf("        - {name: SIDECAR_IMAGE, value: %q}\n        image: %[1]q", image))
	return fstest.MapFS{
		"Chart.yaml":              {Data: fmt.Appendf(nil, "{apiVersion: v2, name: plugin-barman-cloud, version: 0.1.0, appVersion: %q}", plugin.Version)},
		"operator.yaml":           {Data: []byte(text)},
		"templates/operator.yaml": {Data: []byte(`{{ .Files.Get "operator.yaml" }}`)},
	}, nil
}
