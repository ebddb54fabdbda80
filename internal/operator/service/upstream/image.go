package upstream

import (
	"zaentrum.io/zae/internal/base/imageref"
	"zaentrum.io/zae/internal/base/lazy"
)

// WithTag replaces the tag of an image.
func WithTag(image, tag string) string {
	repository, _, _ := imageref.Split(image)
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
	_, tag, _ := imageref.Split(image)
	return TagVersion(tag)
}
