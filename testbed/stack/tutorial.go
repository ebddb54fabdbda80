package stack

import (
	"os"
	"path/filepath"
	"strings"

	"zaentrum.io/zae/testbed"
)

// TutorialFile copies a file from examples/templates into the stack's home directory and returns the copy's path. It
// substitutes the stack's namespace and applies edits, which are pairs of old and new strings.
func (s *Stack) TutorialFile(name string, edits ...string) (string, error) {
	data, err := os.ReadFile(filepath.Join(testbed.Root(), "examples", "templates", name))
	if err != nil {
		return "", err
	}
	replacer := strings.NewReplacer(append(edits, "namespace: zaentrum", "namespace: "+s.Namespace)...)
	path := filepath.Join(s.Home, name)
	return path, os.WriteFile(path, []byte(replacer.Replace(string(data))), 0o600)
}
