package manifest

import (
	"bytes"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/base/lazy"
)

var yamlError = lazy.Regexp(`^yaml: (?:line (\d+): )?(.*)`)

// SyntaxCause returns the reason for a YAML syntax error as ": reason", or "" if the syntax is valid. The parser's
// reasons are fixed strings, except that it quotes an unknown anchor, which may be a password that starts with *.
func SyntaxCause(data []byte) string {
	var err error
	for dec := yaml.NewDecoder(bytes.NewReader(data)); err == nil; {
		err = dec.Decode(new(yaml.Node))
	}
	match := yamlError().FindStringSubmatch(err.Error())
	if match == nil { // io.EOF
		return ""
	}

	n, _ := strconv.Atoi(match[1])
	reason := match[2]
	lines := strings.Split(string(data), "\n")
	startsWithTab := n <= len(lines) && strings.HasPrefix(strings.TrimLeft(lines[max(n-1, 0)], " "), "\t")

	switch {
	case strings.HasPrefix(reason, "unknown anchor"):
		return ": unknown alias; quote values that start with *"
	case startsWithTab, strings.HasPrefix(reason, "found a tab character"):
		return ": indented with a tab; use spaces"
	case strings.HasPrefix(reason, "mapping values are not allowed"):
		return ": " + reason + "; check the indentation, and quote values that contain a colon"
	case reason == "did not find expected key", reason == "did not find expected '-' indicator":
		return ": " + reason + "; check the indentation and the quotes"
	}
	return ": " + reason
}
