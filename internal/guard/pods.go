package guard

import (
	"slices"
	"strings"
)

// Rules for host access and security contexts. A boolean rule refuses anything but the safe value, including
// non-booleans.

func noHostNetwork(_ *scope, o *object) []hit { return podFlag(o, "hostNetwork") }
func noHostPID(_ *scope, o *object) []hit     { return podFlag(o, "hostPID") }
func noHostIPC(_ *scope, o *object) []hit     { return podFlag(o, "hostIPC") }

func podFlag(o *object, field string) []hit {
	return unlessBool(o.pod().at(field), false, field+" not allowed")
}

func noHostPort(_ *scope, o *object) []hit {
	var hits []hit
	for _, c := range o.containers() {
		for _, p := range c.at("ports").items() {
			if v := p.at("hostPort"); !v.blank() && !v.zero() {
				hits = append(hits, v.hit("hostPort not allowed"))
			}
			hits = append(hits, forbidSet("hostIP not allowed", p.at("hostIP"))...)
		}
	}
	return hits
}

func noPrivileged(_ *scope, o *object) []hit {
	return contextHits(o, func(sc value) []hit {
		return unlessBool(sc.at("privileged"), false, "privileged container not allowed")
	})
}

func noPrivilegeEscalation(_ *scope, o *object) []hit {
	return contextHits(o, func(sc value) []hit {
		return unlessBool(sc.at("allowPrivilegeEscalation"), false, "allowPrivilegeEscalation must not be true")
	})
}

func noAddedCapabilities(_ *scope, o *object) []hit {
	return contextHits(o, func(sc value) []hit {
		return forbidSet("added capabilities not allowed", sc.at("capabilities", "add"))
	})
}

func noRootUser(_ *scope, o *object) []hit {
	return contextHits(o, func(sc value) []hit {
		v := sc.at("runAsUser")
		return v.hitIf(v.zero(), "runAsUser 0 not allowed")
	})
}

func runAsNonRoot(_ *scope, o *object) []hit {
	return contextHits(o, func(sc value) []hit {
		return unlessBool(sc.at("runAsNonRoot"), true, "runAsNonRoot must not be false")
	})
}

func defaultProcMount(_ *scope, o *object) []hit {
	return contextHits(o, func(sc value) []hit {
		v := sc.at("procMount")
		return v.hitIf(!v.anyOf("Default"), "procMount other than Default not allowed")
	})
}

func noSELinuxOptions(_ *scope, o *object) []hit {
	return contextHits(o, func(sc value) []hit {
		options := sc.at("seLinuxOptions")
		var hits []hit
		for _, k := range []string{"type", "user", "role"} {
			hits = append(hits, forbidSet("seLinuxOptions."+k+" not allowed", options.at(k))...)
		}
		return hits
	})
}

func noSysctls(_ *scope, o *object) []hit {
	return forbidSet("sysctls not allowed", o.pod().at("securityContext", "sysctls"))
}

func noUnconfinedAppArmor(_ *scope, o *object) []hit {
	hits := contextHits(o, func(sc value) []hit {
		profile := sc.at("appArmorProfile")
		hits := unconfined(profile, "AppArmor profile must be RuntimeDefault or Localhost")
		if name := profile.at("localhostProfile"); namedUnconfined(name.text()) {
			hits = append(hits, name.hit("AppArmor profile must not be unconfined"))
		}
		return hits
	})
	return append(hits, profileAnnotations(o, "AppArmor profile must be runtime/default or localhost/…",
		func(key string) bool {
			return strings.HasPrefix(key, "container.apparmor.security.beta.kubernetes.io/")
		},
		"runtime/default")...)
}

func noUnconfinedSeccomp(_ *scope, o *object) []hit {
	hits := contextHits(o, func(sc value) []hit {
		return unconfined(sc.at("seccompProfile"), "seccomp profile must be RuntimeDefault or Localhost")
	})
	return append(hits, profileAnnotations(o, "seccomp profile must be runtime/default or localhost/…",
		func(key string) bool {
			return key == "seccomp.security.alpha.kubernetes.io/pod" ||
				strings.HasPrefix(key, "container.seccomp.security.alpha.kubernetes.io/")
		},
		"runtime/default", "docker/default")...)
}

// unconfined refuses a profile that is not RuntimeDefault or Localhost. This includes a profile without a type, which
// is invalid and would suppress the operator's default.
func unconfined(profile value, message string) []hit {
	t := profile.at("type")
	return t.hitIf(profile.raw != nil && !t.is("RuntimeDefault") && !t.is("Localhost"), message)
}

// profileAnnotations checks profiles set through the legacy pod annotations.
func profileAnnotations(o *object, message string, setsProfile func(key string) bool, allowed ...string) []hit {
	var hits []hit
	annotations := o.template().at("metadata", "annotations")
	for _, k := range annotations.keys() {
		v := annotations.at(k)
		local, isLocal := strings.CutPrefix(v.text(), "localhost/")
		confined := v.anyOf(allowed...) || (isLocal && !namedUnconfined(local))
		if setsProfile(k) && !confined {
			hits = append(hits, v.hit("%s", message))
		}
	}
	return hits
}

// namedUnconfined detects the "unconfined" profile that exists in every AppArmor namespace.
func namedUnconfined(profile string) bool {
	return strings.TrimSpace(profile[strings.LastIndexAny(profile, ":/")+1:]) == "unconfined"
}

func noHostProcess(_ *scope, o *object) []hit {
	return contextHits(o, func(sc value) []hit {
		return unlessBool(sc.at("windowsOptions", "hostProcess"), false, "hostProcess not allowed")
	})
}

func noPriorityClass(_ *scope, o *object) []hit {
	hits := forbidSet("priorityClassName not allowed", o.pod().at("priorityClassName"))
	if v := o.pod().at("priority"); v.raw != nil && !v.zero() {
		hits = append(hits, v.hit("priority not allowed"))
	}
	return hits
}

func noEphemeralContainers(_ *scope, o *object) []hit {
	return forbidSet("ephemeralContainers not allowed", o.pod().at("ephemeralContainers"))
}

func noDeviceClaims(_ *scope, o *object) []hit {
	hits := forbidSet("resourceClaims not allowed", o.pod().at("resourceClaims"))
	if o.id.Kind == kindJob {
		hits = append(hits, forbidSet("resourceClaims not allowed", o.root.at("spec", "scheduling", "resourceClaims"))...)
	}
	return hits
}

func noSchedulingGroup(_ *scope, o *object) []hit {
	return forbidSet("schedulingGroup not allowed", o.pod().at("schedulingGroup"))
}

// linuxPods checks os.name, node selection and windowsOptions. noHostProcess covers hostProcess.
func linuxPods(_ *scope, o *object) []hit {
	const what = "only Linux pods are allowed"
	pod := o.pod()

	var hits []hit
	if v := pod.at("os", "name"); !v.anyOf("linux") {
		hits = append(hits, v.hit(what))
	}

	selector := pod.at("nodeSelector")
	for _, k := range selector.keys() {
		v := selector.at(k)
		selectsOtherOS := isOSLabel(k) && !isLinux(v)
		if selectsOtherOS || k == windowsBuild {
			hits = append(hits, v.hit(what))
		}
	}

	for _, e := range nodeRequirements(pod) {
		key := e.at("key").text()
		selectsOtherOS := isOSLabel(key) && e.at("operator").is("In") && !slices.ContainsFunc(e.at("values").items(), isLinux)
		selectsWindows := key == windowsBuild && !excludesNodes(e)
		if selectsOtherOS || selectsWindows {
			hits = append(hits, e.hit(what))
		}
	}

	return append(hits, contextHits(o, func(sc value) []hit {
		options := sc.at("windowsOptions")
		for _, k := range options.keys() {
			if k != "hostProcess" && !options.at(k).blank() {
				return []hit{options.hit("windowsOptions not allowed")}
			}
		}
		return nil
	})...)
}

const windowsBuild = "node.kubernetes.io/windows-build"

func isOSLabel(key string) bool { return key == "kubernetes.io/os" || key == "beta.kubernetes.io/os" }

func isLinux(v value) bool { return v.is("linux") }

// noProbeHost keeps probes and lifecycle hooks from making the kubelet connect to a host other than the pod.
func noProbeHost(_ *scope, o *object) []hit {
	var hits []hit
	for _, c := range o.containers() {
		for _, handler := range []value{
			c.at("livenessProbe"), c.at("readinessProbe"), c.at("startupProbe"),
			c.at("lifecycle", "postStart"), c.at("lifecycle", "preStop"),
		} {
			hits = append(hits, forbidSet("host not allowed", handler.at("httpGet", "host"), handler.at("tcpSocket", "host"))...)
		}
	}
	return hits
}

// contextHits runs check on the security contexts of the pod and its containers.
func contextHits(o *object, check func(sc value) []hit) []hit {
	hits := check(o.pod().at("securityContext"))
	for _, c := range o.containers() {
		hits = append(hits, check(c.at("securityContext"))...)
	}
	return hits
}

// unlessBool returns a hit if v is set and does not equal the argument safe.
func unlessBool(v value, safe bool, message string) []hit {
	return v.hitIf(v.raw != nil && v.raw != safe, message)
}
