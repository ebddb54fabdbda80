package stack

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing/fstest"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/node"
)

// PushTutorial pushes what zae install --domain and the tutorial's addons pull, to a node with the option ACME. It returns
// the path of the values that such an installation needs there: Pebble, the CAs, the mirrored charts and fewer replicas.
// provider says which Dex it pushed.
func (r *Real) PushTutorial(ctx context.Context) (valuesFile, provider string, err error) {
	if _, err := r.PushCloudNativePG(ctx); err != nil {
		return "", "", err
	}
	if err := r.pushCertManager(ctx); err != nil {
		return "", "", err
	}
	if _, err := r.PushApplications(ctx); err != nil {
		return "", "", err
	}
	if _, err := r.PushRestic(ctx); err != nil {
		return "", "", err
	}
	if provider, err = r.PushDex(ctx); err != nil {
		return "", "", err
	}
	catalog, err := os.ReadFile(r.Catalog())
	if err != nil {
		return "", "", err
	}
	ca, err := os.ReadFile(r.Node.CAFile)
	if err != nil {
		return "", "", err
	}
	valuesFile = filepath.Join(r.Home, "testbed.yaml")
	return valuesFile, provider, os.WriteFile(valuesFile, fmt.Appendf(nil, `certificates: {server: %q, serverCA: %q}
privateCA: %[2]q
operator: {replicas: 1}
services: {replicas: 1, catalog: %q}
addonBackups: {postgresImage: %q}
`, node.ACMEServer, ca, catalog, r.Image("cloudnative-pg/postgresql:"+images.PostgresVersion)), 0o600)
}

// pushCertManager replaces the stand-in with cert-manager's CRDs and controllers, without its webhook.
func (r *Real) pushCertManager(ctx context.Context) error {
	image, source, err := images.CertManager(ctx, r.options.Progress)
	if err != nil {
		return err
	}
	if _, err := r.PushImage(ctx, "cert-manager:1", image); err != nil {
		return err
	}
	chart := fstest.MapFS{
		"Chart.yaml":         {Data: []byte("{apiVersion: v2, name: cert-manager, version: 0.1.0}")},
		"templates/all.yaml": {Data: []byte(certManagerTemplate)},
	}
	crds, _ := filepath.Glob(filepath.Join(source, "deploy/crds/*.yaml")) // the pattern is valid
	for _, path := range crds {
		data, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		chart["files/"+filepath.Base(path)] = &fstest.MapFile{Data: data}
	}
	_, err = r.PushFS(ctx, "cert-manager", chart)
	return err
}

const certManagerTemplate = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: cert-manager}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: default, namespace: {{ .Release.Namespace }}}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cert-manager
  labels: {app.kubernetes.io/name: cert-manager}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: cert-manager}
  template:
    metadata:
      labels: {app.kubernetes.io/name: cert-manager}
    spec:
      containers:
        - {name: controller, image: "REGISTRY/cert-manager:1", args: ["--solver-image=REGISTRY/cert-manager:1"]}
{{- range $path, $_ := .Files.Glob "files/*" }}
---
{{ $.Files.Get $path }}
{{- end }}
`
