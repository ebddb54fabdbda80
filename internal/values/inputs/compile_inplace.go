package inputs

import "zaentrum.io/zae/internal/values"

// emitInPlace returns a document of another dialect than draft-07 with the meter's hooks added. It keeps the structure,
// because dynamic references depend on it.
func (e *emitter) emitInPlace(n *node) any {
	switch n.Kind {
	case values.JSONArray:
		items := make([]any, len(n.Items))
		for i, item := range n.Items {
			items[i] = e.emitInPlace(item)
		}
		return items
	case values.JSONObject:
	default:
		return n.Raw()
	}

	s := e.graph.bySrc[n]
	out := make(map[string]any, len(n.Keys)+1)
	for _, key := range n.Keys {
		switch {
		case s == nil:
			out[key] = e.emitInPlace(n.Fields[key])
		case key == "$schema" || key == "$vocabulary" || key == "regexProperties" || key == subchartsKeyword:
		case key == "enum" && n.Fields[key].Kind == values.JSONArray && len(n.Fields[key].Items) == 0 && s.modern:
			return false // this validator would allow every value
		case key == "const" || key == "enum" || key == "default":
			out[key] = n.Fields[key].Raw()
		case counts[key]:
			out[key] = clamp(n.Fields[key])
		default:
			out[key] = e.emitInPlace(n.Fields[key])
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
