package configfile

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/atomicfile"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
)

// File is the text of the config file as trees, one for each of its documents. Settings are in the first one.
type File struct {
	path     string // where it really is: a person's file may be a link into another directory
	original []byte
	docs     []*yaml.Node
	Root     *yaml.Node // of the first document
	dirty    bool
	// removedComments are comments of what was taken out, which go with it.
	removedComments []string
}

func Open(path string) (*File, error) {
	f := new(File)
	var err error
	if f.path, err = atomicfile.End(path); err != nil {
		return nil, UpdateError(path, err)
	}
	if f.original, err = os.ReadFile(f.path); err != nil && !errors.Is(err, fs.ErrNotExist) || len(f.original) > maxConfig {
		return nil, UpdateError(path, err)
	}
	if f.docs, err = Documents(f.original); err != nil {
		return nil, syntaxError(path, err)
	}
	switch {
	case len(f.docs) == 0: // empty, or comments only
		f.docs = []*yaml.Node{{Kind: yaml.DocumentNode}}
		fallthrough
	case len(f.docs[0].Content) == 0 || f.docs[0].Content[0].Tag == "!!null":
		f.docs[0].Content = []*yaml.Node{{Kind: yaml.MappingNode}}
	}
	f.Root = f.docs[0].Content[0]
	if f.Root.Kind != yaml.MappingNode {
		return nil, fault.New(fault.Usage, "the config file %s is not a list of settings", path)
	}
	return f, nil
}

// Documents are the documents of a YAML text.
func Documents(text []byte) ([]*yaml.Node, error) {
	var out []*yaml.Node
	dec := yaml.NewDecoder(bytes.NewReader(text))
	for {
		doc := new(yaml.Node)
		switch err := dec.Decode(doc); {
		case errors.Is(err, io.EOF):
			return out, nil
		case err != nil:
			return nil, err
		}
		out = append(out, doc)
	}
}

// Find is the place of a setting's key; -1 for none. Settings are known in any case, as they are where they are read.
func (f *File) Find(key string) int {
	for i := 0; i+1 < len(f.Root.Content); i += 2 {
		if strings.EqualFold(f.Root.Content[i].Value, key) {
			return i
		}
	}
	return -1
}

// LineOf is the line that a setting is in; the first one for none.
func (f *File) LineOf(key string) int {
	if i := f.Find(key); i >= 0 {
		return f.Root.Content[i].Line
	}
	return 1
}

// valueNode is the place of a setting's value, made when it is not there.
func (f *File) valueNode(key string, kind yaml.Kind) *yaml.Node {
	f.dirty = true
	if i := f.Find(key); i >= 0 {
		value := f.Root.Content[i+1]
		if value.Kind != kind { // empty: null
			*value = yaml.Node{Kind: kind, HeadComment: value.HeadComment, LineComment: value.LineComment, FootComment: value.FootComment}
		}
		return value
	}
	value := &yaml.Node{Kind: kind}
	f.Root.Content = append(f.Root.Content, &yaml.Node{Kind: yaml.ScalarNode, Value: key}, value)
	return value
}

// Set sets a setting; an empty value takes it out.
func (f *File) Set(key, value string) {
	i := f.Find(key)
	switch {
	case value != "" && i >= 0 && f.Root.Content[i+1].Kind == yaml.ScalarNode && f.Root.Content[i+1].Value == value:
	case value != "":
		f.valueNode(key, yaml.ScalarNode).SetString(value)
	case i >= 0:
		f.removeNodes(f.Root, i, 2)
	}
}

func (f *File) AddContext(one Context) {
	text := func(s string) *yaml.Node {
		n := new(yaml.Node)
		n.SetString(s)
		return n
	}
	list := f.valueNode(KeyContexts, yaml.SequenceNode)
	list.Content = append(list.Content, &yaml.Node{Kind: yaml.MappingNode, Content: []*yaml.Node{
		text("name"), text(one.Name), text("url"), text(one.URL),
	}})
}

// RemoveContext takes out the n-th context.
func (f *File) RemoveContext(n int) {
	list := f.valueNode(KeyContexts, yaml.SequenceNode)
	if f.removeNodes(list, n, 1); len(list.Content) == 0 {
		f.Set(KeyContexts, "")
	}
}

// removeNodes takes nodes out of others. What is said beside them goes with them, and so does what is said above an item of a list;
// above a setting it may be said of the file. What stands below is of what comes next, and stays.
func (f *File) removeNodes(around *yaml.Node, at, count int) {
	f.dirty = true
	var below []string
	for _, n := range around.Content[at : at+count] {
		if around == f.Root && n.HeadComment != "" {
			below = append(below, n.HeadComment)
			n.HeadComment = ""
		}
		WalkNodes(n, func(n *yaml.Node) {
			f.removedComments = append(f.removedComments, n.HeadComment, n.LineComment)
			below = append(below, ui.NonEmpty(n.FootComment)...)
		})
	}
	around.Content = slices.Delete(around.Content, at, at+count)
	if len(below) == 0 {
		return
	}
	text := strings.Join(below, "\n\n")
	if at < len(around.Content) {
		next := around.Content[at]
		next.HeadComment = strings.Join(ui.NonEmpty(text, next.HeadComment), "\n\n")
		return
	}
	around.FootComment = strings.Join(ui.NonEmpty(text, around.FootComment), "\n\n")
}

func WalkNodes(n *yaml.Node, see func(*yaml.Node)) {
	see(n)
	for _, inside := range n.Content {
		WalkNodes(inside, see)
	}
}

// Write replaces the file as a whole, so that no reader meets half of it. What would not be the same afterwards, besides the
// settings that were changed, is left alone, and told.
func (f *File) Write() error {
	if !f.dirty {
		return nil
	}
	text, err := f.encode()
	if err != nil {
		return UpdateError(f.path, err)
	}
	if what := f.lostContent(text); what != "" {
		return fault.New(fault.Usage, "the config file %s is left as it is: %s would not be kept", f.path, what).
			WithHint("change it by hand: zae help environment says where it is, and zae context list shows what is in it")
	}
	mode := fs.FileMode(0o600)
	if info, err := os.Stat(f.path); err == nil {
		mode = info.Mode().Perm()
	}
	if err := atomicfile.Write(f.path, text, mode); err != nil {
		return UpdateError(f.path, err)
	}
	return nil
}

// encode is the file as it is to be.
func (f *File) encode() ([]byte, error) {
	var out bytes.Buffer
	for i, doc := range f.docs {
		if i > 0 {
			out.WriteString("---\n")
		}
		if i == 0 && onlyComments(f.original) {
			out.Write(f.original)
			if len(f.original) > 0 && !bytes.HasSuffix(f.original, []byte("\n")) {
				out.WriteByte('\n')
			}
		}
		if i == 0 && len(f.Root.Content) == 0 { // and not {}
			for _, comment := range ui.NonEmpty(doc.HeadComment, f.Root.HeadComment, f.Root.FootComment, doc.FootComment) {
				out.WriteString(comment + "\n")
			}
			if len(f.docs) > 1 {
				out.WriteString("---\n") // else the second would be the first
			}
			continue
		}
		enc := yaml.NewEncoder(&out)
		enc.SetIndent(2)
		if err := errors.Join(enc.Encode(doc), enc.Close()); err != nil {
			return nil, err
		}
	}
	text := out.Bytes()
	if bytes.Contains(f.original, []byte("\r\n")) {
		text = bytes.ReplaceAll(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")), []byte("\n"), []byte("\r\n"))
	}
	return text, nil
}

// onlyComments tells whether a text has nothing but comments and empty lines.
func onlyComments(text []byte) bool {
	for line := range bytes.Lines(text) {
		if line = bytes.TrimSpace(line); len(line) > 0 && line[0] != '#' {
			return false
		}
	}
	return true
}

// lostContent says what of the file as it was is not in the text; empty for nothing. The settings are not looked at.
func (f *File) lostContent(text []byte) string {
	before, err := Documents(f.original)
	if err != nil {
		return "all of it" // it was read before
	}
	after, err := Documents(text)
	if len(after) == 0 {
		after = []*yaml.Node{{Kind: yaml.DocumentNode}}
	}
	if err != nil || len(after) < len(before) {
		return "a document"
	}
	for i := range before {
		was, err := foreignSettings(before[i], i == 0)
		is, nerr := foreignSettings(after[i], i == 0)
		if err != nil || nerr != nil || !reflect.DeepEqual(was, is) {
			return "a setting that is not zae's"
		}
	}
	left := map[string]int{}
	for _, comment := range comments(text) {
		left[comment]++
	}
	for _, comment := range f.removedComments {
		for line := range strings.Lines(comment) {
			left[strings.TrimSpace(line)]++
		}
	}
	for _, comment := range comments(f.original) {
		if left[comment]--; left[comment] < 0 {
			return "the comment " + ui.Truncate(ui.Printable(comment), 60)
		}
	}
	return ""
}

// configEntry is a setting and its value.
type configEntry struct {
	key   string
	value any
}

// foreignSettings are the settings of a document in their order, without those that zae changes when it is the first one.
func foreignSettings(doc *yaml.Node, first bool) ([]configEntry, error) {
	if len(doc.Content) == 0 || doc.Content[0].Tag == "!!null" {
		return nil, nil
	}
	root := doc.Content[0]
	if root.Kind != yaml.MappingNode {
		var value any
		err := root.Decode(&value)
		return []configEntry{{"", value}}, err
	}
	var out []configEntry
	for i := 0; i+1 < len(root.Content); i += 2 {
		key := root.Content[i].Value
		if first && (strings.EqualFold(key, KeyContext) || strings.EqualFold(key, KeyContexts)) {
			continue
		}
		var value any
		if err := root.Content[i+1].Decode(&value); err != nil {
			return nil, err
		}
		out = append(out, configEntry{key, value})
	}
	return out, nil
}

// comments are what looks like a comment in a text, line by line.
func comments(text []byte) []string {
	var out []string
	for line := range strings.Lines(string(text)) {
		line = strings.TrimSpace(line)
		if i := strings.Index(line, " #"); i >= 0 && !strings.HasPrefix(line, "#") {
			line = line[i+1:]
		}
		if strings.HasPrefix(line, "#") {
			out = append(out, line)
		}
	}
	return out
}
