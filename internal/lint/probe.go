package lint

import (
	"context"
	"hash/fnv"
	"io"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/worker"
)

// coverage is the set of fields that a scenario renders.
type view struct {
	row    int
	fields map[uint64]bool
	filled bool // already probed with all optional inputs set
}

const (
	maxViews      = 1_000_000 // fields remembered across all scenarios
	maxProbed     = 6         // scenarios to probe
	probesOfOne   = 10        // renders to probe one scenario, not counting retries
	maxSuspicions = 6         // inputs to retry alone after a failure
)

// recordCoverage remembers a scenario's fields if any of them is new.
func (l *linter) sees(set manifest.Set, number int) {
	fields := fieldsOf(set)
	found := false
	for sum := range fields {
		if !l.fields[sum] && len(l.fields) < maxNews {
			l.fields[sum], found = true, true
		}
	}
	if found && l.viewed+len(fields) <= maxViews {
		l.viewed += len(fields)
		l.views = append(l.views, view{row: number, fields: fields})
	}
}

// fieldsOf hashes the objects' field paths by template and kind.
func fieldsOf(set manifest.Set) map[uint64]bool {
	out := map[uint64]bool{}
	for _, o := range set {
		kind := o.Source + "\x00" + o.ID().Kind
		for _, leaf := range leaves(o) {
			out[fieldHash(kind, leaf.path)] = true
		}
	}
	return out
}

// fieldHash hashes a field path within a scope, ignoring list indexes.
func fieldHash(scope, path string) uint64 {
	h := fnv.New64a()
	_, _ = io.WriteString(h, scope+"\x00"+numbers().ReplaceAllString(path, "#"))
	return h.Sum64()
}

// runProbes tries edge-case strings and numbers, in as few scenarios as cover every rendered field.
func (l *linter) probes(ctx context.Context, platform map[string]any) error {
	left := map[uint64]bool{}
	for _, v := range l.views {
		maps.Copy(left, v.fields)
	}
	for n := 0; n < maxProbed && len(left) > 0 && l.spare() >= probesOfOne && l.over < maxOverruns; n++ {
		best, most := 0, 0
		for i, v := range l.views {
			if shows := common(v.fields, left); shows > most {
				best, most = i, shows
			}
		}
		if most == 0 {
			break
		}
		probed, err := l.probeView(ctx, best, platform)
		if err != nil {
			return err
		}
		for sum := range probed {
			delete(left, sum)
		}
	}
	l.probedAll = len(left) == 0
	return nil
}

func common(a, b map[uint64]bool) int {
	n := 0
	for sum := range a {
		if b[sum] {
			n++
		}
	}
	return n
}

// probeCoverage probes a scenario and returns the fields covered. The first call also sets all optional inputs; a
// second call does not, because they can hide the fields that the scenario was chosen for.
func (l *linter) probeView(ctx context.Context, i int, platform map[string]any) (map[uint64]bool, error) {
	v := l.views[i]
	if full, ok := l.space.fill(l.rows[v.row]); ok && !v.filled {
		l.views[i].filled = true
		number := l.addScenario(full)
		result, err := l.look(ctx, number, platform)
		if err != nil {
			return nil, err
		}
		if result != nil {
			return fieldsOf(result.Objects), l.probe(ctx, number, platform)
		}
	}
	l.views[i].fields = nil
	return v.fields, l.probe(ctx, v.row, platform)
}

// probe runs every probe on a scenario that renders.
func (l *linter) probe(ctx context.Context, number int, platform map[string]any) error {
	g := l.space.give(l.rows[number])
	if err := l.probeTexts(ctx, g, platform); err != nil {
		return err
	}
	if err := l.probeNumbers(ctx, g, platform); err != nil {
		return err
	}
	return l.probeBlanks(ctx, l.rows[number], platform)
}

// withOptionalInputs also sets every string, list and map that the schema allows. It returns false if nothing changes.
func (s *space) fill(r row) (row, bool) {
	if r.file != "" {
		return r, false
	}
	picks := slices.Clone(r.picks)
	key := s.give(r).key()
	for i, p := range s.params {
		if picks[i] != 0 || len(p.choices) < 2 || p.input.Enum != nil || p.input.Type != inputs.TypeString && p.input.Type != inputs.TypeJSON || p.choices[1].set[0].value == nil {
			continue
		}
		picks[i] = 1
		if !s.takes(picks) {
			picks[i] = 0
		}
	}
	full := row{picks: picks}
	return full, s.give(full).key() != key
}

// checkScenario renders a scenario and checks the result.
func (l *linter) look(ctx context.Context, number int, platform map[string]any) (*worker.Result, error) {
	g := l.space.give(l.rows[number])
	result, err := l.one(ctx, l.src.Archive, g, platform, number)
	if err != nil || result == nil {
		return nil, err
	}
	l.rows[number].rendered = true
	l.warnings(result.Warnings, number)
	l.judgeObjects(result.Objects, g, platform, number)
	l.guard(result.Objects, false, number, platform)
	l.misprints(result.Objects, l.wholeNumbers(g), number)
	if !l.rows[number].narrows {
		l.sees(result.Objects, number)
	}
	return result, l.otherwise(ctx, result, g, platform, number)
}

// renderProbe renders values without recording findings, and returns either a result or the render errors.
func (l *linter) try(ctx context.Context, g given, platform map[string]any, texts bool) (*worker.Result, []string, error) {
	job := g.job(l.name(), platform)
	job.Texts = texts
	result, overrun, err := l.runJob(ctx, l.src.Archive, job)
	switch {
	case err != nil:
		return nil, nil, err
	case overrun != "":
		return nil, []string{"rendering was aborted: " + overrun}, nil
	case len(result.ValuesErrors) > 0:
		return nil, result.ValuesErrors, nil
	}
	return result, nil, nil
}

// isSchemaError reports whether the problems come from schema validation.
func (l *linter) refusesValues(problems []string) bool {
	return slices.ContainsFunc(problems, func(p string) bool {
		path, _, _ := strings.Cut(p, ": ")
		_, known := l.space.schema.Input(path)
		return known
	})
}
