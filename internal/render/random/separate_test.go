package random

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// manySecrets returns a template with a number of Secrets that have the same data.
func manySecrets(secrets int, data string) string {
	return fmt.Sprintf("{{ range until %d }}\n---\n{kind: Secret, metadata: {name: s{{ . }} }, stringData: %s }\n{{ end }}\n", secrets, data)
}

func TestFindSeparate_EqualsSingleRenders(t *testing.T) {
	const key = `{a: "x{{ randAlpha 9 }}"}`
	for name, tc := range map[string]struct {
		template string
		separate int
	}{
		"one key each":              {manySecrets(40, key), 40},
		"two fields each":           {manySecrets(20, `{a: "x{{ randAlpha 9 }}", b: "user = a, key = {{ uuidv4 }}"}`), 40},
		"one key in two fields":     {manySecrets(40, `{{ $k := randAlpha 9 }}{a: "x{{ $k }}", b: "{{ sha256sum $k }}"}`), 40},
		"idle calls":                {manySecrets(20, `{a: "x{{ randAlpha 9 }}", b: "{{ default (randAlpha 9) "set" }}"}`), 20},
		"few calls":                 {manySecrets(3, key), 0},
		"two keys in a field":       {manySecrets(20, `{a: "x{{ randAlpha 9 }} {{ randAlpha 9 }}"}`), 0},
		"a key outside Secret data": {manySecrets(40, key) + "---\n{kind: ConfigMap, metadata: {name: c}, data: " + key + "}", 0},
	} {
		t.Run(name, func(t *testing.T) {
			k := keeperOf(t, tc.template)
			must := func(r *rendering, errs values.Errors) *rendering {
				t.Helper()
				if len(errs) > 0 {
					t.Fatal(errs)
				}
				return r
			}
			traced := &trace{first: must(k.run(t.Context(), &render.Tape{})), other: must(k.run(t.Context(), &render.Tape{}))}
			base := baseline{public: publicStrings(traced.first.objects)}
			separate := k.findSeparate(t.Context(), traced, base)
			if len(separate) != tc.separate {
				t.Errorf("%d calls are separate, want %d", len(separate), tc.separate)
			}
			for id, got := range separate {
				alone, errs := k.varyInBatches(t.Context(), traced, base, []render.Call{got.call})
				if len(errs) > 0 || len(alone) != 1 || len(alone[0].public) > 0 {
					t.Fatalf("call %v alone: got %v, %v; want an influence on Secret data", id, alone, errs)
				}
				if d := cmp.Diff(alone[0].tokens, got.tokens); d != "" {
					t.Errorf("call %v (-alone +separate):\n%s", id, d)
				}
			}
		})
	}
}

func TestKeeper_WorkGrowsWithTheSecrets(t *testing.T) {
	allocations := func(secrets int) float64 {
		k := keeperOf(t, manySecrets(secrets, `{a: "x{{ randAlphaNum 20 }}"}`))
		return testing.AllocsPerRun(1, func() {
			if _, outcome, errs := k.Render(t.Context()); len(errs) > 0 || len(outcome.Kept) != secrets {
				t.Errorf("kept %d of %d keys: %v", len(outcome.Kept), secrets, errs)
			}
		})
	}
	if few, many := allocations(45), allocations(450); many > 12*few {
		t.Errorf("%.0f allocations for 45 Secrets, and %.0f for 450", few, many)
	}
}
