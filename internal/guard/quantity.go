package guard

import (
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
)

const (
	maxQuantity = 64
	// aQuantity is the type that a finding names for a malformed quantity.
	aQuantity = "a quantity"
	// QuantityFix replaces the rule's fix for such a finding.
	QuantityFix = "Write a quantity such as 128Mi, 1G or 500m."
)

var quantityPattern = lazy.Regexp(`^[+-]?(\d+\.?\d*|\.\d+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?\d{1,2})?$`)

// isQuantity reports whether s is a quantity such as 500m, 1.5Gi or 1e3. It limits length and exponent because
// resource.ParseQuantity, here and in the API server, hangs on input such as 1e-2147483647.
func isQuantity(s string) bool { return len(s) <= maxQuantity && quantityPattern().MatchString(s) }

var misspelledUnit = lazy.Regexp(`(?i)^[\d.]+ ?([KMGTP])(ib|i|b)$`)

// suggestUnit corrects a unit such as MiB or gb, or returns "". It omits the number, because findings contain no values.
func suggestUnit(s string) string {
	match := misspelledUnit().FindStringSubmatch(s)
	if match == nil {
		return ""
	}
	return ": write the unit as " + strings.ToUpper(match[1]) + "i, directly after the number"
}
