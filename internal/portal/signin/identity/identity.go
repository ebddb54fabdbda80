// Package identity signs the tokens that isolated addons receive, and publishes their keys.
//
// Each replica generates its own key and stores only the public half, so the database and its backups hold no secret.
package identity

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"

	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

const (
	// TokenLifetime is the longest time for which a token is valid.
	TokenLifetime = 5 * time.Minute
	// A key signs for keyLifetime, and stays published for keyOverlap longer.
	keyLifetime = 24 * time.Hour
	keyOverlap  = time.Hour
)

// Issuer signs tokens.
type Issuer struct {
	Store store.Sessions
	Apps  route.Apps
	// RoleClaim is the dotted path at which the provider lists roles. Tokens use the same one.
	RoleClaim string
	AdminRole string
	Now       func() time.Time

	mu       sync.Mutex
	signer   jose.Signer
	rotateAt time.Time
	// usableUntil is when the key must stop signing, even if no other can be published.
	usableUntil time.Time
}

// Token returns a token for one addon. It expires no later than the user's own token or session.
func (i *Issuer) Token(ctx context.Context, addon string, user *auth.Person) (string, error) {
	signer, err := i.currentSigner(ctx)
	if err != nil {
		return "", err
	}
	now := i.Now()
	expires := now.Add(TokenLifetime)
	if user.Expires.Before(expires) {
		expires = user.Expires
	}
	profile := map[string]any{"preferred_username": user.Username, "groups": append([]string{}, user.Groups...)}
	for name, value := range map[string]string{"email": user.Email, "name": user.Name} {
		if value != "" {
			profile[name] = value
		}
	}
	return jwt.Signed(signer).Claims(profile).Claims(i.roleClaims(user.Roles)).Claims(jwt.Claims{
		Issuer:   i.Apps.IssuerOf(addon),
		Audience: jwt.Audience{addon},
		Subject:  user.RequestSubject,
		IssuedAt: jwt.NewNumericDate(now),
		Expiry:   jwt.NewNumericDate(expires),
	}).Serialize()
}

// roleClaims nests roles at the role claim's path. A claim that is named by a URL stays one claim.
func (i *Issuer) roleClaims(roles []string) map[string]any {
	path := strings.Split(i.RoleClaim, ".")
	if strings.Contains(i.RoleClaim, "://") {
		path = []string{i.RoleClaim}
	}
	var value any = append([]string{}, roles...)
	for _, name := range slices.Backward(path[1:]) {
		value = map[string]any{name: value}
	}
	return map[string]any{path[0]: value}
}

// currentSigner publishes a key before it first signs with it, so that every replica can serve it.
func (i *Issuer) currentSigner(ctx context.Context) (jose.Signer, error) {
	i.mu.Lock()
	defer i.mu.Unlock()

	now := i.Now()
	if now.Before(i.rotateAt) {
		return i.signer, nil
	}

	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}

	key := jose.JSONWebKey{Key: private, KeyID: rand.Text(), Algorithm: string(jose.ES256), Use: "sig"}
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.ES256, Key: key}, (&jose.SignerOptions{}).WithType("JWT"))
	if err != nil {
		return nil, err
	}

	public, err := key.Public().MarshalJSON()
	if err != nil {
		return nil, err
	}

	if err := i.Store.PublishKey(ctx, key.KeyID, string(public), now, now.Add(keyLifetime+keyOverlap)); err != nil {
		if now.Before(i.usableUntil) {
			i.rotateAt = now.Add(TokenLifetime)
			return i.signer, nil
		}
		return nil, err
	}

	i.signer, i.rotateAt = signer, now.Add(keyLifetime)
	i.usableUntil = i.rotateAt.Add(keyOverlap - 2*TokenLifetime)
	return signer, nil
}

// Discovery serves an addon's OpenID configuration. It does not depend on the addon, which may ask while it starts.
func (i *Issuer) Discovery(c *httpx.Call, _ httpx.Empty) (apitype.IssuerConfiguration, error) {
	if !i.Apps.Enabled() {
		return apitype.IssuerConfiguration{}, httpx.ErrNoAppsDomain
	}
	issuer := i.Apps.IssuerOf(c.Name)
	return apitype.IssuerConfiguration{Issuer: issuer, KeysURL: issuer + "/keys", Algorithms: []string{string(jose.ES256)}}, nil
}

// Keys serves the public keys of all replicas.
func (i *Issuer) Keys(c *httpx.Call, _ httpx.Empty) (apitype.KeySet, error) {
	var set apitype.KeySet
	if !i.Apps.Enabled() {
		return set, httpx.ErrNoAppsDomain
	}
	// Some verifiers reject an empty set, and others fetch it only rarely.
	if _, err := i.currentSigner(c.Ctx); err != nil {
		return set, err
	}
	keys, err := i.Store.PublicKeys(c.Ctx, i.Now())
	if err != nil {
		return set, err
	}
	err = json.Unmarshal([]byte("["+strings.Join(keys, ",")+"]"), &set.Keys)
	return set, err
}
