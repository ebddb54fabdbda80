package render

import "testing"

func TestRender_EnablesSubchartsAsHelmDoes(t *testing.T) {
	type tree = map[string]any
	c := chartOf(t, map[string]string{
		"Chart.yaml": "apiVersion: v2\nname: example\nversion: 1.0.0\n" +
			"dependencies: [{name: db, version: 1.0.0, condition: db.enabled, tags: [a, b]}]\n",
		"charts/db/Chart.yaml":       "apiVersion: v2\nname: db\nversion: 1.0.0\n",
		"charts/db/templates/a.yaml": plainMap + "b\n",
	})
	for name, tc := range map[string]struct {
		values tree
		want   bool
	}{
		"no tag or condition":         {nil, true},
		"a true tag":                  {tree{"tags": tree{"a": true}}, true},
		"a false tag":                 {tree{"tags": tree{"a": false}}, false},
		"a true and a false tag":      {tree{"tags": tree{"a": true, "b": false}}, true},
		"a false and a true tag":      {tree{"tags": tree{"a": false, "b": true}}, true},
		"a tag that is not a boolean": {tree{"tags": tree{"a": "false"}}, true},
		"a true condition, false tag": {tree{"db": tree{"enabled": true}, "tags": tree{"a": false}}, true},
		"a false condition, true tag": {tree{"db": tree{"enabled": false}, "tags": tree{"a": true}}, false},
	} {
		if got := len(mustRender(t, inputOf(c, tc.values))) > 0; got != tc.want {
			t.Errorf("%s: the subchart is rendered: %t, want %t", name, got, tc.want)
		}
	}
}
