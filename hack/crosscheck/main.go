// Command compiles tells whether zae's source fits other systems than this one, without compiling it for them: for each of
// them it checks the types of the command and of all that it imports, as that system has it. What it does not find is what
// only a compiler or a linker does; make released builds for all of them.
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
	"strings"

	"golang.org/x/tools/go/packages"
)

func main() {
	if len(os.Args) < 2 {
		fmt.Fprintln(os.Stderr, "usage: compiles SYSTEM/ARCHITECTURE …")
		os.Exit(2)
	}
	for _, target := range os.Args[1:] {
		if err := check(".", target); err != nil {
			fmt.Fprintf(os.Stderr, "for %s: %v\n", target, err)
			os.Exit(1)
		}
		fmt.Printf("the source fits %s\n", target)
	}
}

// check loads the commands of a module, and what they import, for a target such as windows/amd64, and says what does not fit.
func check(dir, target string) error {
	system, arch, ok := strings.Cut(target, "/")
	if !ok {
		return errors.New("a target is a system and an architecture, such as windows/amd64")
	}
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	ours := func(file string) bool { return strings.HasPrefix(file, dir+string(filepath.Separator)) }
	loaded, err := packages.Load(&packages.Config{
		Dir: dir,
		Mode: packages.NeedName | packages.NeedFiles | packages.NeedCompiledGoFiles | packages.NeedImports | packages.NeedDeps |
			packages.NeedTypes | packages.NeedSyntax | packages.NeedTypesSizes | packages.NeedModule,
		Env: append(os.Environ(), "CGO_ENABLED=0", "GOOS="+system, "GOARCH="+arch),
		// What functions do that are not ours takes most of the time, and others have compiled it.
		ParseFile: func(set *token.FileSet, name string, source []byte) (*ast.File, error) {
			file, err := parser.ParseFile(set, name, source, parser.SkipObjectResolution)
			if err == nil && !ours(name) {
				empty(file)
			}
			return file, err
		},
	}, "./cmd/...")
	if err != nil {
		return err
	}
	var wrong []string
	for p := range packages.Postorder(loaded) {
		for _, e := range p.Errors {
			// Without its functions, a package does not use all that it imports.
			if e.Kind != packages.TypeError || p.Module != nil && p.Module.Main {
				wrong = append(wrong, e.Error())
			}
		}
	}
	if len(wrong) == 0 {
		return nil
	}
	const most = 20
	return errors.New("\n  " + strings.Join(wrong[:min(len(wrong), most)], "\n  "))
}

// empty takes out what functions do.
func empty(file *ast.File) {
	for _, d := range file.Decls {
		if f, ok := d.(*ast.FuncDecl); ok {
			f.Body = nil
		}
	}
}
