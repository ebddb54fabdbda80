package helmrelease

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"zaentrum.io/zae/internal/lazy"
)

// minRedacted is the length below which a value is more likely a common word than a credential.
const minRedacted = 6

var quotedValue = lazy.Regexp(`(value: )"(?:[^"\\]|\\.)*"`)

// redact shortens a Helm error to one line and removes the values that templates and the API server quote.
func redact(err error, spec Spec) error {
	if err == nil {
		return nil
	}
	message := quotedValue().ReplaceAllString(err.Error(), "${1}[redacted]")
	secrets := stringsIn(spec.Values)
	slices.SortFunc(secrets, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	for _, s := range secrets {
		if len(s) >= minRedacted && s != spec.Release.Name && s != spec.Release.Namespace {
			message = strings.NewReplacer(s, "[redacted]", base64.StdEncoding.EncodeToString([]byte(s)), "[redacted]").Replace(message)
		}
	}
	return fmt.Errorf("release %s: %.600s", spec.Release, strings.Join(strings.FieldsFunc(message, unicode.IsControl), " "))
}

func stringsIn(value any) (found []string) {
	switch value := value.(type) {
	case string:
		return []string{value}
	case []any:
		for _, item := range value {
			found = append(found, stringsIn(item)...)
		}
	case map[string]any:
		for _, item := range value {
			found = append(found, stringsIn(item)...)
		}
	}
	return found
}
