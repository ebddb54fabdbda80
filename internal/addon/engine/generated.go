package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// Generator returns a value for each generated input, by dotted path. It must store new values before it returns. With a
// LostValuesError, it returns placeholders instead, which are validated but never rendered.
type Generator func(ctx context.Context, wanted []inputs.Input) (map[string]string, error)

// LostValuesError means that deployed generated values are no longer stored. It blocks the plan as a values error.
type LostValuesError struct {
	Message string
	// Retryable is set if the loss is only suspected, for a reason that may be temporary.
	Retryable bool
}

func (e *LostValuesError) Error() string { return e.Message }

func (e *LostValuesError) valuesError() values.Error {
	return values.Error{ID: v1alpha1.DetailGeneratedMissing, Message: e.Message}
}

// generated returns values for the generated inputs that the user did not set. They are placeholders if lost is set.
func (e *Engine) generated(ctx context.Context, r Request, in []inputs.Input) (_ map[string]string, lost *LostValuesError, _ error) {
	layers := values.Layers{Spec: r.Spec, From: r.From}
	var wanted []inputs.Input
	for _, input := range in {
		if input.Generate != "" && !layers.IsSet(input.Path) {
			wanted = append(wanted, input)
		}
	}
	if r.Route.HasOIDC() {
		wanted = append(wanted, inputs.ClientSecret())
	}
	if len(wanted) == 0 || r.Generated == nil {
		return nil, nil, nil
	}

	generated, err := r.Generated(ctx, wanted)
	if lost, ok := errors.AsType[*LostValuesError](err); ok {
		return generated, lost, nil
	}
	if err != nil {
		return nil, nil, fmt.Errorf("generated values: %w", err)
	}
	return generated, nil, nil
}

// addReplacedGenerated adds an effect for each generated value of the kept data that the new addon sets itself. For an
// installed addon, the comparison with the deployed revision finds those.
func (c *Checked) addReplacedGenerated(p *v1alpha1.Plan) {
	if c.keptRevision == nil || isOtherChart(c.keptRevision, p) {
		return
	}
	for _, input := range c.Chart.Inputs {
		isKept := input.Generate != "" && slices.Contains(c.keptGenerated, input.Path)
		if isKept && c.userValues.IsSet(input.Path) && !c.predecessorSet(input.Path) {
			plan.AddDataRisk(p, compare.DroppedGenerated(input.Path).Difference())
		}
	}
}

// predecessorSet reports whether the removed addon had already replaced the generated value of an input.
func (c *Checked) predecessorSet(path string) bool {
	if (values.Layers{Spec: keptValues(c.keptRevision)}).IsSet(path) {
		return true
	}

	// A values document cannot be read as it was, so it is assumed to be unchanged.
	documents := slices.DeleteFunc(slices.Clone(c.userValues.From), func(from values.From) bool { return from.TargetPath != "" })
	setByDocument := values.Layers{From: documents}.IsSet(path)
	return slices.ContainsFunc(c.keptSources.Sources, func(source v1alpha1.ValuesSource) bool {
		return source.TargetPath == path || (source.TargetPath == "" && setByDocument)
	})
}
