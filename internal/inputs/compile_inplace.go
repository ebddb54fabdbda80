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
		case key == "enum" && n.fields[key].kind == kindArray && len(n.fields[key].items) == 0 && s.modern:
			return false // this validator would allow every value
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
	// The validator would count the dynamic anchors of an embedded resource as those of the enclosing one, so the
	// resource becomes a document of its own, unless a JSON pointer depends on the nesting.
	if s != nil && s.base == s && len(e.graph.dynamic) > 0 && !e.graph.crossed {
		out["$id"], e.resources[s.uri] = s.uri, out
		return map[string]any{"$ref": s.uri}
	}
	return out
}
