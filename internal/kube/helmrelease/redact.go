package helmrelease

import (
	"fmt"
	"strings"
	"unicode"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/redact"
	"zaentrum.io/zae/internal/values"
)

// minRedacted is the length below which a value is more likely a common word than a credential.
const minRedacted = 6

var quotedValue = lazy.Regexp(`(value: )"(?:[^"\\]|\\.)*"`)

// redactError shortens a Helm error to one line and removes the values that templates and the API server quote.
func redactError(err error, spec Spec) error {
	if err == nil {
		return nil
	}
	var r redact.Redactor
	for _, s := range values.Strings(spec.Values) {
		if len(s) >= minRedacted && s != spec.Release.Name && s != spec.Release.Namespace {
			r.Add(redact.Encodings(s)...)
		}
	}
	message := r.Redact(quotedValue().ReplaceAllString(err.Error(), "${1}"+redact.Placeholder))
	return fmt.Errorf("release %s: %.600s", spec.Release, strings.Join(strings.FieldsFunc(message, unicode.IsControl), " "))
}
