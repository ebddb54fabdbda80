package upstream

import (
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
)

// SplitImage returns the repository and the tag of an image. It drops a digest.
func SplitImage(image string) (repository, tag string) {
	image, _, _ = strings.Cut(image, "@")
	if i := strings.LastIndexAny(image, ":/"); i >= 0 && image[i] == ':' {
		return image[:i], image[i+1:]
	}
	return image, ""
}

// WithTag replaces the tag of an image.
func WithTag(image, tag string) string {
	repository, _ := SplitImage(image)
	return repository + ":" + tag
}

var leadingVersion = lazy.Regexp(`^v?([0-9]+(\.[0-9]+)*)`)

// TagVersion returns the version that an image tag starts with, such as 17.5 for 17.5-bookworm, or "".
func TagVersion(tag string) string {
	if match := leadingVersion().FindStringSubmatch(tag); match != nil {
		return match[1]
	}
	return ""
}

// ImageVersion returns the version in the tag of an image, or "".
func ImageVersion(image string) string {
	_, tag := SplitImage(image)
	return TagVersion(tag)
}
