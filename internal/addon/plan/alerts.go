package plan

import (
	"slices"

	"github.com/Masterminds/semver/v3"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/effect"
)

// decisions lists the effects and warnings that the user must confirm, with the titles of their alerts. Data at risk and
// a widened route follow from effectKind, and need no row.
var decisions = map[string]string{
	v1alpha1.DetailDowngrade:     effect.AlertDowngrade,
	v1alpha1.DetailKeptDowngrade: effect.AlertDowngrade,

	v1alpha1.DetailWiderThanRevision: effect.AlertWider,
	v1alpha1.DetailWiderThanKept:     effect.AlertWider,

	v1alpha1.DetailSecretReturns:  effect.AlertSecret,
	v1alpha1.DetailBindingReturns: effect.AlertSecret,
	v1alpha1.DetailSecretCleared:  effect.AlertSecret,
	v1alpha1.DetailNeverReady:     effect.AlertNeverReady,
	v1alpha1.DetailEmptyClaim:     effect.AlertEmptyVolume,

	v1alpha1.DetailSecretMissing:    effect.AlertMissingSecret,
	v1alpha1.DetailSecretLeftOut:    effect.AlertMissingSecret,
	v1alpha1.DetailKeptSecretUnused: effect.AlertMissingSecret,
}

// hints explain how to avoid an alert. They name no flag, because the page shows them too.
var hints = map[string]string{
	v1alpha1.DetailSecretMissing: "to restore it, do not keep the current secrets; " + OtherSecretsReturn,
}

// OtherSecretsReturn is the side effect of a rollback that restores a missing secret.
const OtherSecretsReturn = "the revision's other secrets and bindings then return too, even rotated ones"

// ClassifyAlerts sets the title of each alert, marks those that need a confirmation, and sorts the entries.
func (s *Summary) ClassifyAlerts() {
	for i, e := range s.Entries {
		if e.Place == PlaceAlert {
			s.Entries[i].Effect = e.asAlert()
		}
	}
	slices.SortStableFunc(s.Entries, func(a, b Entry) int { return effect.Compare(a.Effect, b.Effect) })
}

func (e Entry) asAlert() effect.Effect {
	if title := decisions[e.ID]; title != "" {
		e.Alert = title
		e.Confirm = true
		e.Hint = hints[e.ID]
		return e.Effect
	}
	if e.IsFirstRoute() { // there is no earlier access to widen
		e.Alert = effect.AlertAccess
	}
	alert := e.Classified()
	alert.Confirm = alert.Confirm || alert.Serious()
	return alert
}

// IsMissingInput reports whether the entry is about a secret input or binding that the plan could keep, but leaves unset.
func (e Entry) IsMissingInput() bool {
	return e.Alert == effect.AlertMissingSecret && e.ID != v1alpha1.DetailSecretLeftOut
}

// ScaledToZero returns the warning that the addon stays scaled to zero, or "". An atomic install of such a plan would be
// rolled back. p may be nil.
func ScaledToZero(p *v1alpha1.Plan) string {
	return Find(p, func(d v1alpha1.PlanDetail) bool { return d.ID == v1alpha1.DetailScaledToZero })
}

// NeedsConfirmation reports whether the plan has an alert that the user must confirm.
func (s *Summary) NeedsConfirmation() bool {
	return slices.ContainsFunc(s.Entries, func(e Entry) bool { return e.Confirm })
}

// isOlderChart is false if either version is not a semantic version.
func isOlderChart(version, than string) bool {
	planned, err := semver.NewVersion(version)
	if err != nil {
		return false
	}
	deployed, err := semver.NewVersion(than)
	return err == nil && planned.LessThan(deployed)
}

// ChartDowngrade returns the message of the alert for a change of chart version, or "" if that is not a downgrade.
func ChartDowngrade(from, to string) string {
	if !isOlderChart(to, from) {
		return ""
	}
	return chartDowngrade(from, to).Message
}

func chartDowngrade(from, to string) Entry {
	return Entry{
		ID:      v1alpha1.DifferenceVersionNotRaised,
		Place:   PlaceAlert,
		Kind:    effect.Warning,
		Alert:   effect.AlertDowngrade,
		Confirm: true,
		From:    from,
		To:      to,
		Message: "the chart is downgraded from " + from + " to " + to,
	}
}
