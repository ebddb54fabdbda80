package chart

import (
	"net/url"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
)

var (
	archivePattern = lazy.Regexp(`(?i)\.(tgz|tar\.gz)$`)
	// trailingVersion is -X.Y.Z at the end of a file name, with an optional v, pre-release and build.
	trailingVersion = lazy.Regexp(`-[vV]?[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.-]+)?(\+[0-9A-Za-z.-]+)?$`)
)

// DefaultName derives an addon name from a reference: the last path segment in lowercase, without tag, digest, archive
// extension or version suffix. It does not validate the rest of the reference.
func DefaultName(ref string) (string, error) {
	u, err := url.Parse(ref)
	if err != nil {
		return "", noDefaultName()
	}
	name := u.Path[strings.LastIndexByte(u.Path, '/')+1:]
	if i := strings.IndexAny(name, ":@"); i >= 0 {
		name = name[:i]
	}
	name = archivePattern().ReplaceAllString(name, "")
	name = trailingVersion().ReplaceAllString(name, "")
	name = strings.ToLower(name)
	if CheckName(name) != nil {
		return "", noDefaultName()
	}
	return name, nil
}

func noDefaultName() *fault.Fault {
	return fault.New(fault.Invalid, "cannot derive an addon name from the chart reference").
		WithHint("set a name that matches the service in the addon's manifest: at most %d lowercase letters, digits and hyphens", v1alpha1.MaxNameLength)
}

// CheckName checks that an addon name is a DNS-1123 label of at most 40 characters.
func CheckName(name string) error {
	switch {
	case name == "":
		return fault.New(fault.Invalid, "addon name is required")
	case len(name) > v1alpha1.MaxNameLength:
		return fault.New(fault.Invalid, "addon name is too long: %d characters, limit is %d", len(name), v1alpha1.MaxNameLength)
	case len(validation.IsDNS1123Label(name)) > 0:
		return fault.New(fault.Invalid, "addon name must consist of lowercase letters, digits and hyphens, and start and end with a letter or digit")
	}
	return nil
}
