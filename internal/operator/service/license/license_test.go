package license_test

import (
	"bytes"
	"crypto/ed25519"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/operator/service/license"
)

func TestParse(t *testing.T) {
	key, other := ed25519.NewKeyFromSeed(make([]byte, 32)), ed25519.NewKeyFromSeed(bytes.Repeat([]byte{1}, 32))
	der, err := x509.MarshalPKIXPublicKey(key.Public())
	file := filepath.Join(t.TempDir(), "key.pem")
	if err := errors.Join(err, os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: der}), 0o600)); err != nil {
		t.Fatal(err)
	}
	public, err := license.LoadPublicKey(file)
	if err != nil {
		t.Fatal(err)
	}
	sign := func(key ed25519.PrivateKey, algorithm, claims string) string {
		encode := base64.RawURLEncoding.EncodeToString
		body := encode([]byte(`{"alg":"`+algorithm+`"}`)) + "." + encode([]byte(claims))
		return body + "." + encode(ed25519.Sign(key, []byte(body))) + "\n"
	}
	const claims = `{"exp": 1, "capabilities": ["a"], "limits": {"Gateway": 2}}`
	for token, want := range map[string]string{
		"":                           "not found",
		sign(key, "none", claims):    "not an EdDSA-signed JWT",
		sign(other, "EdDSA", claims): "signature does not match",
		sign(key, "EdDSA", "{}"):     "lack exp",
	} {
		if _, err := license.Parse([]byte(token), public); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	l, err := license.Parse([]byte(sign(key, "EdDSA", claims)), public)
	if err != nil {
		t.Fatal(err)
	}
	gateways, _ := l.Limit("Gateway")
	_, limited := l.Limit("ChatUI")
	_, limitedAfterExpiry := l.Fallback.Limit("ChatUI")
	if !l.Allows("a") || l.Allows("b") || gateways != 2 || limited || !limitedAfterExpiry {
		t.Errorf("got %+v with fallback %+v", l.Grant, l.Fallback)
	}
}
