package nodetest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"os"
	"sync"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// The credentials of the test's S3 server.
const (
	s3AccessKey = "c4n4ry-access-key"
	s3SecretKey = "c4n4ry-secret-key"
)

// standInVersion is the version of every chart in the testbed's operator catalog.
const standInVersion = "0.1.0"

var barmanCloudOnce, s3Once sync.Once

// newBackupHarness is newHarness with S3 and the real Barman Cloud plugin.
func newBackupHarness(t *testing.T) *harness {
	needNode(t)
	tier.Slow(t)
	h := newHarness(t)
	barmanCloudOnce.Do(func() {
		h.pushBarmanCloud(stack.SelectedCloudNativePG(), standInVersion)
		h.issueBarmanCertificates()
	})
	h.needS3()
	return h
}

// needS3 waits for the S3 server that all tests share. They must not modify its Secret s3.
func (h *harness) needS3() {
	s3Once.Do(h.startS3)
}

func (h *harness) waitBackedUp(service, reason string) {
	h.Helper()
	wait.For(h, service+" reports "+reason, func() error {
		return wait.Equal(h.get("postgresclusters/"+service, `.status.conditions[?(@.type=="BackedUp")].reason`), reason)
	})
}

// pushBarmanCloud pushes the real plugin for a minor version of CloudNativePG, under a version of its chart.
func (h *harness) pushBarmanCloud(minor, chartVersion string) {
	chart, err := h.PushBarmanCloudImage(h.ctx, minor)
	h.must(err)
	_, err = h.PushFS(h.ctx, "plugin-barman-cloud", chart, "version: "+standInVersion, "version: "+chartVersion)
	h.must(err)
}

// issueBarmanCertificates does the work of cert-manager, which remains a stand-in.
func (h *harness) issueBarmanCertificates() {
	h.apply("{apiVersion: v1, kind: Namespace, metadata: {name: cnpg-system}}")
	certificate, key := h.selfSigned("barman-cloud")
	for _, name := range []string{"barman-cloud-client-tls", "barman-cloud-server-tls"} {
		manifest := fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {tls.crt: %q, tls.key: %q}}", name, certificate, key)
		_, err := h.Kubectl(h.ctx, manifest, "apply", "-n", "cnpg-system", "-f", "-")
		h.must(err)
	}
}

// startS3 runs SeaweedFS at https://s3:8333, creates the Secret s3 with its credentials, and waits until it is ready.
func (h *harness) startS3() {
	image, err := images.SeaweedFS(h.ctx, os.Stderr)
	h.must(err)
	_, err = h.PushImage(h.ctx, "seaweedfs:1", image)
	h.must(err)
	certificate, key := h.selfSigned("s3")
	identities := fmt.Sprintf(`{"identities": [{"name": "test", "credentials": [{"accessKey": %q, "secretKey": %q}], "actions": ["Admin", "Read", "List", "Write"]}]}`, s3AccessKey, s3SecretKey)
	h.apply(fmt.Sprintf(`
{apiVersion: v1, kind: Secret, metadata: {name: s3}, stringData: {AWS_ACCESS_KEY_ID: %s, AWS_SECRET_ACCESS_KEY: %s, AWS_REGION: us-east-1, ca.crt: %[3]q}}
---
{apiVersion: v1, kind: Secret, metadata: {name: s3-server}, stringData: {tls.crt: %[3]q, tls.key: %q, s3.json: %q}}
---
{apiVersion: v1, kind: Service, metadata: {name: s3}, spec: {selector: {app: s3}, ports: [{port: 8333}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: s3, labels: {app: s3}}
spec:
  terminationGracePeriodSeconds: 1
  enableServiceLinks: false # SeaweedFS would read S3_PORT as a flag
  containers:
    - name: s3
      image: REGISTRY/seaweedfs:1
      command: [weed, server, -dir=/tmp, -ip=127.0.0.1, -master.telemetry=false, -master.volumeSizeLimitMB=64, -volume.max=50,
        -s3, -s3.ip.bind=0.0.0.0, -s3.port.iceberg=0, -s3.config=/config/s3.json, -s3.cert.file=/config/tls.crt, -s3.key.file=/config/tls.key]
      readinessProbe: {tcpSocket: {port: 8333}, periodSeconds: 2}
      volumeMounts: [{name: config, mountPath: /config}, {name: data, mountPath: /tmp}]
  volumes: [{name: config, secret: {secretName: s3-server}}, {name: data, emptyDir: {}}]
`, s3AccessKey, s3SecretKey, certificate, key, identities))
	h.kubectl("wait", "pod/s3", "--for=condition=Ready", "--timeout=4m")
}

// selfSigned returns a certificate for a server or client, and its key.
func (h *harness) selfSigned(host string) (certificate, key []byte) {
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	h.must(err)
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: host}, DNSNames: []string{host}, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(24 * time.Hour),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageDigitalSignature | x509.KeyUsageCertSign,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}
	certificate, err = x509.CreateCertificate(rand.Reader, template, template, private.Public(), private)
	h.must(err)
	key, err = x509.MarshalPKCS8PrivateKey(private)
	h.must(err)
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})
}

// dumpDatabases logs the state of PostgreSQL services if the test has failed.
func (h *harness) dumpDatabases() {
	if !h.Failed() {
		return
	}
	for _, args := range [][]string{
		{"get", "postgresclusters,clusters.postgresql.cnpg.io,postgresarchives,backups.postgresql.cnpg.io", "-o", `jsonpath={range .items[*]}{.kind}/{.metadata.name} {.status.phase} {.status.phaseReason}{.status.error} {.status.conditions[*].message} {.status.backups}{"\n"}{end}`},
		{"logs", "-n", "zae-services", "deploy/zae-services", "--tail", "30"},
		{"logs", "-n", "cnpg-system", "deploy/cnpg-controller-manager", "--tail", "10"},
		{"logs", "-n", "cnpg-system", "deploy/barman-cloud", "--tail", "5"},
		{"logs", "s3", "--tail", "10"},
		{"logs", "-l", "cnpg.io/cluster", "--all-containers", "--prefix", "--ignore-errors", "--max-log-requests", "30", "--tail", "12"},
	} {
		out, err := h.Kubectl(h.ctx, "", args...)
		h.Logf("kubectl %s: %v\n%s", args[:3], err, out[max(0, len(out)-30000):])
	}
}
