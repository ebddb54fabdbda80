package archtest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// A lazy.Regexp is compiled on first use, so a syntax error could otherwise go unnoticed. Eager ones slow down startup.
func TestRegexps_AreLazyAndValid(t *testing.T) {
	found := 0
	err := filepath.WalkDir(filepath.Join("..", ".."), func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") || strings.HasSuffix(path, "lazy.go") {
			return err
		}
		set := token.NewFileSet()
		file, err := parser.ParseFile(set, path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for _, declared := range file.Decls {
			if variables, ok := declared.(*ast.GenDecl); ok {
				ast.Inspect(variables, func(n ast.Node) bool {
					if _, inside := n.(*ast.FuncLit); inside { // not evaluated at startup
						return false
					}
					if called(n, "regexp", "MustCompile") {
						t.Errorf("%s: compiled at every start: use lazy.Regexp", set.Position(n.Pos()))
					}
					return true
				})
			}
		}
		ast.Inspect(file, func(n ast.Node) bool {
			if !called(n, "lazy", "Regexp") {
				return true
			}
			found++
			text, ok := constant(n.(*ast.CallExpr).Args[0])
			if !ok {
				t.Errorf("%s: the pattern must consist of string literals", set.Position(n.Pos()))
			} else if _, err := regexp.Compile(text); err != nil {
				t.Errorf("%s: %v", set.Position(n.Pos()), err)
			}
			return true
		})
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if found < 50 {
		t.Errorf("found only %d patterns", found)
	}
}

func called(n ast.Node, from, name string) bool {
	call, ok := n.(*ast.CallExpr)
	if !ok {
		return false
	}
	selector, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return false
	}
	x, ok := selector.X.(*ast.Ident)
	return ok && x.Name == from && selector.Sel.Name == name
}

// constant evaluates a string literal or a concatenation of literals.
func constant(e ast.Expr) (string, bool) {
	switch e := e.(type) {
	case *ast.BasicLit:
		text, err := strconv.Unquote(e.Value)
		return text, err == nil
	case *ast.BinaryExpr:
		left, ok := constant(e.X)
		right, also := constant(e.Y)
		return left + right, ok && also && e.Op == token.ADD
	}
	return "", false
}
