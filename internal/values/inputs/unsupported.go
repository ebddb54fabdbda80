package inputs

import (
	"bytes"
	"errors"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
)

// ErrUnsupported is wrapped by the error for a schema that may be valid, but is too large or refers to another document.
var ErrUnsupported = errors.New("unsupported schema")

func unsupported(place, format string, args ...any) *fault.Fault {
	return invalid(place, format, args...).WithCause(ErrUnsupported)
}

// escapedLetter matches the JSON escapes that could spell a keyword: those of a hyphen and of the ASCII letters.
var escapedLetter = lazy.Regexp(`\\u00(2[dD]|[4-7])`)

// MayDeclareSecrets reports whether a schema may have secret or generated inputs. It does not parse the schema, so it
// also works for an unsupported one.
func MayDeclareSecrets(schema []byte) bool {
	return bytes.Contains(schema, []byte("writeOnly")) ||
		bytes.Contains(schema, []byte("x-zaentrum-")) ||
		escapedLetter().Match(schema)
}
