package firstday

import (
	"bytes"
	"cmp"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/oidcprovider"
)

// runInCheckout runs a command of the release, which may start with variables, with the user's registry login.
func (h *harness) runInCheckout(args ...string) string {
	h.Helper()
	login := filepath.Join(h.dir, ".config/helm/registry")
	cmd := exec.CommandContext(h.Context(), "env", args...)
	cmd.Dir = testbed.Root()
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "SOURCE_DATE_EPOCH=1", "DOCKER_CONFIG="+login, "HELM_REGISTRY_CONFIG="+login+"/config.json")
	out, err := cmd.CombinedOutput()
	if err != nil {
		h.Fatalf("%q: %v\n%s", args, err, out)
	}
	return string(out)
}

// The steps are those of .goreleaser.yaml and make publish. An empty program stands in for the arm64 binary.
func TestRelease_PublishesAndInstallsItsOwnImage(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newHarness(t)
	registry := h.startDistribution("")
	h.helmLogin(registry)
	image, run := registry+"/owner/zae", h.runInCheckout
	ldflags := "-ldflags=-s -w -X=zaentrum.io/zae/internal/cli.Version=1.2.3 -X=zaentrum.io/zae/deploy.Image=" + image
	binaries := map[string]string{"amd64": h.dir + "/amd64", "arm64": h.dir + "/arm64"}
	run("GOARCH=amd64", "go", "build", ldflags, "-o", binaries["amd64"], "./cmd/zae")
	run("GOARCH=arm64", "go", "build", "-o", binaries["arm64"], h.write("main.go", "package main\n\nfunc main() {}\n"))
	for _, binary := range binaries {
		run("go", "run", "./hack/image", binary, binary+".tar", "1.2.3")
	}
	run("go", "run", ldflags, "./hack/gendeploy", h.dir+"/deploy", "1.2.3")
	run("go", "run", "./hack/publish", image, h.dir+"/deploy/chart.tgz", binaries["amd64"]+".tar", binaries["arm64"]+".tar")

	rendered := run(cmp.Or(os.Getenv("ZAE_HELM"), "helm"), "template", "oci://"+image+"/charts/zae", "--version=1.2.3", "--plain-http",
		"--kube-version=1.34.0", "--set=url=https://media.invalid,issuer=https://id.invalid")
	if want := "image: " + image + ":1.2.3\n"; !strings.Contains(rendered, want) {
		t.Errorf("the published chart does not render %q", want)
	}

	c := newCluster(t, 1)
	c.zae = binaries["amd64"]
	c.install("", "image "+image+":1.2.3")
	deployed, err := name.ParseReference(c.kubectl("get deploy/zae-api -o jsonpath={..image}"))
	if err != nil || deployed.Context().Name() != image {
		t.Fatalf("the deployed image is %v: %v", deployed, err)
	}
	for arch, binary := range binaries {
		pulled, err := remote.Image(deployed, remote.WithPlatform(v1.Platform{OS: "linux", Architecture: arch}),
			remote.WithAuth(&authn.Basic{Username: "author", Password: "password"}))
		h.must(err)
		files, err := io.ReadAll(mutate.Extract(pulled))
		h.must(err)
		if program, err := os.ReadFile(binary); err != nil || !bytes.Contains(files, program) {
			t.Errorf("the %s image does not have that binary: %v", arch, err)
		}
	}
}

func TestBinaryWithoutPage_IsReported(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	build := newHarness(t)
	overlay := build.write("overlay.json", `{"Replace": {"web/dist/index.html": ""}}`)
	build.runInCheckout("go", "build", "-ldflags=-s -w", "-overlay", overlay, "-o", build.dir+"/zae", "./cmd/zae")
	h := newHarness(t)
	h.zae = build.dir + "/zae"
	h.run(1, "install --export --dry-run --push-image registry.invalid --url https://media.invalid --issuer https://id.invalid"+
		" --set apps.domain=apps.invalid", "built without the settings page")
	_, issuer := h.startProvider(oidcprovider.Options{})
	h.expect(h.serve("--issuer", issuer), 0)
	h.run(0, "doctor", "built without the page")
}
