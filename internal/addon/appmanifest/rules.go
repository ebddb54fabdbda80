package appmanifest

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
)

const (
	maxComponents    = 16
	maxSections      = 16
	maxSummary       = 120
	maxSectionTitle  = 60
	maxNameLength    = 40
	maxCommandLength = 63
	maxPath          = 2048
	maxEscapes       = 8 // maximum depth of nested percent-encoding
)

// methods lists the valid command methods. Empty means GET.
var methods = []string{"", "GET", "POST", "PUT", "PATCH", "DELETE"}

var keyPattern = lazy.Regexp(`^[A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?$`)

type errorList []string

func (r *errorList) add(field, reason string, args ...any) {
	*r = append(*r, field+": "+fmt.Sprintf(reason, args...))
}

// check adds reason unless it is empty.
func (r *errorList) check(field, reason string) {
	if reason != "" {
		r.add(field, "%s", reason)
	}
}

// validate returns all validation errors, sorted.
func (m *Manifest) validate() []string {
	var r errorList
	switch {
	case m.Service == "":
		r.add("service", "is required")
	case !IsLabel(m.Service) || len(m.Service) > maxNameLength:
		r.add("service", "must be a DNS-1123 label of at most %d characters", maxNameLength)
	}
	if m.Kind != "" && m.Kind != KindPlatform && m.Kind != KindAddon {
		r.add("kind", "must be platform or addon")
	}
	if m.ProxyKey != "" && !IsLabel(m.ProxyKey) {
		r.add("proxyKey", "must be a DNS-1123 label")
	}
	m.commandProblems(&r)
	m.uiProblems(&r)
	m.componentProblems(&r)
	m.setupProblems(&r)
	slices.Sort(r)
	return r
}

func (m *Manifest) commandProblems(r *errorList) {
	names := map[string]bool{}
	for i, c := range m.Commands {
		at := fmt.Sprintf("commands[%d]", i)
		switch {
		case c.Name == "":
			r.add(at+".name", "is required")
		case utf8.RuneCountInString(c.Name) > maxCommandLength:
			r.add(at+".name", "is longer than %d characters", maxCommandLength)
		case names[c.Name]:
			r.add(at+".name", "is a duplicate")
		}
		names[c.Name] = true
		if !slices.Contains(methods, c.Method) {
			r.add(at+".method", "must be GET, POST, PUT, PATCH or DELETE")
		}
		r.check(at+".path", PathProblem(c.Path))
	}
	for i, c := range m.Checks {
		at := fmt.Sprintf("checks[%d]", i)
		if c.Name == "" {
			r.add(at+".name", "is required")
		}
		r.check(at+".path", PathProblem(c.Path))
	}
}

func (m *Manifest) uiProblems(r *errorList) {
	if s := m.UI.Space; s != nil && !keyPattern().MatchString(s.Key) {
		r.add("ui.space.key", "may only contain letters, digits, '-', '_' and '.'")
	}
	tiles := map[string]bool{}
	for i, t := range m.UI.Tiles {
		at := fmt.Sprintf("ui.tiles[%d]", i)
		r.key(at, t.Key, tiles)
		r.check(at+".target", targetProblem(t.Target))
	}
	slots := map[string]bool{}
	for i, s := range m.UI.Slots {
		at := fmt.Sprintf("ui.slots[%d]", i)
		r.key(at, s.Key, slots)
		if s.Slot == "" {
			r.add(at+".slot", "is required")
		}
		r.check(at+".url", urlProblem(s.URL))
	}
}

func (r *errorList) key(at, key string, seen map[string]bool) {
	switch {
	case key == "":
		r.add(at+".key", "is required")
	case !keyPattern().MatchString(key):
		r.add(at+".key", "may only contain letters, digits, '-', '_' and '.'")
	case seen[key]:
		r.add(at+".key", "is a duplicate")
	}
	seen[key] = true
}

func (m *Manifest) componentProblems(r *errorList) {
	if len(m.Components) == 0 {
		return
	}
	if len(m.Components) > maxComponents {
		r.add("components", "must have at most %d entries", maxComponents)
	}
	names, workloads, primaries := map[string]bool{}, map[string]bool{}, 0
	for i, c := range m.Components {
		at := fmt.Sprintf("components[%d]", i)
		r.label(at+".name", c.Name, names)
		r.label(at+".workload", c.Workload, workloads)
		switch c.Role {
		case RolePrimary:
			primaries++
		case RoleRequired, RoleOptional:
		default:
			r.add(at+".role", "must be primary, required or optional")
		}
		if utf8.RuneCountInString(c.Summary) > maxSummary {
			r.add(at+".summary", "is longer than %d characters", maxSummary)
		}
	}
	if primaries != 1 {
		r.add("components", "exactly one must be primary, found %d", primaries)
	}
}

func (r *errorList) label(at, label string, seen map[string]bool) {
	switch {
	case !IsLabel(label):
		r.add(at, "must be a DNS-1123 label")
	case seen[label]:
		r.add(at, "is a duplicate")
	}
	seen[label] = true
}

func (m *Manifest) setupProblems(r *errorList) {
	if m.Setup == nil {
		return
	}
	r.check("setup.path", PathProblem(m.Setup.Path))
	if len(m.Setup.Sections) > maxSections {
		r.add("setup.sections", "must have at most %d entries", maxSections)
	}
	keys := map[string]bool{}
	for i, s := range m.Setup.Sections {
		at := fmt.Sprintf("setup.sections[%d]", i)
		r.key(at, s.Key, keys)
		if utf8.RuneCountInString(s.Title) > maxSectionTitle {
			r.add(at+".title", "is longer than %d characters", maxSectionTitle)
		}
		r.check(at+".target", targetProblem(s.Target))
	}
}

// IsKey reports whether s is a valid tile, slot or section key.
func IsKey(s string) bool { return keyPattern().MatchString(s) }

// PlainText reduces untrusted text to one line of at most limit characters, without control or bidi characters.
func PlainText(s string, limit int) string {
	s = display.Remove(display.OneLine(s), func(r rune) bool { return display.IsControl(r) || r == utf8.RuneError })
	return display.FitRunes(s, limit)
}

// IsLabel reports whether s is a DNS-1123 label.
func IsLabel(s string) bool { return len(validation.IsDNS1123Label(s)) == 0 }

// PathProblem returns why a service-relative path is invalid, or "". It checks for traversal at every level of
// percent-decoding.
func PathProblem(path string) string {
	if !strings.HasPrefix(path, "/") {
		return "must start with /"
	}
	if len(path) > maxPath {
		return fmt.Sprintf("is longer than %d bytes", maxPath)
	}

	for range maxEscapes {
		switch {
		case strings.Contains(path, "//"):
			return "must not contain //"
		case strings.Contains(path, ".."):
			return "must not contain .."
		case strings.Contains(path, `\`):
			return "must not contain a backslash"
		case strings.Contains(path, "#"):
			return "must not contain a fragment"
		case !utf8.ValidString(path) || strings.ContainsFunc(path, display.IsControl):
			return "must not contain control characters"
		}

		decoded, err := url.PathUnescape(path)
		if err != nil {
			return "has an invalid percent escape"
		}
		if decoded == path {
			return ""
		}
		path = decoded
	}

	return "has too many levels of percent-encoding"
}

// targetProblem validates a tile or setup target, which must be empty, a hash route or a path inside the console.
func targetProblem(target string) string {
	switch {
	case target == "":
		return ""
	case strings.HasPrefix(target, "#"):
		return controlProblem(target)
	}
	path, fragment, _ := strings.Cut(target, "#")
	if reason := PathProblem(path); reason != "" {
		return "must be a hash route or a path inside the console: " + reason
	}
	return controlProblem(fragment)
}

func controlProblem(text string) string {
	if !utf8.ValidString(text) || strings.ContainsFunc(text, display.IsControl) {
		return "must not contain control characters"
	}
	return ""
}

// urlProblem validates a slot URL, which must be empty, a path or an http(s) URL. Schemes such as javascript: would run
// code in the portal's pages.
func urlProblem(raw string) string {
	if raw == "" {
		return ""
	}
	if strings.HasPrefix(raw, "/") {
		path, fragment, _ := strings.Cut(raw, "#")
		return cmp.Or(PathProblem(path), controlProblem(fragment))
	}
	if strings.ContainsFunc(raw, display.IsControl) || strings.Contains(raw, `\`) {
		return "must not contain control characters or backslashes"
	}
	u, err := url.Parse(raw)
	if err != nil || u.Host == "" || (u.Scheme != "https" && u.Scheme != "http") {
		return "must be a path starting with / or an http or https URL"
	}
	if u.User != nil {
		return "must not contain credentials"
	}
	return ""
}
