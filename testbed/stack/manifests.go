package stack

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"regexp"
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
		{"apply", "--server-side", "-f", crds},
		{"wait", "--for=condition=Established", "--timeout=2m", "-f", crds},
		// Clients use aggregated discovery, which lags behind the Established condition.
		{"wait", "--for=condition=Available", "--timeout=2m", "apiservice/v1alpha1.zaentrum.io"},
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

var rbacKind = regexp.MustCompile(`(?m)^kind: (ServiceAccount|Role|RoleBinding)$`)

// prepare creates the namespace, the platform's objects and the shipped RBAC objects. It skips the shipped
// Deployments, because the servers run as local processes.
func (s *Stack) prepare(ctx context.Context) error {
	dir := cmp.Or(s.options.Manifests, filepath.Join(testbed.Root(), "deploy"))
	docs := []string{"apiVersion: v1\nkind: Namespace\nmetadata:\n  name: " + s.Namespace, Platform, mediaPVC}
	for _, file := range []string{"operator.yaml", "api.yaml"} {
		data, err := os.ReadFile(filepath.Join(dir, file))
		if err != nil {
			return err
		}
		for doc := range strings.SplitSeq(string(data), "\n---\n") {
			if rbacKind.MatchString(doc) {
				docs = append(docs, doc)
			}
		}
	}
	if err := s.Apply(ctx, strings.Join(docs, "\n---\n")); err != nil {
		return err
	}
	endpoints, err := os.ReadFile(filepath.Join(dir, "apiserver-endpoints.yaml"))
	if err != nil {
		return err
	}
	rename := strings.NewReplacer("apiserver-zaentrum", "apiserver-"+s.Namespace, "namespace: zaentrum", "namespace: "+s.Namespace)
	_, err = s.Kubectl(ctx, rename.Replace(string(endpoints)), "apply", "-n", "default", "--server-side", "-f", "-")
	return err
}
