package e2e

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// requireLicense returns the flags that make the services controller require a license, and a function that issues one.
func (h *harness) requireLicense() (flags []string, issue func(validity time.Duration)) {
	public, private, err := ed25519.GenerateKey(nil)
	h.must(err)
	der, err := x509.MarshalPKIXPublicKey(public)
	h.must(err)
	file := filepath.Join(h.TempDir(), "license.pem")
	h.must(os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: der}), 0o600))
	return []string{"--license-public-key", file, "--license-secret", h.Namespace + "/license"}, func(validity time.Duration) {
		encode := base64.RawURLEncoding.EncodeToString
		token := encode([]byte(`{"alg":"EdDSA"}`)) + "." + encode(fmt.Appendf(nil, `{"capabilities":["*"],"exp":%d}`, time.Now().Add(validity).Unix()))
		token += "." + encode(ed25519.Sign(private, []byte(token)))
		h.apply("---\n{apiVersion: v1, kind: Secret, metadata: {name: license}, stringData: {license: " + token + "}}")
	}
}

// finishBackup gives CloudNativePG's result to a Backup that has none yet.
func (h *harness) finishBackup(phase string) {
	h.Helper()
	const kind = "backups.postgresql.cnpg.io"
	status := fmt.Sprintf(`{"status": {"phase": %q, "stoppedAt": %q}}`, phase, time.Now().UTC().Format(time.RFC3339))
	wait.For(h, "a backup is "+phase, func() error {
		names := h.kubectl("get", kind, "-o", `go-template={{range .items}}{{if not .status}}{{.metadata.name}} {{end}}{{end}}`)
		for name := range strings.FieldsSeq(names) {
			h.kubectl("patch", kind, name, "--subresource=status", "--type=merge", "-p", status)
		}
		return wait.NotEqual(names, "")
	})
}

// The operator charts are stand-ins, and CloudNativePG is a fake.
func TestProblems_Services(t *testing.T) {
	slow(t)
	h := newHarnessWith(t, options{services: true})
	flags, issueLicense := h.requireLicense()
	issueLicense(time.Hour)
	h.startServices(flags...)
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()

	h.zae(0, "service", "create", "postgres/company", "--external", "company-db", "--yes")
	h.checkOutput(h.followStep("service-not-ready/postgres/company"), "company-db not found")
	h.kubectl("create", "secret", "generic", "company-db", "--from-literal=uri=postgresql://app:unused@db.example.org/app")
	h.awaitEnd("service-not-ready/postgres/company")

	issueLicense(-time.Hour)
	h.checkOutput(h.followStep("service-condition/postgres/company"), "the license expired")
	issueLicense(time.Hour)
	h.awaitEnd("service-condition/postgres/company")

	t.Log("a quota refuses the operator's Deployment")
	h.apply("---\n{apiVersion: v1, kind: Namespace, metadata: {name: cnpg-system}}")
	h.kubectl("create", "quota", "none", "--hard=count/deployments.apps=0", "-n", "cnpg-system")
	h.kubectl("create", "secret", "generic", "s3", "--from-literal=AWS_ACCESS_KEY_ID=unused", "--from-literal=AWS_SECRET_ACCESS_KEY=unused")
	h.zae(0, "service", "create", "postgres/main", "--version", "18.1", "--backup-destination", "s3://unused/zae", "--backup-secret", "s3", "--yes")
	h.checkOutput(h.followStep("capability-failed/cloudnative-pg"), "quota")
	h.kubectl("delete", "quota", "none", "-n", "cnpg-system")
	h.awaitEnd("capability-failed/cloudnative-pg")
	h.waitField("postgresclusters/main", ".status.phase", "Ready")

	h.finishBackup("failed")
	step := h.awaitProblem("service-backup-failed/postgres/main")

	s := newShell(h)
	s.run(s.suggested("zae service update", s.run("zae service status postgres/main")) + " --dry-run")
	h.followStep("datastore-outdated/postgres/main", "--yes", "--wait")
	h.awaitEnd("datastore-outdated/postgres/main")

	done := make(chan stack.Result, 1)
	go func() {
		result, _ := h.Zae(h.ctx, stack.Call{Args: step}) // its output is checked
		done <- result
	}()
	h.finishBackup("completed")
	h.checkOutput(<-done, "has completed")
	h.awaitEnd("service-backup-failed/postgres/main")
	h.zae(0, "service", "update", "postgres/main", "--no-backup", "--yes", "--wait") // or the deletion would wait for the fake to shut down
}

func TestProblems_Templates(t *testing.T) {
	slow(t)
	h := newHarness(t)
	h.startTemplates()
	kubeconfig := "--kubeconfig=" + bed.Kubeconfig

	h.kubectl("annotate", "namespace/globex-dev", sizeAnnotation+"=huge")
	h.checkOutput(h.followStep("template-failed/tenant-globex", kubeconfig), "huge")
	h.kubectl("annotate", "namespace/globex-dev", sizeAnnotation+"-")
	h.awaitEnd("template-failed/tenant-globex")

	for i := range 4 {
		h.apply(fmt.Sprintf("---\n{apiVersion: v1, kind: Namespace, metadata: {name: acme-%d, labels: {%s: acme}}}", i, tenantLabel))
	}
	h.waitQuotas("10 10 10 10 10 10 50")
	h.kubectl("apply", "-f", h.tutorialFile("templates.yaml", ":= .parameters.sizes", ":= dict"))
	h.followStep("template-held/tenant-acme", kubeconfig, "--yes")
	h.awaitEnd("template-held/tenant-acme")
	h.waitQuotas("")
}
