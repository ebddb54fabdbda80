package service

import (
	"strings"

	"zaentrum.io/zae/internal/lazy"
)

// splitImage returns the repository and the tag of an image. It drops a digest.
func splitImage(image string) (repository, tag string) {
	image, _, _ = strings.Cut(image, "@")
	if i := strings.LastIndexAny(image, ":/"); i >= 0 && image[i] == ':' {
		return image[:i], image[i+1:]
	}
	return image, ""
}

func withTag(image, tag string) string {
	repository, _ := splitImage(image)
	return repository + ":" + tag
}

var leadingVersion = lazy.Regexp(`^v?([0-9]+(\.[0-9]+)*)`)

// tagVersion returns the version that an image tag starts with, such as 17.5 for 17.5-bookworm, or "".
func tagVersion(tag string) string {
	if match := leadingVersion().FindStringSubmatch(tag); match != nil {
		return match[1]
	}
	return ""
}

func imageVersion(image string) string {
	_, tag := splitImage(image)
	return tagVersion(tag)
}
