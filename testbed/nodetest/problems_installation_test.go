package nodetest

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

// awaitListed waits until the installation at portalHost does or does not list a problem, and returns its command.
func (h *harness) awaitListed(id string, listed bool) (command string) {
	h.Helper()
	wait.For(h, fmt.Sprint(id, " is listed: ", listed), func() error {
		var list struct {
			Problems []struct {
				ID   string
				Next struct{ Command string }
			}
		}
		status, body, err := h.requestURL(http.MethodGet, "https://"+portalHost+"/api/portal/problems", "")
		if err != nil { // the API server is being replaced
			return err
		}
		if status != http.StatusOK {
			return fmt.Errorf("status %d: %s", status, body)
		}
		h.must(json.Unmarshal([]byte(body), &list))
		for _, problem := range list.Problems {
			if problem.ID == id {
				command = problem.Next.Command
				return wait.That(listed, "problems: %s", body)
			}
		}
		return wait.That(!listed, "problems: %s", body)
	})
	return command
}

// ageCertificate replaces a host's certificate with a self-signed one that has ten of its 90 days left.
func (h *harness) ageCertificate(host string) {
	secret := "secret/zaentrum-addon-tls." + host
	read := func(key string) []byte {
		data, err := base64.StdEncoding.DecodeString(h.get(secret, `.data.tls\.`+key))
		h.must(err)
		return data
	}
	pair, err := tls.X509KeyPair(read("crt"), read("key"))
	h.must(err)
	old := pair.Leaf
	old.NotBefore, old.NotAfter = time.Now().AddDate(0, 0, -80), time.Now().AddDate(0, 0, 10)
	old.SignatureAlgorithm = x509.UnknownSignatureAlgorithm
	der, err := x509.CreateCertificate(rand.Reader, old, old, old.PublicKey, pair.PrivateKey)
	h.must(err)
	h.kubectl("patch", secret, "-p", fmt.Sprintf(`{"stringData": {"tls.crt": %q}}`, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})))
}

// TestProblems_Installation covers the problems that need a pod network or cert-manager, or whose next step is zae install.
func TestProblems_Installation(t *testing.T) {
	tier.Slow(t)
	h, values := newTutorialNode(t)
	u := newTutorial(h, "docs/operate/problems.md")
	const host = "notes." + appsDomain
	nextStep := func(id string) string { return h.awaitListed(id, true) }
	awaitEnd := func(ids ...string) {
		for _, id := range ids {
			h.awaitListed(id, false)
		}
	}
	h.must(os.WriteFile(filepath.Join(u.dir, "token"), []byte(h.Token), 0o600))
	u.shell(fmt.Sprintf("zae install --domain %s --email admin@%[1]s --issuer %s --push-image %s/tools -f %s --yes; zae login --token-stdin <token",
		node.Domain, h.Node.Identity.Issuer(), h.Registry, values))

	t.Log("another policy admits all pods")
	h.apply("---\n{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: allow-all}, spec: {podSelector: {}, ingress: [{}]}}")
	u.shell("zae addon add " + h.pushChart("notes", "memory: 24Mi", fragileTemplate) + " --version 1.0.0 --oidc-callback /callback --yes --wait")
	first := h.awaitCertificate(host, nil)
	u.shell(nextStep("network-open/notes"), "allow-all")
	h.kubectl("delete", "networkpolicy/allow-all")

	t.Log("a renewal fails")
	h.must(os.WriteFile(h.Node.RateLimitFile(), nil, 0o600))
	h.ageCertificate(host)
	steps := map[string]bool{nextStep("renewal-overdue/" + host): true, nextStep("certificate-failed/notes"): true}

	// This also restarts the operator, which otherwise repeats its probes after five minutes.
	t.Log("backups are turned on without their Secret")
	u.shell(strings.Replace(nextStep("no-backup/notes"), "REPOSITORY", "s3:"+h.serveS3()+"/backups", 1) + " --yes")
	check := nextStep("secret-missing/repository")
	h.kubectl("create", "secret", "generic", "zae-backups", "--from-literal=RESTIC_PASSWORD="+resticPassword,
		"--from-literal=AWS_ACCESS_KEY_ID="+s3AccessKey, "--from-literal=AWS_SECRET_ACCESS_KEY="+s3SecretKey)
	awaitEnd("secret-missing/repository", "network-open/notes")
	u.shell(nextStep("addon-condition/notes"), "pods cannot reach", "rate limit")
	u.shell(nextStep("no-backup/notes") + "; " + check)
	awaitEnd("no-backup/notes")

	t.Log("the API server loses a permission")
	h.kubectl("delete", "rolebinding/zae-api-monitor-services", "-n", "zae-services")
	h.kubectl("delete", "pod", "-l", "app.kubernetes.io/name=zae-api")
	steps[nextStep("not-examined/zae-services")] = true

	h.must(os.Remove(h.Node.RateLimitFile()))
	for step := range steps {
		u.shell(step + " --yes")
	}
	h.awaitCertificate(host, first)
	awaitEnd("not-examined/zae-services", "renewal-overdue/"+host, "certificate-failed/notes", "addon-condition/notes")
	u.shell("zae check")
}
