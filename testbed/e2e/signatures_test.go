package e2e

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
)

// publisher signs charts with the real cosign, helm and gpg. It has the keys release and other.
type publisher struct {
	*testing.T
	dir         string
	env         []string
	chartPrefix string
}

func newPublisher(t *testing.T) *publisher {
	for _, program := range []string{"cosign", "gpg"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("needs %s on PATH", program)
		}
	}
	// Loopback addresses bypass the proxy, so it receives only what would have left the machine.
	outside := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		t.Errorf("a signing program tried to reach %s", r.Host)
		w.WriteHeader(http.StatusForbidden)
	}))
	t.Cleanup(outside.Close)
	p := &publisher{T: t, dir: t.TempDir()}
	p.chartPrefix = bed.Registry + "/signatures" // the trust policy needs it before the test has a namespace
	p.env = []string{"HOME=" + p.dir, "PATH=" + os.Getenv("PATH"), "COSIGN_PASSWORD=", "HTTPS_PROXY=" + outside.URL, "HTTP_PROXY=" + outside.URL}
	t.Cleanup(func() { p.run("gpgconf", "--kill", "gpg-agent") }) // the agent of this home directory
	for _, key := range []string{"release", "other"} {
		p.run("cosign", "generate-key-pair", "--output-key-prefix", key)
		p.run("gpg", "--batch", "--passphrase=", "--quick-generate-key", key, "rsa2048", "sign", "never")
	}
	p.run("gpg", "--output", "secring.gpg", "--export-secret-keys")
	p.run("gpg", "--output", "release.asc", "--armor", "--export", "release")
	return p
}

func (p *publisher) must(err error) {
	p.Helper()
	if err != nil {
		p.Fatal(err)
	}
}

func (p *publisher) run(program string, args ...string) {
	p.Helper()
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Env = p.dir, p.env
	if out, err := cmd.CombinedOutput(); err != nil {
		p.Fatalf("%s %s: %v\n%s", program, args, err, out)
	}
}

func (p *publisher) read(file string) string {
	p.Helper()
	data, err := os.ReadFile(filepath.Join(p.dir, file))
	p.must(err)
	return string(data)
}

func (p *publisher) write(file, text string) string {
	p.Helper()
	path := filepath.Join(p.dir, file)
	p.must(os.MkdirAll(filepath.Dir(path), 0o700))
	p.must(os.WriteFile(path, []byte(text), 0o600))
	return path
}

// pack writes CHART-1.0.0.tgz, with a ConfigMap that contains mark.
func (p *publisher) pack(chart, mark string, flags ...string) {
	p.Helper()
	p.write(chart+"/Chart.yaml", fmt.Sprintf("apiVersion: v2\nname: %s\nversion: 1.0.0\nannotations: {zaentrum.io/addon: \"true\", zaentrum.io/primary: %[1]s}\n", chart))
	p.write(chart+"/templates/all.yaml", fmt.Sprintf(`{apiVersion: v1, kind: Service, metadata: {name: %s}, spec: {selector: {app: %[1]s}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: %[1]s}, data: {mark: %s}}`, chart, mark))
	p.run(requiredEnv(p.T, "ZAE_HELM"), append([]string{"package", chart}, flags...)...)
}

// push pushes the archive, and its provenance file if there is one.
func (p *publisher) push(chart string) {
	p.Helper()
	p.run(requiredEnv(p.T, "ZAE_HELM"), "push", chart+"-1.0.0.tgz", "oci://"+p.chartPrefix+"/charts", "--plain-http")
}

// publish pushes a chart that is signed in a format: bundle, tag or provenance.
func (p *publisher) publish(format, chart, key string) {
	p.Helper()
	if format == "provenance" {
		p.pack(chart, "signed", "--sign", "--key", key, "--keyring", "secring.gpg")
		p.push(chart)
		return
	}
	p.pack(chart, "signed")
	p.push(chart)
	repo, manifest := p.manifest(chart)
	p.run("cosign", "sign", "--yes", "--key", key+".key", "--allow-http-registry", "--use-signing-config=false", "--tlog-upload=false",
		fmt.Sprint("--new-bundle-format=", format == "bundle"), repo.Digest(manifest.Digest.String()).String())
}

func (p *publisher) manifest(chart string) (name.Repository, v1.Descriptor) {
	p.Helper()
	repo, err := name.NewRepository(p.chartPrefix+"/charts/"+chart, name.Insecure)
	p.must(err)
	manifest, err := remote.Head(repo.Tag("1.0.0"))
	p.must(err)
	return repo, *manifest
}

// signature returns a chart's cosign signature. It fails unless cosign used the expected storage format.
func (p *publisher) signature(format, chart string) v1.Image {
	p.Helper()
	repo, manifest := p.manifest(chart)
	var ref name.Reference = repo.Tag("sha256-" + manifest.Digest.Hex + ".sig")
	if format == "bundle" {
		index, err := remote.Referrers(repo.Digest(manifest.Digest.String()))
		p.must(err)
		referrers, err := index.IndexManifest()
		if p.must(err); len(referrers.Manifests) != 1 {
			p.Fatalf("%s has the referrers %v, want one", chart, referrers.Manifests)
		}
		ref = repo.Digest(referrers.Manifests[0].Digest.String())
	}
	image, err := remote.Image(ref)
	p.must(err)
	return image
}

// republish pushes new content as the chart to, with the signature that the chart from has now.
func (p *publisher) republish(format, from, to string) {
	p.Helper()
	p.pack(to, "tampered")
	if format == "provenance" {
		p.write(to+"-1.0.0.tgz.prov", p.read(from+"-1.0.0.tgz.prov"))
		p.push(to)
		return
	}
	signature := p.signature(format, from)
	p.push(to)
	repo, manifest := p.manifest(to)
	if format == "tag" {
		p.must(remote.Write(repo.Tag("sha256-"+manifest.Digest.Hex+".sig"), signature))
		return
	}
	p.must(remote.Write(repo.Tag("signature"), mutate.Subject(signature, manifest).(v1.Image)))
}

func TestSignatures_RealPrograms(t *testing.T) {
	slow(t)
	p := newPublisher(t)
	policy := p.write("policy.yaml", fmt.Sprintf("rules: [{match: %q, keys: [{name: release, publicKey: %q}], keyrings: [%q]}]",
		"oci://"+p.chartPrefix+"/charts", p.read("release.pub"), p.read("release.asc")))
	h := newHarness(t, "--trust-policy", policy)
	h.chartPrefix = p.chartPrefix
	h.login()
	signers := map[string]string{"bundle": "(cosign key)", "tag": "(cosign key)", "provenance": "(Helm provenance)"}

	refusals := map[string]string{"sig-unsigned": "it has no cosign signature or provenance file"}
	p.pack("sig-unsigned", "unsigned")
	p.push("sig-unsigned")
	for format := range signers {
		chart := "sig-" + format
		p.publish(format, chart, "release")
		p.publish(format, chart+"-other", "other")
		p.publish(format, chart+"-changed", "release")
		p.republish(format, chart+"-changed", chart+"-changed")
		p.republish(format, chart, chart+"-copied")
		refusals[chart+"-other"] = "the signature does not match a trusted key"
		refusals[chart+"-changed"], refusals[chart+"-copied"] = "the signature is for other content", "the signature is for other content"
	}
	for chart, want := range refusals {
		if r := h.zae(1, "addon", "add", h.ref(chart), "--version", "1.0.0", "--yes"); !strings.Contains(r.Stderr, want) {
			t.Errorf("%s: want %q in\n%s", chart, want, r)
		}
		// Skip the plan, as a GitOps tool does.
		h.kubectl("patch", "zaddon/"+chart, "--type=merge", "-p", `{"spec":{"suspend":false}}`)
		h.waitPhase(chart, "Failed")
		if got := h.get("zaddon/"+chart, ".status.message"); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", chart, got, want)
		}
	}
	for _, write := range h.operatorWrites() {
		if ref := write.ObjectRef; ref.Subresource != "status" && !slices.Contains([]string{"events", "zaentrumaddonpreviews"}, ref.Resource) {
			t.Errorf("a refused chart caused the write %s", write)
		}
	}

	for format, method := range signers {
		chart := "sig-" + format
		r := h.zae(0, "addon", "add", h.ref(chart), "--version", "1.0.0", "--yes")
		h.waitPhase(chart, "Ready")
		if !strings.Contains(r.Stdout+r.Stderr, "signed by release "+method) || h.mark(chart) != "signed" {
			t.Errorf("%s: the plan does not name the signer, or the chart was not installed:\n%s", chart, r)
		}
	}
}
