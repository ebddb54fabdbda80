package template

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

func TestIsolation_Keeps(t *testing.T) {
	groups := map[string]string{
		"TemplateInstance": "templates.zaentrum.io/", "RoleBinding": "rbac.authorization.k8s.io/", "ClusterRoleBinding": "rbac.authorization.k8s.io/",
	}
	object := func(text string) manifest.Object {
		parts := strings.Split(text, "/")
		return decodeOne(t, fmt.Sprintf("{apiVersion: %sv1, kind: %s, metadata: {namespace: %q, name: %s}}", groups[parts[0]], parts[0], parts[1], parts[2]))
	}
	for _, c := range []struct {
		failed, obsolete string
		want             bool
	}{
		{"Secret/a/new", "Secret/a/old", true},
		{"Pod/a/user", "ConfigMap/a/used", true},
		{"Namespace//a", "ConfigMap/a/x", true},
		{"Node//x", "ConfigMap/b/x", true},
		{"Secret/a/x", "Node//x", true},
		{"Secret/a/x", "PersistentVolumeClaim/b/x", true},
		{"TemplateInstance/a/new", "TemplateInstance/a/old", true},
		{"Secret/a/x", "TemplateInstance/a/old", false},
		{"Secret/a/copy", "Secret/b/copy", false},
		{"Secret/a/x", "ConfigMap/b/x", false},
		{"Namespace//a", "ConfigMap/b/x", false},
		{"RoleBinding/a/new", "RoleBinding/a/old", false},
		{"Node//x", "ClusterRoleBinding//x", false},
	} {
		failed := object(c.failed).QualifiedID()
		if got := NewIsolation(sets.New(failed), Family{}).Keeps(object(c.obsolete)); got != c.want {
			t.Errorf("%s failed: keeps %s = %t, want %t", c.failed, c.obsolete, got, c.want)
		}
		if NewIsolation(nil, Family{}).Keeps(object(c.obsolete)) {
			t.Errorf("%s is kept without a failure", c.obsolete)
		}
	}

	child := object("TemplateInstance/zae/old")
	family := NewFamily([]*templatesv1.TemplateInstance{{}}, func(*templatesv1.TemplateInstance) (manifest.Set, error) {
		return manifest.Set{object("PersistentVolumeClaim/a/data")}, nil
	})
	for failed, want := range map[string]bool{"Secret/a/x": true, "Node//x": true, "Secret/b/x": false} {
		if got := NewIsolation(sets.New(object(failed).QualifiedID()), family).Keeps(child); got != want {
			t.Errorf("%s failed: keeps a child with data = %t, want %t", failed, got, want)
		}
	}
}
