package template

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/kube/manifest"
)

// binding returns a RoleBinding of a ClusterRole, or a ClusterRoleBinding if the namespace is empty.
func binding(t *testing.T, namespace, role, subjects string) manifest.Object {
	kind := "RoleBinding"
	if namespace == "" {
		kind = "ClusterRoleBinding"
	}
	roleKind, name, found := strings.Cut(role, "/")
	if !found {
		roleKind = "ClusterRole"
		name = role
	}
	return decodeOne(t, fmt.Sprintf(`{apiVersion: rbac.authorization.k8s.io/v1, kind: %s, metadata: {name: b, namespace: %q},
		roleRef: {kind: %s, name: %s}, subjects: [%s]}`, kind, namespace, roleKind, name, subjects))
}

func TestCovers(t *testing.T) {
	for _, tt := range []struct {
		name                    string
		wantNamespace, wantRole string
		liveNamespace, liveRole string
		covers                  bool
	}{
		{"the same role", "a", "custom", "a", "custom", true},
		{"a promotion", "a", "admin", "a", "view", true},
		{"a demotion", "a", "view", "a", "edit", false},
		{"from a custom role", "a", "cluster-admin", "a", "custom", false},
		{"to a custom role", "a", "custom", "a", "view", false},
		{"a Role with a default role's name", "a", "Role/admin", "a", "view", false},
		{"another namespace", "b", "edit", "a", "edit", false},
		{"all namespaces cover one", "", "edit", "a", "edit", true},
		{"one namespace does not cover all", "a", "edit", "", "edit", false},
	} {
		if got := Covers(binding(t, tt.wantNamespace, tt.wantRole, ""), binding(t, tt.liveNamespace, tt.liveRole, "")); got != tt.covers {
			t.Errorf("%s: Covers = %t, want %t", tt.name, got, tt.covers)
		}
	}
}

func TestNarrow(t *testing.T) {
	const (
		ann   = "{kind: User, name: ann}"
		bob   = "{kind: User, name: bob}"
		robot = "{kind: ServiceAccount, name: robot, namespace: a}"
	)
	for _, tt := range []struct {
		name    string
		desired []string // the subjects of each binding
		want    string
	}{
		{"no desired binding", nil, "[]"},
		{"a subject is removed", []string{ann + "," + robot}, "[ann robot]"},
		{"a new subject is not added", []string{ann + ", {kind: User, name: eve}"}, "[ann]"},
		{"any binding admits", []string{ann, bob}, "[ann bob]"},
		{"a group is not a user", []string{"{kind: Group, name: ann}"}, "[]"},
		{"an account of another namespace", []string{"{kind: ServiceAccount, name: robot, namespace: b}"}, "[]"},
		{"apiGroup is defaulted", []string{"{apiGroup: rbac.authorization.k8s.io, kind: User, name: bob}"}, "[bob]"},
	} {
		live := binding(t, "a", "edit", ann+","+bob+","+robot)
		var desired []manifest.Object
		for _, subjects := range tt.desired {
			desired = append(desired, binding(t, "a", "edit", subjects))
		}
		var got []any
		for _, subject := range Subjects(Narrow(live, desired...)) {
			got = append(got, subject["name"])
		}
		if fmt.Sprint(got) != tt.want || len(Subjects(live)) != 3 {
			t.Errorf("%s: kept %v and left %d live subjects, want %s and 3", tt.name, got, len(Subjects(live)), tt.want)
		}
	}
}
