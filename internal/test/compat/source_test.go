package compat

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// jsonPackages declare CLI output. The API's types are covered by the OpenAPI document.
var jsonPackages = []string{"capability", "cli", "guard", "inputs", "lint", "serviceplan"}

// recordedName returns the name under which interface.txt lists a package: that of its tree, without the group.
func recordedName(dir string) string {
	tree := strings.Split(dir, "/")[1]
	if tree == "service" || tree == "values" {
		return path.Base(dir)
	}
	return tree
}

var (
	metricName = regexp.MustCompile(`^"zae_[a-z_]+"$`)
	// markName matches the keys of zae's labels, annotations and finalizers.
	markName = regexp.MustCompile(`^"([a-z]+\.)?zaentrum\.io/[a-z-]+"$`)
)

// addSource adds the parts of the interface that only the source lists.
func (e *entries) addSource(t *testing.T) {
	for dir, files := range parsePackages(t, "api", "internal") {
		e.addReasons(files)
		for _, file := range files {
			e.addWireNames(recordedName(dir), file)
			if strings.HasPrefix(dir, "api/") {
				e.addExports(dir, file)
			}
		}
	}
}

// parsePackages returns the files of each package below the directories, without tests.
func parsePackages(t *testing.T, dirs ...string) map[string][]*ast.File {
	packages := map[string][]*ast.File{}
	for _, dir := range dirs {
		must(t, fs.WalkDir(os.DirFS(root), dir, func(name string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
				return err
			}
			file, err := parser.ParseFile(token.NewFileSet(), root+name, nil, parser.SkipObjectResolution)
			pkg := path.Dir(name)
			if services := "internal/operator/service"; strings.HasPrefix(pkg, services+"/") {
				pkg = services // its packages pass reasons to each other's functions
			}
			packages[pkg] = append(packages[pkg], file)
			return err
		}))
	}
	return packages
}

// addWireNames adds metric names, marks and JSON fields.
func (e *entries) addWireNames(pkg string, file *ast.File) {
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.BasicLit:
			if pkg == "telemetry" && metricName.MatchString(node.Value) {
				e.add("metric", node.Value)
			}
			if pkg != "telemetry" && markName.MatchString(node.Value) {
				e.add("mark", node.Value)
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
func (e *entries) addExports(dir string, file *ast.File) {
	prefix := "go " + dir
	if dir == "api/v1alpha1" {
		prefix = "go" // the only public package of the first release
	}
	ast.FileExports(file)
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			e.add(prefix, "func", typesOf(node.Recv), node.Name, typesOf(node.Type.Params), typesOf(node.Type.Results))
		case *ast.ValueSpec:
			for i, name := range node.Names {
				words := []any{prefix, "value", name}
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
					e.add(prefix, "field", node.Name, field.Names, types.ExprString(field.Type), jsonTag(field))
				}
			} else {
				e.add(prefix, "type", node.Name, types.ExprString(node.Type))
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
