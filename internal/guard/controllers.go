package guard

import (
	"slices"
	"strings"
)

// Rules for actions of other controllers, which happen after the guardrails have run.

// controllerTrigger holds the annotation and label prefixes that make another controller act.
type controllerTrigger struct {
	message  string
	kinds    []string // nil means every kind
	prefixes []string
	// noOptOut is set if the value names a network, device or volume, for which "false" is a valid name.
	noOptOut bool
}

// controllerTriggers lists the triggers of well-known controllers.
var controllerTriggers = []controllerTrigger{
	{
		message: "injects containers, volumes or variables into pods",
		prefixes: strings.Fields("sidecar.istio.io/ inject.istio.io/ proxy.istio.io/ config.linkerd.io/ linkerd.io/inject " +
			"kuma.io/ consul.hashicorp.com/ dapr.io/ vault.hashicorp.com/ vault.security.banzaicloud.io/ " +
			"instrumentation.opentelemetry.io/ sidecar.opentelemetry.io/ sidecar.jaegertracing.io/ " +
			"admission.datadoghq.com/ dynatrace.com/inject oneagent.dynatrace.com/ istio.io/rev ambient.istio.io/ openservicemesh.io/ appmesh.k8s.aws/"),
	},
	{
		message:  "attaches pods to other networks or assigns their IPs",
		noOptOut: true,
		prefixes: strings.Fields("networking.gke.io/ ipam.spidernet.io/ ipam.cilium.io/ vpc.amazonaws.com/ k8s.v1.cni.cncf.io/ v1.multus-cni.io/ " +
			"cni.projectcalico.org/ ovn.kubernetes.io/ k8s.ovn.org/ cni.cilium.io/"),
	},
	{
		message:  "configures the container runtime",
		noOptOut: true,
		prefixes: strings.Fields("seccomp-profile.kubernetes.cri-o.io io.katacontainers. io.kubernetes.cri-o. io.kubernetes.cri. io.containers. run.oci. " +
			"cdi.k8s.io/ devices.nri.io/ cdi-devices.nri.io/ mounts.nri.io/ hooks.nri.io/"),
	},
	{
		message:  "copies data between namespaces",
		kinds:    []string{kindSecret, kindConfigMap},
		prefixes: strings.Fields("reflector.v1.k8s.emberstack.com/ replicator.v1.mittwald.de/ kubed.appscode.com/"),
	},
	{
		message:  "registers the Secret as an Argo CD credential",
		kinds:    []string{kindSecret},
		prefixes: strings.Fields("argocd.argoproj.io/secret-type"),
	},
	{
		message:  "imports Secrets from an external store",
		prefixes: strings.Fields("operator.1password.io/"),
	},
	{
		message:  "updates images outside the plan",
		prefixes: strings.Fields("keel.sh/"),
	},
	{
		message:  "may clone or bind an existing volume",
		kinds:    []string{kindClaim},
		noOptOut: true,
		prefixes: strings.Fields("k8s.io/Clone pv.kubernetes.io/ volume.kubernetes.io/ volume.beta.kubernetes.io/storage-provisioner " +
			"snapshot.alpha.kubernetes.io/ snapshot.storage.kubernetes.io/ cdi.kubevirt.io/ nfs.io/ " +
			"trident.netapp.io/clone trident.netapp.io/import trident.netapp.io/share trident.netapp.io/mirror trident.netapp.io/notManaged " +
			"csi.hpe.com/clone csi.hpe.com/import hpe.com/clone hpe.com/import stork.libopenstorage.org/snapshot- stork/snapshot- " +
			"px/snapshot- px/secret- cas.openebs.io/config harvesterhci.io/imageId csi.vsphere.volume/fast-provisioning " +
			"velero.io/volume-snapshot-name velero.io/csi-volumesnapshot-handle"),
	},
	{
		message: "publishes the Service",
		kinds:   []string{kindService},
		prefixes: strings.Fields("external-dns.alpha.kubernetes.io/ tailscale.com/ getambassador.io/ " +
			"service.cilium.io/ io.cilium/ mirror.linkerd.io/ cloud.google.com/"),
	},
	{
		message:  "exposes the addon to other clusters",
		prefixes: strings.Fields("skupper.io/"),
	},
	{
		message:  "makes the ServiceAccount an OAuth client",
		kinds:    []string{kindServiceAccount},
		prefixes: strings.Fields("serviceaccounts.openshift.io/"),
	},
}

// noControllerTriggers refuses annotations and labels that trigger other controllers, unless the value is an opt-out
// ("false" or "disabled").
func noControllerTriggers(_ *scope, o *object) []hit {
	var hits []hit
	for _, metadata := range o.metadataMaps() {
		for _, k := range metadata.keys() {
			trigger, found := findTrigger(o.id.Kind, k)
			if !found {
				continue
			}
			v := metadata.at(k)
			optsOut := v.is("false") || v.is("disabled")
			if trigger.noOptOut || !optsOut {
				hits = append(hits, v.hit("%s, bypassing the guardrails", trigger.message))
			}
		}
	}
	return append(hits, noOtherJobController(o)...)
}

// findTrigger returns the first trigger that a label or annotation key matches on this kind.
func findTrigger(kind, key string) (controllerTrigger, bool) {
	for _, trigger := range controllerTriggers {
		if trigger.kinds != nil && !slices.Contains(trigger.kinds, kind) {
			continue
		}
		for _, prefix := range trigger.prefixes {
			if strings.HasPrefix(key, prefix) {
				return trigger, true
			}
		}
	}
	return controllerTrigger{}, false
}

func noOtherJobController(o *object) []hit {
	by := o.root.at("spec", "managedBy")
	if o.id.Kind != kindJob || by.anyOf("kubernetes.io/job-controller") {
		return nil
	}
	return []hit{by.hit("hands the Job to another controller, bypassing the guardrails")}
}

// maxGrace is the longest allowed termination grace period, in seconds.
const maxGrace = 86_400

func limitGracePeriod(_ *scope, o *object) []hit {
	var hits []hit
	long := func(v value) {
		if n, ok := v.raw.(int64); ok && n > maxGrace {
			hits = append(hits, v.hit("must be at most 86400 seconds"))
		}
	}
	long(o.pod().at("terminationGracePeriodSeconds"))
	for _, c := range o.containers() {
		for _, when := range []string{"preStop", "postStart"} {
			long(c.at("lifecycle", when, "sleep", "seconds"))
		}
		for _, probe := range []string{"livenessProbe", "startupProbe"} {
			long(c.at(probe, "terminationGracePeriodSeconds"))
		}
	}
	return hits
}
