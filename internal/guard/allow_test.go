package guard

import (
	"strings"
	"testing"
)

func TestAllowList_Set(t *testing.T) {
	t.Parallel()
	var allow AllowList
	for _, ids := range []string{"no-subdomain, no-finalizers", "", "pinned-digest"} {
		if err := allow.Set(ids); err != nil {
			t.Error(err)
		}
	}
	for id, want := range map[string]string{
		"typo":                  "unknown rule",
		"no-host-path":          "cannot be allowed",
		"no-unconfined-seccomp": "cannot be allowed",
		"no-probe-host":         "cannot be allowed",
		"unknown-field":         "cannot be allowed",
		"wrong-type":            "cannot be allowed",
	} {
		if err := allow.Set(id); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Set(%q) = %v, want %q", id, err, want)
		}
	}
	if got, want := allow.String(), "no-subdomain,no-finalizers,pinned-digest"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAllowList_DowngradesOnlyListedAllowableRules(t *testing.T) {
	t.Parallel()
	got := AllowList{"no-subdomain", "no-host-path"}.Apply([]Finding{
		{Rule: "no-subdomain", Level: Refuse}, {Rule: "no-host-path", Level: Refuse}, {Rule: "no-finalizers", Level: Refuse},
	})
	if got[0].Level != Warn || got[1].Level != Refuse || got[2].Level != Refuse {
		t.Errorf("got %#v", got)
	}
}
