package valueflags

import "testing"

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
