package inputs

// emitInPlace returns a document of another dialect than draft-07 with the meter's hooks added. It keeps the structure,
// because dynamic references depend on it.
func (e *emitter) emitInPlace(n *node) any {
	switch n.kind {
	case kindArray:
		items := make([]any, len(n.items))
		for i, item := range n.items {
			items[i] = e.emitInPlace(item)
		}
		return items
	case kindObject:
	default:
		return n.raw()
	}
	s := e.graph.bySrc[n]
	out := make(map[string]any, len(n.keys)+1)
	for _, key := range n.keys {
		switch {
		case s == nil:
			out[key] = e.emitInPlace(n.fields[key])
		case key == "$schema" || key == "$vocabulary" || key == "regexProperties" || key == subchartsKeyword:
		case key == "const" || key == "enum" || key == "default":
			out[key] = n.fields[key].raw()
		case counts[key]:
			out[key] = clamp(n.fields[key])
		default:
			out[key] = e.emitInPlace(n.fields[key])
		}
	}
	if s != nil && s.target == s {
		e.checkPatterns(s)
		e.emitVisit(s, out)
	}
	return out
}
