package template

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/test/workertest"
)

func TestMain(m *testing.M) { workertest.Main(m) }

func check(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}

func expect(t *testing.T, got string, want ...string) {
	t.Helper()
	for _, part := range want {
		if !strings.Contains(got, part) {
			t.Errorf("missing %s in:\n%s", part, got)
		}
	}
}

func testdata(tb testing.TB, name string) string {
	tb.Helper()
	data, err := os.ReadFile(filepath.Join("testdata", name))
	check(tb, err)
	return string(data)
}

// load returns input and testdata/cluster.yaml, with home as the default namespace.
func load(t *testing.T, input string) (*Snapshot, Resources) {
	t.Helper()
	set, err := DecodeFile("input", []byte(testdata(t, "cluster.yaml")+"---\n"+input))
	check(t, err)
	s, err := NewSnapshot(set, "home")
	check(t, err)
	resources, err := FindResources(set)
	check(t, err)
	return s, resources
}

// resource returns a Template or TemplateInstance with the given spec fields, in flow style.
func resource(kind, name, spec string) string {
	return fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {name: %s}, spec: {%s}}\n---\n", templatesv1.GroupVersion, kind, name, spec)
}

// instanceOf returns an instance that sets the parameter p.
func instanceOf(templateName, name, p string) string {
	return resource("TemplateInstance", name, "templateRef: {name: "+templateName+"}, parameters: [{name: p, "+p+"}]")
}

func goTemplate(name, text string) string {
	return resource("Template", name, "parameters: [{name: p}], gotemplate: "+strconv.Quote(text))
}

func helmTemplate(valuesTemplate string) string {
	return resource("Template", "t", "parameters: [{name: p}], helm: {chart: {repository: {url: u, name: c, version: v}}, valuesTemplate: "+strconv.Quote(valuesTemplate)+"}")
}

// fakeCharts serves testdata/chart under every name.
type fakeCharts struct{}

func (fakeCharts) FetchFromRepository(context.Context, string, string, string, string) (*chart.Archive, error) {
	return chart.ReadLocal("testdata/chart")
}

func newRenderer(t *testing.T, limits Limits) Renderer {
	t.Helper()
	return Renderer{Workers: workertest.Pool(t, worker.Options{Max: 1, Limits: limits.Worker()}), Charts: fakeCharts{}, Limits: limits}
}

// renderAll renders input recursively and returns the objects and the errors, one per line.
func renderAll(t *testing.T, r Renderer, input string) (objects, errs string) {
	t.Helper()
	s, resources := load(t, input)
	results, err := r.RenderTree(t.Context(), s, resources, true)
	check(t, err)
	for _, result := range results {
		if result.Err != nil {
			errs += result.Instance.Name + ": " + result.Err.Error() + "\n"
		}
		for _, o := range result.Objects {
			objects += o.QualifiedID().String() + " " + toText(o.Tree) + "\n"
		}
	}
	return objects, errs
}
