package guard

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
)

// Rules for scheduling and pod selection.

func noNodeName(_ *scope, o *object) []hit { return o.pod().forbid("nodeName") }

// noHostnameSelector refuses selectors and affinity that pin a pod to named nodes. Excluding a node is allowed, and
// so is Exists, which matches every node.
func noHostnameSelector(_ *scope, o *object) []hit {
	const what = "selecting a node by name not allowed"
	pod := o.pod()
	var hits []hit
	selector := pod.at("nodeSelector")
	for _, k := range selector.keys() {
		if namesNode(k) {
			hits = append(hits, forbidSet(what, selector.at(k))...)
		}
	}
	for _, e := range nodeRequirements(pod) {
		if namesNode(e.at("key").text()) && !excludesNodes(e) && !e.at("operator").is("Exists") {
			hits = append(hits, e.hit(what))
		}
	}
	return hits
}

// namesNode reports whether a label or field identifies a single node.
func namesNode(key string) bool {
	if key == "metadata.name" {
		return true
	}
	domain, name, _ := strings.Cut(key, "/")
	switch name {
	case "hostname", "nodename", "node-name", "instance-id":
		return true
	case "node": // unique per node only for CSI drivers; in other domains it holds a node type
		return strings.HasPrefix(domain, "topology.") || strings.Contains(domain, "csi")
	}
	return false
}

// nodeRequirements returns the pod's required and preferred node affinity expressions.
func nodeRequirements(pod value) []value {
	affinity := pod.at("affinity", "nodeAffinity")
	terms := affinity.at("requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms").items()
	for _, p := range affinity.at("preferredDuringSchedulingIgnoredDuringExecution").items() {
		terms = append(terms, p.at("preference"))
	}
	var all []value
	for _, t := range terms {
		all = append(all, t.at("matchExpressions").items()...)
		all = append(all, t.at("matchFields").items()...)
	}
	return all
}

// excludesNodes reports whether a requirement excludes nodes.
func excludesNodes(requirement value) bool {
	operator := requirement.at("operator")
	return operator.is("NotIn") || operator.is("DoesNotExist")
}

// isControlPlaneKey reports whether a label or taint marks control-plane nodes in Kubernetes or a common distribution.
func isControlPlaneKey(key string) bool {
	switch key {
	case "node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master",
		"node-role.kubernetes.io/controlplane", "node-role.kubernetes.io/etcd", "node-role.kubernetes.io/api-server",
		"CriticalAddonsOnly", "node.kubernetes.io/microk8s-controlplane", "node.kubernetes.io/exclude-from-external-load-balancers",
		"kops.k8s.io/kops-controller-pki", "minikube.k8s.io/primary":
		return true
	}
	return false
}

func isWorkerLabel(key string) bool {
	switch key {
	case "node-role.kubernetes.io/worker", "node-role.kubernetes.io/agent",
		"node-role.kubernetes.io/node", "node-role.kubernetes.io/compute":
		return true
	}
	return false
}

// noControlPlane refuses targeting control-plane nodes. Avoiding them is allowed.
func noControlPlane(_ *scope, o *object) []hit {
	const what = "placement on control-plane nodes not allowed"
	pod := o.pod()
	var hits []hit
	selector := pod.at("nodeSelector")
	for _, k := range selector.keys() {
		if v := selector.at(k); isControlPlaneKey(k) || controlPlaneRole(k, v) {
			hits = append(hits, v.hit(what))
		}
	}
	for _, e := range nodeRequirements(pod) {
		if targetsControlPlane(e) {
			hits = append(hits, e.hit(what))
		}
	}
	for _, t := range pod.at("tolerations").items() {
		key := t.at("key").text()
		toleratesEveryRole := roleLabel(key) && t.at("operator").is("Exists")
		if isControlPlaneKey(key) || controlPlaneRole(key, t.at("value")) || toleratesEveryRole {
			hits = append(hits, t.hit("toleration for control-plane nodes not allowed"))
		}
	}
	return hits
}

// targetsControlPlane reports whether a requirement selects control-plane nodes, directly or by excluding workers.
func targetsControlPlane(requirement value) bool {
	key := requirement.at("key").text()
	namesControlPlane := slices.ContainsFunc(requirement.at("values").items(), func(v value) bool { return controlPlaneRole(key, v) })
	if excludesNodes(requirement) {
		return isWorkerLabel(key) || (roleLabel(key) && !namesControlPlane)
	}
	return namesControlPlane || isControlPlaneKey(key)
}

// controlPlaneRole handles clusters that store the node role in a label's value.
func controlPlaneRole(key string, v value) bool {
	return roleLabel(key) && (v.is("master") || v.is("control-plane") || v.is("controller"))
}

func roleLabel(key string) bool {
	return key == "kubernetes.io/role" || key == "node.k0sproject.io/role"
}

// noTolerateAll refuses tolerations without a key, which match every taint or every taint with one effect.
func noTolerateAll(_ *scope, o *object) []hit {
	var hits []hit
	for _, t := range o.pod().at("tolerations").items() {
		if _, ok := t.raw.(map[string]any); ok && t.at("key").text() == "" {
			hits = append(hits, t.hit("toleration of every taint not allowed"))
		}
	}
	return hits
}

// ownNamespaceAffinity also refuses an empty namespaceSelector, which selects all namespaces.
func ownNamespaceAffinity(s *scope, o *object) []hit {
	var hits []hit
	for _, kind := range []string{"podAffinity", "podAntiAffinity"} {
		affinity := o.pod().at("affinity", kind)
		terms := affinity.at("requiredDuringSchedulingIgnoredDuringExecution").items()
		for _, p := range affinity.at("preferredDuringSchedulingIgnoredDuringExecution").items() {
			terms = append(terms, p.at("podAffinityTerm"))
		}
		for _, t := range terms {
			if all := t.at("namespaceSelector"); all.raw != nil {
				hits = append(hits, all.hit("namespaceSelector not allowed"))
			}
			for _, ns := range t.at("namespaces").items() {
				if !ns.is(s.Namespace) {
					hits = append(hits, ns.hit("must be the addon's namespace"))
				}
			}
		}
	}
	return hits
}

// antiAffinityTerms returns the required pod anti-affinity terms.
func (o *object) antiAffinityTerms() []value {
	return o.pod().at("affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution").items()
}

// ownAntiAffinity is the offline half of the anti-affinity check; noForeignAntiAffinity compares with live pods.
func ownAntiAffinity(s *scope, o *object) []hit {
	var hits []hit
	for _, t := range o.antiAffinityTerms() {
		selector := t.at("labelSelector")
		if selector.raw != nil && !s.ownPods(selector) { // a nil selector matches nothing
			hits = append(hits, selector.hit("must require a label that only the addon's own pods have"))
		}
	}
	return hits
}

// ownPods reports whether a selector requires a label that the chart's pods have and unrelated workloads are unlikely
// to share.
func (s *scope) ownPods(selector value) bool {
	anchored := func(key string, values []value) bool {
		if sharedLabel(key) || len(values) == 0 {
			return false
		}
		return !slices.ContainsFunc(values, func(v value) bool { return !s.ownLabel(key, v.text()) })
	}
	for _, k := range selector.at("matchLabels").keys() {
		if anchored(k, []value{selector.at("matchLabels", k)}) {
			return true
		}
	}
	return slices.ContainsFunc(selector.at("matchExpressions").items(), func(e value) bool {
		return e.at("operator").is("In") && anchored(e.at("key").text(), e.at("values").items())
	})
}

// sharedLabel reports whether unrelated workloads commonly have the same value for a label.
func sharedLabel(key string) bool {
	switch key {
	case "app.kubernetes.io/part-of", "app.kubernetes.io/managed-by", "app.kubernetes.io/version", "app.kubernetes.io/component":
		return true
	}
	return false
}

// ownLabel reports whether any of the chart's pods has the label key=text, counting labels that the operator adds.
func (s *scope) ownLabel(key, text string) bool {
	if key == v1alpha1.LabelAddon {
		return text == s.Addon
	}
	return slices.ContainsFunc(s.objects, func(w *object) bool {
		if strings.HasPrefix(key, operatorLabelPrefix) {
			return key == v1alpha1.LabelComponent && w.id.Kind == kindDeployment && w.id.Name == text
		}
		return w.template().at("metadata", "labels", key).is(text)
	})
}

func noSubdomain(_ *scope, o *object) []hit {
	return forbidSet("subdomain not allowed", o.pod().at("subdomain"))
}

func noJobSelector(_ *scope, o *object) []hit {
	spec := o.root.at("spec")
	return append(forbidSet("selector not allowed", spec.at("selector")),
		unlessBool(spec.at("manualSelector"), false, "manualSelector must not be true")...)
}
