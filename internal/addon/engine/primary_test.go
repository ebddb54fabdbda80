package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

const releaseName = "{{ .Release.Name }}"

// shopChart returns the Chart.yaml of the chart shop.
func shopChart(primary string) string {
	return `{apiVersion: v2, name: shop, version: 1.0.0, annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: ` + primary + `}}`
}

// servedBy is a Service and a Deployment with this name, whose selectors and pods have the label app.
func servedBy(name, app string) string {
	return fmt.Sprintf(`apiVersion: v1
kind: Service
metadata: {name: "%[1]s"}
spec: {selector: {app: "%[2]s"}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: "%[1]s"}
spec:
  selector: {matchLabels: {app: "%[2]s"}}
  template:
    metadata: {labels: {app: "%[2]s"}}
    spec: {containers: [{name: c, image: x}]}
---
`, name, app)
}

func TestCheck_ResolvesThePrimaryOfACopy(t *testing.T) {
	const missing = "Chart: no Service named %s, as required by annotation zaentrum.io/primary"
	longSuffix := "-" + strings.Repeat("x", 29)
	longName := strings.Repeat("a", v1alpha1.MaxNameLength)

	for name, tc := range map[string]struct {
		addon, annotation string
		services          []string
		want              string
		violations        []string
	}{
		"the chart's own name": {"shop", "shop-web", []string{releaseName + "-web"}, "shop-web", nil},
		"a copy":               {"shop-staging", "shop-web", []string{releaseName + "-web"}, "shop-staging-web", nil},
		"an unrelated name":    {"test", "shop", []string{releaseName}, "test", nil},
		"the name twice":       {"test", "shop-shop", []string{"shop-" + releaseName}, "shop-test", nil},
		"fixed names":          {"test", "shop", []string{"shop"}, "shop", nil},
		"both names":           {"test", "shop", []string{"shop", releaseName}, "shop", nil},
		"neither name": {
			"test", "shop", []string{releaseName + "-shop"}, "shop",
			[]string{fmt.Sprintf(missing, "shop") + ", and none named test for this copy"},
		},
		"an annotation without the chart's name": {"test", "web", []string{releaseName}, "web", []string{fmt.Sprintf(missing, "web")}},
		"a name that starts with a digit": {
			"12-shop", "shop", []string{releaseName}, "shop",
			[]string{fmt.Sprintf(missing, "shop") + "; a Service's name must start with a letter, so choose an addon name that does"},
		},
		"a truncated primary": {
			longName, "shop" + longSuffix, []string{"{{ print .Release.Name `" + longSuffix + "` | trunc 63 }}"}, "shop" + longSuffix,
			[]string{fmt.Sprintf(missing, "shop"+longSuffix) + "; the name of this copy's Service is too long; choose an addon name of at most 33 characters"},
		},
		"other names that are too long": {
			longName, "shop", []string{releaseName, releaseName + longSuffix}, longName,
			[]string{
				"Service/" + longName + longSuffix + ": not a valid name for a Service; choose an addon name of at most 33 characters (metadata.name)",
				"Deployment/" + longName + longSuffix + ": not a valid name for a Deployment; choose an addon name of at most 33 characters (metadata.name)",
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var templates strings.Builder
			for i, service := range tc.services {
				templates.WriteString(servedBy(service, fmt.Sprint("part-", i)))
			}
			dir := writeChart(t, shopChart(tc.annotation), templates.String())
			plan := checkChart(t, dir, func(r *engine.Request) { r.Name = tc.addon }).Plan(nil)
			if got := plan.Chart.Annotations[v1alpha1.ChartAnnotationPrimary]; got != tc.want {
				t.Errorf("the plan's primary is %s, want %s", got, tc.want)
			}
			if d := cmp.Diff(tc.violations, plan.Violations); d != "" {
				t.Errorf("violations (-want +got):\n%s", d)
			}
		})
	}
}

// copyOf makes the fixture act for a copy of a chart, and returns its request.
func (s *fixture) copyOf(dir, name string, mode v1alpha1.RouteMode) engine.Request {
	s.Helper()
	src, fetcher := push(s.T, dir)
	s.engine.Fetch = fetcher
	s.owner.Name = name
	s.owner.UID = types.UID("uid-" + name)
	return engine.Request{
		Name:      name,
		Namespace: s.owner.Namespace,
		Chart:     src,
		Platform:  values.DefaultPlatform(),
		Apps:      route.Apps{Scheme: "https", Domain: "apps.example.org"},
		Route:     &v1alpha1.Route{Mode: mode},
	}
}

func TestPlan_BlockedCopyKeepsItsPrimary(t *testing.T) {
	s := newFixture(t)
	dir := writeChart(t, shopChart("shop"), `{{ if .Values.broken }}{{ fail "broken" }}{{ end }}`+servedBy(releaseName, releaseName))
	for _, name := range []string{"shop-staging", "shop"} { // they share the worker's description of the chart
		request := s.copyOf(dir, name, v1alpha1.RouteShared)
		if got := s.converge(request); !got.Applied {
			t.Fatalf("%s was not applied: %v", name, got.Plan.Violations)
		}

		request.Spec = map[string]any{"broken": true}
		got := s.preview(request)
		if primary := got.Plan.Chart.Annotations[v1alpha1.ChartAnnotationPrimary]; !got.Blocked() || primary != name {
			t.Errorf("%s: blocked is %t and the primary is %s, want a blocked plan with its own", name, got.Blocked(), primary)
		}
	}
}

func TestPlan_NoCopyTakesTheRequestsOfAnother(t *testing.T) {
	const (
		shared, isolated = v1alpha1.RouteShared, v1alpha1.RouteIsolated
		takes            = "Deployment/test: its pods would receive traffic for Service/shop (spec.template.metadata.labels)"
		selects          = "Service/test: selects pods of Deployment/shop (spec.selector)"
	)
	ownLabels, fixedLabels := servedBy(releaseName, releaseName), servedBy(releaseName, "shop")

	for name, tc := range map[string]struct {
		templates      string
		original, mode v1alpha1.RouteMode
		violations     []string
	}{
		"own labels, shared":              {ownLabels, shared, shared, nil},
		"own labels, isolated":            {ownLabels, isolated, isolated, nil},
		"fixed labels, shared":            {fixedLabels, shared, shared, []string{selects, takes}},
		"fixed labels, shared original":   {fixedLabels, shared, isolated, []string{takes}},
		"fixed labels, isolated original": {fixedLabels, isolated, shared, []string{selects}},
		"fixed labels, isolated":          {fixedLabels, isolated, isolated, nil},
		"fixed labels behind another Service": {ownLabels + servedBy(releaseName+"-cache", "cache"), isolated, isolated, []string{
			"Service/test-cache: selects pods of Deployment/shop-cache (spec.selector)",
			"Deployment/test-cache: its pods would receive traffic for Service/shop-cache (spec.template.metadata.labels)",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture(t)
			dir := writeChart(t, shopChart("shop"), tc.templates)
			original := s.converge(s.copyOf(dir, "shop", tc.original))
			if !original.Applied {
				t.Fatalf("the original was not applied: %v", original.Plan.Violations)
			}

			second := s.converge(s.copyOf(dir, "test", tc.mode))
			if d := cmp.Diff(tc.violations, second.Plan.Violations); d != "" {
				t.Errorf("violations (-want +got):\n%s", d)
			}
			if refused := len(tc.violations) > 0; refused != (len(second.Live) == 0) {
				t.Errorf("refused is %t, but the copy has the objects %v", refused, second.Live.IDs())
			}
			if !second.Applied {
				return
			}
			if selectsPods(original.Live, second.Live) || selectsPods(second.Live, original.Live) {
				t.Error("a Service selects the pods of the other copy")
			}
			if !selectsPods(second.Live, second.Live) {
				t.Error("the copy's Service does not select its own pods")
			}
		})
	}
}

// selectsPods reports whether one of the Services selects the pods of one of the workloads.
func selectsPods(services, workloads manifest.Set) bool {
	for _, service := range services {
		for _, workload := range workloads {
			isPair := service.ID().Kind == "Service" && workload.ID().Kind == "Deployment"
			if isPair && labels.SelectorFromSet(guard.Selector(service)).Matches(labels.Set(guard.Selector(workload))) {
				return true
			}
		}
	}
	return false
}
