package render

import (
	"errors"
	"fmt"
	"strings"
	"text/template"
	"text/template/parse"

	"zaentrum.io/zae/internal/kube/manifest"
)

// GoTemplate is a parsed standalone Go template, in which reading a missing key or printing nil is an error. It is not
// safe for concurrent use.
type GoTemplate struct {
	// Tape must be set before each execution.
	Tape *Tape

	t     *template.Template
	limit int // of the output of the running Execute, and of each include or tpl in it
	depth int // of nested calls to include and tpl
}

// ParseGoTemplate parses text. The name appears in errors.
func ParseGoTemplate(name, text string) (*GoTemplate, error) {
	g := &GoTemplate{t: template.New(name).Funcs(goTemplateFuncs())}
	g.t.Funcs(g.tapedFuncs())
	if err := g.parse(g.t, text); err != nil {
		return nil, goTemplateError(name, err, true) // no value has been read yet
	}
	return g, nil
}

// parse parses text into t, and binds include and tpl to the templates that t can see.
func (g *GoTemplate) parse(t *template.Template, text string) error {
	inherited := map[*parse.Tree]bool{}
	for _, defined := range t.Templates() {
		inherited[defined.Tree] = true
	}

	t.Option("missingkey=error").Funcs(template.FuncMap{
		"include": func(name string, data any) (string, error) {
			defined := t.Lookup(name)
			if defined == nil {
				return "", fmt.Errorf("template %q is not defined", name)
			}
			return g.executeNested(defined, data)
		},
		"tpl": func(text string, data any) (string, error) {
			clone, err := t.Clone() // the text's definitions must not outlive the call
			if err != nil {
				return "", err
			}

			nested := clone.New(fmt.Sprintf("tpl#%d", g.depth+1))
			if err := g.parse(nested, text); err != nil {
				return "", err
			}
			return g.executeNested(nested, data)
		},
	})

	if _, err := t.Parse(text); err != nil {
		return err
	}

	for _, defined := range t.Templates() {
		if !inherited[defined.Tree] {
			addNilChecks(defined.Root)
		}
	}

	return nil
}

// maxNesting is Helm's limit for nested calls to include.
const maxNesting = 1000

var errNesting = fmt.Errorf("include and tpl are nested deeper than %d levels", maxNesting)

func (g *GoTemplate) executeNested(t *template.Template, data any) (string, error) {
	if g.depth == maxNesting {
		return "", errNesting
	}
	g.depth++
	defer func() { g.depth-- }()
	out := limitedBuffer{limit: g.limit}
	err := t.Execute(&out, data)
	if errors.Is(err, errNesting) { // otherwise every level would add its location
		return "", errNesting
	}
	return out.text.String(), err
}

// addNilChecks appends nilCheck to the pipeline of every action that prints a value.
func addNilChecks(lists ...*parse.ListNode) {
	for _, list := range lists {
		if list == nil {
			continue
		}
		for _, node := range list.Nodes {
			switch n := node.(type) {
			case *parse.IfNode:
				addNilChecks(n.List, n.ElseList)
			case *parse.RangeNode:
				addNilChecks(n.List, n.ElseList)
			case *parse.WithNode:
				addNilChecks(n.List, n.ElseList)
			case *parse.ActionNode:
				if len(n.Pipe.Decl) == 0 {
					check := []parse.Node{parse.NewIdentifier(nilCheck).SetPos(n.Pos)}
					n.Pipe.Cmds = append(n.Pipe.Cmds, &parse.CommandNode{NodeType: parse.NodeCommand, Pos: n.Pos, Args: check})
				}
			}
		}
	}
}

// Execute renders at most limit bytes and returns the YAML documents. The template can modify data. Unless verbatim is
// set, errors hold only a location.
func (g *GoTemplate) Execute(data any, limit int, verbatim bool) ([]any, error) {
	g.limit = limit
	out := limitedBuffer{limit: limit}
	err := g.t.Execute(&out, data)
	if errors.Is(err, errOutputLimit) {
		return nil, fmt.Errorf("%s: the output exceeds the limit of %d bytes", g.t.Name(), limit)
	}
	if err != nil {
		return nil, goTemplateError(g.t.Name(), err, verbatim)
	}
	docs, err := manifest.DecodeRendered(out.text.String())
	if err != nil {
		manifest.Locate(err)
		return nil, fmt.Errorf("output of %s: %w", g.t.Name(), err)
	}
	return docs, nil
}

// Objects is like Execute, but expands Lists and normalizes the objects as Render does.
func (g *GoTemplate) Objects(data any, limit int, verbatim bool) (manifest.Set, error) {
	docs, err := g.Execute(data, limit, verbatim)
	if err != nil {
		return nil, err
	}
	var set manifest.Set
	for _, doc := range docs {
		if set, err = appendObjects(set, g.t.Name(), doc); err != nil {
			return nil, fmt.Errorf("output of %s: %w", g.t.Name(), err)
		}
	}
	for _, o := range set {
		normalize(o)
	}
	return set, nil
}

// goTemplateError shortens a text/template error to its location and cause.
func goTemplateError(name string, err error, verbatim bool) error {
	location := name
	message := strings.TrimPrefix(err.Error(), "template: "+name)
	if match := position().FindStringSubmatch(message); match != nil {
		location += match[1]
		message = strings.TrimPrefix(message[len(match[0]):], `executing "`+name+`" `)
	}
	var failed failError
	switch {
	case errors.Is(err, errNilPrinted):
		message = errNilPrinted.Error()
	case errors.Is(err, errNesting):
		message = errNesting.Error()
	case !verbatim:
		message = ""
	case errors.As(err, &failed):
		message = string(failed)
	}
	return errors.New(withMessage("template error at "+location, message))
}

var errOutputLimit = errors.New("output limit exceeded")

type limitedBuffer struct {
	text  strings.Builder
	limit int
}

func (b *limitedBuffer) Write(p []byte) (int, error) {
	if b.text.Len()+len(p) > b.limit {
		return 0, errOutputLimit
	}
	b.text.Grow(len(p)) // doubles the capacity, which leaves less garbage than append
	return b.text.Write(p)
}
