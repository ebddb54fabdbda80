package apply

import (
	"bytes"
	"fmt"
)

// escapeForYAML escapes the characters that JSON allows in a string but YAML rejects or, for U+0085, reads as a line
// break. The API server parses an apply patch as YAML.
func escapeForYAML(json []byte) []byte {
	unsafe := func(r rune) bool { return (r >= 0x7f && r <= 0x9f) || r == 0xfffe || r == 0xffff }
	if !bytes.ContainsFunc(json, unsafe) {
		return json
	}
	var out bytes.Buffer
	for _, r := range string(json) {
		if unsafe(r) {
			fmt.Fprintf(&out, `\u%04x`, r)
		} else {
			out.WriteRune(r)
		}
	}
	return out.Bytes()
}
