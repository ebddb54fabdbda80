package install

import (
	"cmp"
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/values"
)

// inheritedRouteEffects predicts the access that addons without spec.route lose. Releases up to 0.5.0 kept their whole
// deployed route, whereas this one keeps only its restrictions.
func (in *installation) inheritedRouteEffects(ctx context.Context) (effects []effect.Effect, _ error) {
	if !deploys(in.desired, operatorName) {
		return nil, nil
	}

	namespace := in.Namespace
	if values.Lookup(in.spec.Values, "operator.allNamespaces") == true {
		namespace = ""
	}

	addons, err := list(ctx, in.Kube, addonKind, client.InNamespace(namespace))
	for _, o := range addons {
		deployed := object.Map(values.Lookup(o.Tree, "status.route"))
		if deployed == nil || values.Lookup(o.Tree, "spec.route") != nil {
			continue
		}

		addon := v1alpha1.ZaentrumAddon{}
		addon.Status.Route = &v1alpha1.RouteStatus{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(deployed, addon.Status.Route); err != nil {
			return nil, fmt.Errorf("%s: %w", o.QualifiedID(), err)
		}

		for _, c := range route.Changes(addon.DeployedRoute(), addon.DesiredRoute()) {
			effects = append(effects, effect.Effect{
				Kind:    effect.Access,
				Subject: o.QualifiedID().String(),
				From:    c.From,
				To:      c.To,
				Widens:  c.Widens,
				Message: fmt.Sprintf("%s: %s: %s -> %s", o.QualifiedID(), c.Label, c.From, cmp.Or(c.To, "none")),
				Hint:    "an addon without spec.route inherits only restrictions; to keep this access, first set spec.route in full",
			})
		}
	}

	return effects, ignoreForbidden(err)
}
