package stack

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"zaentrum.io/zae/testbed"
)

// Platform is the Zaentrum resource of a namespace.
const Platform = `apiVersion: zaentrum.io/v1alpha1
kind: Zaentrum
metadata:
  name: platform
spec:
  hostname: media.example.org
  identity:
    issuerScheme: https
`

// mediaPVC belongs to the platform, not to an addon.
const mediaPVC = `apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: media
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 1Gi
`

// InstallCRDs installs zae's CRDs and waits until they are served.
func InstallCRDs(ctx context.Context, bed *testbed.Bed) error {
	s := &Stack{Bed: bed, Namespace: "default"}
	crds := filepath.Join(testbed.Root(), "deploy", "crds")
	for _, args := range [][]string{
		{"apply", "--server-side", "-Rf", crds},
		{"wait", "--for=condition=Established", "--timeout=2m", "-Rf", crds},
		// Clients use aggregated discovery, which lags behind the Established condition.
		{"wait", "--for=condition=Available", "--timeout=2m", "apiservice", "v1alpha1.zaentrum.io", "v1alpha1.services.zaentrum.io", "v1alpha1.templates.zaentrum.io"},
	} {
		if _, err := s.Kubectl(ctx, "", args...); err != nil {
			return err
		}
	}
	// The garbage collector discovers new kinds at startup and then only every 30 seconds.
	controllers := bed.Process("kube-controller-manager")
	if err := controllers.Kill(); err != nil {
		return err
	}
	return controllers.Start(ctx)
}

const separator = "\n---\n"

var (
	accessKind = regexp.MustCompile(`(?m)^kind: (ServiceAccount|(Cluster)?Role(Binding)?|Secret|ValidatingWebhookConfiguration)$`)
	// defaultNamespace matches the shipped namespace in subjects and in the names of per-platform objects.
	defaultNamespace = regexp.MustCompile(`(namespace: |name: [a-z-]+-)zaentrum\b`)
)

// prepare creates the namespace, the platform's objects and the shipped RBAC objects.
func (s *Stack) prepare(ctx context.Context) error {
	shipped, err := s.shipped("operator.yaml", "api.yaml")
	if err != nil {
		return err
	}
	docs := []string{namespaceManifest(s.Namespace), Platform, mediaPVC, shipped}
	if err := s.Apply(ctx, strings.Join(docs, separator)); err != nil {
		return err
	}
	endpoints, err := s.shipped("apiserver-endpoints.yaml")
	if err != nil {
		return err
	}
	return s.applyIn(ctx, "default", endpoints)
}

func namespaceManifest(name string) string {
	return "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: " + name
}

// shipped returns the objects in the shipped manifest files, adapted to the stack's namespace. It skips the workloads,
// because the servers run as local processes.
func (s *Stack) shipped(files ...string) (string, error) {
	dir := cmp.Or(s.options.Manifests, filepath.Join(testbed.Root(), "deploy"))
	var docs []string
	for _, file := range files {
		data, err := os.ReadFile(filepath.Join(dir, file))
		if err != nil {
			return "", err
		}
		docs = append(docs, strings.Split(string(data), separator)...)
	}
	docs = slices.DeleteFunc(docs, func(doc string) bool { return !accessKind.MatchString(doc) })
	return defaultNamespace.ReplaceAllString(strings.Join(docs, separator), "${1}"+s.Namespace), nil
}

func (s *Stack) applyIn(ctx context.Context, namespace, yaml string) error {
	if s.applier != nil {
		return s.applier.apply(ctx, namespace, yaml)
	}
	_, err := s.Kubectl(ctx, yaml, "apply", "-n", namespace, "--server-side", "-f", "-")
	return err
}
