package lint

import (
	"slices"
	"testing"

	"zaentrum.io/zae/internal/lint/rules"
)

// FuzzParseConfig checks that no configuration can ignore a fixed rule or mark every value as unsupported.
func FuzzParseConfig(f *testing.F) {
	f.Add("ignore:\n- {rule: hook, reason: x}\n- {rule: [], file: 1}\non: {y: &a [*a]}\n")
	f.Add("ignore: [{rule: no-host-network, reason: x}]\nunsupported: [a.b, '', {a: b}]\n")
	f.Fuzz(func(t *testing.T, text string) {
		c := parseConfig([]byte(text))
		for _, e := range c.ignore {
			if rule, ok := rules.RuleByID(e.rule); !ok || rule.Fixed {
				t.Errorf("ignores %q", e.rule)
			}
		}
		if slices.ContainsFunc(c.unsupported, func(keys []string) bool { return len(keys) == 0 }) {
			t.Error("accepted an empty path")
		}
	})
}
