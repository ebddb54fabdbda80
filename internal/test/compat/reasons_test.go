package compat

import (
	"go/ast"
	"go/types"
	"regexp"
	"strings"
)

var (
	reasonName  = regexp.MustCompile(`^[Rr]eason([A-Z]\w*)?$`)
	reasonValue = regexp.MustCompile(`^"[A-Z][A-Za-z]+"$`)
)

// addReasons adds the reasons of one package's conditions and events. A reason is a string literal that is assigned to,
// passed as or returned by something named reason, reasonSomething or ReasonSomething.
func (e *entries) addReasons(files []*ast.File) {
	parameters := parameterNames(files)
	assign := func(name string, value ast.Expr) {
		literal, ok := value.(*ast.BasicLit)
		if ok && reasonName.MatchString(name) && reasonValue.MatchString(literal.Value) {
			e.add("reason", literal.Value)
		}
	}
	for _, file := range files {
		function := ""
		for node := range ast.Preorder(file) {
			switch node := node.(type) {
			case *ast.FuncDecl:
				function = node.Name.Name
			case *ast.ReturnStmt:
				for _, result := range node.Results {
					assign(function, result)
				}
			case *ast.ValueSpec:
				for i, value := range node.Values {
					assign(node.Names[i].Name, value)
				}
			case *ast.AssignStmt:
				for i, value := range node.Rhs {
					assign(unqualified(node.Lhs[i]), value)
				}
			case *ast.KeyValueExpr:
				assign(unqualified(node.Key), node.Value)
			case *ast.CallExpr:
				for _, names := range parameters[unqualified(node.Fun)] {
					for i := range min(len(names), len(node.Args)) {
						assign(names[i], node.Args[i])
					}
				}
			}
		}
	}
}

// parameterNames returns the parameter names of the functions, methods and closures with each name.
func parameterNames(files []*ast.File) map[string][][]string {
	functions := map[string][][]string{}
	add := func(function string, signature *ast.FuncType) {
		var names []string
		for _, field := range signature.Params.List {
			for _, name := range field.Names {
				names = append(names, name.Name)
			}
		}
		functions[function] = append(functions[function], names)
	}
	for _, file := range files {
		for node := range ast.Preorder(file) {
			switch node := node.(type) {
			case *ast.FuncDecl:
				add(node.Name.Name, node.Type)
			case *ast.AssignStmt:
				if closure, ok := node.Rhs[0].(*ast.FuncLit); ok {
					add(unqualified(node.Lhs[0]), closure.Type)
				}
			}
		}
	}
	return functions
}

// unqualified returns the last name of a selector such as p.status.Reason.
func unqualified(expr ast.Expr) string {
	name := types.ExprString(expr)
	return name[strings.LastIndex(name, ".")+1:]
}
