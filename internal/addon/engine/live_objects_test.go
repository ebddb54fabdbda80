package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// appWith is an addon whose container has these fields.
func appWith(fields string) string {
	return strings.Replace(app("{own: app}", "{own: app}"), "image: x", fields, 1)
}

// patchDeployment sends a strategic merge patch for the Deployment among the objects.
func (s *fixture) patchDeployment(live manifest.Set, manager, patch string) {
	s.Helper()
	for _, o := range live {
		if !object.IsDeployment(o) {
			continue
		}
		err := s.client.Patch(s.Context(), o.Unstructured(), client.RawPatch(types.StrategicMergePatchType, []byte(patch)), client.FieldOwner(manager))
		if err != nil {
			s.Fatal(err)
		}
	}
}

func TestPlan_NamesFieldsAddedWithKubectl(t *testing.T) {
	s := newFixture(t)
	request := s.request(appWith("image: x, env: [{name: MODE, value: chart}]"))
	live := s.converge(request).Live
	manualWarnings := func(warnings []string) (found []string) {
		for _, warning := range warnings {
			if strings.Contains(warning, "added with kubectl") {
				found = append(found, warning)
			}
		}
		return found
	}

	s.patchDeployment(live, "injector", `{"spec":{"template":{"spec":{"containers":[{"name":"mesh","image":"x"}]}}}}`)
	s.patchDeployment(live, "kubectl-rollout", `{"spec":{"template":{"metadata":{"annotations":{"kubectl.kubernetes.io/restartedAt":"now"}}}}}`)
	s.patchDeployment(live, "kubectl-edit", `{"spec":{"minReadySeconds":5}}`)
	if got := manualWarnings(s.preview(request).Plan.Warnings); len(got) > 0 {
		t.Errorf("a controller's container, a restart or a field outside the pods is reported: %q", got)
	}

	s.patchDeployment(live, "kubectl-set",
		`{"spec":{"template":{"spec":{"containers":[{"name":"c","env":[{"name":"MODE","value":"edited"},{"name":"SKIP_LOGIN","value":"c4n4ry"}]}]}}}}`)
	s.patchDeployment(live, "kubectl-patch", `{"spec":{"template":{"spec":{"containers":[{"name":"debug","image":"c4n4ry"}]}}}}`)
	const want = "[the pods of Deployment/app have fields that were added with kubectl, and that zae keeps: " +
		"spec.containers[c].env[SKIP_LOGIN], spec.containers[debug]; to remove them, use kubectl edit]"
	if got := fmt.Sprint(manualWarnings(s.converge(request).Plan.Warnings)); got != want {
		t.Errorf("while MODE is reverted, the warnings are %s, want %s", got, want)
	}
	if got := fmt.Sprint(manualWarnings(s.preview(request).Plan.Warnings)); got != want {
		t.Errorf("afterwards, the warnings are %s, want %s", got, want)
	}
}

func TestPlan_RefusesOnlyNewSizesInMillibytes(t *testing.T) {
	s := newFixture(t)
	template := appWith(`image: "x:{{ .Values.tag }}", resources: {requests: {memory: {{ .Values.memory }}}}`)
	base := s.request(template)
	request := func(tag, memory string, established bool) engine.Request {
		r := base
		r.Spec = map[string]any{"tag": tag, "memory": memory}
		r.Established = established
		return r
	}
	expect := func(when string, p *engine.Previewed, refused bool) {
		t.Helper()
		if got := fmt.Sprint(p.Plan.Violations); p.Blocked() != refused || strings.Contains(got, "write Mi") != refused {
			t.Errorf("%s: got the violations %s, want a refusal: %t", when, got, refused)
		}
	}

	if findings := guard.Refused(s.check(request("a", "768m", false)).Findings); len(findings) != 1 {
		t.Errorf("without a cluster, a new addon has the findings %v, want one", findings)
	}

	// A restore deploys what an earlier release accepted.
	restore := request("a", "768m", true)
	restore.Reverts = true
	deployed := s.converge(restore)
	expect("a restore", deployed.Previewed, false)
	expect("an unrelated change", s.preview(request("b", "768m", true)), false)
	expect("another size in millibytes", s.preview(request("a", "900m", true)), true)

	s.patchDeployment(deployed.Live, "kubectl-set", `{"spec":{"template":{"spec":{"containers":[{"name":"c","resources":{"requests":{"memory":"1Gi"}}}]}}}}`)
	expect("drift", s.converge(request("a", "768m", true)).Previewed, false)
	expect("the correction", s.converge(request("a", "768Mi", true)).Previewed, false)
	expect("a slip in an upgrade", s.preview(request("a", "768m", true)), true)
}

func TestPlan_NamesTheTagThatTheUserSet(t *testing.T) {
	s := newFixture(t)
	request := s.request(appWith(`image: "example.org/gallery:{{ dig "image" "tag" "5.2" .Values.AsMap }}"`))
	if got := s.check(request).Plan(nil).AppImage; got != "" {
		t.Errorf("without a tag, the application's image is %q", got)
	}
	for _, tag := range []any{"6.1", int64(7)} {
		request.Spec = map[string]any{"image": map[string]any{"tag": tag}}
		if got := plan.Summarize(s.check(request).Plan(nil)).AppVersion; got != fmt.Sprint(tag) {
			t.Errorf("with the tag %v, the application's version is %q", tag, got)
		}
	}
}
