package guard

import (
	"slices"
	"strings"
)

// Rules for actions of other controllers, which happen after the guardrails have run.

// controllerTriggers lists the annotation and label prefixes that trigger well-known controllers. An entry without
// kinds applies to every kind.
var controllerTriggers = []struct {
	message  string
	kinds    []string
	prefixes []string
}{
	{"injects containers, volumes or variables into pods", nil, strings.Fields("sidecar.istio.io/ inject.istio.io/ proxy.istio.io/ config.linkerd.io/ linkerd.io/inject " +
		"kuma.io/ consul.hashicorp.com/ dapr.io/ vault.hashicorp.com/ vault.security.banzaicloud.io/ " +
		"instrumentation.opentelemetry.io/ sidecar.opentelemetry.io/ sidecar.jaegertracing.io/ " +
		"admission.datadoghq.com/ dynatrace.com/inject oneagent.dynatrace.com/ istio.io/rev ambient.istio.io/ openservicemesh.io/ appmesh.k8s.aws/")},
	{attachesNetworks, nil, strings.Fields("networking.gke.io/ ipam.spidernet.io/ ipam.cilium.io/ vpc.amazonaws.com/ k8s.v1.cni.cncf.io/ v1.multus-cni.io/ " +
		"cni.projectcalico.org/ ovn.kubernetes.io/ k8s.ovn.org/ cni.cilium.io/")},
	{configuresRuntime, nil, strings.Fields("seccomp-profile.kubernetes.cri-o.io io.katacontainers. io.kubernetes.cri-o. io.kubernetes.cri. io.containers. run.oci. " +
		"cdi.k8s.io/ devices.nri.io/ cdi-devices.nri.io/ mounts.nri.io/ hooks.nri.io/")},
	{"copies data between namespaces", []string{kindSecret, kindConfigMap}, strings.Fields("reflector.v1.k8s.emberstack.com/ replicator.v1.mittwald.de/ kubed.appscode.com/")},
	{"registers the Secret as an Argo CD credential", []string{kindSecret}, strings.Fields("argocd.argoproj.io/secret-type")},
	{"imports Secrets from an external store", nil, strings.Fields("operator.1password.io/")},
	{"updates images outside the plan", nil, strings.Fields("keel.sh/")},
	{clonesVolume, []string{kindClaim}, strings.Fields("k8s.io/Clone pv.kubernetes.io/ volume.kubernetes.io/ volume.beta.kubernetes.io/storage-provisioner " +
		"snapshot.alpha.kubernetes.io/ snapshot.storage.kubernetes.io/ cdi.kubevirt.io/ nfs.io/ " +
		"trident.netapp.io/clone trident.netapp.io/import trident.netapp.io/share trident.netapp.io/mirror trident.netapp.io/notManaged " +
		"csi.hpe.com/clone csi.hpe.com/import hpe.com/clone hpe.com/import stork.libopenstorage.org/snapshot- stork/snapshot- " +
		"px/snapshot- px/secret- cas.openebs.io/config harvesterhci.io/imageId csi.vsphere.volume/fast-provisioning " +
		"velero.io/volume-snapshot-name velero.io/csi-volumesnapshot-handle")},
	{"publishes the Service", []string{kindService}, strings.Fields("external-dns.alpha.kubernetes.io/ tailscale.com/ getambassador.io/ " +
		"service.cilium.io/ io.cilium/ mirror.linkerd.io/ cloud.google.com/")},
	{"exposes the addon to other clusters", nil, strings.Fields("skupper.io/")},
	{"makes the ServiceAccount an OAuth client", []string{kindServiceAccount}, strings.Fields("serviceaccounts.openshift.io/")},
}

const (
	attachesNetworks  = "attaches pods to other networks or assigns their IPs"
	configuresRuntime = "configures the container runtime"
	clonesVolume      = "may clone or bind an existing volume"
)

// noControllerTriggers refuses annotations and labels that trigger other controllers, unless the value is an opt-out
// ("false" or "disabled").
func noControllerTriggers(_ *scope, o *object) []hit {
	var hits []hit
	for _, metadata := range o.metadataMaps() {
		for _, k := range metadata.keys() {
			v := metadata.at(k)
			message := triggeredAction(o.id.Kind, k)
			// "false" is a valid name for a network, device or volume, so it is not an opt-out for those keys.
			off := (v.is("false") || v.is("disabled")) && message != attachesNetworks && message != configuresRuntime && message != clonesVolume
			if message != "" && !off {
				hits = append(hits, v.hit("%s, bypassing the guardrails", message))
			}
		}
	}
	return append(hits, noOtherJobController(o)...)
}

// triggeredAction describes what a label or annotation key triggers on this kind, or returns "" for an unknown key.
func triggeredAction(kind, key string) string {
	for _, i := range controllerTriggers {
		if i.kinds != nil && !slices.Contains(i.kinds, kind) {
			continue
		}
		for _, prefix := range i.prefixes {
			if strings.HasPrefix(key, prefix) {
				return i.message
			}
		}
	}
	return ""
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
