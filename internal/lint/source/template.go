package source

import (
	"strings"
	"text/template/parse"

	"zaentrum.io/zae/internal/base/lazy"
)

// IsTemplate reports whether a file is a template of the chart or a subchart.
func IsTemplate(file string) bool { return strings.Contains("/"+file, "/templates/") }

// MainTree names the top level of a template file in the result of ParseTemplate.
const MainTree = "zae:main"

// MaxActions limits the actions in one template, and therefore their nesting depth.
const MaxActions = 20_000

// ParseTemplate returns the trees of a template and its defines, or nil if it is invalid or too large.
func ParseTemplate(text string) map[string]*parse.Tree {
	if strings.Count(text, "{{") > MaxActions {
		return nil
	}
	set := map[string]*parse.Tree{}
	tree := parse.New(MainTree)
	tree.Mode = parse.SkipFuncCheck
	if _, err := tree.Parse(text, "", "", set); err != nil {
		return nil
	}
	if set[MainTree] == nil {
		set[MainTree] = tree
	}
	return set
}

var (
	testHook = lazy.Regexp(`(?m)^\s+["']?helm\.sh/hook["']?: *["']?test(-success)?["']?\s*$`)
	kindLine = lazy.Regexp(`(?m)^kind:`)
)

// IsOnlyTest reports whether a template's text consists of Helm tests, as far as that can be seen without rendering it.
func IsOnlyTest(text string) bool {
	hooks := len(testHook().FindAllString(text, -1))
	return hooks > 0 && hooks == len(kindLine().FindAllString(text, -1))
}
