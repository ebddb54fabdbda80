package addon

import (
	"context"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// earlierAttempt returns the routes of the stored addon. They are nil if there is none.
func (ch *change) earlierAttempt() route.FailedInstall {
	if ch.before == nil {
		return route.FailedInstall{}
	}
	attempt := route.FailedInstall{Route: ch.before.Route}
	if ch.before.Plan != nil && ch.before.PlanCurrent() {
		attempt.Suggested = ch.before.Plan.SuggestedRoute
	}
	return attempt
}

// routeForChart returns the route to send with a chart for an existing addon, or nil to send none. Until an install has
// succeeded, that includes the restrictions that the chart suggests.
func (ch *change) routeForChart(ctx context.Context, flags *routeFlags, req apitype.PreviewRequest) (*v1alpha1.Route, error) {
	requested, err := ch.routeChange(ctx, flags)
	if err != nil {
		return nil, err
	}
	attempt := ch.earlierAttempt()
	if attempt.Route == nil || attempt.Suggested == nil {
		return requested, nil
	}
	succeeded, err := ch.everSucceeded(ctx)
	if err != nil {
		return nil, err
	}
	if succeeded {
		return requested, nil
	}
	v, err := ch.previewChart(ctx, req)
	if fault.CodeOf(err) == fault.PlanBlocked { // the plan reports that
		return requested, nil
	}
	if err != nil {
		return nil, err
	}
	restricted := attempt.Restrict(v.Doc.Plan.SuggestedRoute)
	if restricted.Equal(attempt.Route) {
		return requested, nil
	}
	ch.notef("no install of %s has succeeded yet, so the chart's stricter access applies", ch.name)
	return flags.apply(restricted)
}

// everSucceeded reports whether any revision of the existing addon became healthy. The history keeps the latest that did.
func (ch *change) everSucceeded(ctx context.Context) (bool, error) {
	if !ch.wasInstalled() {
		return false, nil
	}
	if ch.before.Phase == v1alpha1.PhaseReady && v1alpha1.JobsFinished(ch.before.Jobs) {
		return true, nil
	}
	history, err := ch.c.History(ctx, ch.name)
	if err != nil {
		return false, err
	}
	return slices.ContainsFunc(history.Doc.Installs, func(revision apitype.Install) bool { return revision.Ready }), nil
}
