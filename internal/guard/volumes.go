package guard

import (
	"slices"
)

// Rules for volumes and for the objects that pods reference.

func noHostPath(_ *scope, o *object) []hit {
	var hits []hit
	for _, v := range o.pod().at("volumes").items() {
		if v.at("hostPath").raw != nil {
			hits = append(hits, v.hit("hostPath volume not allowed"))
		}
	}
	return hits
}

var (
	allowedVolumeSources = []string{"configMap", "secret", "emptyDir", "projected", "downwardAPI", "persistentVolumeClaim"}
	allowedProjections   = []string{"configMap", "secret", "downwardAPI", "serviceAccountToken", "clusterTrustBundle"}
)

// allowedVolume accepts a volume without a source, which defaults to emptyDir. clusterTrustBundle is allowed because it
// holds only public certificates; podCertificate is not, because it issues the pod an identity.
func allowedVolume(_ *scope, o *object) []hit {
	var hits []hit
	for _, v := range o.pod().at("volumes").items() {
		for _, k := range sources(v) {
			if k == "hostPath" {
				continue // reported by noHostPath
			}
			if !slices.Contains(allowedVolumeSources, k) {
				hits = append(hits, v.hit("%s volume not allowed", sanitize(k, maxKind)))
			}
		}
		for _, p := range v.at("projected", "sources").items() {
			for _, k := range sources(p) {
				if !slices.Contains(allowedProjections, k) {
					hits = append(hits, p.hit("projected %s not allowed", sanitize(k, maxKind)))
				}
			}
		}
	}
	return hits
}

func oneVolumeSource(_ *scope, o *object) []hit {
	var hits []hit
	for _, v := range o.pod().at("volumes").items() {
		if len(sources(v)) > 1 {
			hits = append(hits, v.hit("more than one source in a volume"))
		}
		for _, p := range v.at("projected", "sources").items() {
			if len(sources(p)) > 1 {
				hits = append(hits, p.hit("more than one source in a projection"))
			}
		}
	}
	return hits
}

// sources returns the non-null source fields of a volume.
func sources(volume value) []string {
	return slices.DeleteFunc(volume.keys(), func(k string) bool {
		return k == "name" || volume.at(k).raw == nil
	})
}

func ownClaims(s *scope, o *object) []hit {
	var hits []hit
	for _, v := range o.pod().at("volumes").items() {
		claim := v.at("persistentVolumeClaim")
		if claim.raw == nil {
			continue
		}
		name := claim.at("claimName")
		n := name.text()
		provided := s.claims[n] || n == s.MediaClaim
		if n == "" || !provided {
			hits = append(hits, name.foreign("PersistentVolumeClaim"))
		}
	}
	return hits
}

func ownSecrets(s *scope, o *object) []hit {
	var hits []hit
	for _, name := range slices.Concat(mountedSecrets(o), pullSecrets(o)) {
		hits = append(hits, s.foreignSecret(name)...)
	}
	return hits
}

func ownConfigMaps(s *scope, o *object) []hit {
	var hits []hit
	for _, name := range references(o, "configMap", "name", "configMapKeyRef", "configMapRef") {
		if !s.configMaps[name.text()] {
			hits = append(hits, name.foreign("ConfigMap"))
		}
	}
	return hits
}

// ownServiceAccount also checks the deprecated serviceAccount field, which the API server still honors.
func ownServiceAccount(s *scope, o *object) []hit {
	var hits []hit
	for _, field := range []string{"serviceAccountName", "serviceAccount"} {
		name := o.pod().at(field)
		if !name.anyOf("default") && !s.serviceAccounts[name.text()] {
			hits = append(hits, name.foreign("ServiceAccount"))
		}
	}
	return hits
}

func pullSecretInPod(s *scope, o *object) []hit {
	var hits []hit
	for _, name := range mountedSecrets(o) {
		if n := name.text(); slices.Contains(s.ImagePullSecrets, n) && !s.secrets[n] {
			hits = append(hits, name.hit("reads a pull secret of the platform"))
		}
	}
	return hits
}

// mountedSecrets returns the names of the Secrets that a pod reads.
func mountedSecrets(o *object) []value {
	return references(o, "secret", "secretName", "secretKeyRef", "secretRef")
}

func pullSecrets(o *object) []value {
	var names []value
	for _, e := range o.pod().at("imagePullSecrets").items() {
		names = append(names, e.at("name"))
	}
	return names
}

// references returns the Secret or ConfigMap names in volumes, projections, env and envFrom. The arguments are the
// field names for that kind.
func references(o *object, source, volumeName, keyRef, wholeRef string) []value {
	var names []value
	add := func(ref value, field string) {
		if ref.raw != nil {
			names = append(names, ref.at(field))
		}
	}
	for _, v := range o.pod().at("volumes").items() {
		add(v.at(source), volumeName)
		for _, p := range v.at("projected", "sources").items() {
			add(p.at(source), "name")
		}
	}
	for _, c := range o.containers() {
		for _, e := range c.at("env").items() {
			add(e.at("valueFrom", keyRef), "name")
		}
		for _, e := range c.at("envFrom").items() {
			add(e.at(wholeRef), "name")
		}
	}
	return names
}

// foreignSecret reports a Secret that neither the chart nor the platform provides.
func (s *scope) foreignSecret(name value) []hit {
	n := name.text()
	provided := s.secrets[n] || n == s.EventsTLSSecret || slices.Contains(s.ImagePullSecrets, n)
	if n != "" && provided {
		return nil
	}
	return []hit{name.foreign("Secret")}
}

// foreign reports a reference to an object that the chart does not render.
func (v value) foreign(kind string) hit {
	if v.text() == "" {
		return v.hit("%s name is missing", kind)
	}
	return v.hit("%s %s is not rendered by the chart", kind, sanitize(v.text(), maxName))
}
