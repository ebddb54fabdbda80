package portal_test

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func TestRestart_StoresIncreasingTimes(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createExample()
	before := b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		// As if another replica's clock were ahead, and its annotation had been removed since.
		ahead := v1alpha1.RequestTime(time.Now().Add(time.Hour).Format(time.RFC3339))
		a.Status.Components = append(a.Status.Components, v1alpha1.Component{Name: "worker", Kind: "Deployment", RestartedAt: &ahead})
	})
	var one, all apitype.RestartAnswer
	b.expect("POST", chartPath("example")+"/restart", `{"component":"worker"}`, 202, &one)
	if got := b.addon("example").Annotations; got["restart.zaentrum.io/example"] != "" || !before.Status.Components[1].RestartedAt.Before(&one.RequestedAt) {
		t.Errorf("after restarting worker: got %+v and %v", one, got)
	}
	b.expect("POST", chartPath("example")+"/restart", `{}`, 202, &all)
	if !slices.Equal(all.Workloads, []string{"example", "worker"}) || !one.RequestedAt.Before(&all.RequestedAt) {
		t.Errorf("got %+v after %+v, want both components and a later time", all, one)
	}
	after := b.addon("example")
	for _, name := range all.Workloads {
		if got, want := after.Annotations["restart.zaentrum.io/"+name], all.RequestedAt.UTC().Format(time.RFC3339); got != want {
			t.Errorf("annotation for %s: got %q, want %q", name, got, want)
		}
	}
	if after.Generation != before.Generation {
		t.Errorf("the generation changed from %d to %d", before.Generation, after.Generation)
	}
	var audit apitype.Audit
	b.expect("GET", apitype.PathAudit, nil, 200, &audit)
	if e := audit.Entries[0]; e.Verb != "restartAddon" || e.Outcome != "done" || !slices.Equal(e.Workloads, all.Workloads) {
		t.Errorf("got the audit entry %+v", e)
	}
}

func TestRestart_RetryAfterLostResponseWritesOnce(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createExample()
	for endpoint, body := range map[string]string{"/restart": `{}`, "/rerun": `{"job":"migrate"}`} {
		key := func(r *http.Request) { r.Header.Set(apitype.HeaderIdempotencyKey, endpoint) }
		b.transport.dropResponses(isWrite)
		b.expectProblem(b.do("POST", chartPath("example")+endpoint, body, key), 502, "cluster-failed")
		b.transport.dropResponses(nil)
		first := b.addon("example").Annotations
		at := first["restart.zaentrum.io/example"]
		if endpoint == "/rerun" {
			at = first["rerun.zaentrum.io/migrate"]
		}
		if r := b.do("POST", chartPath("example")+endpoint, body, key); r.status != 202 || at == "" || !strings.Contains(string(r.body), at) {
			t.Errorf("retry of %s: got %s, want the stored time %q", endpoint, r, at)
		}
		if second := b.addon("example").Annotations; !maps.Equal(first, second) {
			t.Errorf("the retry of %s changed the annotations from %v to %v", endpoint, first, second)
		}
	}
}

func TestRestart_Refusals(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	b.createExample()
	refused := func(endpoint, body string, status int, code, want string) {
		t.Helper()
		if p := b.expectRejected("POST", chartPath("example")+endpoint, body, status, code); !strings.Contains(p.Detail+" "+p.Hint, want) {
			t.Errorf("%s %s: got %q (%s), want %q", endpoint, body, p.Detail, p.Hint, want)
		}
	}
	const migrate = `{"job":"migrate"}`
	refused("/restart", `{"component":"web"}`, 404, "not-found", "components: example")
	refused("/restart", `{"component":"migrate"}`, 400, "invalid", "zae addon rerun example migrate")
	refused("/rerun", `{"job":"example"}`, 404, "not-found", "Jobs: migrate")
	refused("/rerun", `{}`, 400, "invalid", "job is required")
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Components = append(a.Status.Components, v1alpha1.Component{Name: "of-[redacted]", Kind: "Deployment"})
	})
	refused("/restart", `{}`, 400, "invalid", "cannot restart all components")

	// A second rerun must not interrupt the first.
	var first apitype.RestartAnswer
	b.expect("POST", chartPath("example")+"/rerun", migrate, 202, &first)
	refused("/rerun", migrate, 409, "conflict", "has not applied")
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Jobs[0].State, a.Status.Jobs[0].RerunAt = v1alpha1.JobRunning, &first.RequestedAt
	})
	refused("/rerun", migrate, 409, "conflict", "has not finished")
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Jobs[0].State = v1alpha1.JobFailed })
	b.expect("POST", chartPath("example")+"/rerun", migrate, 202, &first)

	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Phase, a.Status.Message = v1alpha1.PhaseFailed, "plan blocked"
	})
	refused("/restart", `{}`, 400, "invalid", "plan blocked")
	var out apitype.WriteAnswer
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.History = []v1alpha1.Installation{{Chart: *a.Status.LastAppliedChart, InstalledAt: first.RequestedAt}}
	})
	b.expect("POST", chartPath("example")+"/suspend", nil, 202, &out)
	refused("/restart", `{}`, 400, "invalid", "zae addon resume example")
	b.expect("PATCH", chartPath("example"), `{"values":{"a":1}}`, 202, &out)
	refused("/rerun", migrate, 400, "invalid", "pending change")
}
