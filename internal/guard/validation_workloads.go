package guard

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"zaentrum.io/zae/api/v1alpha1"
)

// Cross-field validation of workloads and pods.

func deploymentSpec(v value) []hit {
	var hits []hit
	template := v.at("template")
	hits = append(hits, validateSelector(v.at("selector"), template.at("metadata", "labels"))...)
	if policy := template.at("spec", "restartPolicy"); !policy.anyOf("Always") {
		hits = append(hits, policy.hit("must be Always in a Deployment"))
	}
	if deadline := template.at("spec", "activeDeadlineSeconds"); deadline.raw != nil {
		hits = append(hits, deadline.hit("not valid in a Deployment"))
	}
	deadline := v.at("progressDeadlineSeconds")
	if deadline.intOr(600) <= v.at("minReadySeconds").intOr(0) {
		hits = append(hits, deadline.hit("must be greater than minReadySeconds"))
	}
	return hits
}

// validateSelector checks that a Deployment's selector matches its pod labels. Labels that the operator adds are assumed to
// match.
func validateSelector(selector, template value) []hit {
	if selector.raw == nil {
		return nil // reported as missing
	}
	if len(selector.at("matchLabels").keys())+len(selector.at("matchExpressions").items()) == 0 {
		return []hit{selector.hit("selects nothing")}
	}
	want, err := selector.selector()
	if err != nil {
		return nil // reported by the field constraints
	}
	podLabels := stringMap(template)
	maps.DeleteFunc(podLabels, func(k, _ string) bool { return droppedFromPods(k) })
	for _, k := range []string{v1alpha1.LabelComponent, v1alpha1.LabelAddon} {
		if selected := selector.at("matchLabels", k).text(); selected != "" {
			podLabels[k] = selected
		}
	}
	return selector.hitIf(!want.Matches(labels.Set(podLabels)), "does not match the pod template's labels")
}

func (v value) selector() (labels.Selector, error) {
	s := &metav1.LabelSelector{MatchLabels: stringMap(v.at("matchLabels"))}
	for _, e := range v.at("matchExpressions").items() {
		r := metav1.LabelSelectorRequirement{Key: e.at("key").text(), Operator: metav1.LabelSelectorOperator(e.at("operator").text())}
		for _, one := range e.at("values").items() {
			r.Values = append(r.Values, one.text())
		}
		s.MatchExpressions = append(s.MatchExpressions, r)
	}
	return metav1.LabelSelectorAsSelector(s)
}

// intOr returns the value if it is an integer, and fallback otherwise.
func (v value) intOr(fallback int64) int64 {
	if n, ok := v.raw.(int64); ok {
		return n
	}
	return fallback
}

func validateStrategy(v value) []hit {
	rolling := v.at("rollingUpdate")
	switch {
	case rolling.raw == nil:
		return nil
	case v.at("type").is("Recreate"):
		return []hit{rolling.hit("requires type: RollingUpdate")}
	}
	var hits []hit
	none := func(count value) bool { return count.zero() || count.is("0%") || count.is("00%") || count.is("0") }
	unavailable := rolling.at("maxUnavailable")
	if none(unavailable) && none(rolling.at("maxSurge")) {
		hits = append(hits, unavailable.hit("must not be 0 when maxSurge is 0"))
	}
	if percent, ok := strings.CutSuffix(unavailable.text(), "%"); ok && number(percent, 0) > 100 {
		hits = append(hits, unavailable.hit("must be at most 100%%"))
	}
	return hits
}

func jobSpec(v value) []hit {
	var hits []hit
	policy := v.at("template", "spec", "restartPolicy")
	switch failures := v.at("podFailurePolicy"); {
	case !policy.is("Never") && !policy.is("OnFailure"):
		hits = append(hits, policy.hit("must be Never or OnFailure in a Job"))
	case failures.raw != nil && !policy.is("Never"):
		hits = append(hits, policy.hit("must be Never when podFailurePolicy is set"))
	}
	if replace := v.at("podReplacementPolicy"); v.at("podFailurePolicy").raw != nil && !replace.anyOf("Failed") {
		hits = append(hits, replace.hit("must be Failed when podFailurePolicy is set"))
	}
	hits = append(hits, validateFailurePolicy(v)...)
	if v.at("completionMode").is("Indexed") {
		return append(hits, indexedJob(v)...)
	}
	for _, k := range []string{"backoffLimitPerIndex", "maxFailedIndexes", "successPolicy"} {
		if field := v.at(k); field.raw != nil {
			hits = append(hits, field.hit("requires completionMode: Indexed"))
		}
	}
	return hits
}

// maxIndexed limits parallelism and maxFailedIndexes in an indexed Job.
const maxIndexed = 100_000

func indexedJob(v value) []hit {
	parallelism := v.at("parallelism")
	completions := v.at("completions")
	if completions.raw == nil && parallelism.raw != nil {
		return []hit{completions.hit("required when an indexed Job sets parallelism")}
	}

	total := completions.intOr(1)
	var hits []hit
	if parallelism.intOr(1) > maxIndexed {
		hits = append(hits, parallelism.hit("must be at most %d in an indexed Job", maxIndexed))
	}

	failed := v.at("maxFailedIndexes")
	perIndex := v.at("backoffLimitPerIndex")
	if failed.intOr(0) > min(total, maxIndexed) {
		hits = append(hits, failed.hit("must not exceed spec.completions"))
	}
	if failed.raw != nil && perIndex.raw == nil {
		hits = append(hits, perIndex.hit("required when maxFailedIndexes is set"))
	}

	for _, r := range v.at("successPolicy", "rules").items() {
		count := r.at("succeededCount")
		switch {
		case count.intOr(0) > total:
			hits = append(hits, count.hit("must not exceed spec.completions"))
		case count.raw == nil && r.at("succeededIndexes").raw == nil:
			hits = append(hits, r.hit("must have succeededCount or succeededIndexes"))
		}
	}

	return hits
}

func validateFailurePolicy(v value) []hit {
	pod := v.at("template", "spec")
	names := map[string]bool{}
	for _, c := range append(pod.at("containers").items(), pod.at("initContainers").items()...) {
		names[c.at("name").text()] = true
	}
	var hits []hit
	for _, r := range v.at("podFailurePolicy", "rules").items() {
		if name := r.at("onExitCodes", "containerName"); name.raw != nil && (name.is("") || !names[name.text()]) {
			hits = append(hits, name.hit("no container with this name in the pod"))
		}
	}
	return hits
}

func exitCodes(v value) []hit {
	var hits []hit
	last := int64(-1 << 32)
	for _, code := range v.at("values").items() {
		n := code.intOr(last + 1)
		if n == 0 && v.at("operator").is("In") {
			hits = append(hits, code.hit("must not be 0 with operator In"))
		}
		if n <= last {
			hits = append(hits, code.hit("must be greater than the previous value"))
		}
		last = n
	}
	return hits
}

func podSpec(v value) []hit {
	var hits []hit
	volumes := map[string]value{}
	for _, one := range v.at("volumes").items() {
		volumes[one.at("name").text()] = one
	}

	names := map[string]bool{}
	for _, c := range v.at("containers").items() {
		names[c.at("name").text()] = true
		hits = append(hits, validateMounts(volumes, c)...)
		hits = append(hits, validateLifecycle(v, c)...)
	}

	for _, c := range v.at("initContainers").items() {
		if name := c.at("name"); name.text() != "" && names[name.text()] {
			hits = append(hits, name.hit("duplicate container name"))
		}

		hits = append(hits, validateMounts(volumes, c)...)
		if c.at("restartPolicy").is("Always") {
			hits = append(hits, validateLifecycle(v, c)...)
			continue
		}

		for _, k := range []string{"lifecycle", "livenessProbe", "readinessProbe", "startupProbe"} {
			if field := c.at(k); field.raw != nil {
				hits = append(hits, field.hit("requires restartPolicy: Always in an init container"))
			}
		}
	}

	if servers := v.at("dnsConfig", "nameservers"); v.at("dnsPolicy").is("None") && servers.absent() {
		hits = append(hits, servers.hit("required when dnsPolicy is None"))
	}

	return hits
}

func validateMounts(volumes map[string]value, c value) []hit {
	var hits []hit
	for _, list := range []string{"volumeMounts", "volumeDevices"} {
		for _, m := range c.at(list).items() {
			name := m.at("name")
			if name.text() == "" {
				continue // reported as missing
			}
			switch volume, ok := volumes[name.text()]; {
			case !ok:
				hits = append(hits, name.hit("no volume with this name in the pod"))
			case list == "volumeDevices" && volume.at("persistentVolumeClaim").raw == nil:
				hits = append(hits, name.hit("a volume device must reference a PVC"))
			}
		}
	}
	return hits
}

// validateLifecycle checks lifecycle hooks against the pod's grace period and OS.
func validateLifecycle(pod, c value) []hit {
	var hits []hit
	for _, when := range []string{"postStart", "preStop"} {
		seconds := c.at("lifecycle", when, "sleep", "seconds")
		if seconds.raw != nil && seconds.intOr(0) > pod.at("terminationGracePeriodSeconds").intOr(30) {
			hits = append(hits, seconds.hit("must be at most terminationGracePeriodSeconds, which is 30 by default"))
		}
	}
	if signal := c.at("lifecycle", "stopSignal"); !signal.absent() && pod.at("os", "name").absent() {
		hits = append(hits, signal.hit("requires os.name"))
	}
	return hits
}

func containerSpec(v value) []hit {
	var hits []hit
	names := map[string]string{} // port name to merge key
	for _, p := range v.at("ports").items() {
		name := p.at("name")
		id, _ := entryID(p, []string{"containerPort", "protocol"})
		if before, ok := names[name.text()]; ok && name.text() != "" && before != id { // uniqueListEntry reports identical ports
			hits = append(hits, name.hit("duplicate port name"))
		}
		names[name.text()] = id
	}
	for _, probe := range []string{"livenessProbe", "startupProbe"} {
		if n := v.at(probe, "successThreshold"); n.intOr(0) > 1 {
			hits = append(hits, n.hit("must be 1 in liveness and startup probes"))
		}
	}
	if grace := v.at("readinessProbe", "terminationGracePeriodSeconds"); grace.raw != nil {
		hits = append(hits, grace.hit("not valid in a readinessProbe"))
	}
	for _, e := range v.at("env").items() {
		hits = append(hits, fieldPath(e.at("valueFrom", "fieldRef", "fieldPath"), "spec.nodeName", "spec.serviceAccountName",
			"status.hostIP", "status.hostIPs", "status.podIP", "status.podIPs")...)
	}
	return hits
}

// fieldPath validates a downward API path. more lists the paths that are valid only in this context.
func fieldPath(v value, more ...string) []hit {
	text := v.text()
	for _, whole := range []string{"metadata.labels", "metadata.annotations"} {
		if strings.HasPrefix(text, whole+"['") && strings.HasSuffix(text, "']") {
			return nil
		}
	}
	if v.anyOf(append(more, "metadata.name", "metadata.namespace", "metadata.uid")...) {
		return nil
	}
	return []hit{v.hit("unsupported downward API field")}
}

func downwardFile(v value) []hit {
	hits := exactlyOne("fieldRef", "resourceFieldRef")(v)
	hits = append(hits, fieldPath(v.at("fieldRef", "fieldPath"), "metadata.labels", "metadata.annotations")...)
	if ref := v.at("resourceFieldRef"); ref.raw != nil && ref.at("containerName").absent() {
		hits = append(hits, ref.at("containerName").hit("missing"))
	}
	return hits
}

func resourceField(v value) []hit {
	at := v.at("resource")
	kind, name, _ := strings.Cut(at.text(), ".")
	valid := (kind == "limits" || kind == "requests") && standardResource(name)
	if !at.absent() && !valid {
		return []hit{at.hit("must be limits or requests of cpu, memory, ephemeral-storage or huge pages")}
	}
	units := []string{"1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei"}
	if name == "cpu" {
		units = []string{"1", "1m"}
	}
	divisor := v.at("divisor")
	if q, ok := divisor.quantity(); ok && !q.IsZero() && !slices.Contains(units, q.String()) {
		return []hit{divisor.hit("must be a unit such as %s", units[1])}
	}
	return nil
}

func standardResource(name string) bool {
	return name == "cpu" || name == "memory" || name == "ephemeral-storage" || strings.HasPrefix(name, "hugepages-")
}

func valueOrFrom(v value) []hit {
	from := v.at("valueFrom")
	return from.hitIf(from.raw != nil && v.at("value").text() != "", "cannot be combined with value")
}

func validateMount(v value) []hit {
	if expr := v.at("subPathExpr"); expr.text() != "" && v.at("subPath").text() != "" {
		return []hit{expr.hit("cannot be combined with subPath")}
	}
	r := v.at("recursiveReadOnly")
	return r.hitIf(!r.anyOf("Disabled") && v.at("readOnly").raw != true, "requires readOnly: true")
}

// projectedPaths reports duplicate paths. It does not see the keys of a Secret or ConfigMap projected without items.
func projectedPaths(v value) []hit {
	var hits []hit
	seen := map[string]bool{}
	for _, s := range v.at("sources").items() {
		paths := []value{s.at("clusterTrustBundle", "path")}
		for _, kind := range []string{"secret", "configMap", "downwardAPI"} {
			for _, item := range s.at(kind, "items").items() {
				paths = append(paths, item.at("path"))
			}
		}
		for _, p := range paths {
			if p.text() != "" && seen[p.text()] {
				hits = append(hits, p.hit("duplicate file path"))
			}
			seen[p.text()] = true
		}
	}
	return hits
}

func localhostProfile(v value) []hit {
	profile := v.at("localhostProfile")
	switch local := v.at("type").is("Localhost"); {
	case local && profile.raw == nil:
		return []hit{profile.hit("required for type Localhost")}
	case !local && profile.raw != nil:
		return []hit{profile.hit("requires type: Localhost")}
	}
	return nil
}

func toleration(v value) []hit {
	var hits []hit
	if text := v.at("value"); text.text() != "" && v.at("operator").is("Exists") {
		hits = append(hits, text.hit("cannot be combined with operator: Exists"))
	}
	if seconds := v.at("tolerationSeconds"); seconds.raw != nil && !v.at("effect").is("NoExecute") {
		hits = append(hits, seconds.hit("requires effect: NoExecute"))
	}
	return hits
}

func validateSpread(v value) []hit {
	n := v.at("minDomains")
	return n.hitIf(n.raw != nil && !v.at("whenUnsatisfiable").is("DoNotSchedule"), "requires whenUnsatisfiable: DoNotSchedule")
}

// resources compares requests with limits. They must be equal for resources that cannot be overcommitted.
func resources(v value) []hit {
	var hits []hit
	requests := v.at("requests")
	limits := v.at("limits")
	if claims := v.at("claims"); len(claims.items()) > 0 {
		hits = append(hits, claims.hit("requires resourceClaims, which are not allowed"))
	}

	for _, list := range []value{limits, requests} {
		for _, k := range list.keys() {
			at := list.at(k)
			if !standardResource(k) && !strings.Contains(k, "/") {
				hits = append(hits, at.hit("unknown resource: use cpu, memory, ephemeral-storage or a name such as example.org/device"))
			}
			hits = append(hits, validateNonNegative(at)...)
		}
	}

	for _, k := range requests.keys() {
		canOvercommit := k == "cpu" || k == "memory" || k == "ephemeral-storage"
		if limits.at(k).raw == nil && !canOvercommit {
			hits = append(hits, limits.at(k).hit("required for this resource, and must equal the request"))
			continue
		}

		request, hasRequest := requests.at(k).quantity()
		limit, hasLimit := limits.at(k).quantity()
		if !hasRequest || !hasLimit {
			continue
		}

		switch {
		case request.Cmp(limit) > 0:
			hits = append(hits, requests.at(k).hit("the request is higher than the limit; raise the limit"))
		case request.Cmp(limit) < 0 && !canOvercommit:
			hits = append(hits, requests.at(k).hit("must be the same as the limit"))
		}
	}

	return hits
}

// quantity parses the value, after checking that it is safe to pass to the parser.
func (v value) quantity() (resource.Quantity, bool) {
	text := v.text()
	switch n := v.raw.(type) {
	case int64:
		text = strconv.FormatInt(n, 10)
	case float64:
		text = strconv.FormatFloat(n, 'f', -1, 64)
	}
	if !isQuantity(text) {
		return resource.Quantity{}, false
	}
	q, err := resource.ParseQuantity(text)
	return q, err == nil
}
