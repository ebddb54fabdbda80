package refs

import (
	"maps"
	"math"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"

	"zaentrum.io/zae/internal/lint/rules"
)

// checkMounts reports missing volumes, missing subPath files and unused volumes.
func (c *podChecker) checkMounts() {
	volumes, mounted := map[string]node{}, map[string]bool{}
	for _, v := range c.pod.at("volumes").items() {
		volumes[v.at("name").text()] = v
	}
	for _, container := range c.containers() {
		for _, m := range slices.Concat(container.at("volumeMounts").items(), container.at("volumeDevices").items()) {
			name := m.at("name")
			volume, found := volumes[name.text()]
			mounted[name.text()] = true
			if name.text() == "" {
				continue
			}
			if !found {
				c.add("missing-volume", name, "the pod has no volume %s", c.printable(name.text(), "with this name"))
				continue
			}
			c.checkSubPath(volume, m.at("subPath"))
		}
	}
	for _, v := range c.pod.at("volumes").items() {
		if name := v.at("name"); name.text() != "" && !mounted[name.text()] {
			c.add("volume-unused", name, "no container mounts the volume %s", c.printable(name.text(), "named here"))
		}
	}
}

// checkSubPath reports a subPath that the volume does not contain. The kubelet would mount an empty directory.
func (c *podChecker) checkSubPath(volume, sub node) {
	if sub.text() == "" {
		return
	}
	files, known := c.filesOf(volume)
	wanted := path.Clean(sub.text())
	if !known || slices.ContainsFunc(files, func(file string) bool {
		file = path.Clean(file)
		return file == wanted || strings.HasPrefix(file, wanted+"/")
	}) {
		return
	}
	c.add("missing-key", sub, "the volume %s has no file %s", c.printable(volume.at("name").text(), "named here"), c.printable(sub.text(), "with this name"))
}

// filesOf lists a volume's files. known is false if the chart does not determine them.
func (c *podChecker) filesOf(volume node) (files []string, known bool) {
	add := func(kind string, source node, name string) bool {
		keys, rendered := c.keys[kind+"/"+source.at(name).text()]
		switch items := source.at("items"); {
		case !items.empty():
			files = append(files, paths(items)...)
		case !rendered:
			return false
		default:
			files = slices.AppendSeq(files, maps.Keys(keys))
		}
		return true
	}

	known = true
	source := func(s node, secretName string) {
		switch {
		case s.at("secret").raw != nil:
			known = add("Secret", s.at("secret"), secretName) && known
		case s.at("configMap").raw != nil:
			known = add("ConfigMap", s.at("configMap"), "name") && known
		case s.at("downwardAPI").raw != nil:
			files = append(files, paths(s.at("downwardAPI", "items"))...)
		case s.at("serviceAccountToken").raw != nil:
			files = append(files, s.at("serviceAccountToken", "path").text())
		default:
			known = false
		}
	}

	if volume.at("projected").raw == nil {
		source(volume, "secretName")
		return files, known
	}

	for _, s := range volume.at("projected", "sources").items() {
		source(s, "name")
	}
	return files, known
}

func paths(items node) []string {
	var out []string
	for _, item := range items.items() {
		out = append(out, item.at("path").text())
	}
	return out
}

// How widely a PVC can be shared.
const (
	manyNodes = iota
	oneNode   // ReadWriteOnce: pods on one node
	onePod    // ReadWriteOncePod
)

// access returns how widely a PVC can be shared. PVCs outside the chart are assumed to be unrestricted.
func (r *objectIndex) access(name string) int {
	claim := r.claims[name]
	modes := map[string]bool{}
	for _, mode := range claim.at("spec", "accessModes").items() {
		modes[mode.text()] = true
	}
	switch {
	case modes["ReadWriteMany"] || modes["ReadOnlyMany"]:
		return manyNodes
	case modes["ReadWriteOncePod"]:
		return onePod
	case modes["ReadWriteOnce"]:
		return oneNode
	}
	return manyNodes
}

// claimNames returns the pod's claimName fields.
func (w workload) claimNames() []node {
	var out []node
	for _, v := range w.pod.at("volumes").items() {
		if claim := v.at("persistentVolumeClaim", "claimName"); claim.text() != "" {
			out = append(out, claim)
		}
	}
	return out
}

// replicas returns the field that sets the number of concurrent pods.
func (w workload) replicas() node {
	if w.ID().Kind == "Job" {
		return rootOf(w.Object).at("spec", "parallelism")
	}
	return rootOf(w.Object).at("spec", "replicas")
}

// checkPVCs reports PVCs that the pods of one workload cannot all mount.
func (c *podChecker) checkPVCs() {
	for _, claim := range c.claimNames() {
		access := c.access(claim.text())
		copies := c.replicas()
		if access == manyNodes || copies.number(1) == 0 {
			continue
		}
		named := c.printable(claim.text(), "named here")
		switch {
		case copies.number(1) > 1 && access == onePod:
			c.addWithSeverity("claim-shared", copies, rules.Error, "multiple pods mount the ReadWriteOncePod PVC %s", named)
		case copies.number(1) > 1 && !c.hasPodAffinity():
			c.add("claim-shared", copies, "multiple pods mount the ReadWriteOnce PVC %s", named)
		}
		if !c.surges() {
			continue
		}
		severity := rules.Warning
		if access == onePod {
			severity = rules.Error
		}
		c.addWithSeverity("claim-rollout", c.strategy(), severity, "a rolling update can deadlock: the old pod holds the PVC %s until the new pod is ready", named)
	}
}

func (c *podChecker) strategy() node { return rootOf(c.Object).at("spec", "strategy") }

// surges reports whether a rollout keeps every old pod until a new one is ready.
func (c *podChecker) surges() bool {
	if t := c.strategy().at("type").text(); c.ID().Kind != "Deployment" || (t != "" && t != "RollingUpdate") {
		return false
	}
	replicas := int(c.replicas().number(1))
	rolling := c.strategy().at("rollingUpdate")
	surge, unavailable := scaled(rolling.at("maxSurge"), replicas, true), scaled(rolling.at("maxUnavailable"), replicas, false)
	return surge > 0 && unavailable == 0
}

// scaled resolves maxSurge or maxUnavailable to a number of pods.
func scaled(s node, replicas int, up bool) int {
	v := intstr.FromString("25%")
	switch raw := s.raw.(type) {
	case int64:
		v = intstr.FromInt32(int32(min(max(raw, 0), math.MaxInt32)))
	case string:
		v = intstr.FromString(raw)
	}
	n, err := intstr.GetScaledValueFromIntOrPercent(&v, replicas, up)
	if err != nil {
		return 1
	}
	return n
}

// hasPodAffinity reports whether the pods have a required pod affinity.
func (w workload) hasPodAffinity() bool {
	return !w.pod.at("affinity", "podAffinity", "requiredDuringSchedulingIgnoredDuringExecution").empty()
}

// checkSharedPVCs reports exclusive PVCs that several workloads mount.
func (r *objectIndex) checkSharedPVCs() {
	first := map[string]workload{}
	for _, w := range r.pods {
		if w.replicas().number(1) == 0 {
			continue
		}
		for _, claim := range w.claimNames() {
			access := r.access(claim.text())
			other, taken := first[claim.text()]
			if !taken {
				first[claim.text()] = w
				continue
			}
			c := &podChecker{r, w}
			switch {
			case other.ID() == w.ID() || access == manyNodes:
			case access == onePod:
				c.addWithSeverity("claim-shared", claim, rules.Error, "%s also mounts this ReadWriteOncePod PVC", other.ID())
			case !w.hasPodAffinity() && !other.hasPodAffinity():
				c.add("claim-shared", claim, "%s also mounts this ReadWriteOnce PVC", other.ID())
			}
		}
	}
}
