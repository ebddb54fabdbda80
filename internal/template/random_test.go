package template

import (
	"context"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/chart"
)

// fakeChartDir serves a directory under every name.
type fakeChartDir string

func (dir fakeChartDir) FetchFromRepository(context.Context, string, string, string, string) (*chart.Archive, error) {
	return chart.ReadLocal(string(dir))
}

func chartWith(t *testing.T, text string) fakeChartDir {
	dir := t.TempDir()
	check(t, os.Mkdir(dir+"/templates", 0o750))
	check(t, os.WriteFile(dir+"/Chart.yaml", []byte("{apiVersion: v2, name: c, version: 1.0.0}"), 0o600))
	check(t, os.WriteFile(dir+"/templates/a.yaml", []byte(text), 0o600))
	return fakeChartDir(dir)
}

func TestRender_FindsRandomFields(t *testing.T) {
	t.Parallel()
	object := func(kind, value string) string {
		return `{apiVersion: v1, kind: ` + kind + `, metadata: {name: a}, data: {fixed: YQ==, time: "{{ now | toString | b64enc }}", key: "{{ ` + value + ` | toString | b64enc }}"}}`
	}
	secret := func(value string) string { return object("Secret", value) }
	withSpec := func(field string) string {
		return strings.Replace(goTemplate("t", secret("uuidv4")), "spec: {", "spec: {"+field+", ", 1)
	}
	const pod = "\n---\n{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, args: [a, '--key={{ b64enc $key }}']}]}}"
	type fields = []templatesv1.RandomFields
	kept := fields{{Kind: "Secret", Namespace: "home", Name: "a", Kept: []string{"key"}}}
	recreated := fields{{Kind: "Secret", Namespace: "home", Name: "a", Kept: []string{"key"}, Recreate: true}}
	unkept := fields{{Kind: "ConfigMap", Namespace: "home", Name: "a", Unkept: []string{"data.key"}}}
	copied := fields{kept[0], {Kind: "Pod", Namespace: "home", Name: "a"}}
	r := newRenderer(t, Limits{})
	for name, test := range map[string]struct {
		template, chart string
		want            fields
		renders         int
	}{
		"no random function":  {goTemplate("t", secret("1")), "", nil, 1},
		"two possible values": {goTemplate("t", secret("randInt 0 2")), "", kept, 2},
		"derived in tpl":      {goTemplate("t", secret(`tpl "{{ uuidv4 }}" . | sha256sum`)), "", kept, 2},
		"unused default":      {goTemplate("t", secret(".parameters.p | default uuidv4")), "", nil, 2},
		"immutable":           {goTemplate("t", object("Secret, immutable: true", "uuidv4")), "", recreated, 2},
		"outside a Secret":    {goTemplate("t", object("ConfigMap", "uuidv4")), "", unkept, 2},
		"copy in a list":      {goTemplate("t", "{{ $key := uuidv4 }}"+secret("$key")+pod), "", copied, 2},
		"ignored":             {withSpec("ignoreFields: [data.key]"), "", nil, 2},
		"applied once":        {withSpec("sync: once"), "", nil, 2},
		"hash of a lost key":  {goTemplate("t", secret("bcrypt uuidv4")), "", kept, 2},
		"plain chart":         {helmTemplate(""), secret("1"), nil, 1},
		"chart":               {helmTemplate(""), secret("randInt 0 2"), kept, 2},
		"values template":     {helmTemplate("v: {{ uuidv4 }}"), secret(".Values.v"), kept, 2},
		"tpl in a chart":      {helmTemplate(`v: '{{ "{{ uuidv4 }}" }}'`), secret("tpl .Values.v ."), kept, 2},
	} {
		r.Charts = chartWith(t, test.chart)
		s, resources := load(t, test.template+instanceOf("t", "i", "value: set"))
		before := r.Workers.Stats().Jobs
		results, err := r.RenderTree(t.Context(), s, resources, false)
		check(t, err)
		check(t, results[0].Err)
		if d := cmp.Diff(test.want, results[0].Random.List(), cmpopts.EquateEmpty()); d != "" {
			t.Errorf("%s: random fields (-want +got):\n%s", name, d)
		}
		if renders := int(r.Workers.Stats().Jobs - before); renders != test.renders {
			t.Errorf("%s: got %d renders, want %d", name, renders, test.renders)
		}
	}
}
