package addon

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// annotationKeptRoute on a PVC, a values Secret or a connection Secret is the route of the addon that last used it, as JSON.
const annotationKeptRoute = "zaentrum.io/kept-route"

// recordRoute stores a deleted addon's route on whatever may outlive it. An addon that was never applied leaves the route
// of its predecessor.
func (r *reconciler) recordRoute(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	if a.DeployedRoute() == nil {
		return nil
	}
	holders, err := r.usedHolders(ctx, a)
	if err != nil {
		return err
	}
	return r.annotateRoute(ctx, holders, a.DeployedRoute())
}

// recordRouteOnServices stores an applied route on the addon's own datastores. They outlive every removal, and no
// finalizer runs for them.
func (r *reconciler) recordRouteOnServices(ctx context.Context, a *v1alpha1.ZaentrumAddon, c *engine.Converged, o *outcome) {
	if !c.Applied || c.Route == nil {
		return
	}
	var kinds []services.Kind
	for _, b := range services.Bindings(a) {
		if b.Service.Name == a.Name && !slices.Contains(kinds, b.Service.Kind) {
			kinds = append(kinds, b.Service.Kind)
		}
	}
	connections, err := r.ownConnections(ctx, a, kinds)
	if err == nil {
		err = r.annotateRoute(ctx, connections, c.PlannedRoute())
	}
	if err != nil {
		o.addWarning(fmt.Sprintf("cannot record the route on the addon's services (%s)", reasonOf(err)))
		o.unchanged, o.retryAfter = nil, clusterRetry
	}
}

// ownConnections returns the connection Secrets of the datastores that are named after the addon.
func (r *reconciler) ownConnections(ctx context.Context, a *v1alpha1.ZaentrumAddon, kinds []services.Kind) ([]*metav1.PartialObjectMetadata, error) {
	var found []*metav1.PartialObjectMetadata
	for _, kind := range kinds {
		if !kind.IsDatastore() {
			continue
		}
		secret, name := resources.Metadata(resources.SecretKind), services.Ref{Kind: kind, Name: a.Name}.ConnectionSecretName()
		if err := r.live.Get(ctx, client.ObjectKey{Namespace: a.Namespace, Name: name}, secret); client.IgnoreNotFound(err) != nil {
			return nil, err
		} else if err == nil {
			found = append(found, secret)
		}
	}
	return found, nil
}

func (r *reconciler) annotateRoute(ctx context.Context, objects []*metav1.PartialObjectMetadata, route *v1alpha1.Route) error {
	encoded, _ := json.Marshal(route) // cannot fail
	return r.annotate(ctx, objects, annotationKeptRoute, string(encoded))
}

// keptRoute returns the isolated route that a new addon's own datastores, kept data or kept values have, or nil.
func (r *reconciler) keptRoute(ctx context.Context, a *v1alpha1.ZaentrumAddon, holders []*metav1.PartialObjectMetadata) (_ *v1alpha1.Route, err error) {
	if a.Status.LastAppliedChart != nil {
		return nil, nil
	}
	var connections []*metav1.PartialObjectMetadata
	if r.apps.Enabled() { // clients choose the route before they bind a service
		if connections, err = r.ownConnections(ctx, a, services.Kinds()); err != nil {
			return nil, err
		}
	}
	var kept *v1alpha1.Route
	for _, m := range slices.Concat(holders, connections) {
		route, err := recordedRoute(m)
		if err != nil {
			return nil, err
		}
		if route != nil && (kept == nil || strictness(route) > strictness(kept)) {
			kept = route
		}
	}
	return kept, nil
}

// strictness decides between objects that different addons of one name left.
func strictness(route *v1alpha1.Route) int {
	rank := map[v1alpha1.Access]int{v1alpha1.AccessPublic: -3, v1alpha1.AccessRoles: 1}[route.Access]
	if route.PassThrough {
		rank -= 2
	}
	return rank
}

// recordedRoute returns the route in an object's annotation if it is isolated, or nil.
func recordedRoute(o metav1.Object) (*v1alpha1.Route, error) {
	encoded, found := o.GetAnnotations()[annotationKeptRoute]
	var route v1alpha1.Route
	switch err := json.Unmarshal([]byte(encoded), &route); {
	case !found, route.Mode == v1alpha1.RouteShared:
		return nil, nil
	case err != nil, !route.Isolated():
		problem := fmt.Errorf("the annotation %s of %s is not a route; correct or remove it", annotationKeptRoute, o.GetName())
		return nil, &preconditionError{reasonUndecodable, problem}
	}
	return &route, nil
}

// noteInheritedRoute adds to the plan where its route comes from, unless that is the spec alone.
func (o *outcome) noteInheritedRoute(a *v1alpha1.ZaentrumAddon, c *engine.Checked) {
	switch planned := c.PlannedRoute(); {
	case c.KeptRoute != nil && c.KeptRoute.Equal(planned):
		o.plan.Effects = append(o.plan.Effects, "the kept data keeps its route: "+route.Describe(planned))
	case c.KeptRoute != nil:
		o.plan.Warnings = append(o.plan.Warnings, "the route of the kept data changes; it was "+route.Describe(c.KeptRoute))
	case !planned.Equal(a.Spec.Route):
		o.plan.Warnings = append(o.plan.Warnings, "the spec omits the access rule or part of it, so the addon stays "+route.Describe(planned)+
			"; set spec.route in full, and lift a restriction explicitly, as with access: SignedIn or signInPaths: []")
	}
}
