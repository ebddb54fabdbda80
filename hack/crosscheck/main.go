// Command crosscheck type-checks zae for other platforms, which is much faster than cross-compiling. It misses
// errors that only the compiler or linker reports; make verify-release covers those.
//
//	go run ./hack/crosscheck darwin/arm64 windows/amd64
package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

func main() {
	if len(os.Args) < 2 {
		fmt.Fprintln(os.Stderr, "usage: crosscheck GOOS/GOARCH...")
		os.Exit(2)
	}
	for _, target := range os.Args[1:] {
		if err := check(".", target); err != nil {
			fmt.Fprintf(os.Stderr, "for %s: %v\n", target, err)
			os.Exit(1)
		}
		fmt.Printf("%s: ok\n", target)
	}
}

// check type-checks a module's commands and their imports for a target such as windows/amd64. For macOS, where the
// unit tests must compile too, it checks every package with its tests.
func check(dir, target string) error {
	system, arch, ok := strings.Cut(target, "/")
	if !ok {
		return errors.New("target must be GOOS/GOARCH, such as windows/amd64")
	}

	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}

	ours := func(file string) bool { return strings.HasPrefix(file, dir+string(filepath.Separator)) }
	pattern, tests := "./cmd/...", system == "darwin"
	if tests {
		pattern = "./..."
	}

	loaded, err := packages.Load(&packages.Config{
		Dir:   dir,
		Tests: tests,
		Mode: packages.NeedName | packages.NeedFiles | packages.NeedCompiledGoFiles | packages.NeedImports | packages.NeedDeps |
			packages.NeedTypes | packages.NeedSyntax | packages.NeedTypesSizes,
		Env: append(os.Environ(), "CGO_ENABLED=0", "GOOS="+system, "GOARCH="+arch),
		// Skip function bodies in dependencies, which take most of the time.
		ParseFile: func(set *token.FileSet, name string, source []byte) (*ast.File, error) {
			file, err := parser.ParseFile(set, name, source, parser.SkipObjectResolution)
			if err == nil && !ours(name) {
				stripBodies(file)
			}
			return file, err
		},
	}, pattern)
	if err != nil {
		return err
	}

	var problems []string
	for p := range packages.Postorder(loaded) {
		for _, e := range p.Errors {
			// Stripping bodies causes unused-import errors in dependencies, and in the generated main package of a test.
			if e.Kind != packages.TypeError || slices.ContainsFunc(p.GoFiles, ours) {
				problems = append(problems, e.Error())
			}
		}
	}

	if len(problems) == 0 {
		return nil
	}

	const most = 20
	return errors.New("\n  " + strings.Join(problems[:min(len(problems), most)], "\n  "))
}

func stripBodies(file *ast.File) {
	for _, d := range file.Decls {
		if f, ok := d.(*ast.FuncDecl); ok {
			f.Body = nil
		}
	}
}
