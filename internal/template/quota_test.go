package template

import (
	"testing"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

func TestWithQuotaAdvice(t *testing.T) {
	rendered := []manifest.ID{
		{APIVersion: "v1", Kind: "ResourceQuota", Namespace: "shop", Name: "team"},
		{APIVersion: "v1", Kind: "ConfigMap", Namespace: "shop", Name: "other"},
	}

	for name, tc := range map[string]struct {
		namespace, quota string
		sync             templatesv1.SyncMode
		want             string
	}{
		"rendered":          {"shop", "team", "", ", which this instance renders (you can raise it first with kubectl edit resourcequota team -n shop)"},
		"strict":            {"shop", "team", templatesv1.SyncStrict, ", which this instance renders (raise it first, in a separate change of the Template or its parameters)"},
		"another quota":     {"shop", "other", "", ""},
		"another namespace": {"blog", "team", "", ""},
		"no quota":          {"shop", "", "", ""},
	} {
		refusal := apply.Refusal{ID: manifest.ID{Kind: "Secret", Namespace: tc.namespace, Name: "a"}, Quota: tc.quota}
		if got := WithQuotaAdvice(refusal, rendered, tc.sync).Hint; got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
