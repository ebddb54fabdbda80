package manifest

import (
	"errors"
	"fmt"
	"runtime"
	"strings"
	"testing"
)

// multiplied returns a document in which each level repeats the previous one ten times.
func multiplied(leaf string, levels int) string {
	text := "k0: &k0 " + leaf + "\n"
	for i := 1; i <= levels; i++ {
		text += fmt.Sprintf("k%d: &k%d [%s]\n", i, i, strings.Repeat(fmt.Sprintf("*k%d, ", i-1), 10))
	}
	return text
}

var aliasReaders = map[string]func(text string) error{
	"CheckAliases": func(text string) error { return CheckAliases([]byte(text)) },
	"Decode": func(text string) error {
		_, err := Decode([]byte(text))
		return err
	},
	"DecodeRendered": func(text string) error {
		_, err := DecodeRendered(text)
		return err
	},
}

func TestAliasBudget_RefusesBeforeExpanding(t *testing.T) {
	const maxAllocated = 64 << 20
	for name, tc := range map[string]struct {
		text string
		line int
	}{
		"long text":         {multiplied(strings.Repeat("c4n4ry", 5000), 4), 4},
		"many nodes":        {multiplied("c4n4ry", 30), 6},
		"many documents":    {strings.Repeat("---\n"+multiplied("{a: {b: {c: c4n4ry}}}", 4), 100), 12},
		"inside its anchor": {"a: 1\nb: &b [c4n4ry, *b]\n", 2},
	} {
		for reader, read := range aliasReaders {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			err := read(tc.text)
			runtime.ReadMemStats(&after)

			want := fmt.Sprintf("line %d: too many alias expansions: they add more than 8 MiB", tc.line)
			if _, ok := errors.AsType[*DecodeError](err); !ok || err.Error() != want {
				t.Errorf("%s of %s: got %v, want %s", reader, name, err, want)
			}
			if allocated := after.TotalAlloc - before.TotalAlloc; allocated > maxAllocated {
				t.Errorf("%s of %s allocated %d MiB", reader, name, allocated>>20)
			}
		}
	}
}

func TestAliasBudget_AcceptsOrdinaryText(t *testing.T) {
	for name, text := range map[string]string{
		"merge keys":       "base: &base {image: app, port: 80}\nall:\n" + strings.Repeat("- {<<: *base, port: 81}\n", 5000),
		"an unused anchor": "a: &a " + strings.Repeat("x", maxAliasBytes+1) + "\n",
		"no aliases":       "pattern: '*'\nlist: [" + strings.Repeat("1,", maxAliasBytes/nodeBytes+1) + "]\n",
	} {
		for reader, read := range aliasReaders {
			if err := read(text); err != nil {
				t.Errorf("%s of %s: %v", reader, name, err)
			}
		}
	}
}
