package wrap

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/values"
)

func TestWithoutPrefix(t *testing.T) {
	const (
		plain  = "{persistence: {size: 1Gi}}"
		ownKey = "{board: {title: a, env: {}}, persistence: {size: 1Gi}, title: b, labels: {}}"
	)
	for name, tc := range map[string]struct {
		defaults, own, want string
		notes               int
	}{
		"no key of its name":       {plain, "{board: {persistence: {size: 2Gi}, other: 1}}", "{persistence: {size: 2Gi}, other: 1}", 0},
		"no prefix":                {ownKey, "{persistence: {size: 2Gi}}", "", 0},
		"matches without the name": {ownKey, "{board: {persistence: {size: 2Gi}}}", "{persistence: {size: 2Gi}}", 0},
		"matches both":             {ownKey, "{board: {title: c}}", "", 0},
		"the name twice":           {ownKey, "{board: {board: {title: c}}}", "{board: {title: c}}", 0},
		"one of each":              {ownKey, "{board: {title: c, labels: {a: null}}}", "{board: {title: c}, labels: {a: null}}", 0},
		"its key takes any value":  {"{board: {}, persistence: {size: 1Gi}}", "{board: {persistence: {size: 2Gi}}}", "", 0},
		"only in a template":       {ownKey, "{board: {extra: {a: 1}}}", "{extra: {a: 1}}", 0},
		"matches neither":          {ownKey, "{board: {unknown: 1}}", "", 1},
		"would replace a value":    {ownKey, "{persistence: {size: 3Gi}, board: {persistence: {size: 2Gi}}}", "", 1},
	} {
		t.Run(name, func(t *testing.T) {
			archive, err := chart.Repack("board", files{
				chartFile:            []byte("{apiVersion: v2, name: board, version: 1.0.0}"),
				valuesFile:           []byte(tc.defaults),
				"templates/all.yaml": []byte("{{ toYaml .Values.extra }}"),
			}.list())
			must(t, err)
			loaded, err := chart.Load(archive)
			must(t, err)
			own, err := values.Decode([]byte(tc.own))
			must(t, err)
			want := values.CloneTree(own)
			if tc.want != "" {
				want, err = values.Decode([]byte(tc.want))
				must(t, err)
			}

			got, notes := Upstream{Chart: loaded}.withoutPrefix(own)
			if diff := cmp.Diff(want, got); diff != "" || len(notes) != tc.notes {
				t.Errorf("got the notes %q, want %d; values (-want +got):\n%s", notes, tc.notes, diff)
			}
		})
	}
}
