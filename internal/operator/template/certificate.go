package template

import (
	"cmp"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"net"
	"slices"
	"time"
)

// A new certificate is trusted for a month before it is served, so a rotation needs no coordination between the
// replicas and the API servers.
const (
	day                 = 24 * time.Hour
	certificateLifetime = 365 * day
	issueBefore         = 90 * day
	switchBefore        = 60 * day
)

// keyPairs is the data of the certificate Secret. Each entry is a self-signed certificate and its key, in PEM.
type keyPairs map[string][]byte

const (
	currentPair  = "current.pem"
	previousPair = "previous.pem"
)

// valid returns the named certificate, or nil unless it is valid for host until the given time.
func (k keyPairs) valid(name, host string, until time.Time) *tls.Certificate {
	pair, err := tls.X509KeyPair(k[name], k[name])
	if err != nil || pair.Leaf.VerifyHostname(host) != nil || pair.Leaf.NotAfter.Before(until) {
		return nil
	}
	return &pair
}

func (k keyPairs) serving(host string, now time.Time) *tls.Certificate {
	return cmp.Or(k.valid(previousPair, host, now.Add(switchBefore)), k.valid(currentPair, host, now))
}

// bundle returns the certificates that the API server must trust.
func (k keyPairs) bundle(host string, now time.Time) (out []byte) {
	for _, name := range []string{currentPair, previousPair} {
		if pair := k.valid(name, host, now); pair != nil {
			out = append(out, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: pair.Leaf.Raw})...)
		}
	}
	return out
}

// rotate returns the data with a new certificate, or nil if none is due.
func (k keyPairs) rotate(host string, now time.Time) (keyPairs, error) {
	if k.valid(currentPair, host, now.Add(issueBefore)) != nil {
		return nil, nil
	}

	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}

	spec := &x509.Certificate{
		Subject:     pkix.Name{CommonName: Name},
		NotBefore:   now.Add(-time.Hour),
		NotAfter:    now.Add(certificateLifetime),
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}

	if ip := net.ParseIP(host); ip != nil {
		spec.IPAddresses = []net.IP{ip}
	} else {
		spec.DNSNames = []string{host}
	}

	certificate, err := x509.CreateCertificate(rand.Reader, spec, spec, key.Public(), key)
	if err != nil {
		return nil, err
	}

	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, err
	}

	return keyPairs{
		previousPair: k[currentPair],
		currentPair: slices.Concat(
			pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}),
			pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}),
		),
	}, nil
}
