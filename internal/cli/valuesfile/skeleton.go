// Package valuesfile generates commented values files from the inputs of a chart.
package valuesfile

import (
	"slices"
	"strings"

	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/values"
)

// AddInputs adds plain inputs to the tree and lists the others in comments.
func (s *Skeleton) AddInputs(root *Node, list []inputs.Input) {
	var apart []string
	for _, in := range list {
		switch {
		case in.Secret && in.Generate != "":
			apart = append(apart, in.Path+": generated unless set with --set-secret "+in.Path)
		case in.Secret:
			apart = append(apart, in.Path+": secret; pass it with --set-secret "+in.Path)
		case in.Generate != "":
			apart = append(apart, in.Path+": generated unless set")
		case in.Unaddressable:
			apart = append(apart, in.Path+": has an empty or dotted key; add it manually")
		default:
			root.put(strings.Split(in.Path, "."), in)
		}
	}
	for _, line := range apart {
		s.Comment(0, line)
	}
}

// Node is a group of inputs, an input, or a value that the schema does not declare.
type Node struct {
	key      string
	input    *inputs.Input
	extra    *any // an undeclared value
	children []*Node
}

// child returns the node for key, creating it if needed.
func (b *Node) child(key string) *Node {
	i := slices.IndexFunc(b.children, func(k *Node) bool { return k.key == key })
	if i < 0 {
		i = len(b.children)
		b.children = append(b.children, &Node{key: key})
	}
	return b.children[i]
}

func (b *Node) put(path []string, in inputs.Input) {
	if len(path) == 0 {
		b.input = &in
		return
	}
	b.child(path[0]).put(path[1:], in)
}

// Skeleton writes a values file. "## " starts a description and "# " a line that can be uncommented.
type Skeleton struct {
	// Required inputs are marked as such. Inputs that are not enabled are commented out.
	Required, Enabled func(inputs.Input) bool
	Value             func(inputs.Input) any
	Out               strings.Builder
}

func (s *Skeleton) Comment(depth int, text string) {
	s.Out.WriteString(strings.Repeat("  ", depth) + "## " + ui.Printable(text) + "\n")
}

// hasEnabled reports whether a node contains an uncommented value. If not, its key must be commented out too: a bare
// key is null, which deletes the chart's defaults.
func (s *Skeleton) hasEnabled(b *Node) bool {
	switch {
	case b.extra != nil:
		return true
	case b.input != nil:
		return s.Enabled(*b.input)
	}
	return slices.ContainsFunc(b.children, s.hasEnabled)
}

func (s *Skeleton) Write(b *Node, depth int) error {
	for _, kid := range b.children {
		if depth == 0 {
			s.Out.WriteString("\n")
		}
		tree, group := map[string]any{kid.key: map[string]any{}}, false
		switch {
		case kid.extra != nil:
			tree[kid.key] = *kid.extra
		case kid.input != nil:
			s.describe(*kid.input, depth)
			v, err := values.Normalize(s.Value(*kid.input))
			if err != nil {
				return fault.New(fault.Chart, "chart: cannot encode the default of %s", kid.input.Path)
			}
			tree[kid.key] = v
		default:
			group = true
		}
		mark := ""
		if !s.hasEnabled(kid) {
			mark = "# "
		}
		text, err := ui.YAML(tree)
		if err != nil {
			return err
		}
		if group {
			text = strings.TrimSuffix(text, " {}\n") + "\n"
		}
		for line := range strings.Lines(text) {
			s.Out.WriteString(strings.TrimRight(strings.Repeat("  ", depth)+mark+line, " \n") + "\n")
		}
		if group {
			if err := s.Write(kid, depth+1); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Skeleton) describe(in inputs.Input, depth int) {
	for _, text := range ui.NonEmpty(in.Title, in.Description) {
		s.Comment(depth, text)
	}
	var facts []string
	switch {
	case s.Required(in):
		facts = append(facts, "required")
	case in.RequiredWhen != "":
		facts = append(facts, "required "+in.RequiredWhen)
	}
	if in.HoldsSecrets {
		facts = append(facts, "contains secrets, which do not belong in this file")
	}
	limits := prompt.Constraints(in)
	s.Comment(depth, strings.Join(slices.Concat(limits[:1], facts, limits[1:]), ", "))
}
