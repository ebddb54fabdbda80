package install

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// alternatives lists, by object name, the ways to resolve a conflict with an object that a platform usually has.
var alternatives = map[string][]string{
	addonCRD: {
		"to manage addons through the platform, install nothing and run zae login",
		"to add only the services or templates controller, pass --set operator.enabled=false,api.enabled=false",
		"to replace the platform's addon controller, stop it and pass --take-over crd --set compat=platform",
	},
	servicesName: {"a cluster has one services controller; to use it, pass --set services.enabled=false,services.useExisting=true"},
	platformCRD:  {"pass the platform's namespace with -n, or pass --set platform.create=false"},
	"portal-api": {
		"to keep it, pass --set api.portalService=false; zae's own Service is zae-api",
		"to point it at zae, pass --take-over service",
	},
}

func (p *preflight) checkOwnership() {
	for _, t := range p.targets {
		id := t.QualifiedID()
		switch {
		case t.live != nil && t.live.GetDeletionTimestamp() != nil:
			p.fail(id.String()+" is being deleted", "retry when it is gone")
		case t.state == foreign:
			message, fixes := id.String()+" exists and is not part of this installation", alternatives[id.Name]
			if manager := externalManager(t.live); manager != "" && (helmrelease.ReleaseOf(t.live) != p.Key || v1alpha1.GitOpsTracker(t.live) != "") {
				message += "; it is managed by " + manager
			}
			if id.Kind == "Namespace" {
				fixes = []string{"to use it, pass --set services.createNamespace=false"}
			} else if fixes == nil {
				fixes = []string{"remove it, or disable the component that needs it"}
			}
			p.fail(message, fixes...)
		case t.state == adoptable && !p.options.values.Reset:
			if lost := lostFlags(t); len(lost) > 0 {
				p.fail(fmt.Sprintf("%s has settings that the values would change: %s", id, strings.Join(lost, ", ")),
					"to keep them, add them to the values; extraArgs accepts any flag", "to discard them, pass --reset-values")
			}
		}
	}
}

// lostFlags names the flags of a live Deployment that the chart would remove or change. It omits their values, which
// may be secret.
func lostFlags(t target) []string {
	live, desired := serverFlags(t.live.Object), serverFlags(t.Tree)
	maps.DeleteFunc(live, func(name string, values []string) bool {
		return !slices.ContainsFunc(values, func(value string) bool { return !slices.Contains(desired[name], value) })
	})
	return slices.Sorted(maps.Keys(live))
}

// checkOtherOperators fails if a zae operator in another namespace manages the same addons.
func (p *preflight) checkOtherOperators(ctx context.Context) error {
	if !deploys(p.desired, operatorName) {
		return nil
	}
	operators, err := list(ctx, p.Kube, appsv1.SchemeGroupVersion.WithKind(kindDeployment), client.MatchingLabels{nameLabel: operatorName})
	for _, o := range operators {
		watched := serverFlags(o.Tree)["--watch-namespace"]
		overlaps := len(watched) == 0 || slices.Contains(watched, p.Namespace) || values.Lookup(p.spec.Values, "operator.allNamespaces") == true
		if id := o.QualifiedID(); overlaps && id.Namespace != p.Namespace && isRunningServer(o) {
			p.fail(id.String()+" already manages the same addons", "remove it, or pass --set operator.enabled=false")
		}
	}
	return ignoreForbidden(err)
}

func isRunningServer(deployment manifest.Object) bool {
	return serverArgs(deployment.Tree) != nil && values.Lookup(deployment.Tree, "spec.replicas") != int64(0)
}

// checkLeases warns if another controller holds a Lease before a takeover. This is only a warning, because a Lease does
// not show what its holder reconciles.
func (p *preflight) checkLeases(ctx context.Context) error {
	if len(p.options.takeOver) == 0 {
		return nil
	}
	var leases coordinationv1.LeaseList
	err := p.Kube.List(ctx, &leases, client.InNamespace(p.Namespace))
	for _, lease := range leases.Items {
		if renewed := lease.Spec.RenewTime; renewed != nil && p.app.Process.Now().Sub(renewed.Time) < time.Minute && !strings.HasPrefix(lease.Name, "zae-") {
			p.warn("another controller holds the Lease "+lease.Name, "if it is the platform's operator, stop it first, or it will revert the takeover")
		}
	}
	return ignoreForbidden(err)
}
