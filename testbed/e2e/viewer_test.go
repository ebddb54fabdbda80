package e2e

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestViewer_CLI(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.push("viewed", "1.0.0", map[string]string{
		"values.schema.json":     `{"properties": {"motto": {"type": "string"}}}`,
		"templates/service.yaml": "apiVersion: v1\nkind: Service\nmetadata: {name: viewed}\nspec: {selector: {app: viewed}, ports: [{port: 80}]}\n",
	})
	h.zae(0, "addon", "add", h.ref("viewed"), "--version", "1.0.0", "--set", "motto=private-value", "--yes")
	h.waitPhase("viewed", "Ready")
	r, err := h.Login(h.ctx, "auditor", nil)
	if h.must(err); r.Exit != 0 {
		t.Fatal(r)
	}
	for _, tc := range []struct {
		exit          int
		command, want string
	}{
		{0, "whoami", "viewer"},
		{0, "addon list", "Ready"},
		{0, "addon status viewed -o json", `"plan"`},
		{0, "addon history viewed", "hidden"},
		{0, "addon inputs viewed", "hidden"},
		{5, "addon inputs viewed --skeleton", "viewer role"},
		{5, "addon values viewed -o yaml", "viewer role"},
		{5, "addon export viewed", "viewer role"},
		{5, "addon diff viewed --set motto=other", "viewer role"},
		{5, "addon logs viewed", "viewer role"},
		{5, "addon suspend viewed", "viewer role"},
		{0, "audit viewed", "would change: motto"},
		{0, "audit --limit 1", "forbidden"},
		{0, "audit --since 1ns", "no audit entries"},
	} {
		r := h.zae(tc.exit, strings.Fields(tc.command)...)
		if out := r.Stdout + r.Stderr; !strings.Contains(out, tc.want) || strings.Contains(out, "private-value") {
			t.Errorf("want %q and no value in\n%s", tc.want, r)
		}
	}
	var first, rest, all struct {
		Entries []struct{ ID int64 }
		Next    int64
	}
	audit := func(into any, args ...string) {
		h.must(json.Unmarshal([]byte(h.zae(0, append([]string{"audit", "-o", "json"}, args...)...).Stdout), into))
	}
	audit(&all, "--limit", "0")
	audit(&first, "--limit", "2")
	audit(&rest, "--before", fmt.Sprint(first.Next))
	if len(first.Entries) != 2 || !slices.Equal(append(first.Entries, rest.Entries...), all.Entries) {
		t.Errorf("the pages %v and %v do not add up to %v", first, rest, all)
	}
}
