package e2e

import (
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"strings"
)

type object = map[string]any

// generator builds valid objects with random optional fields.
type generator struct {
	*rand.Rand
	name                   string
	secrets, configs, pvcs []string
	accounts               []string
}

func randomObjects(seed uint64, name string) []object {
	m := &generator{Rand: rand.New(rand.NewPCG(seed, 11)), name: name}
	var out []object
	add := func(apiVersion, kind, n string, rest object) {
		rest["apiVersion"], rest["kind"] = apiVersion, kind
		rest["metadata"] = m.meta(n)
		out = append(out, rest)
	}
	for i := range 1 + m.IntN(3) {
		n := fmt.Sprintf("%s-secret-%d", name, i)
		m.secrets = append(m.secrets, n)
		add("v1", "Secret", n, m.secret())
	}
	for i := range 1 + m.IntN(2) {
		n := fmt.Sprintf("%s.config-%d", name, i)
		m.configs = append(m.configs, n)
		c := object{"data": object{"a.yaml": "x: y\n", "empty": ""}}
		m.maybe(c, "binaryData", object{"b": base64.StdEncoding.EncodeToString([]byte{0, 255})})
		m.maybe(c, "immutable", m.bool())
		add("v1", "ConfigMap", n, c)
	}
	for i := range m.IntN(3) {
		n := fmt.Sprintf("%s-claim-%d", name, i)
		m.pvcs = append(m.pvcs, n)
		spec := object{"accessModes": m.one([]any{"ReadWriteOnce"}, []any{"ReadWriteMany", "ReadOnlyMany"}, []any{"ReadWriteOncePod"}), "resources": object{"requests": object{"storage": m.one("1Gi", "500M", int64(1048576), "1e6")}}}
		m.maybe(spec, "storageClassName", m.one("fast.example", "standard"))
		m.maybe(spec, "volumeMode", "Filesystem")
		add("v1", "PersistentVolumeClaim", n, object{"spec": spec})
	}
	for i := range m.IntN(3) {
		n := fmt.Sprintf("%s-account-%d", name, i)
		m.accounts = append(m.accounts, n)
		a := object{}
		m.maybe(a, "automountServiceAccountToken", m.bool())
		m.maybe(a, "imagePullSecrets", []any{object{"name": m.secrets[0]}})
		m.maybe(a, "secrets", []any{object{"name": m.secrets[0]}})
		add("v1", "ServiceAccount", n, a)
	}
	add("v1", "Service", name, object{"spec": object{"selector": object{"app": name}, "ports": []any{object{"port": 80, "targetPort": m.one("http", 8080)}}}})
	for i := range m.IntN(3) {
		add("v1", "Service", fmt.Sprintf("%s-more-%d", name, i), object{"spec": m.service()})
	}
	for i := range 1 + m.IntN(2) {
		n := name
		if i > 0 {
			n = fmt.Sprintf("%s.d%d", name, i)
		}
		add("apps/v1", "Deployment", n, object{"spec": m.deployment(n)})
	}
	for i := range m.IntN(3) {
		add("batch/v1", "Job", fmt.Sprintf("%s-job-%d", name, i), object{"spec": m.job()})
	}
	return out
}

func (m *generator) bool() bool          { return m.IntN(2) == 0 }
func (m *generator) one(of ...any) any   { return of[m.IntN(len(of))] }
func (m *generator) some(l []string) any { return l[m.IntN(len(l))] }

// maybe sets a field half of the time.
func (m *generator) maybe(o object, key string, v any) {
	if m.bool() {
		o[key] = v
	}
}

func (m *generator) meta(name string) object {
	meta := object{"name": name}
	m.maybe(meta, "labels", object{"app.kubernetes.io/name": m.name, "x": m.one("", "y", "a_b.c-d")})
	m.maybe(meta, "annotations", object{"note": strings.Repeat("ä {} <>", m.IntN(20)), "helm.sh/hook": m.one("pre-install", "post-upgrade")})
	return meta
}

func (m *generator) secret() object {
	b64 := func(s string) any { return base64.StdEncoding.EncodeToString([]byte(s)) }
	s := m.one(
		object{"data": object{"a": b64("x")}, "stringData": object{"a": "over", "b": "y"}},
		object{"type": "Opaque", "stringData": object{"a": "", "c.d": "multi\nline"}},
		object{"type": "kubernetes.io/tls", "stringData": object{"tls.crt": "", "tls.key": ""}},
		object{"type": "kubernetes.io/dockerconfigjson", "stringData": object{".dockerconfigjson": `{"auths":{}}`}},
		object{"type": "kubernetes.io/basic-auth", "stringData": object{"username": "u", "password": "p"}},
		object{"type": "kubernetes.io/ssh-auth", "data": object{"ssh-privatekey": b64("k")}},
	).(object)
	m.maybe(s, "immutable", m.bool())
	return s
}

func (m *generator) service() object {
	spec := object{"ports": []any{object{"name": "a", "port": 80, "protocol": "TCP", "targetPort": m.one("http", 9)}, object{"name": "b", "port": 81, "protocol": m.one("TCP", "UDP", "SCTP"), "appProtocol": "kubernetes.io/h2c"}}}
	m.maybe(spec, "type", "ClusterIP")
	m.maybe(spec, "selector", object{"app": m.name, "x": "y"})
	m.maybe(spec, "publishNotReadyAddresses", m.bool())
	m.maybe(spec, "internalTrafficPolicy", m.one("Cluster", "Local"))
	m.maybe(spec, "ipFamilyPolicy", "SingleStack")
	m.maybe(spec, "ipFamilies", []any{"IPv4"})
	m.maybe(spec, "trafficDistribution", "PreferClose")
	if m.bool() {
		spec["sessionAffinity"], spec["sessionAffinityConfig"] = "ClientIP", object{"clientIP": object{"timeoutSeconds": 60}}
	} else {
		m.maybe(spec, "clusterIP", "None")
	}
	return spec
}

func (m *generator) deployment(name string) object {
	labels := object{"app": m.name, "part": name}
	spec := object{"selector": object{"matchLabels": labels}, "template": m.template(labels, "Always")}
	if m.bool() {
		spec["selector"] = object{"matchExpressions": []any{object{"key": "app", "operator": "In", "values": []any{m.name}}, object{"key": "part", "operator": "Exists"}}}
	}
	m.maybe(spec, "replicas", m.IntN(3))
	m.maybe(spec, "minReadySeconds", 1)
	m.maybe(spec, "revisionHistoryLimit", m.IntN(3))
	m.maybe(spec, "progressDeadlineSeconds", 120)
	m.maybe(spec, "strategy", m.one(object{"type": "Recreate"}, object{"type": "RollingUpdate", "rollingUpdate": object{"maxSurge": m.one(1, "25%"), "maxUnavailable": m.one(1, "50%")}}))
	return spec
}

func (m *generator) job() object {
	spec := object{"template": m.template(object{"job": m.name}, "Never")}
	m.maybe(spec, "backoffLimit", m.IntN(4))
	m.maybe(spec, "activeDeadlineSeconds", 600)
	m.maybe(spec, "ttlSecondsAfterFinished", 60)
	m.maybe(spec, "parallelism", 1+m.IntN(2))
	m.maybe(spec, "suspend", m.bool())
	m.maybe(spec, "podReplacementPolicy", "Failed")
	if m.bool() {
		spec["completionMode"], spec["completions"], spec["backoffLimitPerIndex"], spec["maxFailedIndexes"] = "Indexed", 2, 1, 1
		m.maybe(spec, "successPolicy", object{"rules": []any{object{"succeededCount": 1}}})
	} else {
		m.maybe(spec, "podFailurePolicy", object{"rules": []any{object{"action": "Ignore", "onPodConditions": []any{object{"type": "DisruptionTarget", "status": "True"}}}}})
	}
	return spec
}
