package guard

import "zaentrum.io/zae/internal/base/lazy"

const maxQuantity = 64

var quantityPattern = lazy.Regexp(`^[+-]?(\d+\.?\d*|\.\d+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?\d{1,2})?$`)

// isQuantity reports whether s is a quantity such as 500m, 1.5Gi or 1e3. It limits length and exponent because
// resource.ParseQuantity, here and in the API server, hangs on input such as 1e-2147483647.
func isQuantity(s string) bool { return len(s) <= maxQuantity && quantityPattern().MatchString(s) }
