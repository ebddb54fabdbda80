package proxy

import (
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"net/http"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
)

const (
	// Browsers accept a __Host- cookie only from the host itself, so a sibling cannot set one.
	ownCookies    = "__Host-zae-"
	sessionCookie = ownCookies + "session"
	nonceCookie   = ownCookies + "sign-in"
	userCookie    = ownCookies + "user"

	userLifetime   = 400 * 24 * time.Hour // the longest that browsers keep a cookie
	signInLifetime = 30 * time.Minute
)

// beginSignIn sends the browser to the portal. Tabs share the nonce, so that several can sign in at once.
func (p *Proxy) beginSignIn(w http.ResponseWriter, r *http.Request, name string) {
	nonce := cookieValue(r, nonceCookie)
	if nonce == "" {
		nonce = rand.Text()
	}
	setCookie(w, nonceCookie, nonce, signInLifetime)
	p.redirect(w, p.Sessions.SignInURL(name, nonce, rawPath(r)+rawQuery(r)), http.StatusFound)
}

func (p *Proxy) completeSignIn(w http.ResponseWriter, r *http.Request, addon *v1alpha1.ZaentrumAddon) error {
	secret, to, err := p.Sessions.Complete(r.Context(), addon, r.URL.Query().Get("code"), cookieValue(r, nonceCookie))
	if err != nil {
		return err
	}
	user, err := p.Sessions.User(r.Context(), addon, secret)
	if err != nil {
		return err
	}
	if user != nil { // else signed out meanwhile
		forgetOtherUser(w, r, user.Subject)
		setCookie(w, sessionCookie, secret, 0)
	}
	p.redirect(w, to, http.StatusFound)
	return nil
}

// forgetOtherUser expires the application's cookies unless the same user last signed in with this browser. Many
// applications read the identity headers only until they have a session of their own, which outlives zae's.
func forgetOtherUser(w http.ResponseWriter, r *http.Request, subject string) {
	mark := fmt.Sprintf("%x", sha256.Sum256([]byte(subject)))
	if cookieValue(r, userCookie) != mark {
		for _, cookie := range r.Cookies() {
			if !isOwnCookie(cookie.Name) {
				setCookie(w, cookie.Name, "", -time.Second)
			}
		}
	}
	setCookie(w, userCookie, mark, userLifetime)
}

func setCookie(w http.ResponseWriter, name, value string, lifetime time.Duration) {
	http.SetCookie(w, &http.Cookie{
		Name: name, Value: value, Path: "/", MaxAge: int(lifetime.Seconds()), Secure: true, HttpOnly: true, SameSite: http.SameSiteLaxMode,
	})
}

func cookieValue(r *http.Request, name string) string {
	if cookie, err := r.Cookie(name); err == nil {
		return cookie.Value
	}
	return ""
}
