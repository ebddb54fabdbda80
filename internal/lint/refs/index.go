package refs

import (
	"maps"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/report"
)

// objectIndex holds the objects of one render and the findings about them.
type objectIndex struct {
	// keys holds the keys of Secrets and ConfigMaps by Kind/name, including the platform's.
	keys         map[string]map[string]bool
	secrets      map[string]node
	claims       map[string]node
	services     []manifest.Object
	pods         []workload
	fromPlatform map[string]bool // Secrets provided by the platform

	isLiteral func(string) bool
	defaults  string
	findings  []report.Finding
}

// workload is a Deployment or Job.
type workload struct {
	manifest.Object
	pod    node
	labels map[string]any
}

func newObjectIndex(set manifest.Set, platform map[string]any) *objectIndex {
	r := &objectIndex{keys: map[string]map[string]bool{}, secrets: map[string]node{}, claims: map[string]node{}, fromPlatform: map[string]bool{}}
	if name := (node{raw: platform}).at("events", "tlsSecret").text(); name != "" {
		keys := map[string]bool{"user.crt": true, "user.key": true, "ca.crt": true} // fixed by the platform
		r.keys["Secret/"+name], r.fromPlatform["Secret/"+name] = keys, true
	}
	for _, o := range set {
		id, root := o.ID(), rootOf(o)
		switch id.APIVersion + " " + id.Kind {
		case "v1 Secret":
			r.keys[id.String()], r.fromPlatform[id.String()] = keysOf(root, "data", "stringData"), false
			r.secrets[id.Name] = root
		case "v1 ConfigMap":
			r.keys[id.String()] = keysOf(root, "data", "binaryData")
		case "v1 PersistentVolumeClaim":
			r.claims[id.Name] = root
		case "v1 Service":
			r.services = append(r.services, o)
		case "apps/v1 Deployment", "batch/v1 Job":
			r.pods = append(r.pods, workload{o, root.at("spec", "template", "spec"), podLabels(root, id)})
		}
	}
	return r
}

// podLabels returns a workload's pod labels, including the one that the operator adds.
func podLabels(root node, id manifest.ID) map[string]any {
	out := map[string]any{}
	maps.Copy(out, root.at("spec", "template", "metadata", "labels").fields())
	if id.Kind == "Deployment" {
		out[v1alpha1.LabelComponent] = id.Name
	}
	return out
}

func keysOf(root node, parts ...string) map[string]bool {
	out := map[string]bool{}
	for _, part := range parts {
		for key, v := range root.at(part).fields() {
			if v != nil {
				out[key] = true
			}
		}
	}
	return out
}

// selected returns the workloads that match a selector. An empty selector matches none.
func (r *objectIndex) selected(selector map[string]any) []workload {
	var out []workload
	for _, w := range r.pods {
		fits := len(selector) > 0
		for key, v := range selector {
			fits = fits && w.labels[key] == v && v != nil
		}
		if fits {
			out = append(out, w)
		}
	}
	return out
}

// containers returns the init containers followed by the regular ones.
func (w workload) containers() []node {
	return append(w.pod.at("initContainers").items(), w.pod.at("containers").items()...)
}

// serving returns the sidecar and regular containers, whose ports a Service can target.
func (w workload) serving() []node {
	var out []node
	for _, c := range w.pod.at("initContainers").items() {
		if c.at("restartPolicy").text() == "Always" {
			out = append(out, c)
		}
	}
	return append(out, w.pod.at("containers").items()...)
}
