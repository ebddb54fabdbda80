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
	"slices"
	"strings"
	"testing/fstest"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/registry"
)

// PushImage pushes an image as name:tag and returns its reference.
func (r *Real) PushImage(ctx context.Context, name string, image images.Image) (string, error) {
	return r.Image(name), image.Push(ctx, r.Bed.Registry+"/"+name)
}

// PushBusybox pushes the image that test charts name as REGISTRY/busybox:1. On the node, busybox:1 works too.
func (r *Real) PushBusybox(ctx context.Context) error {
	busybox, err := images.Busybox(ctx, r.options.Progress)
	if err == nil {
		_, err = r.PushImage(ctx, "busybox:1", busybox)
	}
	if err == nil && r.Node != nil {
		_, err = r.PushImage(ctx, "library/busybox:1", busybox)
	}
	return err
}

// PushRestic pushes the image that backup Jobs use, and returns the path of the same restic on this machine.
func (r *Real) PushRestic(ctx context.Context) (program string, err error) {
	image, program, err := images.Restic(ctx, r.options.Progress)
	if err == nil {
		_, err = r.PushImage(ctx, "restic/restic:"+images.ResticVersion, image)
	}
	return program, err
}

// PushFS pushes a chart as name, tagged with its version, and returns the untagged reference. It replaces the word
// REGISTRY in the chart's files with r.Registry, and applies edits, which are pairs of old and new strings.
func (r *Real) PushFS(ctx context.Context, name string, chart fs.FS, edits ...string) (string, error) {
	dir, err := os.MkdirTemp(r.Home, "chart-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	if err := copyResolved(dir, chart, append(edits, "REGISTRY", r.Registry)...); err != nil {
		return "", err
	}
	archive, err := registry.Package(dir)
	if err != nil {
		return "", err
	}
	_, err = registry.Push(ctx, r.Bed.Registry+"/charts/"+name, archive, remote.WithAuthFromKeychain(authn.DefaultKeychain))
	return "oci://" + r.Registry + "/charts/" + name, err
}

// PushExample builds and pushes the images and both versions of the example addon, and returns the chart's reference.
func (r *Real) PushExample(ctx context.Context) (ref string, err error) {
	binary, err := BuildPrimary(ctx, r.Home)
	if err != nil {
		return "", err
	}
	primary, err := images.Program(binary)
	if err != nil {
		return "", err
	}
	// It verifies tokens, so it must trust the issuer.
	certificates := cmp.Or(os.Getenv("SSL_CERT_FILE"), systemCertificates)
	if r.Node != nil {
		certificates = r.Node.CAFile
	}
	if primary, err = primary.WithFile(systemCertificates, certificates); err != nil {
		return "", err
	}
	worker := primary
	worker.Config.Entrypoint = append(slices.Clone(primary.Config.Entrypoint), "-worker")
	for chart, app := range map[string]string{"1.2.0": "4.1.0", "1.3.0": "4.2.0"} {
		for name, image := range map[string]images.Image{"example/example:": primary, "example/example-worker:": worker} {
			if _, err := r.PushImage(ctx, name+app, image); err != nil {
				return "", err
			}
		}
		source := os.DirFS(filepath.Join(testbed.Root(), "examples", "example", chart))
		if ref, err = r.PushFS(ctx, "example", source, "ghcr.io/example/", r.Image("example/")); err != nil {
			return "", err
		}
	}
	return ref, nil
}

const systemCertificates = "/etc/ssl/certs/ca-certificates.crt"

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
	cnpg, err := images.BuildCloudNativePG(ctx, r.options.Progress)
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
	chart, err := cloudNativePGChart(cnpg, postgresImage)
	if err != nil {
		return nil, err
	}
	_, err = r.PushFS(ctx, "cloudnative-pg", chart) // replaces the stand-in
	return []string{"--set", "services.enabled=true", "--set-file", "services.catalog=" + path}, err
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
	objects = strings.ReplaceAll(objects, "    controller-gen.kubebuilder.io/version:", "    helm.sh/resource-policy: keep\n    controller-gen.kubebuilder.io/version:")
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
