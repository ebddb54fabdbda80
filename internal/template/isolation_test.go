package template

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/manifest"
)

func TestIsolation_Keeps(t *testing.T) {
	id := func(text string) manifest.ID {
		parts := strings.Split(text, "/")
		return manifest.ID{APIVersion: "v1", Kind: parts[0], Namespace: parts[1], Name: parts[2]}
	}
	for _, c := range []struct {
		failed, obsolete string
		want             bool
	}{
		{"Secret/a/new", "Secret/a/old", true},
		{"Pod/a/user", "ConfigMap/a/used", true},
		{"Secret/a/moved", "Secret/b/moved", true},
		{"Namespace//a", "ConfigMap/a/x", true},
		{"Node//x", "ConfigMap/b/x", true},
		{"Secret/a/x", "Node//x", true},
		{"Secret/a/x", "PersistentVolumeClaim/b/x", true},
		{"Secret/a/copy", "Secret/b/copy", false},
		{"Secret/a/x", "ConfigMap/b/x", false},
		{"Namespace//a", "ConfigMap/b/x", false},
	} {
		isolation := NewIsolation([]manifest.ID{id(c.failed), id("Secret/c/copy")}, sets.New(id(c.failed)))
		if got := isolation.Keeps(id(c.obsolete)); got != c.want {
			t.Errorf("%s failed: keeps %s = %t, want %t", c.failed, c.obsolete, got, c.want)
		}
		if NewIsolation(nil, nil).Keeps(id(c.obsolete)) {
			t.Errorf("%s is kept without a failure", c.obsolete)
		}
	}
}
