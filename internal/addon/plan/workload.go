package plan

import (
	"math"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/schedule"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// isWorkload ignores the API version, so that a plan also shows workloads in versions that the guardrails refuse.
func isWorkload(o manifest.Object) bool {
	kind := o.ID().Kind
	return kind == "Deployment" || kind == "Job" || kind == manifest.CronJobKind
}

func workload(o manifest.Object) v1alpha1.Workload {
	id := o.ID()
	w := v1alpha1.Workload{Kind: id.Kind, Name: id.Name}
	if o.IsCronJob() {
		w.Schedule, w.TimeZone = schedule.Of(o)
	}
	for _, c := range containers(o) {
		if c.image != "" && !slices.Contains(w.Images, c.image) {
			w.Images = append(w.Images, c.image)
		}
		for _, p := range c.ports {
			if !slices.Contains(w.Ports, p) {
				w.Ports = append(w.Ports, p)
			}
		}
	}
	return w
}

type container struct {
	name, image string
	ports       []int32
}

// containers returns init containers, then containers. It skips malformed fields, which the guardrails report.
func containers(o manifest.Object) []container {
	spec := values.At[map[string]any](o.AsJob().Tree, "spec", "template", "spec")
	var out []container
	for _, list := range []string{"initContainers", "containers"} {
		for _, item := range items(spec, list) {
			c := container{}
			c.name, _ = item["name"].(string)
			c.image, _ = item["image"].(string)
			for _, p := range items(item, "ports") {
				if n, ok := p["containerPort"].(int64); ok && n > 0 && n <= math.MaxInt32 {
					c.ports = append(c.ports, int32(n))
				}
			}
			out = append(out, c)
		}
	}
	return out
}

func items(tree map[string]any, name string) []map[string]any {
	list, _ := tree[name].([]any)
	var out []map[string]any
	for _, i := range list {
		if m, ok := i.(map[string]any); ok {
			out = append(out, m)
		}
	}
	return out
}
