package guard

import (
	"encoding/base64"
	"reflect"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// structValidators returns the API server's cross-field validations by type.
func structValidators() map[reflect.Type]validator {
	return map[reflect.Type]validator{
		reflect.TypeFor[metav1.LabelSelectorRequirement]():                valuesFitOperator,
		reflect.TypeFor[corev1.Secret]():                                  secretKeys,
		reflect.TypeFor[corev1.ConfigMap]():                               configMapKeys,
		reflect.TypeFor[corev1.PersistentVolumeClaimSpec]():               claimSize,
		reflect.TypeFor[corev1.ServiceSpec]():                             servicePorts,
		reflect.TypeFor[appsv1.DeploymentSpec]():                          deploymentSpec,
		reflect.TypeFor[appsv1.DeploymentStrategy]():                      validateStrategy,
		reflect.TypeFor[batchv1.JobSpec]():                                jobSpec,
		reflect.TypeFor[batchv1.PodFailurePolicyRule]():                   exactlyOne("onExitCodes", "onPodConditions"),
		reflect.TypeFor[batchv1.PodFailurePolicyOnExitCodesRequirement](): exitCodes,
		reflect.TypeFor[corev1.PodSpec]():                                 podSpec,
		reflect.TypeFor[corev1.Container]():                               containerSpec,
		reflect.TypeFor[corev1.EnvVar]():                                  valueOrFrom,
		reflect.TypeFor[corev1.EnvVarSource]():                            exactlyOne("fieldRef", "resourceFieldRef", "secretKeyRef", "configMapKeyRef", "fileKeyRef"),
		reflect.TypeFor[corev1.EnvFromSource]():                           exactlyOne("secretRef", "configMapRef"),
		reflect.TypeFor[corev1.DownwardAPIVolumeFile]():                   downwardFile,
		reflect.TypeFor[corev1.ResourceFieldSelector]():                   resourceField,
		reflect.TypeFor[corev1.Probe]():                                   exactlyOne("exec", "httpGet", "tcpSocket", "grpc"),
		reflect.TypeFor[corev1.LifecycleHandler]():                        exactlyOne("exec", "httpGet", "tcpSocket", "sleep"),
		reflect.TypeFor[corev1.VolumeMount]():                             validateMount,
		reflect.TypeFor[corev1.ProjectedVolumeSource]():                   projectedPaths,
		reflect.TypeFor[corev1.ClusterTrustBundleProjection]():            exactlyOne("name", "signerName"),
		reflect.TypeFor[corev1.ResourceRequirements]():                    resources,
		reflect.TypeFor[corev1.SeccompProfile]():                          localhostProfile,
		reflect.TypeFor[corev1.AppArmorProfile]():                         localhostProfile,
		reflect.TypeFor[corev1.NodeSelectorRequirement]():                 valuesFitOperator,
		reflect.TypeFor[corev1.Toleration]():                              toleration,
		reflect.TypeFor[corev1.TopologySpreadConstraint]():                validateSpread,
	}
}

func exactlyOne(fields ...string) validator {
	message := "must have exactly one of " + strings.Join(fields[:len(fields)-1], ", ") + " and " + fields[len(fields)-1]
	return func(v value) []hit {
		n := 0
		for _, k := range fields {
			if field := v.at(k); !field.absent() {
				n++
			}
		}
		return v.hitIf(n != 1, message)
	}
}

func valuesFitOperator(v value) []hit {
	n := len(v.at("values").items())
	switch operator := v.at("operator").text(); {
	case (operator == "In" || operator == "NotIn") && n == 0:
		return []hit{v.at("values").hit("required for In and NotIn")}
	case (operator == "Exists" || operator == "DoesNotExist") && n > 0:
		return []hit{v.at("values").hit("Exists and DoesNotExist take no values")}
	case (operator == "Gt" || operator == "Lt") && n != 1:
		return []hit{v.at("values").hit("Gt and Lt require exactly one value")}
	}
	return nil
}

// maxData is the size limit of a Secret or ConfigMap.
const maxData = 1 << 20

// secretKeys checks the size and the keys that the Secret's type requires, in data or stringData.
func secretKeys(v value) []hit {
	data := v.at("data")
	text := v.at("stringData")
	has := func(key string) bool { return data.at(key).raw != nil || text.at(key).raw != nil }

	var hits []hit
	want := func(key string) {
		if !has(key) {
			hits = append(hits, data.at(key).hit("required for this Secret type"))
		}
	}

	switch v.at("type").text() {
	case "kubernetes.io/tls":
		want("tls.crt")
		want("tls.key")
	case "kubernetes.io/dockerconfigjson":
		want(".dockerconfigjson")
	case "kubernetes.io/basic-auth":
		if !has("password") {
			want("username")
		}
	case "kubernetes.io/ssh-auth":
		const key = "ssh-privatekey"
		effective := text.at(key)
		if effective.raw == nil {
			effective = data.at(key)
		}
		if effective.text() == "" {
			hits = append(hits, data.at(key).hit("must not be empty for this Secret type"))
		}
	}

	size := 0
	for _, k := range data.keys() {
		if text.at(k).raw == nil {
			size += decodedLen(data.at(k))
		}
	}
	for _, k := range text.keys() {
		size += len(text.at(k).text())
	}

	return append(hits, validateDataSize(data, size)...)
}

func decodedLen(v value) int {
	return base64.StdEncoding.DecodedLen(len(v.text())) - strings.Count(v.text(), "=")
}

func validateDataSize(at value, size int) []hit {
	return at.hitIf(size > maxData, "exceeds 1 MiB")
}

func configMapKeys(v value) []hit {
	data := v.at("data")
	binary := v.at("binaryData")
	var hits []hit
	size := 0
	for _, k := range data.keys() {
		size += len(data.at(k).text())
		if binary.at(k).raw != nil {
			hits = append(hits, binary.at(k).hit("the key is also in data"))
		}
	}
	for _, k := range binary.keys() {
		size += decodedLen(binary.at(k))
	}
	return append(hits, validateDataSize(data, size)...)
}

func claimSize(v value) []hit {
	var hits []hit
	storage := v.at("resources", "requests", "storage")
	switch q, ok := storage.quantity(); {
	case storage.raw == nil:
		hits = append(hits, storage.hit("missing"))
	case ok && q.Sign() <= 0:
		hits = append(hits, storage.hit("must be greater than 0"))
	}
	modes := v.at("accessModes").items()
	alone := func(m value) bool { return m.is("ReadWriteOncePod") }
	if slices.ContainsFunc(modes, alone) && slices.ContainsFunc(modes, func(m value) bool { return !alone(m) }) {
		hits = append(hits, v.at("accessModes").hit("ReadWriteOncePod cannot be combined with other modes"))
	}
	return hits
}

func servicePorts(v value) []hit {
	var hits []hit
	ports := v.at("ports")
	clusterIP := v.at("type").anyOf("ClusterIP") // serviceType reports the other types
	headless := v.at("clusterIP").is("None")
	if len(ports.items()) == 0 && !headless && clusterIP {
		hits = append(hits, ports.hit("missing"))
	}

	names := map[string]bool{}
	for _, p := range ports.items() {
		name := p.at("name")
		switch n := name.text(); {
		case n == "" && len(ports.items()) > 1:
			hits = append(hits, name.hit("required when there are multiple ports"))
		case n != "" && names[n]:
			hits = append(hits, name.hit("duplicate port name"))
		default:
			names[n] = true
		}

		if node := p.at("nodePort"); clusterIP && node.raw != nil && !node.zero() {
			hits = append(hits, node.hit("not valid for a ClusterIP Service"))
		}
	}

	for _, k := range []string{"externalTrafficPolicy", "healthCheckNodePort", "allocateLoadBalancerNodePorts"} {
		if field := v.at(k); clusterIP && !field.absent() && !field.zero() {
			hits = append(hits, field.hit("not valid for a ClusterIP Service"))
		}
	}

	families := map[string]bool{}
	for _, f := range v.at("ipFamilies").items() {
		if families[f.text()] {
			hits = append(hits, f.hit("duplicate IP family"))
		}
		families[f.text()] = true
	}

	if v.at("sessionAffinity").is("ClientIP") { // the API server drops the config otherwise
		hits = append(hits, between(1, 86400)(v.at("sessionAffinityConfig", "clientIP", "timeoutSeconds"))...)
	}

	return hits
}
