package worker

import (
	"bytes"
	"slices"
	"strings"
	"sync"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// loaded is a chart with its compiled schema.
type loaded struct {
	chart      *chart.Chart
	digest     string
	schemaText []byte
	schema     *inputs.Schema // nil when it cannot be used
	schemaErr  error
	defaults   func() map[string]any       // includes subchart defaults
	outline    func() values.FittedOutline // without regard to any values
	// mayGenerateRSA is set if a template mentions genPrivateKey.
	mayGenerateRSA bool

	// legacy is the chart as Job.Legacy reads it, and current is the way back. Both are nil if that makes no difference.
	legacy, current *loaded
}

func load(a *chart.Archive) (*loaded, error) {
	c, err := chart.Load(a)
	if err != nil {
		return nil, err
	}
	l := &loaded{chart: c, schemaText: render.Schema(c), defaults: sync.OnceValue(func() map[string]any { return render.Defaults(c) })}
	l.digest = a.Digest
	l.outline = sync.OnceValue(func() values.FittedOutline { return l.fitOutline(nil) })
	l.mayGenerateRSA = slices.ContainsFunc(render.Sources(c), func(s render.Source) bool { return strings.Contains(s.Text, "genPrivateKey") })
	l.schema, l.schemaErr = inputs.Parse(l.schemaText)
	if !bytes.Equal(l.schemaText, c.Schema) || !render.OnlyDraft07(c) {
		l.legacy = &loaded{chart: c, digest: l.digest, schemaText: c.Schema, defaults: l.defaults, outline: l.outline, current: l}
		l.legacy.schema, l.legacy.schemaErr = inputs.ParseDraft07(c.Schema)
	}
	return l, nil
}

// validate returns the errors in the schema and in the values.
func (l *loaded) validate(j Job, in render.Input) (found values.Errors) {
	if l.schemaErr != nil {
		return values.Errors{{Message: l.schemaErr.Error()}}
	}
	for _, path := range l.schema.PlainSecrets(j.Spec) {
		found = append(found, values.Error{Path: path, Message: "is a secret; remove it from values and pass it with --set-secret or valuesFrom"})
	}
	if !j.SkipSchema {
		found = append(found, render.Validate(in, l.schema)...)
	}
	return found
}

// nextChangeNotes reports what will differ once a legacy chart is read by the current rules.
func (l *loaded) nextChangeNotes(j Job, in render.Input) (notes []string) {
	if l.current == nil {
		return nil
	}
	in.Legacy = false
	for _, problem := range l.current.validate(j, in) {
		notes = append(notes, "the next change will be refused unless this is corrected: "+problem.String())
	}
	for _, input := range l.current.schema.Inputs() {
		before, _ := l.schema.Input(input.Path)
		becomesGenerated := input.Generate != "" && before.Generate == ""
		if becomesGenerated && !l.layers(j).IsSet(input.Path) {
			notes = append(notes, input.Path+" will be generated at the next change; to keep its value, pass it with --set-secret")
		}
	}
	return display.LimitLines(notes, maxListed)
}
