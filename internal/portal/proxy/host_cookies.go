package proxy

import (
	"encoding/base64"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/portal/auth"
)

// Once a browser has signed in, the application receives its cookies only together with that user's session, on public paths
// too. They are deleted when another user signs in, when the browser loads a public page without a session, and after a
// block, an admin's sign-out or the loss of a role that the addon can see. With OpenID Connect, a copy of an older cookie is
// also withheld until the person has signed in to the application again, which reports the loss to it. An application that
// keeps roles in its sessions, or has pass-through, may still honor such a copy.
//
// zae cannot clear the browser's cache or storage, and may miss cookies with a path other than /.

const (
	// Browsers accept a __Host- cookie only from the host itself, so a sibling cannot set one.
	ownCookies    = "__Host-zae-"
	sessionCookie = ownCookies + "session"
	// nonceCookies is a prefix, so that tabs that start to sign in at once do not overwrite each other's nonce.
	nonceCookies = ownCookies + "sign-in"
	// renewalCookie exists for a while after each attempt to renew the session.
	renewalCookie = ownCookies + "renewal"
	// userCookie marks whose the application's cookies are. Many applications read the identity headers only until they
	// have a session of their own, which outlives zae's.
	userCookie = ownCookies + "user"
	// pathCookies prefixes the encoded name and path of an application's cookie that requests for / do not carry.
	pathCookies = ownCookies + "path-"

	userLifetime = 400 * 24 * time.Hour // the longest that browsers keep a cookie
	// maxPathCookieBytes limits what pathCookies add to each request.
	maxPathCookieBytes = 2048
)

func newCookie(name, value string, lifetime time.Duration) *http.Cookie {
	return &http.Cookie{
		Name:     name,
		Value:    value,
		Path:     "/",
		MaxAge:   int(lifetime.Seconds()),
		Secure:   true,
		HttpOnly: true,
		SameSite: http.SameSiteLaxMode,
	}
}

func cookieValue(r *http.Request, name string) string {
	if cookie, err := r.Cookie(name); err == nil {
		return cookie.Value
	}
	return ""
}

// cookieNames includes the cookies that net/http skips as invalid, such as those with JSON values.
func cookieNames(r *http.Request) (names []string) {
	for pair := range strings.SplitSeq(strings.Join(r.Header["Cookie"], ";"), ";") {
		if name, _, ok := strings.Cut(pair, "="); ok {
			names = append(names, strings.TrimSpace(name))
		}
	}
	return names
}

// cookiesEnded changes whenever the cookies that an application has set for a user become invalid. It is 0 until then.
func (p *Proxy) cookiesEnded(addon *v1alpha1.ZaentrumAddon, user *auth.Person) int64 {
	// A sum changes with either part, although they come from different clocks.
	return int64(user.Record.CookiesEndedAt + p.Identity.LastLoss(addon.DeployedRoute(), user))
}

// markOf returns the value of userCookie. Until the user loses a right, it is that of earlier releases.
func (p *Proxy) markOf(addon *v1alpha1.ZaentrumAddon, user *auth.Person) string {
	owner := user.ID + "\n" + user.Username
	if ended := p.cookiesEnded(addon, user); ended != 0 {
		owner += "\n" + strconv.FormatInt(ended, 10)
	}
	return route.SecretHash(owner)
}

// expiredCookies returns the Set-Cookie headers that delete the application's cookies and the session.
func expiredCookies(r *http.Request) (lines []string) {
	expire := func(name, path string) { lines = append(lines, name+"=; Path="+path+"; Max-Age=0; Secure") }
	for _, name := range cookieNames(r) {
		if encoded, ok := strings.CutPrefix(name, pathCookies); ok {
			decoded, _ := base64.RawURLEncoding.DecodeString(encoded)
			if parts := strings.Split(string(decoded), ";"); len(parts) == 2 && !strings.Contains(parts[0], "=") {
				expire(parts[0], parts[1])
			}
		}
		if !strings.HasPrefix(name, nonceCookies) {
			expire(name, "/")
		}
	}
	return lines
}

// cookiePolicy is what happens to the application's cookies in one exchange.
type cookiePolicy struct {
	// withheld is set if they belong to a user who is not the caller, or who has lost a right since.
	withheld bool
	// set holds zae's own Set-Cookie headers, such as those that delete them.
	set []string
	// request is set if the caller has a session.
	request *http.Request
	// receipts is set while each of them needs one.
	receipts receiptKey
}

// cookiePolicyFor withholds a previous user's cookies. Only a navigation deletes them, so that a background request does
// not invalidate a form that the same user submits after signing in again. certain is false if the session is unchecked.
func (p *Proxy) cookiePolicyFor(r *http.Request, addon *v1alpha1.ZaentrumAddon, who caller, certain bool) cookiePolicy {
	if who.user != nil && !who.explicit() {
		return p.sessionCookiePolicy(r, addon, who.user)
	}
	mark := cookieValue(r, userCookie)
	switch {
	case mark == "", who.user != nil && mark == p.markOf(addon, who.user):
		return cookiePolicy{}
	case certain && isNavigation(r):
		return cookiePolicy{withheld: true, set: expiredCookies(r)}
	}
	return cookiePolicy{withheld: true}
}

// sessionCookiePolicy makes the application sign a user in again after they have lost a right. Their session continues.
func (p *Proxy) sessionCookiePolicy(r *http.Request, addon *v1alpha1.ZaentrumAddon, user *auth.Person) cookiePolicy {
	if p.cookiesEnded(addon, user) == 0 || cookieValue(r, userCookie) == p.markOf(addon, user) {
		return cookiePolicy{request: r}
	}
	if !isNavigation(r) {
		return cookiePolicy{withheld: true}
	}
	expired := slices.DeleteFunc(expiredCookies(r), func(line string) bool { return strings.HasPrefix(line, sessionCookie+"=") })
	return cookiePolicy{withheld: true, request: r, set: append(expired, newCookie(userCookie, p.markOf(addon, user), userLifetime).String())}
}

func (c cookiePolicy) applyToResponse(h http.Header) {
	if c.request != nil && len(h["Set-Cookie"]) > 0 {
		trackPathCookies(c.request, h)
	}
	if c.receipts != nil {
		c.receipts.issue(h)
	}
	switch {
	case c.set != nil:
		h["Set-Cookie"] = append(c.set, h["Set-Cookie"]...)
		h.Set("Cache-Control", "no-store")
	case c.withheld:
		delete(h, "Set-Cookie")
	}
}

// trackPathCookies adds one of pathCookies, with the same lifetime, for each cookie that a response sets below /.
func trackPathCookies(r *http.Request, h http.Header) {
	room := maxPathCookieBytes
	for _, name := range cookieNames(r) {
		if strings.HasPrefix(name, pathCookies) {
			room -= len(name)
		}
	}
	for _, line := range h["Set-Cookie"] {
		pair, attributes, _ := strings.Cut(line, ";")
		name, _, _ := strings.Cut(pair, "=")
		cookie, err := http.ParseSetCookie("name=;" + attributes)
		if err != nil {
			continue
		}
		if !strings.HasPrefix(cookie.Path, "/") {
			cookie.Path = path.Dir(rawPath(r)) // RFC 6265 §5.1.4
		}
		if cookie.Path == "/" {
			continue
		}
		tracker := newCookie(pathCookies+base64.RawURLEncoding.EncodeToString([]byte(name+";"+cookie.Path)), "1", 0)
		tracker.MaxAge, tracker.Expires = cookie.MaxAge, cookie.Expires
		if room -= len(tracker.Name); room >= 0 || cookieValue(r, tracker.Name) != "" {
			h.Add("Set-Cookie", tracker.String())
		}
	}
}
