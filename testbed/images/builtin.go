package images

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/testbed"
)

// Builtin has the stand-in for each built-in chart's image, by the chart's name.
var Builtin = map[string]func(context.Context, io.Writer) (image Image, version string, err error){
	"actual": Actual, "code-server": CodeServer, "gitea": Gitea, "jupyterlab": JupyterLab,
	"miniflux": Miniflux, "node-red": NodeRED, "radicale": Radicale, "webdav": HTTPD,
}

// Pin is what a built-in chart selects by default.
type Pin struct {
	ChartVersion string
	// Repository has no host, as in a mirror.
	Repository, Tag string
}

// Name returns the name under which to push the image.
func (p Pin) Name() string { return p.Repository + ":" + p.Tag }

// ReadPin reads a built-in chart in the checkout.
func ReadPin(chart string) (Pin, error) {
	var fields struct {
		Version string
		Image   struct{ Repository, Tag string }
	}
	for _, file := range []string{"Chart.yaml", "values.yaml"} {
		data, err := os.ReadFile(filepath.Join(testbed.Root(), "catalog", chart, file))
		if err != nil {
			return Pin{}, err
		}
		if err := yaml.Unmarshal(data, &fields); err != nil {
			return Pin{}, fmt.Errorf("%s of %s: %w", file, chart, err)
		}
	}
	_, repository, _ := strings.Cut(fields.Image.Repository, "/")
	return Pin{ChartVersion: fields.Version, Repository: repository, Tag: fields.Image.Tag}, nil
}
