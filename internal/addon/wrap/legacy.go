package wrap

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

// Release 0.6.0 wrote no record. Its derived part is recognized by the text that it wrote.

const legacyPrimaryFile = "templates/service.yaml"

var legacyPrimary = lazy.Regexp(`^# zae sends the addon's requests to port 80 of this Service\. It selects the same pods as the dependency's own\.
apiVersion: v1
kind: Service
metadata:
  name: ".*"
spec:
  selector:
(?:    \S+: ".*"\n)+  ports:
    - name: http
      port: 80
      targetPort: "?([\w-]+)"?
$`)

func (w *wrapper) legacyRecord(current map[string]any) (record, error) {
	_, root, err := w.files.parseMapping(valuesFile)
	if err != nil {
		return record{}, err
	}
	var r record
	for _, version := range w.files.versionsOf(w.Upstream.Name) {
		if r.Version == "" || version != w.Upstream.Version {
			r.Version = version
		}
	}
	for _, path := range values.LeafPaths(current) {
		value := values.At[any](current, path...)
		isUnchanged := slices.Contains([]any{false, "ClusterIP", "Deployment", "deployment"}, value)
		if isUnchanged && strings.HasPrefix(field(root, path...).LineComment, "# otherwise refused: ") {
			r.Values = append(r.Values, setting{Path: path, Value: value})
		}
	}
	return r, nil
}

// hasLegacyPrimary reports whether the wrapper has that release's copy of the chart's Service, and the author has not
// pointed it at other pods or another port. In doubt, the file is the author's.
func (w *wrapper) hasLegacyPrimary(ctx context.Context, before files) bool {
	match := legacyPrimary().FindSubmatch(withLineFeeds(before[legacyPrimaryFile]))
	if match == nil {
		return false
	}
	old := maps.Clone(before)
	err := old.editMetadata(w.Upstream.Name, func(_, dependency *yaml.Node) error {
		field(dependency, "version").SetString(w.previous.Version)
		return nil
	})
	if err != nil {
		return false
	}
	s, err := w.newSearch(ctx, old)
	if err != nil {
		return false
	}
	all := s.current.endpoints()
	original := slices.IndexFunc(all, func(e endpoint) bool { return e.service.Source != legacyPrimaryFile })
	if original < 0 {
		return false
	}
	// The copy is the first endpoint, unless it has gone stale and selects nothing.
	return all[0].workload == all[original].workload && fmt.Sprint(all[original].targetPort()) == string(match[1])
}
