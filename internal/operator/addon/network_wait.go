package addon

import (
	"context"
	"net"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator/addon/redaction"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

const reasonWaitSkipped = "NetworkWaitSkipped"

// networkWait returns what the addon's new Jobs wait for. secrets are those of spec.valuesFrom.
func (r *planner) networkWait(a *v1alpha1.ZaentrumAddon, secrets []*unstructured.Unstructured) engine.NetworkWait {
	if r.image == "" || r.shard.RBAC.Denies("pods") { // only its pod shows that a Job cannot pull the image
		return engine.NetworkWait{}
	}
	wait := engine.NetworkWait{Image: r.image, SkippedRuns: r.state(a).runsWithoutWait}
	for _, ref := range boundServices(a) {
		i := slices.IndexFunc(secrets, func(s *unstructured.Unstructured) bool { return s.GetName() == ref.BindingSecretName(a.Name) })
		hasPolicy := ref.Kind == servicesv1.KindPostgres || ref.Kind == servicesv1.KindRedis
		if i < 0 || !hasPolicy {
			continue
		}
		host, _ := resources.DataValue(secrets[i], servicesv1.KeyHost)
		port, _ := resources.DataValue(secrets[i], servicesv1.KeyPort)
		if strings.HasSuffix(host, "."+a.Namespace+".svc") { // the address of an external server stays in its Secret
			wait.Services = append(wait.Services, net.JoinHostPort(host, port))
		}
	}
	return wait
}

// recordSkippedWaits remembers and reports the Jobs that are about to be created without their wait.
func (r *reconciler) recordSkippedWaits(ctx context.Context, a *v1alpha1.ZaentrumAddon, known *redaction.Secrets, p *engine.Previewed) {
	if p.Changeset == nil || p.Blocked() {
		return
	}
	s := r.state(a)
	before := s.runsWithoutWait
	s.runsWithoutWait = nil
	for _, skipped := range p.SkippedWaits {
		s.runsWithoutWait = append(s.runsWithoutWait, skipped.Run)
		if !slices.Contains(before, skipped.Run) {
			r.warnOnce(ctx, a, reasonWaitSkipped, known.Redactor().Line(skippedWaitMessage(skipped.Job, skipped.Cause)))
		}
	}
}

func skippedWaitMessage(job manifest.ID, cause string) string {
	return job.String() + " starts without waiting for its NetworkPolicies, because zae's init container cannot run (" + cause + ")"
}
