package lint

import (
	"context"
	"hash/fnv"
	"io"
	"maps"
	"slices"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values"
)

// coverage is the set of fields that a scenario renders.
type coverage struct {
	scenario int
	fields   map[uint64]bool
	filled   bool // already probed with all optional inputs set
}

const (
	maxCoverageFields = 1_000_000 // fields remembered across all scenarios
	maxProbed         = 6         // scenarios to probe
	rendersPerProbe   = 10        // renders to probe one scenario, not counting retries
	maxRetries        = 6         // inputs to retry alone after a failure
)

// recordCoverage remembers a scenario's fields if any of them is new.
func (l *linter) recordCoverage(set manifest.Set, index int) {
	fields := fieldsOf(set)
	found := false
	for sum := range fields {
		if !l.seenFields[sum] && len(l.seenFields) < maxTrackedFields {
			l.seenFields[sum], found = true, true
		}
	}
	if found && l.coverageSize+len(fields) <= maxCoverageFields {
		l.coverageSize += len(fields)
		l.coverage = append(l.coverage, coverage{scenario: index, fields: fields})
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
	_, _ = io.WriteString(h, scope+"\x00"+digitRuns().ReplaceAllString(path, "#"))
	return h.Sum64()
}

// runProbes tries edge-case strings and numbers, using as few scenarios as possible to cover every rendered field.
func (l *linter) runProbes(ctx context.Context) error {
	known := len(l.findings.list)
	defer func() {
		for _, e := range l.findings.list[known:] {
			e.probed = true
		}
	}()

	left := map[uint64]bool{}
	for _, v := range l.coverage {
		maps.Copy(left, v.fields)
	}
	for n := 0; n < maxProbed && len(left) > 0 && l.budget.allows(rendersPerProbe); n++ {
		best, bestCount := 0, 0
		for i, v := range l.coverage {
			if shows := overlap(v.fields, left); shows > bestCount {
				best, bestCount = i, shows
			}
		}
		if bestCount == 0 {
			break
		}
		probed, err := l.probeCoverage(ctx, best)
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

func overlap(a, b map[uint64]bool) int {
	n := 0
	for sum := range a {
		if b[sum] {
			n++
		}
	}
	return n
}

// probeCoverage probes a scenario and returns the fields covered. The first call for a scenario also sets all optional
// inputs. A second call does not, because those inputs can hide the fields that the scenario was chosen for.
func (l *linter) probeCoverage(ctx context.Context, i int) (map[uint64]bool, error) {
	v := l.coverage[i]
	if full, ok := l.space.WithOptionalInputs(l.scenarios[v.scenario]); ok && !v.filled {
		l.coverage[i].filled = true
		index := l.addScenario(full)
		result, err := l.checkScenario(ctx, index)
		if err != nil {
			return nil, err
		}
		if result != nil {
			return fieldsOf(result.Objects), l.probe(ctx, index)
		}
	}
	l.coverage[i].fields = nil
	return v.fields, l.probe(ctx, v.scenario)
}

// probe runs every probe on a scenario that renders.
func (l *linter) probe(ctx context.Context, index int) error {
	vals := l.space.Values(l.scenarios[index])
	if err := l.probeQuoting(ctx, vals); err != nil {
		return err
	}
	if err := l.probeLimits(ctx, vals); err != nil {
		return err
	}
	return l.probeZeroValues(ctx, l.scenarios[index])
}

// renderProbe renders values without recording findings, and returns either a result or the render errors.
func (l *linter) renderProbe(ctx context.Context, vals explore.ValueSet, texts bool) (*worker.Result, values.Errors, error) {
	job := l.explainedJob(vals, l.platform)
	job.Texts = texts
	result, overrun, err := l.runJob(ctx, l.src.Archive, job)
	switch {
	case err != nil:
		return nil, nil, err
	case overrun != nil:
		aborted := values.Error{Message: "rendering was aborted: " + overrun.Message, Cause: overrun.Limit}
		return nil, values.Errors{aborted}, nil //nolint:nilerr // the overrun is a fault of the chart
	case len(result.ValuesErrors) > 0:
		return nil, result.ValuesErrors, nil
	}
	return result, nil, nil
}

// isSchemaError reports whether the problems come from schema validation.
func (l *linter) isSchemaError(problems values.Errors) bool {
	return slices.ContainsFunc(problems, func(e values.Error) bool {
		_, known := l.space.Schema.Input(e.Path)
		return known
	})
}

// addProbeFailure reports a schema-valid value that fails to render, unless the input or the error is already reported.
func (l *linter) addProbeFailure(rule, path, cause string, problem values.Error, g explore.ValueSet) {
	one := l.renderFailure(problem)
	if slices.ContainsFunc(l.findings.list, func(f *entry) bool {
		return (f.Rule == rule && f.Path == path) || (f.Rule == one.Rule && f.File == one.File && f.Message == one.Message)
	}) {
		return
	}
	preamble := path + ": " + cause + ", but rendering then fails: "
	one.Rule = rule
	one.Fix = "" // the rule's fix applies, not that of a template error
	one.Path = path
	one.Message = preamble + problem.String()
	if one.File == "" {
		at := l.LocateInput(path)
		one.File, one.Line, one.Column = source.SchemaFile, at.Line, at.Column
	}
	added := l.findings.add(one, explore.Always)
	added.values = &g
	added.failure = problem
	added.preamble = preamble
}
