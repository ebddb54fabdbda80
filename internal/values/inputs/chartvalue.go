package inputs

import (
	"bytes"
	"encoding/json"

	"zaentrum.io/zae/internal/values"
)

const (
	// maxChartValue limits the JSON size of one default shown in a plan.
	maxChartValue = 512
	// maxChartValues limits their total size, since the plan is stored in the status.
	maxChartValues = 32 << 10
)

// chartValue returns the chart's default at path as JSON and subtracts its length from room. It returns "" if the
// default is missing, null or too long.
func chartValue(defaults map[string]any, path []string, room *int) string {
	at, _ := values.Get(defaults, path)
	limit := min(maxChartValue, *room)
	if left := limit; at == nil || !mayFit(at, &left) {
		return ""
	}
	var text bytes.Buffer
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	if err := e.Encode(at); err != nil {
		return ""
	}
	value := bytes.TrimSuffix(text.Bytes(), []byte("\n"))
	if len(value) > limit {
		return ""
	}
	*room -= len(value)
	return string(value)
}

// mayFit cheaply rules out values that are too long to be worth encoding.
func mayFit(v any, left *int) bool {
	*left--
	switch v := v.(type) {
	case string:
		*left -= len(v)
	case map[string]any:
		for key, item := range v {
			if *left -= len(key); !mayFit(item, left) {
				return false
			}
		}
	case []any:
		for _, item := range v {
			if !mayFit(item, left) {
				return false
			}
		}
	}
	return *left >= 0
}
