package stack

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing/fstest"

	"zaentrum.io/zae/testbed/images"
)

// SelectedCloudNativePG returns the minor version of the operator that tests use. $CLOUDNATIVEPG overrides the pinned one.
func SelectedCloudNativePG() string {
	return cmp.Or(os.Getenv("CLOUDNATIVEPG"), images.PinnedCloudNativePG)
}

// PushCloudNativePG pushes the real operator and PostgreSQL to the node's registry, and returns the arguments of zae
// install that enable services with them. The other capabilities, including cert-manager, are stand-ins.
func (r *Real) PushCloudNativePG(ctx context.Context) (installArgs []string, err error) {
	path, err := r.pushStandIns(ctx)
	if err != nil {
		return nil, err
	}
	catalog, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	if err := os.WriteFile(path, []byte(strings.ReplaceAll(string(catalog), r.Bed.Registry, r.Registry)), 0o600); err != nil {
		return nil, err
	}
	chart, err := r.PushPostgresImages(ctx, SelectedCloudNativePG())
	if err != nil {
		return nil, err
	}
	_, err = r.PushFS(ctx, "cloudnative-pg", chart) // replaces the stand-in
	return []string{"--set", "services.enabled=true", "--set-file", "services.catalog=" + path}, err
}

// PushPostgresImages pushes PostgreSQL and a minor version of CloudNativePG, and returns a chart that installs them.
func (r *Real) PushPostgresImages(ctx context.Context, minor string) (chart fs.FS, err error) {
	cnpg, err := images.BuildCloudNativePG(ctx, r.options.Progress, minor)
	if err != nil {
		return nil, err
	}
	operator, err := cnpg.Image()
	if err != nil {
		return nil, err
	}
	if _, err := r.PushImage(ctx, "cloudnative-pg/cloudnative-pg:"+cnpg.Version, operator); err != nil {
		return nil, err
	}
	postgres, err := images.Postgres(ctx, r.options.Progress)
	if err != nil {
		return nil, err
	}
	postgresImage, err := r.PushImage(ctx, "cloudnative-pg/postgresql:"+images.PostgresVersion, postgres)
	if err != nil {
		return nil, err
	}
	return cloudNativePGChart(cnpg, postgresImage)
}

var operatorResources = regexp.MustCompile(`(?m)^        resources:\n(          .*\n)+`)

// cloudNativePGChart wraps the operator's release manifest in a chart. Like the official chart, it keeps the CRDs,
// creates no namespace, sets no resource limits and has the value tolerations.
func cloudNativePGChart(cnpg images.CloudNativePG, postgresImage string) (fs.FS, error) {
	release, err := os.ReadFile(filepath.Join(cnpg.Source, "releases", "cnpg-"+cnpg.Version+".yaml"))
	if err != nil {
		return nil, err
	}
	namespace, objects, _ := strings.Cut(string(release), separator)
	if !strings.Contains(namespace, "kind: Namespace") {
		return nil, errors.New("the release manifest of CloudNativePG does not start with its namespace")
	}
	objects = keepCRDs(objects)
	deployment := strings.Index(objects, "\nkind: Deployment\n")
	objects = objects[:deployment] + operatorResources.ReplaceAllString(objects[deployment:], "")
	const account = "      serviceAccountName: cnpg-manager\n"
	objects = strings.Replace(objects, account, account+"      tolerations: TOLERATIONS\n", 1)
	return fstest.MapFS{
		"Chart.yaml":              {Data: fmt.Appendf(nil, "{apiVersion: v2, name: cloudnative-pg, version: 0.1.0, appVersion: %q}", cnpg.Version)},
		"operator.yaml":           {Data: []byte(objects)},
		"templates/operator.yaml": {Data: []byte(`{{ .Files.Get "operator.yaml" | replace "TOLERATIONS" (toJson .Values.tolerations) }}`)},
		"templates/config.yaml": {Data: fmt.Appendf(nil, `apiVersion: v1
kind: ConfigMap
metadata: {name: cnpg-controller-manager-config}
data: {POSTGRES_IMAGE_NAME: %q}
`, postgresImage)},
	}, nil
}

// keepCRDs annotates the CRDs of a manifest, so that uninstalling its chart leaves them.
func keepCRDs(objects string) string {
	const annotation = "    controller-gen.kubebuilder.io/version:"
	return strings.ReplaceAll(objects, annotation, "    helm.sh/resource-policy: keep\n"+annotation)
}
