package chart

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"helm.sh/helm/v3/pkg/ignore"

	"zaentrum.io/zae/internal/fault"
)

// LoadDir loads a local chart directory within the limits of Load. Like Helm, it honors .helmignore and follows symlinks.
func LoadDir(dir string) (*Chart, error) {
	b := newBudget()
	w, err := walk(dir, b)
	if err != nil {
		return nil, err
	}
	return load(w.files, b)
}

type dirWalker struct {
	root   string
	rules  *ignore.Rules
	budget *budget
	files  []File
	links  []string
}

func walk(dir string, b *budget) (*dirWalker, error) {
	w := &dirWalker{root: dir, rules: ignore.Empty(), budget: b}
	if data, err := os.ReadFile(filepath.Join(dir, ignore.HelmIgnore)); err == nil {
		if w.rules, err = ignore.Parse(bytes.NewReader(data)); err != nil {
			return nil, w.fail(ignore.HelmIgnore, "is invalid: "+printable(err.Error()))
		}
	}
	w.rules.AddDefaults()
	return w, w.visit(".", nil)
}

// visit reads a file or directory. parents are the directories above it, for detecting symlink loops.
func (w *dirWalker) visit(name string, parents []fs.FileInfo) error {
	full := filepath.Join(w.root, filepath.FromSlash(name))
	info, err := os.Stat(full)
	if err != nil {
		if link, err := os.Lstat(full); err == nil && w.rules.Ignore(name, link) {
			return nil // a dangling symlink that is ignored anyway
		}
		return w.readError(name, err)
	}
	if w.rules.Ignore(name, info) {
		return nil
	}
	if err := w.budget.entry(); err != nil {
		return err
	}
	if target, err := os.Readlink(full); err == nil && name != "." {
		w.links = append(w.links, printable(name)+" -> "+printable(target))
	}
	switch {
	case info.Mode().IsRegular():
		if err := w.budget.take(info.Size()); err != nil {
			return err
		}
		data, err := os.ReadFile(full)
		w.files = append(w.files, File{name, bytes.TrimPrefix(data, utf8BOM)})
		return w.readError(name, err)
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

func (w *dirWalker) readError(name string, err error) error {
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		return w.fail(name, "cannot be read: "+pathErr.Err.Error())
	}
	return err
}

func (w *dirWalker) fail(name, why string) error {
	return fault.New(fault.Chart, "chart %s: %s %s", printable(w.root), printable(name), why)
}
