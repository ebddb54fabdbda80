// Package license verifies the optional license, an EdDSA-signed JWT that limits capabilities and service instances.
package license

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	jose "github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

const wildcard = "*"

// Grant is what a license allows. "*" matches any capability or kind.
type Grant struct {
	Capabilities []string `json:"capabilities"`
	// Limits are cluster-wide instance limits by kind. A kind without a match is unlimited.
	Limits map[string]int `json:"limits"`
}

// Nothing returns the grant that allows no new service.
func Nothing() Grant { return Grant{Limits: map[string]int{wildcard: 0}} }

// Allows reports whether services may use a capability, and with it its prerequisites.
func (g Grant) Allows(id string) bool {
	return slices.Contains(g.Capabilities, id) || slices.Contains(g.Capabilities, wildcard)
}

// Limit returns the instance limit of a kind, if it has one.
func (g Grant) Limit(kind string) (limit int, limited bool) {
	if limit, limited = g.Limits[kind]; !limited {
		limit, limited = g.Limits[wildcard]
	}
	return limit, limited
}

// License holds the claims of a token.
type License struct {
	Grant
	Expiry *jwt.NumericDate `json:"exp"`
	// Fallback applies after Expiry. It defaults to Nothing.
	Fallback *Grant `json:"fallback"`
}

// At returns the grant that applies at a time.
func (l *License) At(now time.Time) Grant {
	if now.Before(l.Expiry.Time()) {
		return l.Grant
	}
	return *l.Fallback
}

// Parse verifies a token, which may have expired. Its errors never quote the token.
func Parse(token []byte, key ed25519.PublicKey) (*License, error) {
	if len(token) == 0 {
		return nil, errors.New("not found")
	}
	signed, err := jose.ParseSignedCompact(string(bytes.TrimSpace(token)), []jose.SignatureAlgorithm{jose.EdDSA})
	if err != nil {
		return nil, errors.New("not an EdDSA-signed JWT")
	}
	claims, err := signed.Verify(key)
	if err != nil {
		return nil, errors.New("the signature does not match the public key")
	}
	l := &License{}
	if json.Unmarshal(claims, l) != nil || l.Expiry == nil {
		return nil, errors.New("the claims are malformed or lack exp")
	}
	l.Fallback = cmp.Or(l.Fallback, new(Nothing()))
	return l, nil
}

// LoadPublicKey reads a PEM-encoded Ed25519 public key.
func LoadPublicKey(file string) (ed25519.PublicKey, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	if block, _ := pem.Decode(data); block != nil {
		parsed, _ := x509.ParsePKIXPublicKey(block.Bytes)
		if key, ok := parsed.(ed25519.PublicKey); ok {
			return key, nil
		}
	}
	return nil, fmt.Errorf("%s is not a PEM-encoded Ed25519 public key", file)
}
