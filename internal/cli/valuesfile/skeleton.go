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

// AddInputs puts the inputs that belong into a file below a root, and says of the others how they are given.
func (s *Skeleton) AddInputs(root *Node, list []inputs.Input) {
	var apart []string
	for _, in := range list {
		switch {
		case in.Secret && in.Generate != "":
			apart = append(apart, in.Path+": generated, unless given: --set-secret "+in.Path)
		case in.Secret:
			apart = append(apart, in.Path+": secret, not for a file: --set-secret "+in.Path)
		case in.Generate != "":
			apart = append(apart, in.Path+": generated, unless given")
		case in.Unaddressable:
			apart = append(apart, in.Path+": has a key with a dot in it, or an empty one; write it by hand")
		default:
			root.put(strings.Split(in.Path, "."), in)
		}
	}
	for _, line := range apart {
		s.Comment(0, line)
	}
}

// Node is a group of inputs, one input, or a value that is no input.
type Node struct {
	key      string
	input    *inputs.Input
	extra    *any // a value that stands here and is no input's
	children []*Node
}

// child is the branch of a key, made where there is none.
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

// Skeleton writes a values file: "## " explains, "# " is a line to be uncommented.
type Skeleton struct {
	// Required tells which inputs have to be given, and live which ones are no comments.
	Required, Enabled func(inputs.Input) bool
	// Value is what an input is shown with.
	Value func(inputs.Input) any
	Out   strings.Builder
}

func (s *Skeleton) Comment(depth int, text string) {
	s.Out.WriteString(strings.Repeat("  ", depth) + "## " + ui.Printable(text) + "\n")
}

// hasEnabled tells whether something below a branch is no comment. A group of comments alone must be one too: its bare
// key would be a null, which takes the chart's values away.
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
				return fault.New(fault.Chart, "chart: the default of %s cannot be written", kid.input.Path)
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

// describe says what an input is, above it.
func (s *Skeleton) describe(in inputs.Input, depth int) {
	for _, text := range ui.NonEmpty(in.Title, in.Description) {
		s.Comment(depth, text)
	}
	var facts []string
	switch {
	case s.Required(in):
		facts = append(facts, "has to be given")
	case in.RequiredWhen != "":
		facts = append(facts, "required "+in.RequiredWhen)
	}
	if in.HoldsSecrets {
		facts = append(facts, "parts of it are secret and not for a file")
	}
	limits := prompt.Constraints(in)
	s.Comment(depth, strings.Join(slices.Concat(limits[:1], facts, limits[1:]), ", "))
}
