package portal_test

import (
	"net/http"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/store"
)

// wantLastAudited checks the action and the summary of the newest entry.
func (b *fixture) wantLastAudited(want string) {
	b.t.Helper()
	e := b.audit("?limit=1").Entries[0]
	if got := e.Action + ": " + e.Summary; got != want {
		b.t.Errorf("the audit log has %q, want %q", got, want)
	}
}

func TestAudit_OnlyAnInstalledChangeApplies(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.installExample()
	propose := func() {
		t.Helper()
		b.patchExample(`{"values":{"replicas":3},"suspend":true}`)
		b.wantLastAudited("change addon: proposed a change; would change: replicas")
		b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
			planned(a)
			a.Status.Plan.AppImage = "ghcr.io/example/example:v7"
		})
	}

	propose()
	b.patchExample(`{"values":{"replicas":2},"suspend":false}`) // as the CLI reverts a refused change
	b.wantLastAudited("change addon: change withdrawn; stays at version 1.2.0; reverted: replicas")

	propose()
	b.postExample("discard")
	b.wantLastAudited("discard addon change: change withdrawn; stays at version 1.2.0; reverted: replicas")

	b.postExample("suspend")
	b.wantLastAudited("suspend addon: stays at version 1.2.0")
	b.postExample("resume")
	b.wantLastAudited("resume addon: resumes at version 1.2.0")

	propose()
	b.postExample("install")
	b.wantLastAudited("install addon: applies version 1.2.0 (application v7)")
	b.setStatus("example", deployed)

	b.patchExample(`{"version":"1.3.0"}`)
	b.wantLastAudited("change addon: proposed version 1.2.0 to 1.3.0")
	b.setStatus("example", planned)
	b.patchExample(`{"suspend":false}`)
	b.wantLastAudited("change addon: applies version 1.3.0")
}

func TestAudit_RepeatedDeploy(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	deploy := func(tag string) {
		t.Helper()
		b.expect(http.MethodPost, apitype.PathAddonCharts, apitype.CreateRequest{
			Chart:        exampleRef + ":1.2.0",
			Values:       map[string]any{"tag": tag},
			SecretValues: map[string]string{"key": canary},
			SecretRefs:   map[string]apitype.SecretRef{"url": {Name: "zaentrum-addon-example-database", Key: "url"}},
		}, http.StatusAccepted, &apitype.WriteAnswer{})
	}

	deploy("1")
	b.wantLastAudited("create addon: proposed chart " + exampleRef + " 1.2.0; would change: key, tag, url")
	b.setStatus("example", planned)
	b.postExample("install")
	b.setStatus("example", deployed)

	deploy("2")
	b.wantLastAudited("change addon: proposed a change; would change: tag; secrets set again: key")
}

// Release 0.14.0 stored no effect.
func TestAudit_EntriesWithoutEffect(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	const chart = `"chart":{"ref":"` + exampleRef + `","version":"1.2.0"}`
	for verb, want := range map[string]string{
		"installAddonChart": "install addon: applies version 1.2.0",
		"patchAddonChart":   "change addon: resumes at version 1.2.0",
	} {
		changes := []byte(`{"before":{` + chart + `,"suspended":true},"after":{` + chart + `}}`)
		_, err := b.db.AddAudit(t.Context(), store.AuditEntry{At: time.Now(), Verb: verb, Addon: "example", Outcome: store.AuditDone, Changes: changes})
		b.must(err)
		b.wantLastAudited(want)
	}
}
