package service

import (
	"k8s.io/apimachinery/pkg/api/resource"

	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

// resourceDefaults is the set of defaults that added requests and limits, and lets a drain evict a single instance.
const resourceDefaults = "3"

func (in input) hasResourceDefaults() bool {
	return in.live == nil || in.live.GetAnnotations()[annotationDefaults] == resourceDefaults
}

// resources returns the requests and limits of an instance, or an empty tree. The defaults are omitted if one of the
// paths is overridden, because they could contradict it.
func (in input) resources(paths ...string) tree {
	useDefaults := in.hasResourceDefaults()
	for _, path := range paths {
		useDefaults = useDefaults && values.Lookup(in.overrides, path) == nil
	}
	out := tree{}
	if useDefaults {
		out = tree{"requests": tree{"cpu": "50m", "memory": "256Mi"}, "limits": tree{"memory": "2Gi"}}
	}
	for name, text := range map[string]string{"cpu": in.CPU, "memory": in.Memory} {
		quantity, err := resource.ParseQuantity(text)
		if err != nil { // not set
			continue
		}
		limit := quantity.String() // the canonical form, which the operators' webhooks store
		values.Set(out, []string{"limits", name}, limit)
		if serviceplan.Smaller(limit, upstream.StringAt(out, "requests."+name)) {
			values.Set(out, []string{"requests", name}, limit)
		}
	}
	return out
}
