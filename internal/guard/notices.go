package guard

import (
	"reflect"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/imageref"
	"zaentrum.io/zae/internal/base/lazy"
)

// Notices inform the admin before an install and block nothing. They also cover permitted use of platform resources.

func pinnedDigest(_ *scope, o *object) []hit {
	var hits []hit
	for _, c := range o.containers() {
		image := c.at("image")
		name, tag, digest := imageref.Split(image.text())
		pinned := strings.Contains(image.text(), "@")
		if name+tag == "" || (pinned && imageDigest().MatchString(digest)) {
			continue
		}
		switch {
		case pinned:
			hits = append(hits, image.hit("the image digest is invalid"))
		case tag == "":
			hits = append(hits, image.hit("the image has no tag and no digest"))
		case tag == "latest":
			hits = append(hits, image.hit("the image's tag is latest, and it has no digest"))
		default:
			hits = append(hits, image.hit("the image has no digest"))
		}
	}
	return hits
}

var imageDigest = lazy.Regexp(`^(?:sha256:[a-f0-9]{64}|sha384:[a-f0-9]{96}|sha512:[a-f0-9]{128})$`)

// serviceAccountToken ignores automountServiceAccountToken on the ServiceAccount, because the pod's field takes
// precedence and the operator defaults it to false.
func serviceAccountToken(_ *scope, o *object) []hit {
	v := o.pod().at("automountServiceAccountToken")
	hits := unlessBool(v, false, "mounts a service account token")
	for _, v := range o.pod().at("volumes").items() {
		for _, p := range v.at("projected", "sources").items() {
			hits = append(hits, forbidSet("mounts a service account token", p.at("serviceAccountToken"))...)
		}
	}
	return hits
}

// hostAliases ignores the aliases that zae itself passes to the chart.
func hostAliases(s *scope, o *object) []hit {
	aliases := o.pod().at("hostAliases")
	if reflect.DeepEqual(aliases.raw, s.Route.HostAliases) {
		return nil
	}
	return forbidSet("overrides DNS with host aliases", aliases)
}

// mediaWritable checks volume mounts rather than volumes, because an unmounted volume cannot be written.
func mediaWritable(s *scope, o *object) []hit {
	media := map[string]bool{}
	for _, v := range o.pod().at("volumes").items() {
		claim := v.at("persistentVolumeClaim")
		name := claim.at("claimName").text()
		isMedia := name != "" && name == s.MediaClaim && !s.claims[name]
		if isMedia && claim.at("readOnly").raw != true {
			media[v.at("name").text()] = true
		}
	}
	var hits []hit
	for _, c := range o.containers() {
		for _, m := range slices.Concat(c.at("volumeMounts").items(), c.at("volumeDevices").items()) {
			if media[m.at("name").text()] && m.at("readOnly").raw != true {
				hits = append(hits, m.hit("can write to the platform's media"))
			}
		}
	}
	return hits
}

// platformSecret reports use of the events Secret; pullSecretInPod covers pull secrets.
func platformSecret(s *scope, o *object) []hit {
	var hits []hit
	for _, name := range mountedSecrets(o) {
		if n := name.text(); n != "" && n == s.EventsTLSSecret && !s.secrets[n] {
			hits = append(hits, name.hit("reads the platform's event broker credentials"))
		}
	}
	return hits
}

func workloadIdentity(_ *scope, o *object) []hit {
	var hits []hit
	for _, metadata := range o.metadataMaps() {
		for _, k := range metadata.keys() {
			for _, cloud := range []string{
				"eks.amazonaws.com/", "iam.amazonaws.com/", "iam.gke.io/",
				"azure.workload.identity/", "aadpodidbinding", "pod-identity.alibabacloud.com/",
			} {
				if strings.HasPrefix(k, cloud) {
					hits = append(hits, metadata.at(k).hit("requests a cloud identity"))
				}
			}
		}
	}
	return hits
}

func runtimeClass(_ *scope, o *object) []hit {
	return forbidSet("uses a custom runtime class", o.pod().at("runtimeClassName"))
}

func schedulerName(_ *scope, o *object) []hit {
	v := o.pod().at("schedulerName")
	return v.hitIf(!v.anyOf("default-scheduler"), "uses a custom scheduler")
}

func rootGroup(_ *scope, o *object) []hit {
	return contextHits(o, func(sc value) []hit {
		var hits []hit
		for _, v := range append([]value{sc.at("runAsGroup"), sc.at("fsGroup")}, sc.at("supplementalGroups").items()...) {
			if v.zero() {
				hits = append(hits, v.hit("runs with the root group (0)"))
			}
		}
		return hits
	})
}

// resourceRequests also accepts limits, because requests default to them.
func resourceRequests(_ *scope, o *object) []hit {
	isSet := func(resources value) bool {
		return !resources.at("requests").blank() || !resources.at("limits").blank()
	}
	if isSet(o.pod().at("resources")) {
		return nil
	}
	var hits []hit
	for _, c := range o.containers() {
		if r := c.at("resources"); c.raw != nil && !isSet(r) {
			hits = append(hits, r.hit("no resource requests"))
		}
	}
	return hits
}

// primaryReadiness requires a probe on at least one container behind the primary Service.
func primaryReadiness(s *scope, o *object) []hit {
	selector := s.primaryObject().at("spec", "selector")
	containers := o.pod().at("containers")
	if selector.blank() || containers.blank() || !s.selects(selector, o) {
		return nil
	}
	for _, c := range containers.items() {
		if !c.at("readinessProbe").blank() {
			return nil
		}
	}
	return []hit{containers.hit("no readiness probe on the primary")}
}

func primaryReachable(s *scope, o *object) []hit {
	if s.primary() == "" || o.id.Name != s.primary() {
		return nil
	}
	spec := o.root.at("spec")
	var hits []hit
	if ip := spec.at("clusterIP"); ip.is("None") {
		hits = append(hits, ip.hit("the primary Service is headless"))
	}
	if selector := spec.at("selector"); selector.blank() {
		hits = append(hits, selector.hit("the primary Service has no selector"))
	}
	return hits
}

// primaryObject returns the primary Service, or an empty value.
func (s *scope) primaryObject() value {
	if s.primary() == "" {
		return value{}
	}
	for _, o := range s.objects {
		if o.id.Kind == kindService && o.id.Name == s.primary() {
			return o.root
		}
	}
	return value{}
}
