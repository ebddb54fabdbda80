package addon

import (
	"context"
	"errors"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/valueflags"
	"zaentrum.io/zae/internal/cli/shared/watch"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// awaitAtomic waits until an atomic install or automatic update is decided, and returns the addon as it then is. Any
// write would end its automatic rollback, and this admin may not know about it.
func awaitAtomic(ctx context.Context, addon addonClient, timeout time.Duration) (*apitype.AddonChart, error) {
	rollbackHint := "to roll back now: zae addon rollback " + addon.name
	suspendHint := "to end the install without a rollback: zae addon suspend " + addon.name
	addon.a.Err.WaitingFor("the atomic install of " + addon.name + ", because a change would end its automatic rollback")
	addon.a.Err.Printf("%s\n%s\n", rollbackHint, suspendHint)

	var now *apitype.AddonChart
	err := watch.Addon(ctx, addon.a, addon.c, addon.name, timeout, func(got *client.Response[apitype.AddonChart]) (bool, error) {
		now = &got.Doc
		return !changeWaits(now), nil
	})
	if errors.Is(err, watch.ErrTimeout) {
		return nil, fault.New(fault.Conflict, "the atomic install of %s is still undecided; %s", addon.name, valueflags.NothingSent).
			WithHint("%s; %s", rollbackHint, suspendHint)
	}
	if err != nil {
		return nil, err
	}
	if status := now.Atomic; status != nil && status.State == v1alpha1.AtomicRolledBack {
		addon.a.Err.Notef("%s was rolled back to %s because it %s", addon.name, beforeText(now), status.Reason)
	}
	return now, nil
}

// changeWaits reports whether a change has to wait.
func changeWaits(doc *apitype.AddonChart) bool {
	var kind operation.Kind
	if auto := doc.AutoUpdate; auto != nil && auto.Last != nil && auto.Last.Outcome == apitype.AutoUpdateStarted {
		kind = operation.Atomic // until its outcome is recorded
	} else if doc.Atomic != nil {
		kind = operation.OfAtomic(doc.Atomic.State)
	}
	return kind.Decide(operation.Change) == operation.Wait
}
