package install

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"

	"zaentrum.io/zae/internal/fault"
)

func fakeArchive(t *testing.T, title string) string {
	t.Helper()
	image, err := mutate.Config(empty.Image, v1.Config{Labels: map[string]string{"org.opencontainers.image.title": title}})
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "image.tar")
	if err := tarball.WriteToFile(path, name.MustParseReference("zae:1-abc"), image); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestExport_Localhost(t *testing.T) {
	t.Parallel()
	// A leading ! means that the text must be absent.
	for flags, wants := range map[string][]string{
		"localhost --image-archive " + fakeArchive(t, "zae"): {
			"image: zae:1-abc", "--public-origin=http://zae.localhost:8080", "--issuer=http://id.localhost:8080", "port: 8080",
			"--apps-ingress-service=zae-api", "!kind: Ingress", "!letsencrypt", "!replicas: 2",
		},
		"http://Localhost:9000/ --image zae --set operator.replicas=3": {"--apps-url=http://apps.localhost:9000", "port: 9000", "replicas: 3"},
		"localhost:80 --image zae":                                     {"--public-origin=http://zae.localhost\n", "!name: forwarded"},
		"localhost --image zae --set apps.domain=apps.invalid":         {"requires an https url"},
		"localhost --image zae --set url=http://zae.invalid":           {"portForward requires"},
		"localhost --image-archive " + fakeArchive(t, "other"):         {"is not an image of zae"},
		"localhost --image-archive laptop_test.go":                     {"is not an uncompressed image archive"},
		"localhost --image-archive x --image zae":                      {"mutually exclusive"},
	} {
		out, err := export(t, "--domain "+flags)
		for _, want := range wants {
			if text, absent := strings.CutPrefix(want, "!"); strings.Contains(fmt.Sprint(out, err), text) == absent {
				t.Errorf("%s: want %q; error: %v", flags, want, err)
			}
		}
	}
}

func TestAwaitRollout_ReportsAnImageThatIsNotLoaded(t *testing.T) {
	t.Parallel()
	pod := parse(t, `apiVersion: v1, kind: Pod, metadata: {name: a, namespace: zaentrum, labels: {app.kubernetes.io/name: zae-api}},
status: {containerStatuses: [{name: api, image: 'zae:1.2.3', state: {waiting: {reason: ImagePullBackOff}}}]}`)
	p, _ := newPreflight(t, "url: 'https://zae.invalid'", pod.Unstructured())
	for kubeContext, want := range map[string]string{
		"kind-my-dev": "kind load image-archive bin/zae.image.tar --name my-dev",
		"k3d-dev":     "k3d image import bin/zae.image.tar --cluster dev",
	} {
		p.kubeContext = kubeContext
		if err := p.awaitRollout(t.Context(), p.app, time.Minute); err == nil || !strings.HasSuffix(fault.From(err).Hint, want) {
			t.Errorf("%s: got %#v, want the hint %s", kubeContext, err, want)
		}
	}
}
