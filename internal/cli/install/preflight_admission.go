package install

import (
	"context"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// checkAdmission dry-runs the new objects whose namespace exists, to find quota, policy and RBAC escalation errors.
func (p *preflight) checkAdmission(ctx context.Context) error {
	for _, t := range p.targets {
		if p.forbidden || t.state != absent {
			continue
		}
		switch id, err := t.QualifiedID(), p.Kube.Create(ctx, t.Clone().Unstructured(), client.DryRunAll); {
		case meta.IsNoMatchError(err) && id.GVK() != platformKind && id.APIVersion != servicesVersion:
			p.fail(fmt.Sprintf("%s: the cluster does not serve %s", id, id.APIVersion), "install the Prometheus Operator, or set monitoring.enabled=false")
		case apierrors.IsInvalid(err), apierrors.IsForbidden(err), apierrors.IsBadRequest(err):
			p.fail(fmt.Sprintf("the cluster rejects %s: %s", id, err))
		case ignoreAbsent(err) != nil:
			return err
		}
	}
	return nil
}

// checkPods dry-runs a pod of each new or changed template. Quotas and policies spare running pods, so one that was added
// since the last run would otherwise take effect after the old pod has stopped.
func (p *preflight) checkPods(ctx context.Context) error {
	if p.forbidden || p.options.skipPods {
		return nil
	}

	for _, t := range p.targets {
		if t.ID().Kind != kindDeployment || scaledDown(t.Tree) || !p.replacesPods(t) {
			continue
		}
		possible, err := p.canDryRunPod(ctx, t)
		if err != nil {
			return err
		}
		if !possible {
			continue
		}
		if err := p.dryRunPod(ctx, t.Object); err != nil {
			p.reportRefusedPod(t, err)
		}
	}
	return nil
}

// canDryRunPod reports whether the pod's ServiceAccount exists, and the caller may create pods.
func (p *preflight) canDryRunPod(ctx context.Context, deployment target) (bool, error) {
	namespace := deployment.QualifiedID().Namespace
	name := text(deployment.Tree, "spec.template.spec.serviceAccountName")
	account, err := get(ctx, p.Kube, manifest.ID{APIVersion: "v1", Kind: "ServiceAccount", Namespace: namespace, Name: name})
	if account == nil {
		return false, err
	}
	return p.allowed(ctx, permission{Verb: "create", Resource: "pods", Namespace: namespace})
}

func (p *preflight) reportRefusedPod(deployment target, err error) {
	name := deployment.ID().Name
	switch {
	case health.ExceedsQuota(err.Error()):
		if p.rollsWithinItsShare(deployment) {
			return
		}
		if name == apiName {
			p.strategy.quotaIsFull = true
		}
		p.warn(fmt.Sprintf("there is no room for another pod of %s: %s", name, err),
			"raise the quota, unless stopping an old pod frees enough")
	case apierrors.IsInvalid(err), apierrors.IsForbidden(err), apierrors.IsBadRequest(err):
		p.fail(fmt.Sprintf("the cluster rejects the pods of %s: %s", name, err),
			"set what it requires, such as podLabels, or add a LimitRange",
			"if it refuses only pods that you create, pass --skip-pod-check")
	default:
		p.warn(fmt.Sprintf("cannot dry-run a pod of %s: %s", name, err), "check the cluster's admission webhooks")
	}
}

// rollsWithinItsShare reports whether each new pod takes the place of an old one with the same resources.
func (p *preflight) rollsWithinItsShare(deployment target) bool {
	surges := encode(values.Lookup(deployment.Tree, "spec.strategy.rollingUpdate.maxSurge")) != "0"
	component := strings.TrimPrefix(deployment.ID().Name, "zae-")
	return deployment.live != nil && !surges && !p.changes(component+".resources", component+".replicas")
}

// dryRunPod returns the error that creating a pod of the Deployment would cause.
func (in *installation) dryRunPod(ctx context.Context, deployment manifest.Object) error {
	template, err := podTemplate(deployment.Tree)
	if err != nil {
		return err
	}

	pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
	pod.Namespace = deployment.QualifiedID().Namespace
	pod.Name = deployment.ID().Name + "-dry-run"
	pod.Labels = labels.Merge(pod.Labels, labels.Set{appsv1.DefaultDeploymentUniqueLabelKey: "dry-run"})
	return in.Kube.Create(ctx, pod, client.DryRunAll)
}
