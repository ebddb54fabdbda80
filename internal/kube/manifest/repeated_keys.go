package manifest

import "go.yaml.in/yaml/v3"

// Unmarshal is yaml.Unmarshal for a text that someone else wrote. It applies Decode's limit on aliases, for which the error
// is a *DecodeError, and refuses a repeated key in linear time and memory.
func Unmarshal(text []byte, into any) error {
	var root yaml.Node
	if err := yaml.Unmarshal(text, &root); err != nil {
		return err
	}
	if err := new(AliasBudget).Spend(&root); err != nil {
		return err
	}
	IsolateRepeatedKeys(&root)
	return root.Decode(into)
}

// IsolateRepeatedKeys reduces each mapping that repeats a key to the first two entries with that key. Decoding such a
// mapping still fails, but yaml.Node.Decode would otherwise build an error for every pair of equal keys.
func IsolateRepeatedKeys(n *yaml.Node) {
	for _, child := range n.Content { // first, because an alias may refer to an entry that is dropped
		IsolateRepeatedKeys(child)
	}
	if n.Kind != yaml.MappingNode {
		return
	}

	type key struct {
		kind yaml.Kind
		text string
	}
	seen := map[key]int{}
	for i := 0; i+1 < len(n.Content); i += 2 {
		current := key{n.Content[i].Kind, n.Content[i].Value}
		if first, isRepeated := seen[current]; isRepeated {
			n.Content = []*yaml.Node{n.Content[first], n.Content[first+1], n.Content[i], n.Content[i+1]}
			return
		}
		seen[current] = i
	}
}
