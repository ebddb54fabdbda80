package proxy

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/portal/auth"
)

// rewriteForHost changes as little as possible: it replaces the headers that only a proxy may set, and removes zae's
// cookies.
func (p *Proxy) rewriteForHost(ex *exchange, in, out *http.Request) {
	out.URL = &url.URL{Scheme: ex.target.Scheme, Host: ex.target.Host, Opaque: ex.rest, RawQuery: in.URL.RawQuery, ForceQuery: in.URL.ForceQuery}
	switch {
	case ex.rest == in.URL.EscapedPath():
		out.URL.Opaque, out.URL.Path, out.URL.RawPath = "", in.URL.Path, in.URL.RawPath
	case strings.HasPrefix(ex.rest, "//"): // net/http sends such an opaque URL in the absolute form
		out.URL.Opaque = "//" + in.Host + ex.rest
	}
	h := make(http.Header, len(out.Header)+len(ex.identity)+5) // with room for what follows, so that it never grows
	maps.Copy(h, out.Header)
	out.Header = h
	maps.DeleteFunc(h, func(name string, _ []string) bool { return isProxyHeader(name) })
	// SameSite does not keep a sibling's page from using the application's own cookies, so zae does.
	if fromSibling := ex.foreign && h.Get("Sec-Fetch-Site") != "cross-site"; fromSibling || ex.cookies.withheld {
		delete(h, "Cookie")
	}
	removeItems(h, "Cookie", ";", func(pair string) bool { return isOwnCookie(pair) || ex.cookies.receipts.withholds(in, pair) })
	p.setForwardedFor(in, h)
	h["X-Forwarded-Host"], h["X-Forwarded-Proto"] = []string{in.Host}, []string{p.Apps.Scheme}
	ex.setIdentity(h)
}

// takeToken removes zae's and the provider's tokens from a request, valid or not, and returns one of them.
func (p *Proxy) takeToken(h http.Header, ownClients []string) (token string) {
	take := func(candidate string) bool {
		found := auth.IsOwnToken(candidate) || p.Auth.IsProviderToken(candidate, ownClients)
		if found {
			token = candidate
		}
		return found
	}
	removeItems(h, "Sec-Websocket-Protocol", ",", func(protocol string) bool { return take(strings.TrimPrefix(protocol, bearerProtocol)) })
	if slices.ContainsFunc(h["Authorization"], func(value string) bool { return slices.ContainsFunc(authorizationParts(value), take) }) {
		delete(h, "Authorization")
	}
	return token
}

// authorizationParts returns the words of an Authorization header and, for Basic authentication, the name and password if
// they are API tokens. Git sends a token that way.
func authorizationParts(value string) []string {
	parts := strings.Fields(value)
	name, password, _ := (&http.Request{Header: http.Header{"Authorization": {value}}}).BasicAuth()
	for _, part := range []string{name, password} {
		if strings.HasPrefix(part, auth.PrefixAPIToken) {
			parts = append(parts, part)
		}
	}
	return parts
}

// confineResponse removes what would reach beyond the addon's own host.
func confineResponse(h http.Header) {
	maps.DeleteFunc(h, func(name string, _ []string) bool { return isIngressInstruction(name) && name != "X-Accel-Buffering" })
	// These clear the cookies of the whole registrable domain.
	removeItems(h, "Clear-Site-Data", ",", func(directive string) bool {
		return strings.Contains(strings.ToLower(directive), "cookies") || strings.Contains(directive, "*")
	})
	cookies := h["Set-Cookie"]
	if len(cookies) == 0 {
		return
	}
	h["Set-Cookie"] = slices.DeleteFunc(cookies, isOwnCookie)
	for i, cookie := range h["Set-Cookie"] {
		if pair, attributes, ok := strings.Cut(cookie, ";"); ok {
			h["Set-Cookie"][i] = strings.TrimSuffix(pair+";"+withoutItems(attributes, ";", isDomainAttribute), ";")
		}
	}
}

// isOwnCookie matches zae's cookies, also as the value of a cookie without a name, which browsers send back bare.
func isOwnCookie(cookie string) bool {
	cookie = strings.TrimLeft(cookie, "= \t")
	return len(cookie) >= len(ownCookies) && strings.EqualFold(cookie[:len(ownCookies)], ownCookies)
}

func isDomainAttribute(attribute string) bool {
	name, _, _ := strings.Cut(attribute, "=")
	return strings.EqualFold(strings.TrimSpace(name), "domain")
}

// removeItems removes the matching items from a header that is a list, and the header if none is left.
func removeItems(h http.Header, name, separator string, matches func(string) bool) {
	var kept []string
	for _, value := range h[name] {
		if value = strings.TrimSpace(withoutItems(value, separator, matches)); value != "" {
			kept = append(kept, value)
		}
	}
	if kept == nil {
		delete(h, name)
	} else {
		h[name] = kept
	}
}

// withoutItems returns a list without the matching items. The others keep their spelling.
func withoutItems(list, separator string, matches func(string) bool) string {
	return strings.Join(slices.DeleteFunc(strings.Split(list, separator), func(item string) bool { return matches(strings.TrimSpace(item)) }), separator)
}
