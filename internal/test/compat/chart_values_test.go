package compat

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// addChartValues adds the schemas and default values of zae's chart and of the extensions' charts.
func (e *entries) addChartValues(t *testing.T) {
	charts, err := filepath.Glob(root + "extensions/*/Chart.yaml")
	must(t, err)
	for _, chart := range append(charts, root+"deploy/chart/Chart.yaml") {
		dir := filepath.Dir(chart)
		name := strings.TrimPrefix(filepath.ToSlash(dir), root)
		var schema, defaults map[string]any
		must(t, json.Unmarshal([]byte(read(t, dir+"/values.schema.json")), &schema))
		must(t, yaml.Unmarshal([]byte(read(t, dir+"/values.yaml")), &defaults))
		e.addDocument("schema "+name+" ", schema)
		e.addDefaults(t, "value "+name+" ", defaults)
	}
}

func (e *entries) addDefaults(t *testing.T, path string, node any) {
	if tree, _ := node.(map[string]any); len(tree) > 0 {
		for key, child := range tree {
			e.addDefaults(t, path+"."+key, child)
		}
		return
	}
	value, err := json.Marshal(node)
	must(t, err)
	e.add(path, string(value))
}
