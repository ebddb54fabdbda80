package capability

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"zaentrum.io/zae/internal/kube/helmrelease"
)

var workloadKinds = []string{"Deployment", "StatefulSet", "DaemonSet"}

const scaledToZero = "scaled to zero"

// liveWorkload is a Deployment, StatefulSet or DaemonSet.
type liveWorkload struct {
	helmrelease.ObjectRef

	release     types.NamespacedName // from Helm's annotations
	manager     string               // the tool other than Helm that applies it
	labels      labels.Set
	pod         corev1.PodTemplateSpec
	terminating bool
	problem     string // empty if ready
}

func newLiveWorkload(object metav1.Object) *liveWorkload {
	w := &liveWorkload{
		Namespace: object.GetNamespace(), Name: object.GetName(),
		release:     helmrelease.ReleaseOf(object),
		manager:     helmrelease.WorkloadManager(object),
		labels:      object.GetLabels(),
		terminating: object.GetDeletionTimestamp() != nil,
	}

	var observed int64
	var refusal string
	var desired, total, updated, available int32
	switch o := object.(type) {
	case *appsv1.Deployment:
		w.Kind, w.pod, observed, desired = "Deployment", o.Spec.Template, o.Status.ObservedGeneration, ptr.Deref(o.Spec.Replicas, 1)
		total, updated, available = o.Status.Replicas, o.Status.UpdatedReplicas, o.Status.AvailableReplicas
		for _, c := range o.Status.Conditions {
			if c.Type == appsv1.DeploymentReplicaFailure && c.Status == corev1.ConditionTrue {
				refusal = c.Message
			}
		}
	case *appsv1.StatefulSet:
		w.Kind, w.pod, observed, desired = "StatefulSet", o.Spec.Template, o.Status.ObservedGeneration, ptr.Deref(o.Spec.Replicas, 1)
		total, updated, available = o.Status.Replicas, o.Status.UpdatedReplicas, o.Status.AvailableReplicas
	case *appsv1.DaemonSet:
		w.Kind, w.pod, observed, desired = "DaemonSet", o.Spec.Template, o.Status.ObservedGeneration, o.Status.DesiredNumberScheduled
		total, updated, available = o.Status.CurrentNumberScheduled, o.Status.UpdatedNumberScheduled, o.Status.NumberAvailable
	}

	switch {
	case w.terminating:
		w.problem = "being deleted"
	case desired == 0:
		w.problem = scaledToZero
	case available < desired:
		w.problem = fmt.Sprintf("%d of %d pods available", available, desired)
	case observed < object.GetGeneration() || updated < desired || total > desired:
		w.problem = "rollout in progress"
	}

	if w.problem != "" && w.problem != scaledToZero && refusal != "" {
		w.problem += ": " + refusal
	}
	return w
}

// assess sets the readiness of an owned or adopted installation that consists of workloads.
func assess(s Status, d *Descriptor, o *observation, workloads []*liveWorkload) Status {
	tooOld := ReasonCRDsIncomplete
	if s.Provenance == Adopted {
		tooOld, s.WatchNamespaces = ReasonAdoptedTooOld, d.ScopeHints.watchedBy(workloads)
	}

	for _, name := range d.CRDsRequired {
		switch crd := o.crd(name); {
		case len(o.crds) == 0:
			return s.notReady(ReasonCRDsMissing, "the CRDs of %s are not installed", d.ID)
		case crd == nil:
			return s.notReady(ReasonCRDsIncomplete, "CRD %s is missing", name)
		case crd.terminating:
			return s.notReady(ReasonCRDsTerminating, "CRD %s is being deleted", name)
		case !crd.established:
			return s.notReady(ReasonCRDsNotEstablished, "CRD %s is not established", name)
		case crd.lacks != "":
			return s.notReady(tooOld, "CRD %s lacks %s; upgrade %s", name, crd.lacks, d.ID)
		}
	}

	if len(workloads) == 0 && !d.Readiness.AllowNoWorkloads {
		return s.notReady(ReasonNoWorkloads, "Helm release %s has no workloads", d.Release)
	}

	for _, w := range workloads {
		if w.problem != "" {
			return s.notReady(ReasonWorkloadNotReady, "%s: %s", w, w.problem)
		}
	}

	if o.webhookProblem != "" {
		return s.notReady(ReasonWebhookNotServing, "%s", o.webhookProblem)
	}

	s.Ready, s.Reason = true, ReasonReady
	return s
}

// missingFrom returns the required version or field that crd lacks, or "".
func (r Readiness) missingFrom(crd *apiextensionsv1.CustomResourceDefinition) string {
	i := slices.IndexFunc(crd.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool {
		return v.Served && (r.CRDVersion == "" || v.Name == r.CRDVersion)
	})
	if i < 0 {
		return "version " + r.CRDVersion
	}
	for _, path := range r.CRDFields {
		if schema := crd.Spec.Versions[i].Schema; schema != nil && !HasField(schema.OpenAPIV3Schema, path) {
			return "field " + path
		}
	}
	return ""
}

// HasField reports whether a CRD schema accepts the field at a dotted path.
func HasField(schema *apiextensionsv1.JSONSchemaProps, path string) bool {
	if schema == nil || path == "" {
		return true
	}
	name, rest, _ := strings.Cut(path, ".")
	if child, ok := schema.Properties[name]; ok {
		return HasField(&child, rest)
	}
	return ptr.Deref(schema.XPreserveUnknownFields, false)
}
