package manifest

import "strings"

// NamesInCopy returns the names that an object of one release may have in a copy of it. Each has the copy's name in place of
// one occurrence of the original's.
func NamesInCopy(name, original, copyName string) (names []string) {
	parts := strings.Split(name, original)
	for i := 1; i < len(parts); i++ {
		names = append(names, strings.Join(parts[:i], original)+copyName+strings.Join(parts[i:], original))
	}
	return names
}
