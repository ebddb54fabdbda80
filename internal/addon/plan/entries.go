package plan

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/effect"
)

// The places of an Entry.
const (
	PlaceAlert     = "alert"
	PlaceRow       = "row"
	PlaceNote      = "note"
	PlaceWarning   = "warning"
	PlaceUnchanged = "unchanged"
	PlaceDetail    = "detail"
)

// Entry is one thing that a plan does or warns about.
type Entry struct {
	effect.Effect
	// Where clients show it: alert (where the user decides), row (the object's row already shows it), note, warning,
	// unchanged (a warning that the deployed revision has too) or detail (on request). Show an unknown place as a note.
	Place string `json:"place"`
	// The ID of the plan's detail or difference that the entry describes, if any.
	ID string `json:"id,omitempty"`
	// For a guardrail's warning, the message without the rule's ID.
	Problem string `json:"problem,omitempty"`
	// The route that would apply a restriction which the new chart suggests.
	SuggestedRoute *v1alpha1.Route `json:"suggestedRoute,omitempty"`
}

// Effects returns everything that a plan does, including its changes to objects. p may be nil.
func Effects(p *v1alpha1.Plan) (effects []effect.Effect) {
	if p == nil {
		return nil
	}
	for _, e := range Summarize(p).Entries {
		if e.IsEffect() {
			effects = append(effects, e.Effect)
		}
	}
	return effects
}

// DataEffects returns the effects that delete data or make it unusable. p may be nil.
func DataEffects(p *v1alpha1.Plan) (messages []string) {
	for _, e := range Effects(p) {
		if e.Kind == effect.Data {
			messages = append(messages, e.Message)
		}
	}
	return messages
}

// DataLoss returns the first of DataEffects, or "".
func DataLoss(p *v1alpha1.Plan) string { return cmp.Or(DataEffects(p)...) }

// addEntries builds the list from which every format of a plan is printed. s has its rows and warnings.
func (s *Summary) addEntries(p *v1alpha1.Plan, stored messages) {
	for _, m := range stored.in(v1alpha1.PlanEffects) {
		s.addStoredEffect(p, m)
	}
	for _, row := range s.Rows {
		s.addRowEntries(row)
	}
	s.addDifferences(p)
	s.addWarningEntries(p, stored.in(v1alpha1.PlanWarnings))
	s.ClassifyAlerts()
}

func (s *Summary) addStoredEffect(p *v1alpha1.Plan, m message) {
	e := Entry{Effect: m.asEffect(), ID: m.ID, Place: PlaceNote}
	row := s.row(m.Object)
	interrupts := e.Kind == effect.Address || e.Kind == effect.Downtime
	startsShared := e.IsFirstRoute() && !plannedRoute(p).Isolated()
	allNew := len(p.Changes.Added) == len(p.Objects) // so isolation cuts off no client
	switch {
	case e.Serious() || decisions[e.ID] != "" || interrupts || startsShared:
		e.Place = PlaceAlert
	case e.isWiring() && allNew:
		e.Place = PlaceDetail
	case row != nil:
		e.Place = PlaceRow
		row.addEffect(m.PlanDetail)
	}
	s.Entries = append(s.Entries, e)

	deletedWithRow := row != nil && row.DeletesData
	if e.Place == PlaceRow || deletedWithRow {
		return
	}
	s.Effects = append(s.Effects, m.sentence)
	if e.Serious() {
		s.Serious = append(s.Serious, m.sentence)
	}
}

// isWiring reports whether the entry is about how zae connects to the addon, rather than about the application.
func (e Entry) isWiring() bool {
	isPlatformValue := e.ID == v1alpha1.DetailGenerated && strings.HasPrefix(e.Subject, "zaentrum.")
	return isPlatformValue || e.ID == v1alpha1.DetailIsolated
}

// IsEffect reports whether the entry is something that the plan does, rather than a warning or a remark.
func (e Entry) IsEffect() bool {
	isRemark := e.Place == PlaceDetail && !e.isWiring()
	return e.Kind != effect.Warning && !isRemark
}

// IsFirstRoute reports whether the entry describes the whole route of a new addon.
func (e Entry) IsFirstRoute() bool { return e.Kind == effect.Access && e.Subject == "" }

func (s *Summary) addRowEntries(row Row) {
	name := row.Object.String()
	isLoss := func(e Entry) bool { return e.Kind == effect.Data && e.Subject == name }
	if row.DeletesData && !slices.ContainsFunc(s.Entries, isLoss) { // the platform's plans have no effects
		s.Entries = append(s.Entries, Entry{Effect: effect.DataLoss(name), ID: v1alpha1.DetailDataDeleted, Place: PlaceAlert})
	}
	if row.Op != OpRefused {
		s.Entries = append(s.Entries, Entry{Effect: effect.OnObject(row.Op, name), Place: PlaceRow})
	}
}

// row returns nil if the object does not change.
func (s *Summary) row(o v1alpha1.ObjectRef) *Row {
	i := slices.IndexFunc(s.Rows, func(r Row) bool { return r.Object == o })
	if i < 0 {
		return nil
	}
	return &s.Rows[i]
}
