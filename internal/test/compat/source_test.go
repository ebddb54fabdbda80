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
	packages := parsePackages(t, "api", "internal")
	structs := indexStructs(packages)
	for dir, files := range packages {
		e.addReasons(files)
		for _, file := range files {
			e.addWireNames(recordedName(dir), file, structs[recordedName(dir)])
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
func (e *entries) addWireNames(pkg string, file *ast.File, structs structIndex) {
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
			fields := structs.jsonFields(file.Name.Name, node)
			if len(fields) > 0 && slices.Contains(jsonPackages, pkg) {
				slices.Sort(fields)
				e.add("json", pkg+"/", strings.Join(fields, " "))
			}
		}
	}
}

// structIndex has the structs of one package tree, by PACKAGE.TYPE.
type structIndex map[string]*ast.StructType

// indexStructs returns an index for each recorded name in jsonPackages.
func indexStructs(packages map[string][]*ast.File) map[string]structIndex {
	indexes := map[string]structIndex{}
	for _, name := range jsonPackages {
		indexes[name] = structIndex{}
	}

	for dir, files := range packages {
		index, isRecorded := indexes[recordedName(dir)]
		if !isRecorded {
			continue
		}
		for _, file := range files {
			index.addFile(file)
		}
	}
	return indexes
}

func (index structIndex) addFile(file *ast.File) {
	for node := range ast.Preorder(file) {
		spec, isType := node.(*ast.TypeSpec)
		if !isType {
			continue
		}
		if s, isStruct := spec.Type.(*ast.StructType); isStruct {
			index[file.Name.Name+"."+spec.Name.Name] = s
		}
	}
}

// jsonFields returns the JSON tags of a struct in the package pkg. Like encoding/json, it includes those of embedded
// structs, if they are in the index.
func (index structIndex) jsonFields(pkg string, s *ast.StructType) (fields []string) {
	for _, field := range s.Fields.List {
		tag := jsonTag(field)
		if tag != "" && tag != "-" {
			fields = append(fields, tag)
		}
		if tag != "" || len(field.Names) > 0 {
			continue
		}

		name := types.ExprString(field.Type)
		if !strings.Contains(name, ".") {
			name = pkg + "." + name
		}
		if embedded := index[name]; embedded != nil {
			embeddedPkg, _, _ := strings.Cut(name, ".")
			fields = append(fields, index.jsonFields(embeddedPkg, embedded)...)
		}
	}
	return fields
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
	useRecordedImportName(file)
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

// useRecordedImportName qualifies the types of api/v1alpha1 as interface.txt does. An import's name is not part of the interface.
func useRecordedImportName(file *ast.File) {
	for node := range ast.Preorder(file) {
		selector, isSelector := node.(*ast.SelectorExpr)
		if !isSelector {
			continue
		}
		if qualifier, isName := selector.X.(*ast.Ident); isName && qualifier.Name == "v1alpha1" {
			qualifier.Name = "addons"
		}
	}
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
