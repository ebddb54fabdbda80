package proxy

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"strings"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/portal/auth"
)

// An application with OpenID Connect learns of a lost role only at the user's next sign-in, which they could avoid with a copy
// of their old cookie. Until that sign-in, it receives only the cookies that it has set since the loss. The browser holds a
// signed receipt for each.

const (
	receiptCookies  = ownCookies + "receipt-"
	receiptLifetime = 24 * time.Hour
)

// receiptKey signs the receipts of one user and addon, until the user loses another right.
type receiptKey []byte

// receiptKeyFor returns nil if the user's cookies need no receipt.
func (p *Proxy) receiptKeyFor(ctx context.Context, addon *v1alpha1.ZaentrumAddon, user *auth.Person) (receiptKey, error) {
	if user == nil || !p.hasUnreportedLoss(addon, user) {
		return nil, nil
	}
	return p.OpenID.DeriveKey(ctx, "receipts\n"+addon.Name+"\n"+p.markOf(addon, user))
}

// receipt returns the one for a cookie in the form NAME=VALUE.
func (k receiptKey) receipt(pair string) *http.Cookie {
	name, _, _ := strings.Cut(pair, "=")
	mac := hmac.New(sha256.New, k)
	mac.Write([]byte(pair))
	return newCookie(receiptCookies+route.SecretHash(name)[:8], base64.RawURLEncoding.EncodeToString(mac.Sum(nil)), receiptLifetime)
}

// issue adds a receipt for each cookie that a response sets.
func (k receiptKey) issue(h http.Header) {
	for _, line := range h["Set-Cookie"] {
		if pair, _, _ := strings.Cut(line, ";"); !isOwnCookie(pair) {
			h.Add("Set-Cookie", k.receipt(strings.TrimSpace(pair)).String())
		}
	}
}

// withholds reports whether a request lacks the receipt for one of its cookies.
func (k receiptKey) withholds(r *http.Request, pair string) bool {
	if k == nil {
		return false
	}
	want := k.receipt(pair)
	return !hmac.Equal([]byte(cookieValue(r, want.Name)), []byte(want.Value))
}
