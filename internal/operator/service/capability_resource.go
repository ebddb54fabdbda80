package service

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/capability"
	"zaentrum.io/zae/internal/display"
	"zaentrum.io/zae/internal/serviceplan"
)

// sweepInterval is the longest time between checks for an unused operator. A check reads only caches.
const sweepInterval = 10 * time.Minute

// reconcileCapability publishes an operator's state, handles a claim request, and uninstalls the operator if it is
// owned and unused.
func (r *reconciler) reconcileCapability(ctx context.Context, k key) (requeueAfter time.Duration, _ error) {
	c := &services.Capability{ObjectMeta: metav1.ObjectMeta{Name: k.Name}}
	if _, ok := r.catalog.Get(k.Name); !ok {
		return 0, client.IgnoreNotFound(r.live.Delete(ctx, c))
	}
	err := r.shard.Cache.Get(ctx, client.ObjectKeyFromObject(c), c)
	if apierrors.IsNotFound(err) {
		err = r.live.Create(ctx, c)
	}
	if err != nil {
		return 0, err
	}
	before := c.Status.DeepCopy()
	if err := r.claim(ctx, c); err != nil {
		return 0, err
	}
	err = r.refreshCapability(ctx, c)
	if !equality.Semantic.DeepEqual(before, &c.Status) {
		err = errors.Join(err, r.live.Status().Update(ctx, c))
	}
	wait, changed := r.counts.observe(c.Name, c.Status.Consumers, time.Now())
	if changed {
		r.tracker.notify(k)
	}
	return cmp.Or(wait, sweepInterval), err
}

// claim handles a request to take ownership of an operator's release. It removes the claim annotation first, so that a
// leftover request cannot take over a release that is installed later.
func (r *reconciler) claim(ctx context.Context, c *services.Capability) error {
	request, ok := c.Annotations[services.AnnotationClaim]
	if !ok {
		return nil
	}
	delete(c.Annotations, services.AnnotationClaim)
	if err := r.live.Update(ctx, c); err != nil {
		return err
	}
	c.Status.Claim = &services.ClaimResult{Request: display.Truncate(request, maxMessage)}
	if err := r.installer.Claim(ctx, c.Name); err != nil {
		c.Status.Claim.Error = display.Truncate(err.Error(), maxMessage)
	}
	return nil
}

func (r *reconciler) refreshCapability(ctx context.Context, c *services.Capability) error {
	users, err := r.allConsumers(ctx, c.Name)
	s, detectErr := r.ensureRequested(ctx, c.Name)
	switch {
	case detectErr != nil:
		s = capability.Status{Name: c.Name, Provenance: capability.Indeterminate, Reason: reasonDetectionFailed, Message: detectErr.Error()}
	case err == nil && len(users) == 0 && (s.Provenance == capability.Owned || s.Reason == capability.ReasonInstallFailed):
		_, err = r.installer.Release(ctx, c.Name)
	}
	if c.Status.Reason != s.Reason && (s.Reason == reasonDetectionFailed || s.Reason == reasonLicenseSkipped) {
		r.recordEvent(serviceplan.KindCapability, c, corev1.EventTypeWarning, s.Reason, "", s.Message)
	}
	status := &c.Status
	status.CapabilityState = r.capabilityState(s, status.CapabilityState)
	status.Consumers, status.UsedBy = int32(len(users)), users[:min(len(users), services.MaxUsedBy)]
	status.Prerequisites, status.Evidence, status.Claimable = r.prerequisites(s), s.Evidence, s.Claimable
	setCondition(&status.Conditions, c.Generation, services.ConditionReady, s.Ready, s.Reason, s.Message)
	for reason, name := range warningConditions {
		if i := slices.IndexFunc(s.Warnings, func(w capability.Warning) bool { return w.Reason == reason }); i >= 0 {
			setCondition(&status.Conditions, c.Generation, name, true, reason, s.Warnings[i].Message)
		} else {
			meta.RemoveStatusCondition(&status.Conditions, name)
		}
	}
	return errors.Join(err, detectErr)
}

// warningConditions maps the reason of a warning to the condition that reports it.
var warningConditions = map[string]string{
	capability.ReasonRivalController:     services.ConditionConflict,
	capability.ReasonNameOccupied:        services.ConditionNameOccupied,
	capability.ReasonUninstallBlocked:    services.ConditionUninstallBlocked,
	capability.ReasonOwnershipIncomplete: capability.ReasonOwnershipIncomplete,
	capability.ReasonUpgradeFailed:       capability.ReasonUpgradeFailed,
}

// prerequisites returns the capabilities that zae installs before s. An adopted capability has none.
func (r *reconciler) prerequisites(s capability.Status) []string {
	if s.Provenance == capability.Adopted {
		return nil
	}
	return slices.DeleteFunc(r.catalog.WithPrerequisites(s.Name), func(id string) bool { return id == s.Name })
}

func (r *reconciler) capabilityState(s capability.Status, previous services.CapabilityState) services.CapabilityState {
	state := services.CapabilityState{
		Name: s.Name, Provenance: string(s.Provenance), ReleaseName: s.ReleaseName, ReleaseNamespace: s.ReleaseNamespace,
		BundledChartVersion: s.BundledChartVersion, InstalledChartVersion: s.InstalledChartVersion,
		Controller: (*services.Controller)(s.Controller), Ready: s.Ready, Reason: s.Reason, Message: display.Truncate(s.Message, maxMessage),
		LastTransitionTime: previous.LastTransitionTime,
	}
	if state.Ready != previous.Ready || state.Provenance != previous.Provenance {
		state.LastTransitionTime = &metav1.Time{Time: r.Now()}
	}
	return state
}
