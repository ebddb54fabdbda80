// Command gendeploy renders the plain manifests from the chart, and copies the CRDs and monitoring files into it. With
// a version, it writes what a release ships: the manifests, the CRDs, the monitoring files and the chart archive.
//
//	go run ./hack/gendeploy deploy
//	go run ./hack/gendeploy dist-docs/deploy 1.2.3
package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/deploy"
	"zaentrum.io/zae/internal/kube/helmrelease"
)

const exampleValues = `
url: https://media.example.org
issuer: https://media.example.org/auth/realms/zaentrum
services: {enabled: true, createNamespace: false}
templates: {enabled: true}
backup: {claimName: zae-backup}
`

// plainManifest is the output of the template with the same name. The namespace defaults to zaentrum.
type plainManifest struct{ name, namespace, values, comment string }

var manifests = []plainManifest{
	// The operator's flags must not assume that api.yaml is applied, because the proxy may be the platform's.
	{name: "operator.yaml", values: "api: {directProxy: false}", comment: "The addon operator. Set the image, also in --image."},
	{
		name:      "operator-all-namespaces.yaml",
		namespace: "zaentrum-system",
		values:    "operator: {allNamespaces: true}\napi: {directProxy: false}",
		comment:   "A cluster-wide operator, instead of operator.yaml. Set the image, also in --image, and apply it in the namespace zaentrum-system.",
	},
	{name: "apiserver-endpoints.yaml",
		comment: "Lets the operator block chart pulls from the Kubernetes API endpoints. Each platform needs its own RoleBinding."},
	// The API server's flags must not assume which other manifests are applied.
	{
		name:    "api.yaml",
		values:  "operator: {enabled: false}\nservices: {enabled: false}\ntemplates: {enabled: false}",
		comment: "The zae API server. Set the image, --issuer and --public-origin.",
	},
	{name: "portal-service.yaml", comment: "Exposes the zae API under the Service name that the platform uses. Do not apply this over the platform's own Service."},
	{name: "platform.yaml", comment: "Only for a namespace without a Zaentrum resource. Set the hostname, and the same issuer as in api.yaml."},
	{name: "backup.yaml", comment: "Set the image and the backup PVC, then run: kubectl create job NAME --from=cronjob/zae-backup"},
	{
		name:      "services.yaml",
		namespace: "zae-services",
		values:    "operator: {enabled: false}",
		comment:   "The services controller. Set the image and apply it in zae-services. Restrict that namespace to cluster admins.",
	},
	{name: "api-services.yaml", comment: "Lets portal admins manage services and capabilities. Each platform needs its own ClusterRoleBinding."},
	{name: "templates.yaml", comment: "The template controller. Set the image, and apply it in the namespace zaentrum or change the bindings."},
	{name: "api-templates.yaml", comment: "Lets portal admins view the template instances in this namespace."},
}

func main() {
	var err error
	switch len(os.Args) {
	case 2:
		err = writeCheckout(os.Args[1])
	case 3:
		err = writeRelease(os.Args[1], os.Args[2])
	default:
		fmt.Fprintln(os.Stderr, "usage: gendeploy DIR [VERSION]")
		os.Exit(2)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "gendeploy:", err)
		os.Exit(1)
	}
}

func writeCheckout(dir string) error {
	if err := copyIntoChart(dir, filepath.Join(dir, "chart")); err != nil {
		return err
	}
	return writeManifests(dir, "latest")
}

func writeRelease(dir, version string) error {
	for _, name := range sharedDirs {
		if err := os.CopyFS(filepath.Join(dir, name), os.DirFS(filepath.Join("deploy", name))); err != nil {
			return err
		}
	}
	archive, err := deploy.Archive(version)
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(dir, "chart.tgz"), archive.Bytes, 0o644); err != nil {
		return err
	}
	return writeManifests(dir, version)
}

func writeManifests(dir, version string) error {
	for _, m := range manifests {
		text, err := m.render(version)
		if err != nil {
			return fmt.Errorf("%s: %w", m.name, err)
		}
		if err := os.WriteFile(filepath.Join(dir, m.name), []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// render omits the release's namespace from the objects, so that kubectl -n can select another.
func (m plainManifest) render(version string) (string, error) {
	archive, err := deploy.Archive(version)
	if err != nil {
		return "", err
	}
	namespace := cmp.Or(m.namespace, "zaentrum")
	spec := helmrelease.Spec{Release: types.NamespacedName{Namespace: namespace, Name: "zae"}, Archive: archive}
	if err := yaml.Unmarshal([]byte(exampleValues+m.values), &spec.Values); err != nil {
		return "", err
	}
	spec.Values["image"] = cmp.Or(deploy.Image, "zae")
	rendered, err := helmrelease.Preview(spec)
	if err != nil {
		return "", err
	}
	var docs []string
	for doc := range strings.SplitSeq(rendered.Manifest, "---\n# Source: zae/templates/") {
		if body, ok := strings.CutPrefix(doc, m.name+"\n"); ok {
			docs = append(docs, strings.Replace(body, "\n  namespace: "+namespace+"\n", "\n", 1))
		}
	}
	return "# Generated from deploy/chart by make generate.\n# " + m.comment + "\n" + strings.Join(docs, "---\n"), nil
}
