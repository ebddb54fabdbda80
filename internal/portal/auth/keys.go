package auth

import (
	"context"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/rsa"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/go-jose/go-jose/v4"
	"golang.org/x/sync/singleflight"
)

const (
	// minRefreshInterval protects the issuer, since any token with an unknown key id triggers a refresh.
	minRefreshInterval = 5 * time.Second
	// keysTTL is the age at which keys are refreshed in the background, so that revoked keys are dropped.
	keysTTL = 5 * time.Minute
	// keysMaxAge is how long cached keys stay usable while the issuer is unavailable.
	keysMaxAge = 24 * time.Hour
	minRSABits = 2048
)

var (
	errNoKeys        = errors.New("cannot fetch the issuer's signing keys")
	errNoMatchingKey = errors.New("no signing key matches the token")
)

// fetchFailedKey is the context key of a *bool that VerifySignature sets when a refresh fails.
type fetchFailedKey struct{}

// keySet implements oidc.KeySet. Unlike oidc.RemoteKeySet, it drops revoked keys and rate-limits refreshes.
type keySet struct {
	client  *http.Client
	url     string
	now     func() time.Time
	failure *lastFailure

	flight     singleflight.Group
	background sync.WaitGroup

	mu          sync.Mutex
	keys        []jose.JSONWebKey
	fetchedAt   time.Time
	attemptedAt time.Time
	failed      bool // whether the last attempt failed
}

// VerifySignature returns the payload of a token signed by the issuer. Keys embedded in the token are ignored.
func (k *keySet) VerifySignature(ctx context.Context, raw string) ([]byte, error) {
	signed, err := jose.ParseSignedCompact(raw, algorithms)
	if err != nil || len(signed.Signatures) != 1 {
		return nil, errNoMatchingKey
	}
	k.mu.Lock()
	keys := k.keys
	age := k.now().Sub(k.fetchedAt)
	k.mu.Unlock()
	if age < keysMaxAge {
		if payload, err := verifyWith(signed, keys); err == nil {
			if age >= keysTTL {
				k.background.Go(func() { _, _ = k.refresh(context.WithoutCancel(ctx)) })
			}
			return payload, nil
		}
	}
	if keys, err = k.refresh(ctx); err != nil {
		if fetchFailed, ok := ctx.Value(fetchFailedKey{}).(*bool); ok {
			*fetchFailed = true
		}
		return nil, err
	}
	return verifyWith(signed, keys)
}

// refresh fetches the keys, at most once per minRefreshInterval.
func (k *keySet) refresh(ctx context.Context) ([]jose.JSONWebKey, error) {
	read := k.flight.DoChan("keys", func() (any, error) {
		k.mu.Lock()
		now := k.now()
		if age := now.Sub(k.attemptedAt); age >= 0 && age < minRefreshInterval {
			defer k.mu.Unlock()
			if k.failed {
				return nil, errNoKeys
			}
			return k.keys, nil
		}

		k.attemptedAt = now
		k.mu.Unlock()

		// The result is shared, so one caller's cancellation must not abort it.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), k.client.Timeout)
		defer cancel()

		keys, err := fetchKeys(ctx, k.client, k.url)
		k.failure.record(err)
		k.mu.Lock()
		defer k.mu.Unlock()

		k.failed = err != nil
		if k.failed {
			return nil, errNoKeys
		}

		k.keys = keys
		k.fetchedAt = now
		return keys, nil
	})

	select {
	case <-ctx.Done():
		return nil, errNoKeys
	case result := <-read:
		keys, _ := result.Val.([]jose.JSONWebKey)
		return keys, result.Err
	}
}

func verifyWith(signed *jose.JSONWebSignature, keys []jose.JSONWebKey) ([]byte, error) {
	head := signed.Signatures[0].Header
	for _, key := range keys {
		otherID := head.KeyID != "" && key.KeyID != head.KeyID
		otherAlgorithm := key.Algorithm != "" && key.Algorithm != head.Algorithm
		if otherID || otherAlgorithm {
			continue
		}
		if payload, err := signed.Verify(key.Key); err == nil {
			return payload, nil
		}
	}
	return nil, errNoMatchingKey
}

func isSigningKey(key jose.JSONWebKey) bool {
	if key.Use != "" && key.Use != "sig" {
		return false
	}
	switch public := key.Key.(type) {
	case *rsa.PublicKey:
		return public.N.BitLen() >= minRSABits
	case *ecdsa.PublicKey, ed25519.PublicKey:
		return true
	}
	return false
}

// fetchKeys downloads a JSON Web Key Set (RFC 7517) and returns its signing keys.
func fetchKeys(ctx context.Context, client *http.Client, address string) ([]jose.JSONWebKey, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, err
	}
	response, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the issuer returned HTTP %d for its signing keys", response.StatusCode)
	}
	var set struct {
		Keys []json.RawMessage `json:"keys"`
	}
	if err := json.NewDecoder(response.Body).Decode(&set); err != nil {
		return nil, err
	}
	var keys []jose.JSONWebKey
	for _, raw := range set.Keys {
		var key jose.JSONWebKey
		// Skip unsupported key types instead of failing the whole set.
		if err := json.Unmarshal(raw, &key); err == nil && isSigningKey(key) {
			keys = append(keys, key)
		}
	}
	return keys, nil
}
