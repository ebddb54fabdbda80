package static

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/template/parse"

	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render"
)

// functionRules maps discouraged template functions to their rule.
var functionRules = map[string]string{
	"lookup": "lookup",
	"now":    "reads-clock", "ago": "reads-clock",
	"randAlpha": "random-function", "randAlphaNum": "random-function", "randAscii": "random-function", "randNumeric": "random-function",
	"randBytes": "random-function", "randInt": "random-function", "shuffle": "random-function", "uuidv4": "random-function",
	"genPrivateKey": "random-function", "genCA": "random-function", "genCAWithKey": "random-function", "genSelfSignedCert": "random-function",
	"genSelfSignedCertWithKey": "random-function", "genSignedCert": "random-function", "genSignedCertWithKey": "random-function",
	"htpasswd": "random-function", "bcrypt": "random-function", "encryptAES": "random-function",
}

// checkCalls reports discouraged functions in reachable templates.
func checkCalls(sources []render.Source, r *Usage, add func(report.Finding)) {
	for _, s := range sources {
		if strings.HasSuffix(s.File, "NOTES.txt") {
			continue
		}
		runs := func(name string) bool {
			if name == source.MainTree {
				return !s.Partial
			}
			return r.all || r.called[name]
		}
		callsIn(s.Text, 0, runs, func(function string, at int) {
			p := source.PositionAt(s.Text, at)
			add(report.Finding{
				Rule: functionRules[function], File: s.File, Line: p.Line, Column: p.Column,
				Message: fmt.Sprintf("the template calls %s (line %d)", function, p.Line),
			})
		})
	}
}

const maxTplDepth = 3

func callsIn(text string, inside int, runs func(name string) bool, visit func(function string, at int)) {
	trees := source.ParseTemplate(text)
	for _, name := range slices.Sorted(maps.Keys(trees)) {
		tree := trees[name]
		if inside == 0 && !runs(name) {
			continue
		}
		source.EachNode(tree.Root, func(n parse.Node) {
			switch n := n.(type) {
			case *parse.IdentifierNode:
				if functionRules[n.Ident] != "" {
					visit(n.Ident, int(n.Pos))
				}
			case *parse.StringNode:
				if inside < maxTplDepth && strings.Contains(n.Text, "{{") {
					callsIn(n.Text, inside+1, runs, func(function string, _ int) { visit(function, int(n.Pos)) })
				}
			}
		})
	}
}
