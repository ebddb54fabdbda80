package values

import "encoding/json"

// maxOutline limits the size of an outline in bytes, since it is stored in the addon's status.
const maxOutline = 32 << 10

// Outline returns the keys and types of a chart's defaults as JSON, with each value replaced by a placeholder.
// It lets a client interpret --set without the chart. Deep objects are emptied to fit the size limit, and the result is
// "" if even the top level is too large.
func Outline(defaults map[string]any) string {
	for depth := 8; depth > 0; depth-- {
		if data, err := json.Marshal(placeholder(defaults, depth)); err == nil && len(data) <= maxOutline {
			return string(data)
		}
	}
	return ""
}

func placeholder(v any, depth int) any {
	switch v := v.(type) {
	case map[string]any:
		out := map[string]any{}
		if depth > 0 {
			for key, item := range v {
				out[key] = placeholder(item, depth-1)
			}
		}
		return out
	case []any:
		if len(v) == 0 {
			return v
		}
		return []any{placeholder(v[0], depth)}
	case string:
		if v == "" {
			return v
		}
		return "x"
	case bool:
		return false
	case nil:
		return nil
	default:
		return 0
	}
}
