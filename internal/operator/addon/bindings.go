package addon

import (
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/display"
	"zaentrum.io/zae/internal/engine"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/operator/addon/resources"
	"zaentrum.io/zae/internal/serviceplan"
)

// bindingGrace is how long a new spec waits for the services controller to create its binding Secrets.
const bindingGrace = 30 * time.Second

// newBindings returns the services that the spec binds and the deployed revision does not.
func newBindings(a *v1alpha1.ZaentrumAddon) (refs []services.Ref) {
	for _, src := range a.Spec.ValuesFrom {
		deployed := len(a.Status.History) > 0 &&
			slices.ContainsFunc(a.Status.History[0].ValuesFrom, func(d v1alpha1.ValuesSource) bool { return d.Name == src.Name })
		if b, ok := services.BindingOf(a.Name, src); ok && !deployed && !slices.Contains(refs, b.Service) {
			refs = append(refs, b.Service)
		}
	}
	return refs
}

// droppedBindings returns the services that the deployed revision binds and the spec does not.
func droppedBindings(a *v1alpha1.ZaentrumAddon) (refs []services.Ref) {
	for _, b := range services.Bindings(a) {
		inSpec := slices.ContainsFunc(a.Spec.ValuesFrom, func(src v1alpha1.ValuesSource) bool { return src.Name == b.Service.BindingSecretName(a.Name) })
		if !inSpec && !slices.Contains(refs, b.Service) {
			refs = append(refs, b.Service)
		}
	}
	return refs
}

func (r *reconciler) getService(ctx context.Context, namespace string, ref services.Ref) (*services.Service, error) {
	u := resources.New(ref.Kind.GVK())
	if err := r.live.Get(ctx, client.ObjectKey{Namespace: namespace, Name: ref.Name}, u); err != nil {
		return nil, err
	}
	return services.FromUnstructured(u)
}

// waitForBindings postpones the first plan of a spec while a binding Secret is about to be created, which happens only
// after the addon references it. If the Secret does not appear, the plan reports it as missing.
func (r *reconciler) waitForBindings(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	if a.Status.ObservedGeneration == a.Generation {
		return nil
	}
	s := r.state(a)
	if s.generation != a.Generation {
		s.generation, s.generationSeenAt = a.Generation, r.now()
	}
	remaining := bindingGrace - r.now().Sub(s.generationSeenAt)
	for _, ref := range newBindings(a) {
		secret := client.ObjectKey{Namespace: a.Namespace, Name: ref.BindingSecretName(a.Name)}
		if remaining <= 0 || !apierrors.IsNotFound(r.client.Get(ctx, secret, resources.New(resources.SecretKind))) {
			continue
		}
		service, err := r.getService(ctx, a.Namespace, ref)
		if err == nil && service.Status.Phase != services.PhaseBlocked && service.Status.Phase != services.PhaseDeleting {
			return &engine.Waiting{Reason: "waiting for the connection to service " + ref.String(), After: remaining}
		}
	}
	return nil
}

// bindingWarnings reports the newly bound services that are missing, not ready or already in use, and the unbound ones.
func (r *reconciler) bindingWarnings(ctx context.Context, a *v1alpha1.ZaentrumAddon, declared []inputs.Input) (warnings []string) {
	for _, ref := range newBindings(a) {
		warn := func(format string, args ...any) {
			warnings = append(warnings, "service "+ref.String()+" "+fmt.Sprintf(format, args...))
		}
		service, err := r.getService(ctx, a.Namespace, ref)
		if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
			// Clients preview an addon's own service before they create it.
			if own := ref.Name == a.Name && slices.ContainsFunc(declared, func(in inputs.Input) bool { return in.Service == ref.Kind.Alias() }); !own {
				warn("does not exist yet; the plan uses placeholder values")
			}
			continue
		} else if err != nil {
			warn("cannot be read (%s), so its state and other consumers are unknown", reasonOf(err))
			continue
		}
		if service.Status.Phase != services.PhaseReady {
			warn("is not ready")
		}
		others := slices.DeleteFunc(service.Status.UsedBy, func(consumer string) bool { return consumer == serviceplan.AddonPrefix+a.Name })
		if len(others) > 0 && ref.Kind.IsDatastore() {
			warn("is also used by %s: all consumers share its credentials and data, and a restore affects them all; prefer one service per addon",
				display.JoinFirst(others, 10))
		}
	}
	for _, ref := range droppedBindings(a) {
		text := "service " + ref.String() + " is no longer bound"
		if service, err := r.getService(ctx, a.Namespace, ref); err == nil && serviceplan.LosesDataOnceUnused(service) {
			text += "; it " + serviceplan.PendingLoss
		}
		warnings = append(warnings, text)
	}
	return warnings
}
