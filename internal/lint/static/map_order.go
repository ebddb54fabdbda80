package static

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/template/parse"

	"zaentrum.io/zae/internal/lazy"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render"
)

// orderInsensitive lists the functions whose result does not depend on the order of a list.
var orderInsensitive = map[string]bool{
	"sortAlpha": true, "len": true, "has": true, "empty": true, "not": true, "kindOf": true, "typeOf": true, "kindIs": true, "typeIs": true,
	"and": true, "or": true, "ternary": true, "eq": true, "ne": true, "max": true, "min": true, "maxf": true, "minf": true, "add": true, "fail": true,
}

// checkOrder reports calls of keys and values whose random order reaches the output.
func checkOrder(sources []render.Source, r *Usage, add func(report.Finding)) bool {
	subset := false
	for _, s := range sources {
		if strings.HasSuffix(s.File, "NOTES.txt") {
			continue
		}
		trees := source.ParseTemplate(s.Text)
		for _, name := range slices.Sorted(maps.Keys(trees)) {
			if name == source.MainTree && s.Partial || name != source.MainTree && !r.all && !r.called[name] {
				continue
			}
			o := &orderChecker{unsorted: map[string]parse.Node{}}
			o.list(trees[name].Root)
			for _, one := range o.seen {
				subset = true
				p := source.PositionAt(s.Text, int(one.node.Position()))
				add(report.Finding{
					Rule: "not-deterministic", Severity: one.severity, File: s.File, Line: p.Line, Column: p.Column,
					Message: fmt.Sprintf("%s returns items in random order (line %d)", one.node.Ident, p.Line),
					Fix:     "Pipe the result through sortAlpha, or range over the map itself, which iterates in key order.",
				})
			}
		}
	}
	return subset
}

// orderChecker follows the results of Sprig's keys and values through one template. Their order is random, and a few
// renders would reveal that only by chance.
type orderChecker struct {
	// unsorted maps a variable to the call that produced its value.
	unsorted map[string]parse.Node
	seen     []unorderedCall
}

// unorderedCall is a call whose order reaches the output.
type unorderedCall struct {
	node     *parse.IdentifierNode
	severity rules.Severity
}

func (o *orderChecker) record(call parse.Node, severity rules.Severity) {
	id, ok := call.(*parse.IdentifierNode)
	if !ok {
		return
	}
	for i, one := range o.seen {
		if one.node == id {
			if severity.Rank() < one.severity.Rank() {
				o.seen[i].severity = severity
			}
			return
		}
	}
	o.seen = append(o.seen, unorderedCall{id, severity})
}

func (o *orderChecker) list(l *parse.ListNode) {
	if l == nil {
		return
	}
	for _, n := range l.Nodes {
		o.node(n)
	}
}

// listItem matches a YAML list item.
var listItem = lazy.Regexp(`(?m)^[ \t]*- `)

func (o *orderChecker) node(n parse.Node) {
	switch n := n.(type) {
	case *parse.ActionNode:
		call := o.pipe(n.Pipe)
		if len(n.Pipe.Decl) == 1 {
			name := n.Pipe.Decl[0].Ident[0]
			if call != nil {
				o.unsorted[name] = call
			} else {
				delete(o.unsorted, name)
			}
			return
		}
		o.record(call, rules.Error)
	case *parse.IfNode:
		o.pipe(n.Pipe)
		o.list(n.List)
		o.list(n.ElseList)
	case *parse.WithNode:
		o.record(o.pipe(n.Pipe), rules.Warning) // uses of dot are not tracked
		o.list(n.List)
		o.list(n.ElseList)
	case *parse.RangeNode:
		if call := o.pipe(n.Pipe); call != nil {
			severity := rules.Warning // the order of map entries does not matter
			if listItem().MatchString(n.List.String()) {
				severity = rules.Error
			}
			o.record(call, severity)
		}
		o.list(n.List)
		o.list(n.ElseList)
	case *parse.TemplateNode:
		if n.Pipe != nil {
			o.record(o.pipe(n.Pipe), rules.Warning)
		}
	}
}

// pipe returns the call that determines the order of a pipeline's result, or nil.
func (o *orderChecker) pipe(p *parse.PipeNode) parse.Node {
	var last parse.Node
	for _, c := range p.Cmds {
		last = o.command(c, last)
	}
	return last
}

// command is like pipe, for one command and its piped argument.
func (o *orderChecker) command(c *parse.CommandNode, piped parse.Node) parse.Node {
	call := piped
	for _, arg := range c.Args {
		switch arg := arg.(type) {
		case *parse.PipeNode:
			if inner := o.pipe(arg); inner != nil {
				call = inner
			}
		case *parse.VariableNode:
			if made := o.unsorted[arg.Ident[0]]; made != nil {
				call = made
			}
		}
	}
	id, ok := c.Args[0].(*parse.IdentifierNode)
	switch {
	case !ok:
		return call
	case orderInsensitive[id.Ident]:
		return nil
	case id.Ident == "keys" || id.Ident == "values":
		return id
	case id.Ident == "include" || id.Ident == "tpl":
		o.record(call, rules.Warning) // not tracked into the callee
		return nil
	default:
		return call
	}
}
