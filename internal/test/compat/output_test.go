package compat

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

// addOutput adds the JSON paths and types that commands print from maps, where no struct lists the fields.
func (e *entries) addOutput(t *testing.T) {
	for _, command := range []string{"lint -o json", "lint -o sarif", "package -o json"} {
		args := strings.Fields("addon " + command + " " + root + "examples/lint/unpinned")
		if args[1] == "package" {
			args = append(args, "--destination", t.TempDir())
		}
		var doc any
		must(t, json.Unmarshal([]byte(zae(t, t.TempDir(), args...)), &doc))
		e.addShape("output "+command+" ", doc)
	}
}

func (e *entries) addShape(path string, node any) {
	switch node := node.(type) {
	case map[string]any:
		for key, child := range node {
			e.addShape(path+"."+key, child)
		}
	case []any:
		for _, item := range node {
			e.addShape(path+"[]", item)
		}
	default:
		e.add(path, fmt.Sprintf("%T", node))
	}
}
