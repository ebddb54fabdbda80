package wrap

import (
	"bytes"
	"errors"
	"slices"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// parseMapping returns a file's document, which keeps its comments, and the mapping in it.
func (f files) parseMapping(name string) (document, root *yaml.Node, _ error) {
	text, err := values.ToUTF8(f[name])
	if err != nil {
		return nil, nil, fault.New(fault.Chart, "the wrapper's %s is invalid: %s; nothing was written", name, err)
	}
	text = withLineFeeds(text) // the parser reads CRLF after a comment as two line breaks
	document = &yaml.Node{}
	if err := yaml.Unmarshal(text, document); err != nil {
		return nil, nil, fault.New(fault.Chart, "the wrapper's %s is not valid YAML; nothing was written", name)
	}
	if len(document.Content) == 0 { // the parser drops the comments of an empty document
		root = &yaml.Node{Kind: yaml.MappingNode, HeadComment: string(bytes.TrimSpace(text))}
		return root, root, nil
	}
	return document, document.Content[0], nil
}

// field returns the node at a path of keys. If there is none, it returns an empty node that is not in the document.
func field(node *yaml.Node, path ...string) *yaml.Node {
	for _, key := range path {
		i := keyIndex(node, key)
		if i < 0 {
			return &yaml.Node{}
		}
		node = node.Content[i+1]
	}
	return node
}

func keyIndex(mapping *yaml.Node, key string) int {
	for i := 0; i+1 < len(mapping.Content); i += 2 {
		if mapping.Content[i].Value == key {
			return i
		}
	}
	return -1
}

// ensureField is like field, but inserts the missing keys, in sorted order if the others are sorted.
func ensureField(node *yaml.Node, path ...string) *yaml.Node {
	for _, key := range path {
		if node.Kind != yaml.MappingNode {
			*node = yaml.Node{Kind: yaml.MappingNode}
		}
		node.Style = 0 // the flow style has no room for comments
		i := keyIndex(node, key)
		if i < 0 {
			i = len(node.Content)
			for i > 0 && node.Content[i-2].Value > key {
				i -= 2
			}
			name := &yaml.Node{}
			name.SetString(key)
			node.Content = slices.Insert(node.Content, i, name, &yaml.Node{})
		}
		if value := node.Content[i+1]; value.Kind == yaml.MappingNode && value.LineComment != "" {
			node.Content[i].LineComment = value.LineComment // a block mapping has its comment on the key
			value.LineComment = ""
		}
		node = node.Content[i+1]
	}
	return node
}

// deleteField removes the node at a path, and the parents that become empty.
func deleteField(node *yaml.Node, path ...string) {
	i := keyIndex(node, path[0])
	if i < 0 {
		return
	}
	if child := node.Content[i+1]; len(path) > 1 {
		deleteField(child, path[1:]...)
		if len(child.Content) > 0 {
			return
		}
	}
	node.Content = slices.Delete(node.Content, i, i+2)
}

func encode(document any) ([]byte, error) {
	var out bytes.Buffer
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(2)
	err := errors.Join(encoder.Encode(document), encoder.Close())
	return out.Bytes(), err
}
