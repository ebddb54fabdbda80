package chart

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/atomicfile"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

const gitDir = ".git"

type dirWalker struct {
	root    string
	rules   ignoreRules
	budget  *budget
	files   []File
	links   []string
	ignored []string // by .helmignore
}

// walk reads a chart directory within the limits of Load. Like Helm, it honors .helmignore and follows symlinks.
func walk(dir string) (*dirWalker, error) {
	w := &dirWalker{root: dir, budget: newBudget()}
	data, err := os.ReadFile(filepath.Join(dir, IgnoreFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, w.readError(IgnoreFile, err)
	}
	if err := w.checkEncoding(IgnoreFile, data); err != nil {
		return nil, err
	}
	w.rules, err = parseIgnoreRules(data)
	if err != nil {
		return nil, w.fail(IgnoreFile, "is invalid: "+err.Error())
	}
	return w, w.visit(".", nil)
}

// visit reads a file or directory. parents are the directories above it, for detecting symlink loops.
func (w *dirWalker) visit(name string, parents []fs.FileInfo) error {
	full := filepath.Join(w.root, filepath.FromSlash(name))
	info, err := os.Stat(full)
	if err != nil {
		if _, err := os.Lstat(full); err == nil && w.rules.hide(name, false) {
			return nil // a dangling symlink that is ignored anyway
		}
		return w.readError(name, err)
	}

	if path.Base(name) == gitDir {
		return nil
	}
	if w.rules.hide(name, info.IsDir()) {
		w.ignored = append(w.ignored, name)
		return nil
	}
	if err := w.budget.entry(); err != nil {
		return err
	}

	if target, err := os.Readlink(full); err == nil && name != "." {
		w.links = append(w.links, Printable(name)+" -> "+Printable(target))
	}

	switch {
	case info.Mode().IsRegular():
		if err := w.budget.take(info.Size()); err != nil {
			return err
		}
		data, err := os.ReadFile(full)
		if err != nil {
			return w.readError(name, err)
		}
		w.files = append(w.files, File{name, bytes.TrimPrefix(data, utf8BOM)})
		return w.checkEncoding(name, data)
	case !info.IsDir():
		return w.fail(name, "is not a regular file or directory")
	case slices.ContainsFunc(parents, func(parent fs.FileInfo) bool { return os.SameFile(parent, info) }):
		return w.fail(name, "is a symlink loop")
	case path.Base(name) == crdsDir:
		w.files = append(w.files, File{Name: name + "/"})
	}

	entries, err := os.ReadDir(full)
	for _, entry := range entries {
		if err := w.visit(path.Join(name, entry.Name()), append(parents, info)); err != nil {
			return err
		}
	}
	return w.readError(name, err)
}

// checkEncoding refuses UTF-16 in the files whose parsers cannot read it. Windows PowerShell appends it without a byte
// order mark, so only its NUL bytes identify it.
func (w *dirWalker) checkEncoding(name string, data []byte) error {
	isTemplate := strings.HasPrefix(name, "templates/") && slices.Contains([]string{".yaml", ".yml", ".tpl"}, path.Ext(name))
	needsUTF8 := isTemplate || name == IgnoreFile || name == "values.schema.json"
	if needsUTF8 && slices.Contains(data, 0) {
		return w.fail(name, "is not UTF-8 text; save the file as UTF-8")
	}
	return nil
}

// omitPrivate removes the private files that the chart does not need, and those that the user passes secrets in.
func (w *dirWalker) omitPrivate(secretFiles []string) (omitted []PrivateFile, _ error) {
	for _, f := range w.files {
		if !slices.ContainsFunc(secretFiles, func(secret string) bool { return atomicfile.SameFile(secret, filepath.Join(w.root, f.Name)) }) {
			continue
		}
		if isStructural(f.Name) {
			return nil, w.fail(f.Name, "is part of the chart, so it cannot hold secrets; move them to another file")
		}
		omitted = append(omitted, PrivateFile{Name: f.Name, Kind: "this command reads secrets from it"})
	}
	isOmitted := func(f File) bool {
		return slices.ContainsFunc(omitted, func(p PrivateFile) bool { return p.Name == f.Name })
	}
	w.files = slices.DeleteFunc(w.files, isOmitted)
	omitted = append(omitted, slices.DeleteFunc(PrivateFiles(w.files), func(f PrivateFile) bool { return f.Needed })...)
	w.files = slices.DeleteFunc(w.files, isOmitted)
	return omitted, nil
}

// checkIgnored fails if .helmignore hides Chart.yaml or a dependency. Otherwise they would be reported as missing.
func (w *dirWalker) checkIgnored() error {
	required := []string{"Chart.yaml"}
	if i := slices.IndexFunc(w.files, func(f File) bool { return f.Name == "Chart.yaml" }); i >= 0 {
		tree, _ := values.Decode(w.files[i].Data) // Load reports an invalid file
		for key, name := range values.All(tree["dependencies"]) {
			if key == "name" {
				required = append(required, fmt.Sprint("charts/", name))
			}
		}
	}
	for _, prefix := range required {
		packaged := slices.ContainsFunc(w.files, func(f File) bool { return strings.HasPrefix(f.Name, prefix) })
		hidden := slices.IndexFunc(w.ignored, func(name string) bool { return strings.HasPrefix(name, prefix) || name == path.Dir(prefix) })
		if !packaged && hidden >= 0 {
			return fault.From(w.fail(w.ignored[hidden], "is required, but .helmignore hides it")).
				WithHint("a pattern such as *.tgz matches in every directory, unlike /*.tgz; one that starts with ! hides everything else")
		}
	}
	return nil
}

func (w *dirWalker) readError(name string, err error) error {
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		return w.fail(name, "cannot be read: "+pathErr.Err.Error())
	}
	return err
}

func (w *dirWalker) fail(name, why string) error {
	return fault.New(fault.Chart, "chart %s: %s %s", Printable(w.root), Printable(name), why)
}
