package portal_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func (b *fixture) planETag() string {
	b.t.Helper()
	r := b.do(http.MethodGet, chartPath("example"), nil)
	tag := r.header.Get("ETag")
	if r.status != http.StatusOK || len(tag) < 20 || !strings.HasPrefix(tag, `"`) || !strings.HasSuffix(tag, `"`) {
		b.t.Fatalf("ETag %s of %s", tag, r)
	}
	return tag
}

func ifMatch(values ...string) func(*http.Request) {
	return func(r *http.Request) { r.Header["If-Match"] = values }
}

// otherPlan simulates a moved tag: a different plan at the same generation.
func otherPlan(a *v1alpha1.ZaentrumAddon) {
	planned(a)
	a.Status.Plan.Chart.Digest = digestB
}

func suspended(t *testing.T) *fixture {
	t.Helper()
	b := newFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Suspend: true})
	b.setStatus("example", planned)
	return b
}

func TestETag_IgnoresProgress(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Suspend: true})
	seen := map[string]string{b.planETag(): "nothing planned"}
	differs := func(what string) {
		t.Helper()
		tag := b.planETag()
		if was, there := seen[tag]; there {
			t.Errorf("%s has the ETag of %s", what, was)
		}
		seen[tag] = what
	}
	b.setStatus("example", planned)
	differs("the plan")
	now := b.planETag()
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Phase, a.Status.Message = v1alpha1.PhaseDegraded, "example 0/1"
		a.Status.Components = []v1alpha1.Component{{Name: "example", Kind: "Deployment", Desired: 1}}
		a.Status.LastAppliedChart = &v1alpha1.AppliedChart{Ref: exampleRef}
		a.Status.Conditions = []metav1.Condition{{Type: "Ready", Status: "False", Reason: "Waits", LastTransitionTime: metav1.Now()}}
	})
	if tag := b.planETag(); tag != now {
		t.Errorf("progress changes the ETag from %s to %s", now, tag)
	}
	b.setStatus("example", otherPlan)
	differs("other content")
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		planned(a)
		a.Status.Plan.Changes.Images = []v1alpha1.ImageChange{{Kind: "Deployment", Name: "example", Container: "x", From: "a", To: "b"}}
	})
	differs("another image")
	a := b.addon("example")
	a.Spec.Chart.Version = "1.3.0"
	b.must(b.cluster.Update(t.Context(), a))
	differs("a spec that is not planned yet")
	b.setStatus("example", planned)
	differs("the same plan of another generation")
	b.must(b.cluster.Delete(t.Context(), a))
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Suspend: true})
	b.setStatus("example", planned)
	differs("the same plan of another resource")
}

func TestInstall_IfMatch(t *testing.T) {
	t.Parallel()
	const install = "/install"
	for name, header := range map[string]func(tag string) []string{
		"its ETag":            func(tag string) []string { return []string{tag} },
		"one of several":      func(tag string) []string { return []string{`"x" ,, W/"y"`, tag} },
		"any":                 func(string) []string { return []string{"*"} },
		"no condition at all": func(string) []string { return nil },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := suspended(t)
			r := b.do(http.MethodPost, chartPath("example")+install, nil, ifMatch(header(b.planETag())...))
			if r.status != http.StatusAccepted || b.addon("example").Spec.Suspend {
				t.Errorf("got %s", r)
			}
		})
	}
	for name, header := range map[string]func(tag string) string{
		"the ETag of another plan": func(string) string { return `"c29tZXRoaW5n"` },
		"its ETag, made weak":      func(tag string) string { return "W/" + tag },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := suspended(t)
			p := b.expectRejected(http.MethodPost, chartPath("example")+install, nil, http.StatusConflict, "conflict", ifMatch(header(b.planETag())))
			if !strings.Contains(p.Detail, "changed since it was read") || !strings.Contains(p.Hint, "review the new plan") {
				t.Errorf("%s (%s)", p.Detail, p.Hint)
			}
		})
	}
	for _, header := range []string{"", "x", `"open`, `"a" "b"`, `"a", *`, `w/"a"`, `"a b"`} {
		t.Run("malformed "+header, func(t *testing.T) {
			t.Parallel()
			b := suspended(t)
			b.expectRejected(http.MethodPost, chartPath("example")+install, nil, http.StatusBadRequest, "malformed", ifMatch(header))
		})
	}
}

func TestInstall_RejectsReplanAtSameGeneration(t *testing.T) {
	t.Parallel()
	b := suspended(t)
	tag := b.planETag()
	b.setStatus("example", otherPlan)
	b.expectRejected(http.MethodPost, chartPath("example")+"/install", nil, http.StatusConflict, "conflict", ifMatch(tag))
	var out apitype.WriteAnswer
	b.expect(http.MethodPost, chartPath("example")+"/install", nil, http.StatusAccepted, &out) // without If-Match any plan is installed
}

func TestInstall_RejectsConcurrentReplan(t *testing.T) {
	t.Parallel()
	b := suspended(t)
	tag := b.planETag()
	var raced atomic.Bool
	b.transport.intercept(func(r *http.Request) *http.Response {
		if isWrite(r) && r.Method == http.MethodPut && raced.CompareAndSwap(false, true) {
			b.setStatus("example", otherPlan)
		}
		return nil
	})
	b.expectProblem(b.do(http.MethodPost, chartPath("example")+"/install", nil, ifMatch(tag)), http.StatusConflict, "conflict")
	if !raced.Load() || !b.addon("example").Spec.Suspend {
		t.Error("installed a plan that was never reviewed")
	}
}

func TestInstall_GenerationPrecondition(t *testing.T) {
	t.Parallel()
	b := suspended(t)
	install := chartPath("example") + "/install"
	for name, tc := range map[string]struct {
		body   string
		status int
		code   string
	}{
		"another one":          {`{"generation":2}`, http.StatusConflict, "conflict"},
		"generation zero":      {`{"generation":0}`, http.StatusBadRequest, "invalid"},
		"of another type":      {`{"generation":"1"}`, http.StatusBadRequest, "malformed"},
		"a fraction":           {`{"generation":1.5}`, http.StatusBadRequest, "malformed"},
		"a misspelt field":     {`{"Generation":1}`, http.StatusBadRequest, "malformed"},
		"something else":       {`[1]`, http.StatusBadRequest, "malformed"},
		"no JSON but declared": {`generation=1`, http.StatusBadRequest, "malformed"},
	} {
		t.Run(name, func(t *testing.T) {
			b := *b
			b.t = t
			b.expectRejected(http.MethodPost, install, tc.body, tc.status, tc.code)
		})
	}
	b.expectRejected(http.MethodPost, install, `{"generation":1}`, http.StatusConflict, "conflict", ifMatch(`"c29tZXRoaW5n"`))
	b.expectRejected(http.MethodPost, install, `{"generation":1}`, http.StatusUnsupportedMediaType, "not-json",
		func(r *http.Request) { r.Header.Set("Content-Type", "text/plain") })
	r := b.do(http.MethodPost, install, `{"generation":1}`, ifMatch(b.planETag()))
	if r.status != http.StatusAccepted || b.addon("example").Spec.Suspend {
		t.Errorf("got %s", r)
	}
	// A precondition on generation 1 does not match generation 2.
	b.setStatus("example", planned)
	b.expectRejected(http.MethodPost, install, `{"generation":1}`, http.StatusConflict, "conflict")
	if r := b.do(http.MethodPost, install, `{}`); r.status != http.StatusAccepted {
		t.Errorf("got %s", r)
	}
}

func TestWrite_GenerationPrecondition(t *testing.T) {
	t.Parallel()
	b := suspended(t)
	path := chartPath("example")
	const create = `{"chart":"oci://ghcr.io/example/charts/%s","version":"1.2.0","values":{"worker":{"replicas":3}},"secretValues":{"database.url":"c4n4ry"},"generation":%d}`
	for name, tc := range map[string]struct {
		method, path, body string
		status             int
		code               string
	}{
		"a patch of another one":      {http.MethodPatch, path, `{"values":{},"generation":2}`, http.StatusConflict, "conflict"},
		"a patch with a secret of it": {http.MethodPatch, path, `{"secretValues":{"database.url":"c4n4ry"},"generation":2}`, http.StatusConflict, "conflict"},
		"a patch of generation zero":  {http.MethodPatch, path, `{"values":{},"generation":0}`, http.StatusBadRequest, "invalid"},
		"nothing but a generation":    {http.MethodPatch, path, `{"generation":1}`, http.StatusBadRequest, "invalid"},
		"a new one that is there":     {http.MethodPost, apitype.PathAddonCharts, fmt.Sprintf(create, "example", 0), http.StatusConflict, "conflict"},
		"a replacement of another":    {http.MethodPost, apitype.PathAddonCharts, fmt.Sprintf(create, "example", 7), http.StatusConflict, "conflict"},
		"a replacement of none":       {http.MethodPost, apitype.PathAddonCharts, fmt.Sprintf(create, "other", 1), http.StatusConflict, "conflict"},
		"a negative generation":       {http.MethodPost, apitype.PathAddonCharts, fmt.Sprintf(create, "other", -1), http.StatusBadRequest, "invalid"},
	} {
		t.Run(name, func(t *testing.T) {
			b := *b
			b.t = t
			b.expectRejected(tc.method, tc.path, tc.body, tc.status, tc.code)
		})
	}
	if r := b.do(http.MethodPatch, path, `{"values":{"worker":{"replicas":3}},"generation":1}`); r.status != http.StatusAccepted {
		t.Errorf("got %s", r)
	}
	b.expectRejected(http.MethodPatch, path, `{"values":{},"generation":1}`, http.StatusConflict, "conflict")
	if r := b.do(http.MethodPost, apitype.PathAddonCharts, fmt.Sprintf(create, "example", 2)); r.status != http.StatusAccepted {
		t.Errorf("got %s", r)
	}
	if r := b.do(http.MethodPost, apitype.PathAddonCharts, fmt.Sprintf(create, "other", 0)); r.status != http.StatusAccepted {
		t.Errorf("got %s", r)
	}
}
