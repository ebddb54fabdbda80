package valueflags

import (
	"testing"

	"zaentrum.io/zae/internal/values"
)

func TestUnknownPaths_SuggestsKeyOfWrappedChart(t *testing.T) {
	t.Parallel()
	const wrapper = `{"properties": {"box": {"type": "object", "additionalProperties": true, "properties": {"tag": {"type": "string"}}}}}`
	schema := describe(t, wrapper, `{box: {tag: "1", greeting: hello}}`)
	unknown := applied(t, schema, setting{"--set", "greeting=hi"}).UnknownPaths(schema)
	if len(unknown) != 1 {
		t.Fatalf("unknown paths = %v, want only greeting", unknown)
	}
	if got, want := unknown[0].hint(schema), "did you mean box.greeting?"; got != want {
		t.Errorf("hint = %q, want %q", got, want)
	}
}

func TestNotes_SuggestsKeyOfWrappedChart(t *testing.T) {
	t.Parallel()
	const wrapper = `{"properties": {"box": {"additionalProperties": true, "properties": {"tag": {"type": "string"}}}}}`
	schema := describe(t, wrapper, `{box: {persistence: {size: 1Gi}, db: {port: 1}, env: {SERVER_1: a}}}`)
	for path, want := range map[string]string{
		"box.persistnce.size": "box.persistnce.size is not in the chart's schema or defaults; did you mean box.persistence.size?",
		"box.db.host":         "not in the chart's schema, but allowed: box.db.host",
	} {
		if got := applied(t, schema, setting{"--set", path + "=x"}).Notes(schema); len(got) != 1 || got[0] != want {
			t.Errorf("--set %s: notes = %q, want %q", path, got, want)
		}
	}
}

func TestNotes_OmitsGlobalAndFreeFormKeys(t *testing.T) {
	t.Parallel()
	const file = `{global: {tag: a}, podAnnotations: {team2: b}, env: {SERVER_2: b}, other: c}`
	const defaults = `{image: {tag: "1"}, podAnnotations: {team1: a}, env: {SERVER_1: a}}`
	for schemaText, want := range map[string]string{
		"": "the chart declares no inputs and may ignore other",
		`{"properties": {"image": {"properties": {"tag": {"type": "string"}}}}}`: "not in the chart's schema, but allowed: other",
	} {
		tree, err := values.Decode([]byte(file))
		if err != nil {
			t.Fatal(err)
		}
		passed := &Values{FromFiles: tree}
		if got := passed.Notes(describe(t, schemaText, defaults)); len(got) != 1 || got[0] != want {
			t.Errorf("notes = %q, want only %q", got, want)
		}
	}
}
