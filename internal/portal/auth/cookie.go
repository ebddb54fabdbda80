package auth

import (
	"crypto/subtle"
	"net/http"
	"strings"
)

const signInCookieName = "__Host-zae-portal"

// SignInCookie is a browser's sign-in on the portal's host. It authenticates a request only if Token is the bearer token,
// which only the settings page learns.
type SignInCookie struct{ Secret, Token string }

// NewCookieToken returns a value for SignInCookie.Token.
func NewCookieToken() string { return NewSecret(prefixCookie) }

// SignInCookieOf returns a request's cookie, or the zero value.
func SignInCookieOf(r *http.Request) (c SignInCookie) {
	if cookie, err := r.Cookie(signInCookieName); err == nil {
		c.Secret, c.Token, _ = strings.Cut(cookie.Value, ".")
	}
	if !strings.HasPrefix(c.Secret, PrefixSignIn) || !strings.HasPrefix(c.Token, prefixCookie) {
		return SignInCookie{}
	}
	return c
}

// Set adds the cookie to a response. A negative maxAge deletes it. It is Lax, so that a link from another site opens the
// page signed in.
func (c SignInCookie) Set(h http.Header, maxAge int) {
	cookie := http.Cookie{
		Name:     signInCookieName,
		Value:    c.Secret + "." + c.Token,
		Path:     "/",
		MaxAge:   maxAge,
		Secure:   true,
		HttpOnly: true,
		SameSite: http.SameSiteLaxMode,
	}
	h.Add("Set-Cookie", cookie.String())
}

// PageToken returns the cookie's token if r loads a top-level document, and otherwise "". A shared addon's console has the
// page's origin, storage and cookies, but cannot read such a document: their Cross-Origin-Opener-Policy headers differ,
// and it is never cached.
func PageToken(r *http.Request) string {
	if r.Header.Get("Sec-Fetch-Mode") != "navigate" || r.Header.Get("Sec-Fetch-Dest") != "document" {
		return ""
	}
	return SignInCookieOf(r).Token
}

func cookieSecret(r *http.Request, token string) (string, error) {
	if site := r.Header.Get("Sec-Fetch-Site"); site != "" && site != "same-origin" {
		return "", invalidToken("only the portal's own pages can use its sign-in")
	}
	cookie := SignInCookieOf(r)
	if subtle.ConstantTimeCompare([]byte(cookie.Token), []byte(token)) != 1 {
		return "", ErrSignedOut
	}
	return cookie.Secret, nil
}
