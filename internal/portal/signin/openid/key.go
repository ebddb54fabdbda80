package openid

import (
	"context"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"log/slog"
	"sync"
	"time"

	"github.com/go-jose/go-jose/v4"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/store"
)

const (
	// KeyConfigMap holds the key that decrypts the signing key.
	KeyConfigMap       = "zae-oidc"
	keyField           = "encryption-key"
	encryptionKeyBytes = 32
	// keyRefresh is how long replicas can disagree after the ConfigMap is deleted.
	keyRefresh = 10 * time.Second
)

// signingKey is the RSA key that all replicas share. The API server cannot read Secrets, and its database must hold none.
// The database therefore has the key in encrypted form, and a ConfigMap has the random key that decrypts it. Neither is of
// use alone, and the loss of either leads to a new key.
type signingKey struct {
	store    store.OpenID
	cluster  *cluster.Client
	now      func() time.Time
	log      *slog.Logger
	generate KeyGenerator

	mu       sync.Mutex
	key      *jose.JSONWebKey
	err      error
	reloadAt time.Time
	// unsaved is kept after a failed write, so that the next attempt does not generate another key.
	unsaved encryptedKey
}

// encryptedKey is a signing key as the database stores it. id identifies the key that decrypts it.
type encryptedKey struct{ id, jwe string }

// KeyGenerator returns a new signing key.
type KeyGenerator func() (*rsa.PrivateKey, error)

// GenerateKey is the KeyGenerator outside tests. It can take seconds on a busy machine.
func GenerateKey() (*rsa.PrivateKey, error) { return rsa.GenerateKey(rand.Reader, 2048) }

// get returns the key for a request. Other requests share the result, so a caller that disconnects aborts nothing.
func (k *signingKey) get(ctx context.Context) (*jose.JSONWebKey, error) {
	return k.refresh(context.WithoutCancel(ctx))
}

// refresh loads the key if that is due. It keeps returning the last one while the cluster or the database is unavailable.
func (k *signingKey) refresh(ctx context.Context) (*jose.JSONWebKey, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.now().Before(k.reloadAt) {
		return k.key, k.err
	}
	key, err := k.load(ctx)
	k.reloadAt = k.now().Add(keyRefresh)
	switch {
	case err == nil:
		k.key = key
		k.err = nil
	case k.key == nil:
		k.err = err
		k.reloadAt = k.now().Add(time.Second)
	default:
		k.log.WarnContext(ctx, "cannot reload the OpenID Connect signing key", "error", err)
	}
	return k.key, k.err
}

func (k *signingKey) load(ctx context.Context) (*jose.JSONWebKey, error) {
	reading, cancel := context.WithTimeout(ctx, k.cluster.Timing.Timeouts.SigningKey)
	defer cancel()

	secret, err := k.encryptionKey(reading)
	if err != nil {
		return nil, err
	}

	id := route.SecretHash(string(secret))
	stored, err := k.store.SigningKey(reading, id)
	if err != nil {
		return nil, err
	}

	if stored == nil {
		if err := k.create(ctx, id, secret); err != nil {
			return nil, err
		}
		return k.load(ctx) // another replica or a restore may have stored a key first
	}

	k.unsaved = encryptedKey{}
	encrypted, err := jose.ParseEncryptedJSON(*stored, []jose.KeyAlgorithm{jose.DIRECT}, []jose.ContentEncryption{jose.A256GCM})
	if err != nil {
		return nil, err
	}

	text, err := encrypted.Decrypt(secret)
	if err != nil {
		return nil, err
	}

	key := new(jose.JSONWebKey)
	return key, key.UnmarshalJSON(text)
}

// create stores a new key, unless the database has one by then.
func (k *signingKey) create(ctx context.Context, id string, secret []byte) error {
	if k.unsaved.id != id {
		jwe, err := k.generateEncrypted(secret)
		if err != nil {
			return err
		}
		k.unsaved = encryptedKey{id: id, jwe: jwe}
	}
	ctx, cancel := context.WithTimeout(ctx, k.cluster.Timing.Timeouts.SigningKey)
	defer cancel()
	return k.store.AddSigningKey(ctx, id, k.unsaved.jwe)
}

func (k *signingKey) generateEncrypted(secret []byte) (string, error) {
	private, err := k.generate()
	if err != nil {
		return "", err
	}
	text, err := jose.JSONWebKey{Key: private, KeyID: rand.Text(), Algorithm: string(jose.RS256), Use: "sig"}.MarshalJSON()
	if err != nil {
		return "", err
	}
	encrypter, err := jose.NewEncrypter(jose.A256GCM, jose.Recipient{Algorithm: jose.DIRECT, Key: secret}, nil)
	if err != nil {
		return "", err
	}
	encrypted, err := encrypter.Encrypt(text)
	if err != nil {
		return "", err
	}
	return encrypted.FullSerialize(), nil
}

// encryptionKey reads the ConfigMap, and creates it if it is missing.
func (k *signingKey) encryptionKey(ctx context.Context) ([]byte, error) {
	found, err := k.cluster.ConfigMap(ctx, KeyConfigMap)
	if err != nil {
		return nil, err
	}
	if found.Name == "" {
		found.Namespace, found.Name = k.cluster.Namespace, KeyConfigMap
		found.BinaryData = map[string][]byte{keyField: make([]byte, encryptionKeyBytes)}
		_, _ = rand.Read(found.BinaryData[keyField]) // never fails
		if err = k.cluster.API.Create(ctx, found); apierrors.IsAlreadyExists(err) {
			return k.encryptionKey(ctx)
		} else if err != nil {
			return nil, cluster.Fault(err, "create ConfigMap "+KeyConfigMap)
		}
	}
	if len(found.BinaryData[keyField]) != encryptionKeyBytes {
		return nil, fault.New(fault.Cluster, "ConfigMap %s has no valid key", KeyConfigMap).
			WithHint("delete it, and zae creates a new one")
	}
	return found.BinaryData[keyField], nil
}

// DeriveKey returns a secret for one purpose, which is the same on all replicas.
func (p *Provider) DeriveKey(ctx context.Context, purpose string) ([]byte, error) {
	key, err := p.key.get(ctx)
	if err != nil {
		return nil, err
	}
	private, err := key.MarshalJSON()
	if err != nil {
		return nil, err
	}
	return hkdf.Key(sha256.New, private, nil, purpose, sha256.Size)
}
