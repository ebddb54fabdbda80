package plan

import (
	"slices"

	"github.com/Masterminds/semver/v3"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/effect"
)

// decisions lists the effects and warnings that the user must confirm, with the titles of their alerts. Data at risk and
// a widened route follow from effectKinds, and need no row.
var decisions = map[string]string{
	v1alpha1.DetailDowngrade:     effect.AlertDowngrade,
	v1alpha1.DetailKeptDowngrade: effect.AlertDowngrade,

	v1alpha1.DetailWiderThanRevision: effect.AlertWider,
	v1alpha1.DetailWiderThanKept:     effect.AlertWider,

	v1alpha1.DetailSecretReturns:  effect.AlertSecret,
	v1alpha1.DetailBindingReturns: effect.AlertSecret,
	v1alpha1.DetailSecretCleared:  effect.AlertSecret,
	v1alpha1.DetailNeverReady:     effect.AlertNeverReady,
}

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
		return e.Effect
	}
	if e.IsFirstRoute() { // there is no earlier access to widen
		e.Alert = effect.AlertAccess
	}
	alert := e.Classified()
	alert.Confirm = alert.Confirm || alert.Serious()
	return alert
}

// AddAlert adds a warning that the stored plan does not have. decisions must list its ID.
func (s *Summary) AddAlert(id, subject, text string) {
	warning := effect.Effect{Kind: effect.Warning, Subject: subject, Message: text}
	s.Warnings = append(s.Warnings, Notice{Text: text})
	s.Entries = append(s.Entries, Entry{Effect: warning, ID: id, Place: PlaceAlert})
	s.ClassifyAlerts()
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

func chartDowngrade(from, to string) Entry {
	return Entry{ID: v1alpha1.DifferenceVersionNotRaised, Place: PlaceAlert, Effect: effect.Effect{
		Kind: effect.Warning, Alert: effect.AlertDowngrade, Confirm: true, From: from, To: to,
		Message: "the chart is downgraded from " + from + " to " + to,
	}}
}
