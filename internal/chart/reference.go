package chart

import (
	"cmp"
	"errors"
	"net/url"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/Masterminds/semver/v3"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
)

// The schemes of a reference.
const (
	SchemeOCI   = "oci"
	SchemeHTTPS = "https"
)

const (
	maxReference = 2048 // characters
	maxVersion   = 128  // characters; the OCI limit for a tag
)

// Reference is a parsed chart reference.
type Reference struct {
	Scheme string // SchemeOCI or SchemeHTTPS
	Host   string // host or host:port, in lower case
	Path   string // no leading slash; percent-encoded for HTTPS
	Tag    string // OCI only; optional

	query string // HTTPS only; never displayed, since it may be a credential
}

// String returns the reference for display, without tag or query.
func (r Reference) String() string { return r.Scheme + "://" + r.Host + "/" + r.Path }

// URL returns the reference with its query but no tag. This is the form stored in the resource.
func (r Reference) URL() string {
	if r.query == "" {
		return r.String()
	}
	return r.String() + "?" + r.query
}

var (
	tagPattern     = lazy.Regexp(`^[A-Za-z0-9_][A-Za-z0-9._-]*$`)
	versionPattern = lazy.Regexp(`^[A-Za-z0-9_][A-Za-z0-9._+-]*$`)
	digestPattern  = lazy.Regexp(`^sha256:[a-f0-9]{64}$`)
	// hostPattern is a host name or an IPv4 address; IPv6 has brackets and is left to net/url.
	hostPattern = lazy.Regexp(`^[a-z0-9_]([a-z0-9_.-]*[a-z0-9_])?\.?$`)
	// repoPattern is the repository name grammar of the OCI distribution specification.
	repoPattern = lazy.Regexp(`^[a-z0-9]+((\.|_|__|-+)[a-z0-9]+)*(/[a-z0-9]+((\.|_|__|-+)[a-z0-9]+)*)*$`)
)

// ParseReference parses oci://registry/path/chart[:tag] or the HTTPS URL of a chart archive. Errors have the code
// Invalid and never quote the input.
func ParseReference(raw string) (Reference, error) {
	if raw == "" {
		return Reference{}, BadReference("is empty").
			WithHint("use oci://registry/path/chart or the https:// URL of a chart archive")
	}
	if !utf8.ValidString(raw) {
		return Reference{}, BadReference("is not valid UTF-8")
	}
	if utf8.RuneCountInString(raw) > maxReference {
		return Reference{}, BadReference("is longer than 2,048 characters")
	}
	if strings.ContainsFunc(raw, unicode.IsSpace) || strings.ContainsFunc(raw, display.IsInvisible) {
		return Reference{}, BadReference("has a space or a control character")
	}
	scheme, rest, ok := strings.Cut(raw, "://")
	switch {
	case ok && scheme == SchemeOCI:
		return parseOCI(rest)
	case ok && scheme == SchemeHTTPS:
		return parseHTTPS(raw)
	case !ok && (strings.IndexAny(raw, "./~") == 0 || strings.HasSuffix(raw, ".tgz")):
		return Reference{}, BadReference("must start with oci:// or https://").
			WithHint("install a local chart with zae addon add ./DIRECTORY, or publish it with zae addon push CHART oci://registry/path")
	default:
		return Reference{}, BadReference("must start with oci:// or https://").
			WithHint("use oci://registry/path/chart or the https:// URL of a chart archive")
	}
}

func parseOCI(rest string) (Reference, error) {
	host, path, _ := strings.Cut(rest, "/")
	if strings.Contains(host, "@") {
		return Reference{}, hasCredentials()
	}
	if strings.Contains(path, "@") {
		return Reference{}, BadReference("has a digest").
			WithHint("remove @sha256:… from the reference and set the digest separately").WithCause(ErrDigest)
	}
	if strings.ContainsAny(rest, "?#") {
		return Reference{}, BadReference("has a query or fragment, which oci:// does not support")
	}

	r := Reference{Scheme: SchemeOCI, Path: path}
	var err error
	if r.Host, err = parseHost(host); err != nil {
		return Reference{}, err
	}

	lastSegment := strings.LastIndexByte(path, '/') + 1
	if name, tag, tagged := strings.Cut(path[lastSegment:], ":"); tagged {
		r.Path, r.Tag = path[:lastSegment]+name, tag
		if len(r.Tag) > maxVersion || !tagPattern().MatchString(r.Tag) {
			return Reference{}, BadReference("has an invalid tag: use at most 128 letters, digits, '_', '.' and '-'")
		}
	}

	switch {
	case r.Path == "":
		return Reference{}, BadReference("is missing the chart name").WithHint("use oci://registry/path/chart")
	case !repoPattern().MatchString(r.Path) || len(r.Path) > 255:
		return Reference{}, BadReference("has an invalid path: use at most 255 lowercase letters and digits, separated by '.', '_', '-' or '/'")
	}
	return r, nil
}

func parseHTTPS(raw string) (Reference, error) {
	u, err := url.Parse(raw)
	if err != nil { // the error quotes the URL
		return Reference{}, BadReference("is not a valid URL")
	}
	if u.User != nil {
		return Reference{}, hasCredentials()
	}
	if strings.Contains(raw, "#") {
		return Reference{}, BadReference("has a fragment").WithHint("remove the # and everything after it")
	}
	r := Reference{Scheme: SchemeHTTPS, query: u.RawQuery}
	if r.Host, err = parseHost(u.Host); err != nil {
		return Reference{}, err
	}
	r.Path = strings.TrimPrefix(u.EscapedPath(), "/")
	if r.Path == "" {
		return Reference{}, BadReference("is missing the archive path").
			WithHint("use the https:// URL of a chart archive")
	}
	return r, nil
}

func parseHost(host string) (string, error) {
	u, err := url.Parse("//" + host)
	if err != nil || u.Host != host || u.Hostname() == "" || u.User != nil || strings.HasSuffix(host, ":") {
		return "", BadReference("has an invalid host")
	}
	name := strings.ToLower(u.Hostname())
	if !strings.HasPrefix(host, "[") && !hostPattern().MatchString(name) {
		return "", BadReference("has an invalid host")
	}
	if p := u.Port(); p != "" {
		if n, err := strconv.Atoi(p); err != nil || n < 1 || n > 65535 {
			return "", BadReference("has an invalid port")
		}
	}
	return strings.ToLower(host), nil
}

// BadReference returns the error for an invalid reference.
func BadReference(what string) *fault.Fault {
	return fault.New(fault.Invalid, "chart reference %s", what)
}

func hasCredentials() *fault.Fault {
	return BadReference("must not contain credentials").
		WithHint("remove them; private OCI registries are configured with --registry-config")
}

// Source validates user input and converts it to the resource's form, moving an OCI tag into the version. An OCI
// reference needs a tag or a version, while an HTTPS archive ignores the version.
func Source(ref, version, digest string) (v1alpha1.ChartSource, error) {
	r, err := ParseReference(ref)
	if err != nil {
		return v1alpha1.ChartSource{}, err
	}
	if err := cmp.Or(CheckVersion(version), CheckDigest(digest)); err != nil {
		return v1alpha1.ChartSource{}, err
	}
	if r.Scheme == SchemeOCI {
		switch {
		case version == "" && r.Tag == "":
			return v1alpha1.ChartSource{}, NeedsVersion(r)
		case version == "":
			version = r.Tag
		case r.Tag != "" && r.Tag != TagOf(version):
			return v1alpha1.ChartSource{}, fault.New(fault.Invalid, "chart %s: tag %s conflicts with version %s", r, r.Tag, version).
				WithHint("specify only one of them")
		}
	}
	return v1alpha1.ChartSource{Ref: r.URL(), Version: version, Digest: digest}, nil
}

// TagOf converts a version to a tag. Tags cannot contain +, so Helm uses _ instead.
func TagOf(version string) string { return strings.ReplaceAll(version, "+", "_") }

// These errors are attached to faults as causes, so that the CLI can suggest the right flag.
var (
	// ErrNoVersion means that an OCI reference has no version.
	ErrNoVersion = errors.New("no version")
	// ErrDigest means that an OCI reference contains a digest.
	ErrDigest = errors.New("the chart reference must not contain a digest")
)

// NeedsVersion returns the error for an OCI reference without a version.
func NeedsVersion(r Reference) *fault.Fault {
	return fault.New(fault.Invalid, "chart %s needs a version", r).
		WithHint("set the version to the chart's tag").WithCause(ErrNoVersion)
}

// CheckVersion accepts an exact version, or none.
func CheckVersion(version string) error {
	if version == "" || (len(version) <= maxVersion && versionPattern().MatchString(version)) {
		return nil
	}
	if _, err := semver.NewConstraint(version); err == nil && len(version) <= maxVersion {
		return fault.New(fault.Invalid, "invalid version %q: ranges are not supported; use an exact version", version)
	}
	return fault.New(fault.Invalid, "invalid version: use at most 128 letters, digits, '_', '.', '+' and '-'")
}

// IsDigest reports whether text is a SHA-256 digest.
func IsDigest(text string) bool { return digestPattern().MatchString(text) }

// CheckDigest accepts a digest, or none.
func CheckDigest(digest string) error {
	if digest != "" && !digestPattern().MatchString(digest) {
		return fault.New(fault.Invalid, "invalid digest: expected sha256: followed by 64 lowercase hex digits")
	}
	return nil
}

// DisplayRef strips the query from a chart URL, since it may contain a credential.
func DisplayRef(arg string) string {
	if r, err := ParseReference(arg); err == nil {
		return r.String()
	}
	return arg
}

// PushReference appends a chart's name and version to the destination of a push.
func PushReference(to, name, version string) (Reference, error) {
	rest, isOCI := strings.CutPrefix(strings.TrimRight(to, "/"), SchemeOCI+"://")
	_, path, _ := strings.Cut(rest, "/")
	switch tag := TagOf(version); {
	case !isOCI:
		return Reference{}, BadReference("must start with oci:// to push").
			WithHint("use oci://registry/path, without the chart name")
	case strings.Contains(path, ":"):
		return Reference{}, BadReference("has a tag or digest").
			WithHint("use oci://registry/path; the name and tag come from Chart.yaml")
	case !repoPattern().MatchString(name):
		return Reference{}, invalidChart("", "Chart.yaml: name: %s is not a valid repository name", Printable(name)).
			WithHint("use lowercase letters and digits, separated by '.', '_' or '-'")
	case len(tag) > maxVersion || !tagPattern().MatchString(tag):
		return Reference{}, invalidChart("", "Chart.yaml: version: %s is not a valid tag", Printable(version))
	default:
		return ParseReference(SchemeOCI + "://" + rest + "/" + name + ":" + tag)
	}
}
