package valueflags

import "zaentrum.io/zae/internal/values"

// Relocation returns a copy of a tree in which some paths have lost their first key. It must depend only on the paths.
type Relocation func(tree map[string]any) map[string]any

// Relocate moves what the files and flags set to the paths at which the chart has it. Call it before any check.
func (g *Values) Relocate(move Relocation) {
	g.relocation = move
	if g.FromFiles != nil {
		g.FromFiles = move(g.FromFiles)
		g.written = move(g.written)
	}
	for i, file := range g.files {
		g.files[i].tree = move(file.tree)
	}
	g.Layer(g.settings)
}

// path returns the new path of a flag. A nil Relocation moves nothing.
func (move Relocation) path(path values.IndexedPath) values.IndexedPath {
	keys := path.Keys()
	if move == nil || len(keys) < 2 {
		return path
	}
	tree := map[string]any{}
	values.Set(tree, keys, true)
	if _, stays := values.Get(move(tree), keys); stays {
		return path
	}
	return path[1:]
}
