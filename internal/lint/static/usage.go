package static

import (
	"maps"
	"slices"
	"strings"
	"text/template/parse"

	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// contextPath is a path from a template's root context, such as Values.image.tag. An empty path is the root.
type contextPath struct {
	values []string // the subchart's prefix in the root chart's values
	path   []string
}

func (p contextPath) same(other contextPath) bool {
	return slices.Equal(p.path, other.path) && slices.Equal(p.values, other.values)
}

// symbol is the set of things that a template expression may evaluate to.
type symbol struct {
	paths    []contextPath
	fields   map[string]symbol // entries of a dict built by the template
	text     *string           // a constant
	local    bool              // may also be a value defined by the template
	optional bool              // the template has a fallback
}

func (t symbol) field(name string) symbol {
	out := symbol{optional: t.optional}
	for _, p := range t.paths {
		if name == "AsMap" && len(p.path) == 1 && p.path[0] == "Values" { // a method that returns the same values
			out.paths = append(out.paths, p)
			continue
		}
		if len(p.path) < maxReadDepth {
			out.paths = append(out.paths, contextPath{p.values, append(p.path[:len(p.path):len(p.path)], name)})
		}
	}
	if sub, ok := t.fields[name]; ok {
		out = union(out, sub)
		out.local = true
	}
	return out
}

func union(all ...symbol) symbol {
	var out symbol
	for _, t := range all {
		out.local = out.local || t.local || t.text != nil
		out.optional = out.optional || t.optional
		for _, p := range t.paths {
			if !slices.ContainsFunc(out.paths, p.same) {
				out.paths = append(out.paths, p)
			}
		}
		for name, sub := range t.fields {
			if out.fields == nil {
				out.fields = map[string]symbol{}
			}
			out.fields[name] = union(out.fields[name], sub)
		}
	}
	return out
}

// size counts the symbol's paths, including those of its fields.
func (t symbol) size() int {
	n := 1 + len(t.paths)
	for _, sub := range t.fields {
		n += sub.size()
	}
	return n
}

// id identifies a symbol, so that a template is not walked twice with the same argument.
func (t symbol) id() string {
	var b strings.Builder
	for _, p := range t.paths {
		b.WriteString(strings.Join(p.values, ".") + "|" + strings.Join(p.path, ".") + ";")
	}
	for _, name := range slices.Sorted(maps.Keys(t.fields)) {
		b.WriteString(name + "{" + t.fields[name].id() + "}")
	}
	return b.String()
}

const (
	maxReadDepth  = 40
	maxCalls      = 20_000
	maxSteps      = 2_000_000 // nodes visited in total
	maxSymbolSize = 400       // paths per symbol
)

// read is one use of a value by a template.
type read struct {
	path         []string // in the root chart's values
	whole        bool     // includes everything below path
	file         string
	at           source.Position
	bySubchart   bool       // read by a subchart
	tested       bool       // guarded by a condition or a default
	alternatives [][]string // other paths that the expression may refer to
	local        bool       // the template may supply the value itself
}

// Usage records which values a chart's templates read.
type Usage struct {
	list    []read
	all     bool // some template may read any value
	parsed  []parsedValue
	written [][]string // paths that templates write to

	seen    map[string]bool
	defines map[string][]define
	bodies  map[string][]define     // top-level templates by the path that Helm renders them under
	listed  map[parse.Node][]string // path of the map passed to a "keys" or "values" call; nil if ambiguous
	visited map[string]bool
	calls   int
	steps   int
}

// define is a named template.
type define struct {
	tree *parse.Tree
	src  render.Source
}

// Analyze evaluates templates symbolically. If an expression cannot be followed, every value counts as read, which
// avoids false findings.
func Analyze(sources []render.Source) *Usage {
	r := &Usage{
		seen:    map[string]bool{},
		defines: map[string][]define{},
		visited: map[string]bool{},
		bodies:  map[string][]define{},
		listed:  map[parse.Node][]string{},
	}

	var bodies []define
	for _, s := range sources {
		trees := source.ParseTemplate(s.Text)
		if trees == nil {
			r.all = true
			continue
		}

		for _, name := range slices.Sorted(maps.Keys(trees)) {
			if name != source.MainTree {
				r.defines[name] = append(r.defines[name], define{trees[name], s})
			}
		}

		if main := trees[source.MainTree]; main != nil && !s.Partial {
			bodies = append(bodies, define{main, s})
			file := s.File
			if _, name, ok := strings.Cut(file, "/templates/"); ok && len(s.Values) > 0 { // the subchart may have an alias
				file = "charts/" + strings.Join(s.Values, "/charts/") + "/templates/" + name
			}
			r.bodies[file] = append(r.bodies[file], define{main, s})
		}
	}

	for _, b := range bodies {
		w := &walker{Usage: r, src: b.src, text: b.src.Text}
		root := symbol{paths: []contextPath{{values: b.src.Values}}}
		w.list(b.tree.Root, root, map[string]symbol{"$": root})
	}
	return r
}

// Reads reports whether any template reads the value at path, a value below it, or one of its parents as a whole.
func (r *Usage) Reads(path []string) bool {
	if r.all {
		return true
	}
	return slices.ContainsFunc(r.list, func(one read) bool {
		return values.HasPrefix(one.path, path) || (one.whole && values.HasPrefix(path, one.path))
	})
}
