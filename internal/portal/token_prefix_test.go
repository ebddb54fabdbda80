package portal_test

import (
	"net/http"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
)

func TestAPIToken_RefusesAmbiguousPrefixes(t *testing.T) {
	t.Parallel()
	b := newFixture(t, func(o *portal.Options) { o.WritesPerSecond = 1000 })
	for _, entry := range []string{"*", "-*", "shop-pr*", "shop-*-pr", "*-pr", "shop-**", "shop-*-*"} {
		r := b.do("POST", apitype.PathTokens, `{"name": "ci", "role": "admin", "addons": ["`+entry+`"]}`)
		if r.status != http.StatusBadRequest || !strings.Contains(r.String(), "such as shop-pr-*") {
			t.Errorf("%s: got %s, want a refusal that shows a valid prefix", entry, r)
		}
	}
}

func TestAPIToken_PrefixRevealsNoOtherAddon(t *testing.T) {
	t.Parallel()
	b := newFixture(t, func(o *portal.Options) { o.WritesPerSecond = 1000 })
	ci := bearer(b.newAPIToken(`{"name": "ci", "role": "admin", "addons": ["shop-pr-*"]}`).Token)
	create := func(name string) string {
		return `{"name": "` + name + `", "chart": "` + exampleRef + `", "version": "1.2.0"}`
	}
	b.must(b.do("POST", apitype.PathAddonCharts, create("shop-prod")).wantStatus(http.StatusAccepted))
	b.must(b.do("POST", apitype.PathAddonCharts, create("shop-pr-1"), ci).wantStatus(http.StatusAccepted))

	listed := decoded[apitype.Addons](b, b.do("GET", apitype.PathAddons, nil, ci)).Addons
	if len(listed) != 1 || listed[0].Name != "shop-pr-1" {
		t.Errorf("the token lists %+v, want only shop-pr-1", listed)
	}

	production := strings.NewReplacer("{name}", "shop-prod", "{kind}", "postgres", "{", "", "}", "")
	for _, call := range b.portal.Calls() {
		method, path, id := call[0], production.Replace(call[1]), call[2]
		if method != "GET" {
			continue
		}
		r := b.do(method, path, nil, ci)
		readsProduction := strings.Contains(path, "shop-prod") || strings.Contains(r.String(), "shop-prod")
		if r.status == http.StatusOK && readsProduction {
			t.Errorf("%s: got %s", id, r)
		}
	}
}
