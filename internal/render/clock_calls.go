package render

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"text/template/parse"

	helmchart "helm.sh/helm/v3/pkg/chart"

	"zaentrum.io/zae/internal/base/display"
	layers "zaentrum.io/zae/internal/values"
)

// clockFunctions read the clock. Comparing two consecutive renders can miss them.
var clockFunctions = []string{"ago", "now"}

// TimeDependent returns sorted "file:line: …" warnings for clock calls, including those in string literals for tpl. It
// skips disabled subcharts and templates that do not parse.
func TimeDependent(in Input) []Variation {
	var found []clockCall
	h := cloneChart(in.Chart.Helm())
	if prepareValues(h, layers.CloneTree(in.Values)) != nil {
		return nil // Render reports the error
	}
	findClockCalls(h, h.Name()+"/", &found)
	slices.SortFunc(found, func(a, b clockCall) int {
		return cmp.Or(cmp.Compare(a.file, b.file), cmp.Compare(a.line, b.line), cmp.Compare(a.function, b.function))
	})
	var out []Variation
	for _, r := range slices.Compact(found) {
		if len(out) == maxDifferences {
			return append(out, Variation{Cause: ReadsClock, Message: "more templates read the clock"})
		}
		message := fmt.Sprintf("%s:%d: the template calls %s, so its output changes over time", display.Name(r.file), r.line, r.function)
		out = append(out, Variation{Cause: ReadsClock, Message: message})
	}
	return out
}

type clockCall struct {
	file     string
	line     int
	function string
}

func findClockCalls(h *helmchart.Chart, prefix string, found *[]clockCall) {
	for _, t := range h.Templates {
		name := strings.TrimPrefix(path.Join(h.ChartFullPath(), t.Name), prefix)
		if strings.HasSuffix(name, notesSuffix) {
			continue
		}
		scan(string(t.Data), 0, func(function string, line int) {
			*found = append(*found, clockCall{name, line, function})
		})
	}
	for _, sub := range h.Dependencies() {
		findClockCalls(sub, prefix, found)
	}
}

// maxTplDepth limits the nesting of templates in string literals.
const maxTplDepth = 3

// scan reports each clock call in a template.
func scan(text string, depth int, report func(function string, line int)) {
	if !mentionsAny(text, clockFunctions) {
		return
	}
	line := func(n parse.Node) int {
		at := min(max(int(n.Position()), 0), len(text))
		return 1 + strings.Count(text[:at], "\n")
	}
	walkSource(text, func(n parse.Node) {
		switch n := n.(type) {
		case *parse.IdentifierNode:
			if slices.Contains(clockFunctions, n.Ident) {
				report(n.Ident, line(n))
			}
		case *parse.StringNode:
			if depth < maxTplDepth && strings.Contains(n.Text, "{{") {
				scan(n.Text, depth+1, func(function string, _ int) { report(function, line(n)) })
			}
		}
	})
}
