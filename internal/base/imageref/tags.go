package imageref

import (
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
)

var versionTag = lazy.Regexp(`^([A-Za-z_-]*)(\d{1,9}(?:\.\d{1,9})*)([-_].*)?$`)

// version is a tag such as 1.2.3, v1.2 or lab-4.6.4-slim. Any other tag has no numbers.
type version struct {
	prefix, suffix string
	numbers        []int
}

func parseVersion(tag string) version {
	match := versionTag().FindStringSubmatch(tag)
	if match == nil {
		return version{}
	}
	v := version{prefix: match[1], suffix: match[3]}
	for part := range strings.SplitSeq(match[2], ".") {
		n, _ := strconv.Atoi(part) // the pattern limits the digits
		v.numbers = append(v.numbers, n)
	}
	return v
}

func (v version) sameForm(other version) bool {
	return v.prefix == other.prefix && v.suffix == other.suffix && len(v.numbers) == len(other.numbers)
}

// IsVersion reports whether a tag has a version number, unlike latest.
func IsVersion(tag string) bool { return versionTag().MatchString(tag) }

// Older reports whether a tag is known to name an older version than another, in any variant. A tag such as 1.2 follows
// its releases, so it is not older than 1.2.3.
func Older(tag, than string) bool {
	a, b := parseVersion(tag).numbers, parseVersion(than).numbers
	shared := min(len(a), len(b))
	return slices.Compare(a[:shared], b[:shared]) < 0
}

// Newer returns the tags that differ from one only in a higher version, newest first.
func Newer(tags []string, than string) (newer []string) {
	current := parseVersion(than)
	for _, tag := range tags {
		if v := parseVersion(tag); v.sameForm(current) && slices.Compare(v.numbers, current.numbers) > 0 {
			newer = append(newer, tag)
		}
	}
	slices.SortFunc(newer, func(a, b string) int { return slices.Compare(parseVersion(b).numbers, parseVersion(a).numbers) })
	return slices.Compact(newer)
}
