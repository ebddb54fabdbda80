package testbed

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"time"
)

// PKI is a directory with a throwaway CA and the certificates of a control plane.
type PKI struct{ dir string }

// CAFile returns the path of the CA's certificate.
func (p PKI) CAFile() string { return p.path(caCert) }

// ServerCertFile returns the path of the server certificate.
func (p PKI) ServerCertFile() string { return p.path(serverCert) }

// ServerKeyFile returns the path of the server certificate's key.
func (p PKI) ServerKeyFile() string { return p.path(serverKey) }

// ServerCertificate returns the API server's certificate.
func (p PKI) ServerCertificate() (tls.Certificate, error) {
	return tls.LoadX509KeyPair(p.path(serverCert), p.path(serverKey))
}

// APIServerArgs returns the flags of kube-apiserver for authentication and authorization.
func (p PKI) APIServerArgs() []string {
	return []string{
		"--tls-cert-file=" + p.path(serverCert),
		"--tls-private-key-file=" + p.path(serverKey),
		"--client-ca-file=" + p.CAFile(),
		"--kubelet-client-certificate=" + p.path("admin.crt"),
		"--kubelet-client-key=" + p.path("admin.key"),
		"--service-account-key-file=" + p.path(accountPubKey),
		"--service-account-signing-key-file=" + p.path(accountKey),
		"--service-account-issuer=https://kubernetes.default.svc",
		"--authorization-mode=RBAC",
	}
}

// ControllerManagerArgs returns the flags of kube-controller-manager for service accounts.
func (p PKI) ControllerManagerArgs() []string {
	return []string{
		"--use-service-account-credentials=true", // so that each controller has only its own role, as in a real cluster
		"--root-ca-file=" + p.CAFile(),
		"--service-account-private-key-file=" + p.path(accountKey),
	}
}

func (p PKI) path(name string) string { return filepath.Join(p.dir, name) }

// File names. Each client also has NAME.crt and NAME.key.
const (
	caCert              = "ca.crt"
	serverCert          = "apiserver.crt"
	serverKey           = "apiserver.key"
	accountKey          = "service-account.key"
	accountPubKey       = "service-account.pub"
	certificateLifetime = 365 * 24 * time.Hour
)

// clients maps each client to the certificate subject that the default RBAC bindings expect.
var clients = map[string]pkix.Name{
	"admin":                   {CommonName: "testbed-admin", Organization: []string{"system:masters"}},
	"kube-controller-manager": {CommonName: "system:kube-controller-manager"},
	"kube-scheduler":          {CommonName: "system:kube-scheduler"},
}

// CreatePKI creates the CA, the server and client certificates, and the service account key. The server certificate is
// valid for loopback, the Service kubernetes, addr and names.
func CreatePKI(dir string, addr net.IP, names ...string) (PKI, error) {
	p := PKI{dir}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return p, err
	}
	caKey, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return p, err
	}
	now := time.Now().Add(-time.Minute)
	ca := &x509.Certificate{
		SerialNumber:          big.NewInt(1),
		Subject:               pkix.Name{CommonName: "testbed-ca"},
		NotBefore:             now,
		NotAfter:              now.Add(certificateLifetime),
		KeyUsage:              x509.KeyUsageCertSign | x509.KeyUsageDigitalSignature,
		BasicConstraintsValid: true,
		IsCA:                  true,
	}
	der, err := x509.CreateCertificate(rand.Reader, ca, ca, caKey.Public(), caKey)
	if err != nil {
		return p, err
	}
	if err := p.write(caCert, "CERTIFICATE", der); err != nil {
		return p, err
	}

	serial := int64(1)
	issue := func(certFile, keyFile string, cert x509.Certificate) error {
		key, err := p.key(keyFile)
		if err != nil {
			return err
		}
		serial++
		cert.SerialNumber = big.NewInt(serial)
		cert.NotBefore, cert.NotAfter = now, now.Add(certificateLifetime)
		cert.KeyUsage = x509.KeyUsageDigitalSignature
		der, err := x509.CreateCertificate(rand.Reader, &cert, ca, key.Public(), caKey)
		if err != nil {
			return err
		}
		return p.write(certFile, "CERTIFICATE", der)
	}
	if err := issue(serverCert, serverKey, x509.Certificate{
		Subject:     pkix.Name{CommonName: "kube-apiserver"},
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		DNSNames:    append([]string{"localhost", "kubernetes", "kubernetes.default", "kubernetes.default.svc"}, names...),
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1), net.ParseIP(serviceIP), addr},
	}); err != nil {
		return p, err
	}
	for name, subject := range clients {
		if err := issue(name+".crt", name+".key", x509.Certificate{
			Subject:     subject,
			ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
		}); err != nil {
			return p, err
		}
	}

	key, err := p.key(accountKey)
	if err != nil {
		return p, err
	}
	if der, err = x509.MarshalPKIXPublicKey(key.Public()); err != nil {
		return p, err
	}
	return p, p.write(accountPubKey, "PUBLIC KEY", der)
}

func (p PKI) key(file string) (*ecdsa.PrivateKey, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	der, err := x509.MarshalECPrivateKey(key)
	if err != nil {
		return nil, err
	}
	return key, p.write(file, "EC PRIVATE KEY", der)
}

func (p PKI) write(file, kind string, der []byte) error {
	data := pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der})
	if err := os.WriteFile(p.path(file), data, 0o600); err != nil {
		return fmt.Errorf("certificates: %w", err)
	}
	return nil
}
