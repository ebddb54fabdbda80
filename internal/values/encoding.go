package values

import (
	"bytes"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"

	"zaentrum.io/zae/internal/fault"
)

// ToUTF8 drops a byte order mark and decodes UTF-16 that has one. Other encodings are an error, because guessing
// could silently change a password.
func ToUTF8(data []byte) ([]byte, error) {
	if bytes.HasPrefix(data, []byte("\xff\xfe")) || bytes.HasPrefix(data, []byte("\xfe\xff")) {
		var err error
		data, err = unicode.UTF16(unicode.BigEndian, unicode.ExpectBOM).NewDecoder().Bytes(data)
		if err != nil || bytes.ContainsRune(data, utf8.RuneError) {
			return nil, fault.New(fault.Malformed, "invalid UTF-16; save the file as UTF-8")
		}
	}
	// UTF-32, and UTF-16 without a byte order mark, can be valid UTF-8 that is full of NUL bytes.
	if bytes.Count(data, []byte{0})*3 > len(data) {
		return nil, fault.New(fault.Malformed, "not UTF-8 text; save the file as UTF-8")
	}
	n := 0
	for line := range bytes.Lines(data) {
		if n++; !utf8.Valid(line) {
			return nil, fault.New(fault.Malformed, "line %d: not UTF-8 text; save the file as UTF-8", n).WithPosition(fault.Position{Line: n})
		}
	}
	return bytes.TrimPrefix(data, []byte("\ufeff")), nil
}
