package render

import (
	"math"
	"slices"
	"strings"

	helmchart "helm.sh/helm/v3/pkg/chart"

	layers "zaentrum.io/zae/internal/values"
)

// Each render uses one of these limits. Integers whose magnitude is below the limit reach the templates as float64.
const (
	// smallAsFloat matches Helm, except for numbers that it would print with an exponent.
	smallAsFloat = 1e6
	// noneAsFloat is for charts that were written for earlier zae versions and use gt .n 1 or printf "%d".
	noneAsFloat = 0
	// allAsFloat is Helm's behavior, for charts that compare a large number with a small one or use printf "%.0f".
	allAsFloat = math.MaxFloat64
)

const integerWarning = "the templates require integer values, but Helm passes numbers as float64; " +
	"convert them with int, as in gt (int .Values.replicas) 1"

// output is the result of one run of Helm's engine.
type output struct {
	chart    *helmchart.Chart
	values   map[string]any
	files    map[string]string
	warnings Notes
	err      error
}

// executeWithNumbers renders with the first number representation that the templates handle correctly. If none
// does, it returns the output with the fewest problems.
func executeWithNumbers(in Input) output {
	var best output
	var tried []int
	var floatFailure string // the location of an error with Helm's numbers
	fewest := math.MaxInt

	limits := []float64{smallAsFloat, allAsFloat, noneAsFloat}
	if in.Legacy {
		limits = []float64{smallAsFloat, noneAsFloat, allAsFloat}
	}

	for _, limit := range limits {
		out := output{chart: cloneChart(in.Chart.Helm()), values: layers.CloneTree(in.Values)}
		out.err = prepareValues(out.chart, out.values)
		if out.err != nil {
			return out
		}

		converted := 0
		mapScalars(out.values, func(v any) any {
			if n, ok := v.(int64); ok && math.Abs(float64(n)) < limit {
				converted++
				return float64(n)
			}
			return v
		})
		if slices.Contains(tried, converted) {
			continue // same values as an earlier attempt
		}
		tried = append(tried, converted)

		out.files, out.err = execute(out.chart, in, out.values)
		if limit == noneAsFloat {
			out.warnings = Notes{{Message: integerWarning, HelmFailsAt: floatFailure}}
		} else if out.err != nil {
			floatFailure = engineError(out.err, out.chart, Input{}).Location
		}

		if n := out.problems(); n < fewest {
			best = out
			fewest = n
		}

		// The error for runaway includes holds hundreds of megabytes, so a retry would hit the memory limit.
		isRunaway := out.err != nil && strings.Contains(out.err.Error(), "nested reference name")
		if fewest == 0 || isRunaway {
			break
		}
	}

	return best
}

// problems scores an output; lower is better. The score is the number of printf type mismatches, such as
// %!d(float64=2). An error scores worse than any count, and a number type error scores worst, so that it does not hide
// the chart's real error from another attempt.
func (o output) problems() int {
	if o.err != nil {
		if text := o.err.Error(); strings.Contains(text, "float64") || strings.Contains(text, "incompatible types") {
			return math.MaxInt - 1
		}
		return math.MaxInt - 2
	}
	n := 0
	for _, marker := range slices.Concat(withBase64("(float64="), withBase64("(int64=")) {
		for _, text := range o.files {
			n += strings.Count(text, marker)
		}
	}
	return n
}

// mapScalars replaces every scalar in v, in place.
func mapScalars(v any, replace func(any) any) any {
	switch v := v.(type) {
	case map[string]any:
		for key, item := range v {
			v[key] = mapScalars(item, replace)
		}
	case []any:
		for i, item := range v {
			v[i] = mapScalars(item, replace)
		}
	default:
		return replace(v)
	}
	return v
}
