package static

import (
	"fmt"
	"slices"
	"text/template/parse"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/values"
)

// orderInsensitive lists the functions whose result does not depend on the order of a list.
var orderInsensitive = map[string]bool{
	"sortAlpha": true,
	"len":       true,
	"has":       true,
	"empty":     true,
	"not":       true,
	"kindOf":    true,
	"typeOf":    true,
	"kindIs":    true,
	"typeIs":    true,
	"and":       true,
	"or":        true,
	"ternary":   true,
	"eq":        true,
	"ne":        true,
	"max":       true,
	"min":       true,
	"maxf":      true,
	"minf":      true,
	"add":       true,
	"fail":      true,
}

// checkOrder reports calls to Sprig's keys and values functions whose random order reaches the output.
func (s *Checker) checkOrder(d define) (found []report.Finding) {
	o := &orderChecker{unsorted: map[string]parse.Node{}}
	o.list(d.tree.Root)
	for _, call := range o.seen {
		if path := s.Usage.listed[call.node]; path != nil {
			def, _ := values.Get(s.Defaults, path)
			if m, _ := def.(map[string]any); len(m) <= 1 && !s.Declares(path) {
				call.severity = rules.Warning // a second key would be an undeclared value
			}
			if s.hasAtMostOneKey(path) {
				continue
			}
		}
		at := source.PositionAt(d.src.Text, int(call.node.Pos))
		found = append(found, report.Finding{
			Rule:     "not-deterministic",
			Severity: call.severity,
			File:     d.src.File,
			Message:  fmt.Sprintf("%s returns items in random order (line %d)", call.node.Ident, at.Line),
			Fix:      "Pipe the result through sortAlpha, or range over the map itself, which iterates in key order.",
		}.At(at))
	}
	return found
}

// hasAtMostOneKey reports whether the schema limits a map to a single key.
func (s *Checker) hasAtMostOneKey(path []string) bool {
	return slices.ContainsFunc(s.document.Resolve(-1, s.document.Property(path)), func(n *source.JSONNode) bool {
		properties, _ := n.Fields["properties"].Value().(map[string]any)
		closed := n.Fields["additionalProperties"].Value() == false && n.Fields["patternProperties"] == nil
		return (closed && len(properties) <= 1) || n.Fields["maxProperties"].Value() == int64(1)
	})
}

// orderChecker follows the results of Sprig's keys and values functions through one template. Their order is random,
// and a few renders would reveal that only by chance.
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
			severity := rules.Warning // order does not matter if the loop renders map entries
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

// recordListed notes the path of the map passed to a "keys" or "values" call, if that call always receives the same
// map.
func (w *walker) recordListed(call parse.Node, args []argument) {
	var path []string
	if len(args) == 1 && len(args[0].paths) == 1 && len(args[0].fields) == 0 {
		if all := args[0].paths[0].valuePaths(); len(all) == 1 {
			path = all[0]
		}
	}
	if previous, ok := w.listed[call]; ok && !slices.Equal(previous, path) {
		path = nil
	}
	w.listed[call] = path
}
