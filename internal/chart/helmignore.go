package chart

import (
	"bytes"
	"fmt"
	"path"
	"slices"
	"strings"
)

// IgnoreFile lists the files to omit when a directory is packaged.
const IgnoreFile = ".helmignore"

// ignoreRules match as Helm does on Linux. Helm's own package uses filepath.Match, whose * crosses slashes on Windows.
type ignoreRules []ignoreRule

type ignoreRule struct {
	pattern  string
	anchored bool // matches the whole path instead of the base name
	dirOnly  bool
	negated  bool // hides everything that does not match
}

// parseIgnoreRules returns Helm's default rule and those of a .helmignore file.
func parseIgnoreRules(data []byte) (ignoreRules, error) {
	rules := ignoreRules{{pattern: "templates/.?*", anchored: true}}
	text := string(bytes.TrimPrefix(data, utf8BOM))
	for i, line := range strings.Split(text, "\n") {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		if strings.Contains(line, "**") {
			return nil, fmt.Errorf("line %d: double-star (**) syntax is not supported", i+1)
		}
		if _, err := path.Match(line, ""); err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		var rule ignoreRule
		line, rule.negated = strings.CutPrefix(line, "!")
		line, rule.dirOnly = strings.CutSuffix(line, "/")
		rule.anchored = strings.Contains(line, "/")
		rule.pattern = strings.TrimLeft(line, "/")
		rules = append(rules, rule)
	}
	return rules, nil
}

// hide reports whether a slash-separated path in the chart is ignored.
func (rules ignoreRules) hide(name string, isDir bool) bool {
	if name == "." {
		return false
	}
	return slices.ContainsFunc(rules, func(r ignoreRule) bool { return r.matches(name, isDir) != r.negated })
}

func (r ignoreRule) matches(name string, isDir bool) bool {
	if r.dirOnly && !isDir {
		return false
	}
	if !r.anchored {
		name = path.Base(name)
	}
	matched, _ := path.Match(r.pattern, name) // parseIgnoreRules has checked the syntax
	return matched
}
