package health

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// sandboxGrace is how long the kubelet waits for a pod's volumes before it reports a timeout.
const sandboxGrace = 2 * time.Minute

// diagnoseStartup explains why a workload's pods stay in ContainerCreating. The kubelet reports a failed mount only in
// an event, but the guardrails limit volumes to the chart's own objects and one platform Secret, so comparing the pod
// template with live finds nearly all of them.
func diagnoseStartup(podSpec map[string]any, pods []*corev1.Pod, live manifest.Set, grace *gracePeriods) problem {
	active := filter(pods, isActive)
	pending := filter(active, neverRan)
	if len(active) > 0 && len(pending) == 0 {
		return problem{}
	}

	var foreign []string
	for _, s := range requiredSources(podSpec) {
		o, found := live.Find(manifest.ID{APIVersion: "v1", Kind: s.kind, Name: s.name})
		if !found {
			foreign = append(foreign, s.kind+" "+s.name)
			continue
		}
		for _, key := range s.keys {
			if !hasKey(o, key) {
				return permanent(startFailed, "FailedMount: volume "+s.volume+": "+s.kind+" "+s.name+" has no key "+key)
			}
		}
	}

	slow := func(p *corev1.Pod) bool {
		// No event follows when the kubelet first reports the pod, so the check is scheduled before that.
		since := cmp.Or(p.Status.StartTime, &p.CreationTimestamp).Time
		return diagnose(p, nil).severity <= starting && grace.expired(since, sandboxGrace) && p.Status.StartTime != nil
	}
	if !slices.ContainsFunc(pending, slow) {
		return problem{}
	}

	text := "ContainerCreating: the pod is still waiting for its volumes, network or image: "
	if len(foreign) > 0 {
		slices.Sort(foreign)
		text += "check " + strings.Join(slices.Compact(foreign), ", ") + " and "
	}
	return transient(slowStart, text+"see the pod's events")
}

// volumeSource is a ConfigMap or Secret that a volume requires.
type volumeSource struct {
	volume, kind, name string
	keys               []string
}

// requiredSources lists the sources of the volumes that a container mounts. The kubelet skips the others.
func requiredSources(podSpec map[string]any) []volumeSource {
	mounted := map[string]bool{}
	for _, c := range slices.Concat(object.Items(podSpec["initContainers"]), object.Items(podSpec["containers"])) {
		for _, m := range object.Items(c["volumeMounts"]) {
			mounted[stringAt(m, "name")] = true
		}
	}
	var sources []volumeSource
	for _, v := range object.Items(podSpec["volumes"]) {
		volume := stringAt(v, "name")
		add := func(kind string, ref map[string]any, nameField string) {
			if ref == nil || ref["optional"] == true || !mounted[volume] {
				return
			}
			s := volumeSource{volume: volume, kind: kind, name: stringAt(ref, nameField)}
			for _, item := range object.Items(ref["items"]) {
				s.keys = append(s.keys, stringAt(item, "key"))
			}
			sources = append(sources, s)
		}
		add("ConfigMap", object.Map(v["configMap"]), "name")
		add("Secret", object.Map(v["secret"]), "secretName")
		for _, projection := range object.Items(object.Map(v["projected"])["sources"]) {
			add("ConfigMap", object.Map(projection["configMap"]), "name")
			add("Secret", object.Map(projection["secret"]), "name")
		}
	}
	return sources
}

func hasKey(o manifest.Object, key string) bool {
	return slices.ContainsFunc([]string{"data", "binaryData", "stringData"}, func(field string) bool {
		_, found := object.Map(o.Tree[field])[key]
		return found
	})
}

func podSpecOf(workload *unstructured.Unstructured) map[string]any {
	spec, _, _ := unstructured.NestedFieldNoCopy(workload.Object, "spec", "template", "spec")
	return object.Map(spec)
}

func stringAt(m map[string]any, key string) string {
	s, _ := m[key].(string)
	return s
}
