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
// skips disabled subcharts and templates that do not parse. If nowUnused is set, a Tape has shown that no direct call of
// now runs with these values, so those are skipped too.
func TimeDependent(in Input, nowUnused bool) []Variation {
	var found []clockCall
	h := cloneChart(in.Chart.Helm())
	if prepareValues(h, layers.CloneTree(in.Values)) != nil {
		return nil // Render reports the error
	}
	direct := clockFunctions
	if nowUnused {
		direct = []string{"ago"}
	}
	findClockCalls(h, h.Name()+"/", direct, &found)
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

func findClockCalls(h *helmchart.Chart, prefix string, direct []string, found *[]clockCall) {
	for _, t := range h.Templates {
		name := strings.TrimPrefix(path.Join(h.ChartFullPath(), t.Name), prefix)
		if strings.HasSuffix(name, notesSuffix) {
			continue
		}
		scan(string(t.Data), direct, 0, func(function string, line int) {
			*found = append(*found, clockCall{name, line, function})
		})
	}
	for _, sub := range h.Dependencies() {
		findClockCalls(sub, prefix, direct, found)
	}
}

// maxTplDepth limits the nesting of templates in string literals.
const maxTplDepth = 3

// scan reports the calls of the direct functions in a template, and every clock call in its string literals.
func scan(text string, direct []string, depth int, report func(function string, line int)) {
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
			if slices.Contains(direct, n.Ident) {
				report(n.Ident, line(n))
			}
		case *parse.StringNode:
			if depth < maxTplDepth && strings.Contains(n.Text, "{{") {
				scan(n.Text, clockFunctions, depth+1, func(function string, _ int) { report(function, line(n)) })
			}
		}
	})
}
