package guard

import (
	"strings"
	"testing"

	"zaentrum.io/zae/internal/kube/manifest"
)

func TestCheckByteUnits(t *testing.T) {
	t.Parallel()
	pod := func(spec string) string {
		return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {template: {spec: " + spec + "}}}"
	}
	limits := func(list string) string { return pod("{containers: [{resources: {limits: " + list + "}}]}") }
	const claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {resources: {requests: {storage: 500m}}}}"
	const memory = "spec.template.spec.containers[0].resources.limits.memory"

	for name, tc := range map[string]struct{ rendered, deployed, want string }{
		"memory":                     {rendered: limits("{memory: 768m}"), want: memory},
		"storage":                    {rendered: claim, want: "spec.resources.requests.storage"},
		"emptyDir":                   {rendered: pod("{volumes: [{emptyDir: {sizeLimit: 64m}}]}"), want: "spec.template.spec.volumes[0].emptyDir.sizeLimit"},
		"CPU and valid sizes":        {rendered: limits("{cpu: 500m, memory: 768Mi, ephemeral-storage: 500M}")},
		"printed by Kubernetes":      {rendered: limits("{memory: 1288490188800m}")},
		"zero":                       {rendered: limits("{memory: 0m}")},
		"already deployed":           {rendered: limits("{memory: 768m, cpu: 1}"), deployed: limits("{memory: 768m}")},
		"deployed in canonical form": {rendered: limits("{memory: 2000m}"), deployed: limits(`{memory: "2"}`)},
		"replaces a valid size":      {rendered: limits("{memory: 768m}"), deployed: limits("{memory: 512Mi}"), want: memory},
		"replaces another slip":      {rendered: limits("{memory: 768m}"), deployed: limits("{memory: 512m}"), want: memory},
	} {
		decode := func(text string) (set manifest.Set) {
			documents, err := manifest.Decode([]byte(text))
			if err != nil {
				t.Fatal(err)
			}
			for _, document := range documents {
				if tree, ok := document.(map[string]any); ok {
					set = append(set, manifest.Object{Tree: tree})
				}
			}
			return set
		}
		var paths []string
		for _, f := range Refused(CheckByteUnits(decode(tc.rendered), decode(tc.deployed))) {
			paths = append(paths, f.Path)
		}
		if got := strings.Join(paths, " "); got != tc.want {
			t.Errorf("%s: refused %q, want %q", name, got, tc.want)
		}
	}
}
