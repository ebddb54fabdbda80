package cli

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
	"zaentrum.io/zae/internal/fault"
)

// configFile is the text of the config file as trees, one for each of its documents. Settings are in the first one.
type configFile struct {
	path  string // where it really is: a person's file may be a link into another directory
	was   []byte
	docs  []*yaml.Node
	root  *yaml.Node // of the first document
	dirty bool
	// gone are comments of what was taken out, which go with it.
	gone []string
}

func openConfig(path string) (*configFile, error) {
	f := new(configFile)
	var err error
	if f.path, err = atomicfile.End(path); err != nil {
		return nil, configTrouble(path, err)
	}
	if f.was, err = os.ReadFile(f.path); err != nil && !errors.Is(err, fs.ErrNotExist) || len(f.was) > maxConfig {
		return nil, configTrouble(path, err)
	}
	if f.docs, err = documents(f.was); err != nil {
		return nil, notYAML(path, err)
	}
	switch {
	case len(f.docs) == 0: // empty, or comments only
		f.docs = []*yaml.Node{{Kind: yaml.DocumentNode}}
		fallthrough
	case len(f.docs[0].Content) == 0 || f.docs[0].Content[0].Tag == "!!null":
		f.docs[0].Content = []*yaml.Node{{Kind: yaml.MappingNode}}
	}
	f.root = f.docs[0].Content[0]
	if f.root.Kind != yaml.MappingNode {
		return nil, fault.New(fault.Usage, "the config file %s is not a list of settings", path)
	}
	return f, nil
}

// documents are the documents of a YAML text.
func documents(text []byte) ([]*yaml.Node, error) {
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

// find is the place of a setting's key; -1 for none. Settings are known in any case, as they are where they are read.
func (f *configFile) find(key string) int {
	for i := 0; i+1 < len(f.root.Content); i += 2 {
		if strings.EqualFold(f.root.Content[i].Value, key) {
			return i
		}
	}
	return -1
}

// lineOf is the line that a setting is in; the first one for none.
func (f *configFile) lineOf(key string) int {
	if i := f.find(key); i >= 0 {
		return f.root.Content[i].Line
	}
	return 1
}

// at is the place of a setting's value, made when it is not there.
func (f *configFile) at(key string, kind yaml.Kind) *yaml.Node {
	f.dirty = true
	if i := f.find(key); i >= 0 {
		value := f.root.Content[i+1]
		if value.Kind != kind { // empty: null
			*value = yaml.Node{Kind: kind, HeadComment: value.HeadComment, LineComment: value.LineComment, FootComment: value.FootComment}
		}
		return value
	}
	value := &yaml.Node{Kind: kind}
	f.root.Content = append(f.root.Content, &yaml.Node{Kind: yaml.ScalarNode, Value: key}, value)
	return value
}

// put sets a setting; an empty value takes it out.
func (f *configFile) put(key, value string) {
	i := f.find(key)
	switch {
	case value != "" && i >= 0 && f.root.Content[i+1].Kind == yaml.ScalarNode && f.root.Content[i+1].Value == value:
	case value != "":
		f.at(key, yaml.ScalarNode).SetString(value)
	case i >= 0:
		f.takeOut(f.root, i, 2)
	}
}

func (f *configFile) addContext(one contextAt) {
	text := func(s string) *yaml.Node {
		n := new(yaml.Node)
		n.SetString(s)
		return n
	}
	list := f.at(listContexts, yaml.SequenceNode)
	list.Content = append(list.Content, &yaml.Node{Kind: yaml.MappingNode, Content: []*yaml.Node{
		text("name"), text(one.Name), text("url"), text(one.URL),
	}})
}

// removeContext takes out the n-th context.
func (f *configFile) removeContext(n int) {
	list := f.at(listContexts, yaml.SequenceNode)
	if f.takeOut(list, n, 1); len(list.Content) == 0 {
		f.put(listContexts, "")
	}
}

// takeOut takes nodes out of others. What is said beside them goes with them, and so does what is said above an item of a list;
// above a setting it may be said of the file. What stands below is of what comes next, and stays.
func (f *configFile) takeOut(around *yaml.Node, at, count int) {
	f.dirty = true
	var below []string
	for _, n := range around.Content[at : at+count] {
		if around == f.root && n.HeadComment != "" {
			below = append(below, n.HeadComment)
			n.HeadComment = ""
		}
		walkNodes(n, func(n *yaml.Node) {
			f.gone = append(f.gone, n.HeadComment, n.LineComment)
			below = append(below, nonEmpty(n.FootComment)...)
		})
	}
	around.Content = slices.Delete(around.Content, at, at+count)
	if len(below) == 0 {
		return
	}
	text := strings.Join(below, "\n\n")
	if at < len(around.Content) {
		next := around.Content[at]
		next.HeadComment = strings.Join(nonEmpty(text, next.HeadComment), "\n\n")
		return
	}
	around.FootComment = strings.Join(nonEmpty(text, around.FootComment), "\n\n")
}

func walkNodes(n *yaml.Node, see func(*yaml.Node)) {
	see(n)
	for _, inside := range n.Content {
		walkNodes(inside, see)
	}
}

// write replaces the file as a whole, so that no reader meets half of it. What would not be the same afterwards, besides the
// settings that were changed, is left alone, and told.
func (f *configFile) write() error {
	if !f.dirty {
		return nil
	}
	text, err := f.text()
	if err != nil {
		return configTrouble(f.path, err)
	}
	if what := f.lost(text); what != "" {
		return fault.New(fault.Usage, "the config file %s is left as it is: %s would not be kept", f.path, what).
			WithHint("change it by hand: zae help environment says where it is, and zae context list shows what is in it")
	}
	mode := fs.FileMode(0o600)
	if info, err := os.Stat(f.path); err == nil {
		mode = info.Mode().Perm()
	}
	if err := atomicfile.Write(f.path, text, mode); err != nil {
		return configTrouble(f.path, err)
	}
	return nil
}

// text is the file as it is to be.
func (f *configFile) text() ([]byte, error) {
	var out bytes.Buffer
	for i, doc := range f.docs {
		if i > 0 {
			out.WriteString("---\n")
		}
		if i == 0 && onlyComments(f.was) {
			out.Write(f.was)
			if len(f.was) > 0 && !bytes.HasSuffix(f.was, []byte("\n")) {
				out.WriteByte('\n')
			}
		}
		if i == 0 && len(f.root.Content) == 0 { // and not {}
			for _, comment := range nonEmpty(doc.HeadComment, f.root.HeadComment, f.root.FootComment, doc.FootComment) {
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
	if bytes.Contains(f.was, []byte("\r\n")) {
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

// lost says what of the file as it was is not in the text; empty for nothing. The settings are not looked at.
func (f *configFile) lost(text []byte) string {
	before, err := documents(f.was)
	if err != nil {
		return "all of it" // it was read before
	}
	after, err := documents(text)
	if len(after) == 0 {
		after = []*yaml.Node{{Kind: yaml.DocumentNode}}
	}
	if err != nil || len(after) < len(before) {
		return "a document"
	}
	for i := range before {
		was, err := others(before[i], i == 0)
		is, nerr := others(after[i], i == 0)
		if err != nil || nerr != nil || !reflect.DeepEqual(was, is) {
			return "a setting that is not zae's"
		}
	}
	left := map[string]int{}
	for _, comment := range comments(text) {
		left[comment]++
	}
	for _, comment := range f.gone {
		for line := range strings.Lines(comment) {
			left[strings.TrimSpace(line)]++
		}
	}
	for _, comment := range comments(f.was) {
		if left[comment]--; left[comment] < 0 {
			return "the comment " + cut(printable(comment), 60)
		}
	}
	return ""
}

// configEntry is a setting and its value.
type configEntry struct {
	key   string
	value any
}

// others are the settings of a document in their order, without those that zae changes when it is the first one.
func others(doc *yaml.Node, first bool) ([]configEntry, error) {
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
		if first && (strings.EqualFold(key, settingContext) || strings.EqualFold(key, listContexts)) {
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
