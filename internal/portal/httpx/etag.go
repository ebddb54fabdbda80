package httpx

import (
	"net/http"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
)

// ETags is a parsed If-Match header. nil matches any tag.
type ETags []string

// Matches uses strong comparison (RFC 9110, §8.8.3.2), so weak tags never match.
func (t ETags) Matches(tag string) bool { return t == nil || slices.Contains(t, tag) }

var etagList = lazy.Regexp(`^[ \t,]*(?:(?:W/)?"[^"\x00-\x20\x7f]*"[ \t]*(?:,[ \t,]*|$))+$`)

var etagPattern = lazy.Regexp(`(?:W/)?"[^"]*"`)

// IfMatch parses the If-Match header. A malformed header is an error, so that a precondition is never ignored.
func IfMatch(header http.Header) (ETags, error) {
	values := header.Values("If-Match")
	if len(values) == 0 {
		return nil, nil
	}
	list := strings.Trim(strings.Join(values, ","), " \t")
	if list == "*" {
		return nil, nil
	}
	if !etagList().MatchString(list) {
		return nil, Malformed("If-Match is not a valid list of entity tags").
			WithHint("send the ETag returned with the plan, including the quotes")
	}
	return etagPattern().FindAllString(list, -1), nil
}

// NoneMatch reports whether If-None-Match weakly matches tag. A malformed header is ignored.
func NoneMatch(header http.Header, tag string) bool {
	list := strings.Trim(strings.Join(header.Values("If-None-Match"), ","), " \t")
	if !etagList().MatchString(list) {
		return list == "*"
	}
	return slices.ContainsFunc(etagPattern().FindAllString(list, -1), func(values string) bool { return strings.TrimPrefix(values, "W/") == tag })
}
