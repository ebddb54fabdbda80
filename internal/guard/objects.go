package guard

import (
	"encoding/base64"
	"encoding/json"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
)

// Rules for objects of every kind.

func allowedKind(_ *scope, o *object) []hit {
	version := allowedVersion(o.id.Kind)
	switch {
	case o.id.Kind == "":
		return []hit{o.root.at("kind").hit("no kind")}
	case o.id.Kind == "CronJob":
		return []hit{{message: "kind not allowed; render a Job with the annotation " + v1alpha1.AnnotationSchedule + " instead"}}
	case version == "":
		return []hit{{message: "kind not allowed"}}
	case o.id.APIVersion != version:
		return []hit{o.root.at("apiVersion").hit("only allowed in apiVersion %s", version)}
	}
	return nil
}

// validName applies the API server's name rules. A workload's name must also be a valid label value, because the
// operator and the Job controller copy it into a label.
func validName(_ *scope, o *object) []hit {
	meta := o.root.at("metadata")
	hits := meta.forbid("generateName")
	name := meta.at("name")
	if o.id.Name == "" {
		return append(hits, name.hit("no name"))
	}
	var problems []string
	switch o.id.Kind {
	case kindService:
		problems = validation.IsDNS1123Label(o.id.Name)
	case kindDeployment, kindJob:
		problems = append(validation.IsDNS1123Subdomain(o.id.Name), validation.IsValidLabelValue(o.id.Name)...)
	case kindServiceAccount, kindSecret, kindConfigMap, kindClaim:
		problems = validation.IsDNS1123Subdomain(o.id.Name)
	}
	if len(problems) > 0 {
		hits = append(hits, name.hit("not a valid name for a %s", o.id.Kind))
	}
	return hits
}

func ownNamespace(s *scope, o *object) []hit {
	var hits []hit
	for _, meta := range []value{o.root.at("metadata"), o.template().at("metadata")} {
		if ns := meta.at("namespace"); !ns.anyOf(s.Namespace) {
			hits = append(hits, ns.hit("must be the addon's namespace"))
		}
	}
	return hits
}

func uniqueObject(_ *scope, o *object) []hit {
	return failIf(o.duplicate, "rendered twice")
}

func reservedName(_ *scope, o *object) []hit {
	if !strings.HasPrefix(o.id.Name, v1alpha1.ReservedPrefix) {
		return nil
	}
	return []hit{o.root.at("metadata", "name").hit("names starting with %s are reserved", v1alpha1.ReservedPrefix)}
}

// shadowsAPIServer matches Service names whose NAME_PORT environment variable collides with a variable of the
// "kubernetes" Service, such as KUBERNETES_SERVICE_PORT. The kubelet injects these variables into every pod in the
// namespace.
var shadowsAPIServer = lazy.Regexp(`^kubernetes-(service|port-[0-9]+-tcp)$`)

// noWellKnownName refuses names and labels that Kubernetes, Helm or the platform look up.
func noWellKnownName(s *scope, o *object) []hit {
	reservedFor := func(owner string) []hit {
		return []hit{o.root.at("metadata", "name").hit("name is reserved for %s", owner)}
	}

	switch name := o.id.Name; {
	case name == "":
		return nil
	case o.id.Kind == kindServiceAccount && name == "default",
		o.id.Kind == kindConfigMap && (name == "kube-root-ca.crt" || name == "openshift-service-ca.crt"),
		o.id.Kind == kindService && name == "kubernetes":
		return reservedFor("Kubernetes")
	case o.id.Kind == kindService && shadowsAPIServer().MatchString(name):
		return reservedFor("Kubernetes: its service links would overwrite KUBERNETES_* variables")
	case name == "zae-dex", strings.HasPrefix(name, "zae-dex-"):
		return reservedFor("the bundled identity provider")
	case o.id.Kind == kindService && name == "localhost":
		return reservedFor("the loopback address")
	case o.id.Kind == kindClaim && name == s.MediaClaim:
		return reservedFor("the platform's media PVC")
	case o.id.Kind == kindSecret && (name == s.EventsTLSSecret || slices.Contains(s.ImagePullSecrets, name)):
		return reservedFor("a platform Secret")
	case o.id.Kind != kindSecret && o.id.Kind != kindConfigMap:
		return nil
	case name == "zae-people", name == "zae-people-restored":
		return reservedFor("the names and blocks of zae's users")
	case name == "zae-oidc":
		return reservedFor("the key of zae's OpenID Connect issuers")
	case strings.HasPrefix(name, "sh.helm.release."):
		return reservedFor("Helm release records")
	}

	var hits []hit
	labels := o.root.at("metadata", "labels")
	for _, k := range labels.keys() {
		v := labels.at(k)
		namesHelm := strings.EqualFold(v.text(), "helm") || strings.EqualFold(v.text(), "tiller")
		if strings.EqualFold(k, "owner") && namesHelm {
			hits = append(hits, v.hit("label is reserved for Helm release records"))
		}
	}

	return hits
}

func noOwnerReferences(_ *scope, o *object) []hit {
	return forbidSet("ownerReferences not allowed",
		o.root.at("metadata", "ownerReferences"), o.template().at("metadata", "ownerReferences"))
}

// noFinalizers also checks pod templates, whose finalizers are copied to the pods.
func noFinalizers(_ *scope, o *object) []hit {
	finalizers := o.root.at("metadata", "finalizers")
	if list := finalizers.items(); o.id.Kind == kindClaim && len(list) == 1 && list[0].is("kubernetes.io/pvc-protection") {
		return nil // Kubernetes adds and removes this one itself
	}
	return forbidSet("finalizers not allowed", finalizers, o.template().at("metadata", "finalizers"))
}

func noServiceAccountAnnotation(_ *scope, o *object) []hit {
	var hits []hit
	annotations := o.root.at("metadata", "annotations")
	for _, k := range annotations.keys() {
		if k == "kubernetes.io/service-account.name" || k == "kubernetes.io/service-account.uid" {
			hits = append(hits, annotations.at(k).hit("annotation not allowed"))
		}
	}
	return hits
}

func noServerMetadata(_ *scope, o *object) []hit {
	return o.root.at("metadata").forbid("uid", "resourceVersion", "deletionTimestamp", "deletionGracePeriodSeconds", "managedFields")
}

func serverSetField(_ *scope, o *object) []hit {
	meta := o.root.at("metadata")
	return forbidSet("is set by the cluster, not by a chart",
		meta.at("generation"), meta.at("creationTimestamp"), meta.at("selfLink"), o.root.at("status"),
		o.template().at("metadata", "name"), o.template().at("metadata", "generateName"))
}

// operatorLabelPrefix is the prefix of the operator's labels. The operator drops a chart's labels with this prefix.
const operatorLabelPrefix = "zaentrum.io/"

// droppedFromPods reports whether the operator drops a chart's label from a pod template.
func droppedFromPods(key string) bool {
	return strings.HasPrefix(key, operatorLabelPrefix) && key != v1alpha1.LabelVPN
}

func vpnLabel(s *scope, o *object) []hit {
	labels := o.template().at("metadata", "labels")
	label := labels.at(v1alpha1.LabelVPN)
	switch {
	case !slices.Contains(labels.keys(), v1alpha1.LabelVPN):
		return nil
	case !label.is("true"):
		return []hit{label.hit(`the VPN label must be "true"`)}
	}
	return label.hitIf(!s.VPN, "requires a VPN, but the platform has no spec.vpn")
}

func reservedLabel(_ *scope, o *object) []hit {
	var hits []hit
	own := o.root.at("metadata", "labels", v1alpha1.LabelVPN)
	hits = append(hits, own.hitIf(own.raw != nil, "the VPN label has an effect only on a pod template")...)
	for _, meta := range []value{o.root.at("metadata"), o.template().at("metadata")} {
		labels := meta.at("labels")
		for _, k := range labels.keys() {
			if droppedFromPods(k) {
				hits = append(hits, labels.at(k).hit("zaentrum.io/ labels are set by the operator"))
			}
		}
		annotations := meta.at("annotations")
		for _, k := range annotations.keys() {
			if k == v1alpha1.AnnotationApplied || k == v1alpha1.AnnotationRun || k == v1alpha1.AnnotationValuesChecksum {
				hits = append(hits, annotations.at(k).hit("this annotation is set by the operator"))
			}
		}
	}
	return hits
}

func wrongType(s *scope, o *object) []hit    { return s.schemaHits(o, mistyped) }
func unknownField(s *scope, o *object) []hit { return s.schemaHits(o, unknown) }

// validObject reports constraint violations and registry credentials that are not JSON.
func validObject(s *scope, o *object) []hit {
	hits := s.schemaHits(o, invalid)
	if o.id.Kind != kindSecret || !o.root.at("type").is("kubernetes.io/dockerconfigjson") {
		return hits
	}
	config, text, ok := secretValue(o, ".dockerconfigjson")
	if !ok {
		return hits
	}
	if s.IsPlaceholder != nil && s.IsPlaceholder(text) {
		return hits
	}
	if err := json.Unmarshal([]byte(text), &map[string]any{}); err != nil {
		hits = append(hits, config.hit("must be a JSON object"))
	}
	return hits
}

// secretValue returns the field that sets a Secret's key, and its decoded text. stringData takes precedence over data.
func secretValue(secret *object, key string) (field value, text string, ok bool) {
	field = secret.root.at("stringData", key)
	if field.raw != nil {
		text, ok = field.raw.(string)
		return field, text, ok
	}
	field = secret.root.at("data", key)
	decoded, err := base64.StdEncoding.DecodeString(field.text())
	if err != nil {
		return field, "", false
	}
	return field, string(decoded), field.raw != nil
}

func (s *scope) schemaHits(o *object, of schemaErrorKind) []hit {
	if !o.validated {
		o.validated = true
		o.schemaErrors = validateSchema(o.id, o.root, s.IsPlaceholder)
	}
	var hits []hit
	for _, f := range o.schemaErrors {
		if f.kind == of {
			hits = append(hits, f.hit)
		}
	}
	return hits
}

// uniqueListEntry reports list entries with the same merge key, which server-side apply rejects or merges incorrectly.
// Repeated pull secrets are identical, so the operator drops them instead.
func uniqueListEntry(_ *scope, o *object) []hit {
	var hits []hit
	check := func(list value, keys ...string) {
		seen := map[string]bool{}
		for _, e := range list.items() {
			id, ok := entryID(e, keys)
			if ok && seen[id] {
				hits = append(hits, e.hit("duplicate %s", strings.Join(keys, " and ")))
			}
			seen[id] = true
		}
	}

	if o.id.Kind == kindService {
		check(o.root.at("spec", "ports"), "port", "protocol")
	}
	if o.id.Kind == kindServiceAccount {
		check(o.root.at("secrets"), "name")
	}

	pod := o.pod()
	for _, list := range []string{"volumes", "initContainers", "containers", "resourceClaims", "schedulingGates", "evictionResponders"} {
		check(pod.at(list), "name")
	}
	check(pod.at("hostAliases"), "ip")
	check(pod.at("topologySpreadConstraints"), "topologyKey", "whenUnsatisfiable")

	for _, c := range o.containers() {
		check(c.at("env"), "name")
		check(c.at("ports"), "containerPort", "protocol")
		check(c.at("volumeMounts"), "mountPath")
		check(c.at("volumeDevices"), "devicePath")
		check(c.at("resizePolicy"), "resourceName")
	}

	return hits
}

// entryID returns an entry's merge key, or false if the first key is unset or a key is not a scalar.
func entryID(e value, keys []string) (string, bool) {
	parts := make([]string, len(keys))
	for i, k := range keys {
		v := e.at(k)
		switch {
		case v.raw == nil && i == 0:
			return "", false
		case v.raw == nil && k == "protocol":
			parts[i], _ = scalarText("TCP")
		default:
			text, ok := scalarText(v.raw)
			if !ok {
				return "", false
			}
			parts[i] = text
		}
	}
	return strings.Join(parts, "\x00"), true
}

// forbidSet returns a hit for each value that is not blank.
func forbidSet(message string, places ...value) []hit {
	var hits []hit
	for _, v := range places {
		if !v.blank() {
			hits = append(hits, v.hit("%s", message))
		}
	}
	return hits
}

// anyOf reports whether v is blank or one of the allowed strings.
func (v value) anyOf(allowed ...string) bool {
	return v.blank() || slices.ContainsFunc(allowed, v.is)
}
