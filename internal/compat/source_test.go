package compat

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// jsonPackages declare CLI output. The API's types are covered by the OpenAPI document.
var jsonPackages = []string{"cli", "guard", "inputs", "lint"}

var (
	metricName = regexp.MustCompile(`^"zae_[a-z_]+"$`)
	reasonName = regexp.MustCompile(`^[Rr]eason[A-Z]`)
)

// addSource adds the parts of the interface that only the source lists.
func (e *entries) addSource(t *testing.T) {
	for _, dir := range []string{"api/v1alpha1", "internal"} {
		must(t, fs.WalkDir(os.DirFS(root), dir, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			file, err := parser.ParseFile(token.NewFileSet(), root+path, nil, parser.SkipObjectResolution)
			if err != nil {
				return err
			}
			e.addWireNames(strings.Split(path, "/")[1], file)
			if dir != "internal" {
				e.addExports(file)
			}
			return nil
		}))
	}
}

// addWireNames adds metric names, condition and event reasons, and JSON fields.
func (e *entries) addWireNames(pkg string, file *ast.File) {
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.BasicLit:
			if pkg == "telemetry" && metricName.MatchString(node.Value) {
				e.add("metric", node.Value)
			}
		case *ast.ValueSpec:
			if len(node.Values) == 1 && reasonName.MatchString(node.Names[0].Name) {
				if literal, ok := node.Values[0].(*ast.BasicLit); ok && literal.Kind == token.STRING {
					e.add("reason", literal.Value)
				}
			}
		case *ast.StructType:
			var fields []string
			for _, field := range node.Fields.List {
				if tag := jsonTag(field); tag != "" && tag != "-" {
					fields = append(fields, tag)
				}
			}
			if len(fields) > 0 && slices.Contains(jsonPackages, pkg) {
				slices.Sort(fields)
				e.add("json", pkg+"/", strings.Join(fields, " "))
			}
		}
	}
}

func jsonTag(field *ast.Field) string {
	if field.Tag == nil {
		return ""
	}
	return reflect.StructTag(strings.Trim(field.Tag.Value, "`")).Get("json")
}

// addExports adds the exported declarations of a public package.
func (e *entries) addExports(file *ast.File) {
	ast.FileExports(file)
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			e.add("go func", typesOf(node.Recv), node.Name, typesOf(node.Type.Params), typesOf(node.Type.Results))
		case *ast.ValueSpec:
			for i, name := range node.Names {
				words := []any{"go value", name}
				if node.Type != nil {
					words = append(words, types.ExprString(node.Type))
				}
				if i < len(node.Values) {
					words = append(words, types.ExprString(node.Values[i]))
				}
				e.add(words...)
			}
		case *ast.TypeSpec:
			if s, ok := node.Type.(*ast.StructType); ok {
				for _, field := range s.Fields.List {
					e.add("go field", node.Name, field.Names, types.ExprString(field.Type), jsonTag(field))
				}
			} else {
				e.add("go type", node.Name, types.ExprString(node.Type))
			}
		default:
			return true
		}
		return false
	})
}

func typesOf(list *ast.FieldList) []string {
	if list == nil {
		return nil
	}
	var out []string
	for _, field := range list.List {
		for range max(len(field.Names), 1) {
			out = append(out, types.ExprString(field.Type))
		}
	}
	return out
}
