package static

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/template/parse"

	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// walker symbolically evaluates one template.
type walker struct {
	*Usage
	src    render.Source
	text   string
	depth  int
	tested []contextPath  // paths tested by enclosing conditions
	asked  *[]contextPath // collects the paths of the condition being evaluated
}

func (w *walker) position(n parse.Node) source.Position {
	at := int(n.Position())
	if f, ok := n.(*parse.FieldNode); ok && len(f.Ident) > 1 {
		// The parser records the position of the second identifier.
		if first := "." + f.Ident[0]; at >= len(first) && at <= len(w.text) && w.text[at-len(first):at] == first {
			at -= len(first)
		}
	}
	return source.PositionAt(w.text, at)
}

// valuePaths returns the matching paths in the root chart's values. A subchart's global can be set on any ancestor.
func (p contextPath) valuePaths() [][]string {
	if len(p.path) == 0 || p.path[0] != "Values" {
		return nil
	}
	own := append(slices.Clone(p.values), p.path[1:]...)
	if len(p.path) == 1 || p.path[1] != globalKey {
		return [][]string{own}
	}
	var out [][]string
	for n := range len(p.values) {
		out = append(out, append(slices.Clone(p.values[:n]), p.path[1:]...))
	}
	return append(out, own)
}

// globalKey holds the values that are shared with subcharts.
const globalKey = "global"

// use records that a symbol is read at a node.
func (w *walker) use(t symbol, whole bool, n parse.Node) {
	for i, p := range t.paths {
		if len(p.path) == 0 {
			w.all = w.all || whole
			continue
		}
		if w.asked != nil {
			*w.asked = append(*w.asked, p)
		}

		r := read{whole: whole, file: w.src.File, bySubchart: len(p.values) > 0, local: t.local, tested: !whole || t.optional || w.isTested(p)}
		for j, other := range t.paths {
			if j != i {
				r.alternatives = append(r.alternatives, other.valuePaths()...)
			}
		}

		for _, path := range p.valuePaths() {
			r.path = path
			w.record(r, n)
		}

		if whole && len(p.path) == 1 && p.path[0] == "Values" { // includes the globals
			for _, path := range (contextPath{p.values, []string{"Values", globalKey}}).valuePaths() {
				r.path = path
				w.record(r, n)
			}
		}
	}

	if whole {
		for _, name := range slices.Sorted(maps.Keys(t.fields)) {
			w.use(t.fields[name], true, n)
		}
	}
}

func (w *walker) record(r read, n parse.Node) {
	key := fmt.Sprintf("%s\x00%s\x00%v%v%v%d", strings.Join(r.path, "\x00"), r.file, r.whole, r.tested, r.local, len(r.alternatives))
	if !w.seen[key] {
		w.seen[key] = true
		r.at = w.position(n)
		w.Usage.list = append(w.Usage.list, r)
	}
}

// isTested reports whether an enclosing condition tests the path or a parent.
func (w *walker) isTested(p contextPath) bool {
	return slices.ContainsFunc(w.tested, func(t contextPath) bool {
		return slices.Equal(t.values, p.values) && values.HasPrefix(p.path, t.path)
	})
}

// guarded evaluates a condition, then a branch in which the condition's paths count as tested.
func (w *walker) guarded(condition func(), branch func()) {
	outer, before := w.asked, w.tested
	var asked []contextPath
	w.asked = &asked
	condition()
	w.asked = outer
	if outer != nil {
		*outer = append(*outer, asked...)
	}
	w.tested = append(slices.Clone(before), asked...)
	branch()
	w.tested = before
}

func (w *walker) list(n *parse.ListNode, dot symbol, vars map[string]symbol) {
	if n == nil {
		return
	}
	for _, item := range n.Nodes {
		w.node(item, dot, vars)
	}
}

func (w *walker) node(n parse.Node, dot symbol, vars map[string]symbol) {
	if w.steps++; w.steps > maxSteps {
		w.all = true
		return
	}

	switch n := n.(type) {
	case *parse.ActionNode:
		v := w.pipe(n.Pipe, dot, vars)
		if len(n.Pipe.Decl) == 0 {
			w.use(v, true, w.anchor(n.Pipe))
		}
	case *parse.IfNode:
		inner := maps.Clone(vars)
		w.guarded(func() { w.use(w.pipe(n.Pipe, dot, inner), false, w.anchor(n.Pipe)) }, func() { w.list(n.List, dot, inner) })
		w.list(n.ElseList, dot, inner)
		w.mergeAssignments(vars, inner)
	case *parse.WithNode:
		inner := maps.Clone(vars)
		var v symbol
		w.guarded(func() {
			v = w.pipe(n.Pipe, dot, inner)
			w.use(v, false, w.anchor(n.Pipe))
		}, func() { w.list(n.List, v, inner) })
		w.list(n.ElseList, dot, inner)
		w.mergeAssignments(vars, inner)
	case *parse.RangeNode:
		inner := maps.Clone(vars)
		items := w.pipe(n.Pipe, dot, inner)
		items.optional = true // ranging over a missing value does nothing
		w.use(items, true, w.anchor(n.Pipe))
		for _, d := range n.Pipe.Decl {
			inner[d.Ident[0]] = symbol{}
		}
		w.list(n.List, symbol{}, inner)
		w.list(n.ElseList, dot, inner)
		w.mergeAssignments(vars, inner)
	case *parse.TemplateNode:
		arg := symbol{}
		if n.Pipe != nil {
			arg = w.pipe(n.Pipe, dot, vars)
		}
		w.call(n.Name, arg)
	}
}

// mergeAssignments propagates a branch's assignments to outer variables.
func (w *walker) mergeAssignments(outer, inner map[string]symbol) {
	for name := range outer {
		if outer[name].id() != inner[name].id() {
			outer[name] = union(outer[name], inner[name])
		}
	}
}

// anchor returns the node at which to report a pipeline's value.
func (w *walker) anchor(p *parse.PipeNode) parse.Node {
	if len(p.Cmds) == 0 {
		return p
	}
	return firstPath(p.Cmds[0].Args)
}

// firstPath returns the first argument that is a path, or else the first argument.
func firstPath(args []parse.Node) parse.Node {
	if i := slices.IndexFunc(args, isPath); i >= 0 {
		return args[i]
	}
	return args[0]
}

// isPath reports whether a node is a field, variable or chain.
func isPath(n parse.Node) bool {
	switch n.(type) {
	case *parse.FieldNode, *parse.VariableNode, *parse.ChainNode:
		return true
	}
	return false
}

func (w *walker) pipe(p *parse.PipeNode, dot symbol, vars map[string]symbol) symbol {
	var v symbol
	var from parse.Node // where to report the value
	for i, cmd := range p.Cmds {
		var piped *argument
		if i > 0 {
			piped = &argument{v, from}
		}
		v = w.command(cmd, dot, vars, piped)
		if i == 0 || !isPath(from) {
			from = firstPath(cmd.Args)
		}
	}
	if v.size() > maxSymbolSize {
		w.all, v = true, symbol{}
	}
	for _, d := range p.Decl {
		vars[d.Ident[0]] = v
	}
	return v
}

func (w *walker) command(c *parse.CommandNode, dot symbol, vars map[string]symbol, piped *argument) symbol {
	if name, ok := c.Args[0].(*parse.IdentifierNode); ok {
		args := make([]argument, 0, len(c.Args))
		before := w.tested
		for _, arg := range c.Args[1:] {
			v := w.operand(arg, dot, vars)
			args = append(args, argument{v, arg})
			if name.Ident == "and" { // short-circuits, so earlier arguments guard later ones
				w.tested = append(slices.Clip(w.tested), v.paths...)
			}
		}
		w.tested = before
		if piped != nil {
			args = append(args, *piped)
		}
		if name.Ident == "keys" || name.Ident == "values" {
			w.recordListed(name, args)
		}
		return w.function(name.Ident, args)
	}
	v := w.operand(c.Args[0], dot, vars)
	for _, arg := range c.Args[1:] { // a method, such as .Files.Get
		w.use(w.operand(arg, dot, vars), true, arg)
	}
	if piped != nil {
		w.use(piped.symbol, true, piped.node)
	}
	return v
}

func (w *walker) operand(n parse.Node, dot symbol, vars map[string]symbol) symbol {
	switch n := n.(type) {
	case *parse.DotNode:
		return dot
	case *parse.FieldNode:
		return chain(dot, n.Ident)
	case *parse.VariableNode:
		return chain(vars[n.Ident[0]], n.Ident[1:])
	case *parse.ChainNode:
		return chain(w.operand(n.Node, dot, vars), n.Field)
	case *parse.PipeNode:
		return w.pipe(n, dot, vars)
	case *parse.StringNode:
		return symbol{text: &n.Text}
	case *parse.IdentifierNode:
		return w.function(n.Ident, nil)
	default:
		return symbol{}
	}
}

func chain(t symbol, fields []string) symbol {
	for _, f := range fields {
		t = t.field(f)
	}
	return t
}

type argument struct {
	symbol
	node parse.Node
}

func (w *walker) function(name string, args []argument) symbol {
	for i := range args {
		if args[i].size() > maxSymbolSize {
			w.all, args[i].symbol = true, symbol{}
		}
	}

	w.recordParsed(name, args)
	switch name {
	case "include":
		if len(args) == 2 && args[0].text != nil {
			w.call(*args[0].text, args[1].symbol)
			return symbol{}
		}
	case "tpl":
		return w.tpl(args)
	case "dict":
		return w.dict(args)
	case "index", "get":
		return w.index(args)
	case "dig":
		return w.dig(args)
	case "hasKey":
		if len(args) == 2 && args[1].text != nil {
			w.use(args[0].field(*args[1].text), false, args[0].node)
			return symbol{}
		}
	case "empty", "not":
		for _, a := range args {
			w.use(a.symbol, false, a.node)
		}
		return symbol{}
	case "merge", "mustMerge", "mergeOverwrite", "mustMergeOverwrite", "set":
		w.recordWrite(name, args)
		if name != "set" {
			return w.oneOf(args, false)
		}
	case "default", "coalesce", "or", "and", "ternary":
		return w.oneOf(args, true)
	case "required", "deepCopy", "mustDeepCopy", "first", "last", "list", "concat", "append", "prepend":
		return w.oneOf(args, false)
	}

	for _, a := range args {
		w.use(a.symbol, true, a.node)
	}

	if passThrough[name] && len(args) > 0 {
		return args[len(args)-1].symbol
	}
	return symbol{}
}

// oneOf returns the union of the arguments. optional is set if the function tolerates missing ones.
func (w *walker) oneOf(args []argument, optional bool) symbol {
	all := make([]symbol, len(args))
	for i, a := range args {
		all[i] = a.symbol
		if len(a.fields) == 0 {
			w.use(a.symbol, false, a.node)
		}
	}
	out := union(all...)
	out.optional = out.optional || optional
	return out
}

// recordWrite notes the target of a function that mutates its first argument.
func (w *walker) recordWrite(name string, args []argument) {
	if len(args) == 0 {
		return
	}
	to := args[0].symbol
	if name == "set" && len(args) > 1 && args[1].text != nil {
		to = to.field(*args[1].text)
	}
	for _, p := range to.paths {
		w.written = append(w.written, p.valuePaths()...)
	}
}

func (w *walker) dict(args []argument) symbol {
	out := symbol{fields: map[string]symbol{}}
	for i := 0; i+1 < len(args); i += 2 {
		if args[i].text == nil {
			w.use(args[i].symbol, true, args[i].node)
			w.use(args[i+1].symbol, true, args[i+1].node)
			continue
		}
		out.fields[*args[i].text] = args[i+1].symbol
	}
	return out
}

func (w *walker) index(args []argument) symbol {
	if len(args) == 0 {
		return symbol{}
	}
	t := args[0].symbol
	for _, key := range args[1:] {
		if key.text == nil {
			w.use(key.symbol, true, key.node)
			w.use(t, true, args[0].node)
			return symbol{}
		}
		t = t.field(*key.text)
	}
	return t
}

func (w *walker) dig(args []argument) symbol {
	if len(args) < 3 {
		return symbol{}
	}
	last := len(args) - 1
	t := args[last].symbol
	for _, key := range args[:last-1] {
		if key.text == nil {
			w.use(args[last].symbol, true, args[last].node)
			return args[last-1].symbol
		}
		t = t.field(*key.text)
	}
	w.use(t, false, args[last].node)
	out := union(t, args[last-1].symbol)
	out.optional = true
	return out
}

// tpl walks a literal template. A computed one may read anything in its context.
func (w *walker) tpl(args []argument) symbol {
	if len(args) != 2 {
		return symbol{}
	}
	if args[0].text == nil {
		w.use(args[0].symbol, true, args[0].node)
		w.use(args[1].symbol, true, args[1].node)
		return symbol{}
	}
	trees := source.ParseTemplate(*args[0].text)
	if trees == nil || w.depth > maxReadDepth {
		w.all = true
		return symbol{}
	}
	inner := &walker{Usage: w.Usage, src: w.src, text: *args[0].text, depth: w.depth + 1}
	inner.list(trees[source.MainTree].Root, args[1].symbol, map[string]symbol{"$": args[1].symbol})
	return symbol{}
}

// call walks a named template with an argument.
func (w *walker) call(name string, arg symbol) {
	key := name + "\x00" + arg.id()
	if w.visited[key] {
		return
	}
	w.visited[key] = true
	if w.calls++; w.calls > maxCalls || w.depth > maxReadDepth {
		w.all = true
		return
	}
	for _, d := range w.defines[name] {
		inner := &walker{Usage: w.Usage, src: d.src, text: d.src.Text, depth: w.depth + 1}
		inner.list(d.tree.Root, arg, map[string]symbol{"$": arg})
	}
}
