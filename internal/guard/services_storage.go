package guard

import (
	"zaentrum.io/zae/api/v1alpha1"
)

// Rules for Secrets, Services, PVCs and ServiceAccounts.

func secretType(_ *scope, o *object) []hit {
	t := o.root.at("type")
	if t.anyOf("Opaque", "kubernetes.io/tls", "kubernetes.io/dockerconfigjson", "kubernetes.io/basic-auth", "kubernetes.io/ssh-auth") {
		return nil
	}
	return []hit{t.hit("Secret type not allowed")}
}

func serviceType(_ *scope, o *object) []hit {
	t := o.root.at("spec", "type")
	return t.hitIf(!t.anyOf("ClusterIP"), "Service type must be ClusterIP")
}

func noExternalAddress(_ *scope, o *object) []hit {
	return o.root.at("spec").forbid("externalIPs", "externalName", "loadBalancerIP", "loadBalancerSourceRanges", "loadBalancerClass")
}

func noClusterAddress(_ *scope, o *object) []hit {
	spec := o.root.at("spec")
	var hits []hit
	for _, ip := range append([]value{spec.at("clusterIP")}, spec.at("clusterIPs").items()...) {
		if !ip.anyOf("None") {
			hits = append(hits, ip.hit("fixed cluster IP not allowed"))
		}
	}
	return hits
}

// noExistingVolume also refuses an empty storageClassName, which binds a manually provisioned volume. An unset one
// selects the default class.
func noExistingVolume(_ *scope, o *object) []hit {
	spec := o.root.at("spec")
	hits := spec.forbid("volumeName", "dataSource", "dataSourceRef")
	if class := spec.at("storageClassName"); class.is("") {
		hits = append(hits, class.hit("an empty storageClassName binds an existing volume"))
	}
	return hits
}

func claimSelector(_ *scope, o *object) []hit {
	return forbidSet("selects an existing volume by its labels", o.root.at("spec", "selector"))
}

// manyObjects is the object count above which the quadratic comparison of Services with workloads is skipped.
const manyObjects = 1000

func serviceSelectsOwnPods(s *scope, o *object) []hit {
	selector := o.root.at("spec", "selector")
	if selector.blank() || len(s.objects) > manyObjects {
		return nil
	}
	for _, w := range s.objects {
		if w.template().raw != nil && s.selects(selector, w) {
			return nil
		}
	}
	return []hit{selector.hit("selects none of the chart's pods")}
}

// selects reports whether a selector matches the pods of w, including the labels that the operator adds.
func (s *scope) selects(selector value, w *object) bool {
	for _, k := range selector.keys() {
		if !s.podsHaveLabel(w, k, selector.at(k)) {
			return false
		}
	}
	return true
}

func (s *scope) podsHaveLabel(w *object, key string, want value) bool {
	if !droppedFromPods(key) {
		label := w.template().at("metadata", "labels", key)
		return label.raw != nil && label.text() == want.text()
	}
	switch key {
	case v1alpha1.LabelAddon:
		return want.is(s.Addon)
	case v1alpha1.LabelComponent:
		return w.id.Kind == kindDeployment && want.is(w.id.Name)
	}
	return false
}

func serviceAccountSecrets(s *scope, o *object) []hit {
	var hits []hit
	for _, list := range []string{"secrets", "imagePullSecrets"} {
		for _, e := range o.root.at(list).items() {
			hits = append(hits, s.foreignSecret(e.at("name"))...)
			if ns := e.at("namespace"); !ns.anyOf(s.Namespace) {
				hits = append(hits, ns.hit("must be the addon's namespace"))
			}
			if kind := e.at("kind"); !kind.anyOf("Secret") {
				hits = append(hits, kind.hit("must be Secret"))
			}
		}
	}
	return hits
}
