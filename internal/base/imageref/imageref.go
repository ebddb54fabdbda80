// Package imageref reads references to container images, and compares the versions in their tags.
package imageref

import "strings"

// Split returns the parts of an image reference as they are written.
func Split(image string) (repository, tag, digest string) {
	repository, digest, _ = strings.Cut(image, "@")
	if i := strings.LastIndexByte(repository, ':'); i > strings.LastIndexByte(repository, '/') {
		repository, tag = repository[:i], repository[i+1:]
	}
	return repository, tag, digest
}

// Parse is like Split, but the repository omits Docker Hub's optional prefixes.
func Parse(image string) (repository, tag, digest string) {
	repository, tag, digest = Split(image)
	// Without its prefix, docker.io/example.org/app would name another registry.
	if short, ok := strings.CutPrefix(repository, "docker.io/"); ok {
		if first, _, nested := strings.Cut(short, "/"); !nested || (first != "localhost" && !strings.ContainsAny(first, ".:")) {
			repository = short
		}
	}
	if official, ok := strings.CutPrefix(repository, "library/"); ok && !strings.Contains(official, "/") {
		repository = official
	}
	return repository, tag, digest
}
