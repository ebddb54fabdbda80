package render

import "text/template/parse"

// walkSource visits the nodes of a template and of its definitions. It skips one that does not parse, which Helm reports.
func walkSource(text string, visit func(parse.Node)) {
	trees := map[string]*parse.Tree{}
	tree := parse.New("")
	tree.Mode = parse.SkipFuncCheck
	if _, err := tree.Parse(text, "", "", trees); err != nil {
		return
	}
	for _, t := range trees {
		WalkTemplate(t.Root, visit)
	}
}

// WalkTemplate visits n and its descendants in document order. An absent list or pipeline is visited as a nil pointer.
func WalkTemplate(n parse.Node, visit func(parse.Node)) {
	visit(n)
	switch n := n.(type) {
	case *parse.ListNode:
		if n != nil {
			walkEach(n.Nodes, visit)
		}
	case *parse.PipeNode:
		if n != nil {
			walkEach(n.Cmds, visit)
		}
	case *parse.ActionNode:
		WalkTemplate(n.Pipe, visit)
	case *parse.TemplateNode:
		WalkTemplate(n.Pipe, visit)
	case *parse.IfNode:
		walkEach([]parse.Node{n.Pipe, n.List, n.ElseList}, visit)
	case *parse.RangeNode:
		walkEach([]parse.Node{n.Pipe, n.List, n.ElseList}, visit)
	case *parse.WithNode:
		walkEach([]parse.Node{n.Pipe, n.List, n.ElseList}, visit)
	case *parse.CommandNode:
		walkEach(n.Args, visit)
	case *parse.ChainNode:
		WalkTemplate(n.Node, visit)
	}
}

func walkEach[N parse.Node](nodes []N, visit func(parse.Node)) {
	for _, n := range nodes {
		WalkTemplate(n, visit)
	}
}
