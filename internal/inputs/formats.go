package inputs

import (
	"net/netip"
	"net/url"
	"strconv"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v5"

	"zaentrum.io/zae/internal/lazy"
)

// format returns the check for a format, or nil if the format is unknown.
//
// Helm uses the validator's next major version, which gives different results for values such as "a@-b.example" and
// "P1Y1D". Those formats are reimplemented here to match Helm. The library's table is global, so it must not be
// modified.
func (m *meter) format(name string) func(any) bool {
	var valid func(string) bool
	switch name {
	case "date", "time", "date-time", "uuid", "json-pointer", "relative-json-pointer":
		return jsonschema.Formats[name]
	case "regex":
		valid = func(s string) bool { return m.accept(s) == nil }
	case "duration":
		valid = isDuration
	case "period":
		valid = isPeriod
	case "ipv4":
		valid = isIPv4
	case "ipv6":
		valid = isIPv6
	case "hostname":
		valid = isHostname
	case "email":
		valid = isEmail
	case "uri", "iri":
		valid = func(s string) bool { u, ok := parseURL(s); return ok && u.IsAbs() }
	case "uri-reference", "iri-reference":
		valid = func(s string) bool { _, ok := parseURL(s); return ok && !strings.Contains(s, `\`) }
	case "uri-template":
		valid = isURITemplate
	case "semver":
		valid = semver().MatchString
	default:
		return nil
	}
	return func(v any) bool {
		s, isString := v.(string)
		return !isString || valid(s)
	}
}

var (
	// RFC 3339 appendix A, except that units in the middle may be omitted.
	duration = lazy.Regexp(`^P(\d+Y)?(\d+M)?(\d+D)?(T(\d+H)?(\d+M)?(\d+S)?)?$`)
	weeks    = lazy.Regexp(`^P\d+W$`)

	hostLabel = lazy.Regexp(`^[0-9A-Za-z]([-0-9A-Za-z]{0,61}[0-9A-Za-z])?$`)
	mailbox   = lazy.Regexp("^[0-9A-Za-z.!#$%&'*+\\-/=?^_`{|}~]*$")

	semver = lazy.Regexp(`^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)` +
		`(-(0|[1-9]\d*|\d*[-A-Za-z][-0-9A-Za-z]*)(\.(0|[1-9]\d*|\d*[-A-Za-z][-0-9A-Za-z]*))*)?` +
		`(\+[-0-9A-Za-z]+(\.[-0-9A-Za-z]+)*)?$`)
)

func isDuration(s string) bool {
	return weeks().MatchString(s) || (duration().MatchString(s) && s != "P" && !strings.HasSuffix(s, "T"))
}

func isPeriod(s string) bool {
	start, end, ok := strings.Cut(s, "/")
	isTime := jsonschema.Formats["date-time"]
	switch {
	case !ok:
		return false
	case strings.HasPrefix(start, "P"):
		return isDuration(start) && isTime(end)
	case strings.HasPrefix(end, "P"):
		return isTime(start) && isDuration(end)
	default:
		return isTime(start) && isTime(end)
	}
}

func isIPv4(s string) bool {
	groups := strings.Split(s, ".")
	if len(groups) != 4 {
		return false
	}
	for _, group := range groups {
		n, err := strconv.Atoi(group) // Helm accepts a sign
		if err != nil || n < 0 || n > 255 || (len(group) > 1 && group[0] == '0') {
			return false
		}
	}
	return true
}

func isIPv6(s string) bool {
	addr, err := netip.ParseAddr(s)
	return err == nil && addr.Zone() == "" && strings.Contains(s, ":")
}

func isHostname(s string) bool {
	s = strings.TrimSuffix(s, ".")
	if len(s) > 253 {
		return false
	}
	for label := range strings.SplitSeq(s, ".") {
		if !hostLabel().MatchString(label) {
			return false
		}
	}
	return true
}

func isEmail(s string) bool {
	at := strings.LastIndexByte(s, '@')
	if at < 0 || at > 64 || len(s) > 254 {
		return false
	}
	local, domain := s[:at], s[at+1:]
	if len(local) > 1 && local[0] == '"' && local[at-1] == '"' {
		if strings.ContainsAny(local[1:at-1], `\"`) {
			return false
		}
	} else if !mailbox().MatchString(local) || strings.HasPrefix(local, ".") || strings.HasSuffix(local, ".") || strings.Contains(local, "..") {
		return false
	}
	if !strings.HasPrefix(domain, "[") || !strings.HasSuffix(domain, "]") {
		return isHostname(domain)
	}
	address := domain[1 : len(domain)-1]
	if v6, ok := strings.CutPrefix(address, "IPv6:"); ok {
		return isIPv6(v6)
	}
	return isIPv4(address)
}

// parseURL is url.Parse with validation of IPv6 hosts.
func parseURL(s string) (*url.URL, bool) {
	u, err := url.Parse(s)
	if err != nil {
		return nil, false
	}
	if host := u.Hostname(); strings.Contains(host, ":") {
		return u, strings.Contains(u.Host, "[") && strings.Contains(u.Host, "]") && isIPv6(host)
	}
	return u, true
}

func isURITemplate(s string) bool {
	u, ok := parseURL(s)
	if !ok {
		return false
	}
	for part := range strings.SplitSeq(u.RawPath, "/") {
		part, err := url.PathUnescape(part)
		if err != nil {
			return false
		}
		open := false
		for _, r := range part {
			if (r == '{' && open) || (r == '}' && !open) {
				return false
			}
			open = (open || r == '{') && r != '}'
		}
		if open {
			return false
		}
	}
	return true
}
