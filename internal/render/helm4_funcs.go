package render

import (
	"bytes"
	"errors"
	"maps"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"zaentrum.io/zae/internal/base/lazy"
)

const (
	functionsKind = "Helm4Functions"
	callPrefix    = `call (lookup "" "` + functionsKind + `" "" "-").`
)

var helm4Names = lazy.Regexp(`\b(mustTo(Yaml|Toml|Duration)|duration(Nanoseconds|Microseconds|Milliseconds|Seconds|Minutes|Hours|Days|Weeks|RoundTo|TruncateTo))\b`)

// helm3Equivalents differ only for values that cannot be encoded, which no values file can hold.
var helm3Equivalents = map[string]string{"mustToYaml": "toYaml", "mustToToml": "toToml"}

// mentionsHelm4 reports whether a template may call a function of Helm 4.
func mentionsHelm4(source []byte) bool {
	// Most templates have neither prefix, and the search for them is far faster than the regular expression.
	hasPrefix := bytes.Contains(source, []byte("mustTo")) || bytes.Contains(source, []byte("duration"))
	return hasPrefix && helm4Names().Match(source)
}

func callsHelm4(source []byte) bool {
	return mentionsHelm4(source) &&
		slices.ContainsFunc(slices.Collect(maps.Values(functionCalls(string(source)))), helm4Names().MatchString)
}

// helm4Replacement returns the expression that replaces a function of Helm 4, or "" for any other function.
func helm4Replacement(function string) string {
	if equivalent, found := helm3Equivalents[function]; found {
		return equivalent
	}
	if helm4Names().MatchString(function) {
		return callPrefix + function
	}
	return ""
}

func durationFunctions() map[string]any {
	return map[string]any{
		"mustToDuration":       toDuration,
		"durationNanoseconds":  func(v any) int64 { return durationOrZero(v).Nanoseconds() },
		"durationMicroseconds": func(v any) int64 { return durationOrZero(v).Microseconds() },
		"durationMilliseconds": func(v any) int64 { return durationOrZero(v).Milliseconds() },
		"durationSeconds":      func(v any) float64 { return durationOrZero(v).Seconds() },
		"durationMinutes":      func(v any) float64 { return durationOrZero(v).Minutes() },
		"durationHours":        func(v any) float64 { return durationOrZero(v).Hours() },
		"durationDays":         func(v any) float64 { return durationOrZero(v).Hours() / 24 },
		"durationWeeks":        func(v any) float64 { return durationOrZero(v).Hours() / 24 / 7 },
		"durationRoundTo":      func(v, unit any) time.Duration { return durationOrZero(v).Round(durationOrZero(unit)) },
		"durationTruncateTo":   func(v, unit any) time.Duration { return durationOrZero(v).Truncate(durationOrZero(unit)) },
	}
}

func durationOrZero(v any) time.Duration {
	d, _ := toDuration(v)
	return d
}

// toDuration accepts a duration, a string such as 1h30m, or a number of seconds.
func toDuration(v any) (time.Duration, error) {
	const maxSeconds = math.MaxInt64 / int64(time.Second)
	if d, ok := v.(time.Duration); ok {
		return d, nil
	}
	if text, ok := v.(string); ok {
		text = strings.TrimSpace(text)
		if d, err := time.ParseDuration(text); err == nil {
			return d, nil
		}
		if seconds, err := strconv.ParseFloat(text, 64); err == nil {
			v = seconds
		}
	}
	switch n := reflect.ValueOf(v); {
	case n.CanInt() && n.Int() <= maxSeconds && n.Int() >= -maxSeconds:
		return time.Duration(n.Int()) * time.Second, nil
	case n.CanFloat() && math.Abs(n.Float()) <= float64(maxSeconds):
		return time.Duration(n.Float() * float64(time.Second)), nil
	}
	return 0, errors.New("not a duration")
}
