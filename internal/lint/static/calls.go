package static

import (
	"fmt"
	"slices"
	"strings"
	"text/template/parse"

	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render"
)

// functionRules maps discouraged template functions to their rule.
var functionRules = map[string]string{
	"lookup":                   "lookup",
	"now":                      "reads-clock",
	"ago":                      "reads-clock",
	"randAlpha":                "random-function",
	"randAlphaNum":             "random-function",
	"randAscii":                "random-function",
	"randNumeric":              "random-function",
	"randBytes":                "random-function",
	"randInt":                  "random-function",
	"shuffle":                  "random-function",
	"uuidv4":                   "random-function",
	"genPrivateKey":            "random-function",
	"genCA":                    "random-function",
	"genCAWithKey":             "random-function",
	"genSelfSignedCert":        "random-function",
	"genSelfSignedCertWithKey": "random-function",
	"genSignedCert":            "random-function",
	"genSignedCertWithKey":     "random-function",
	"htpasswd":                 "random-function",
	"bcrypt":                   "random-function",
	"encryptAES":               "random-function",
}

// Calls returns the discouraged calls in a template file and in the named templates that it uses. Callers ask only
// about files that rendered an object, so disabled subcharts, tests and unused helpers are never reported.
func (s *Checker) Calls(file string) []report.Finding {
	if found, ok := s.calls[file]; ok {
		return found
	}
	var found []report.Finding
	queue, seen := slices.Clone(s.Usage.bodies[file]), map[string]bool{}
	for ; len(queue) > 0; queue = queue[1:] {
		d := queue[0]
		found = append(found, s.checkOrder(d)...)
		eachName(d.tree, 0, func(name string, isFunction bool, offset parse.Pos) {
			switch {
			case isFunction && functionRules[name] != "":
				at := source.PositionAt(d.src.Text, int(offset))
				message := fmt.Sprintf("the template calls %s (line %d)", name, at.Line)
				found = append(found, report.Finding{Rule: functionRules[name], File: d.src.File, Message: message}.At(at))
			case !isFunction && !seen[name]:
				seen[name] = true
				queue = append(queue, s.Usage.defines[name]...)
			}
		})
	}
	s.calls[file] = found
	return found
}

const maxTplDepth = 3

// eachName visits the functions in a template and the strings that may name another template, also inside tpl strings.
func eachName(tree *parse.Tree, depth int, visit func(name string, isFunction bool, offset parse.Pos)) {
	render.WalkTemplate(tree.Root, func(n parse.Node) {
		switch n := n.(type) {
		case *parse.IdentifierNode:
			visit(n.Ident, true, n.Pos)
		case *parse.TemplateNode:
			visit(n.Name, false, n.Pos)
		case *parse.StringNode:
			visit(n.Text, false, n.Pos)
			if depth < maxTplDepth && strings.Contains(n.Text, "{{") {
				for _, inner := range source.ParseTemplate(n.Text) {
					eachName(inner, depth+1, func(name string, isFunction bool, _ parse.Pos) { visit(name, isFunction, n.Pos) })
				}
			}
		}
	})
}
