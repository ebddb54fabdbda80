// Package effect describes what a plan does, in the same terms for addons, services and the installer.
package effect

import (
	"cmp"
	"slices"
)

// Kind classifies an effect. More may be added.
type Kind string

// The kinds of effect.
const (
	Data     Kind = "data"    // data is deleted
	Access   Kind = "access"  // who can sign in or connect changes
	Address  Kind = "address" // an address stops working
	Downtime Kind = "downtime"
	Backups  Kind = "backups"
	Operator Kind = "operator"
	Object   Kind = "object"
	Setting  Kind = "setting"
	Other    Kind = "other"
	Kept     Kind = "kept"
	Warning  Kind = "warning"
)

var order = []Kind{Data, Access, Address, Downtime, Backups, Operator, Object, Setting, Other, Kept, Warning}

// Effect is one thing that a plan does, directly or through a controller.
type Effect struct {
	Kind Kind `json:"kind"`
	// Message is complete without the other fields, which are for scripts.
	Message string `json:"message"`
	// Subject is an object, an operator, an addon or the path of a setting.
	Subject string `json:"subject,omitempty"`
	// From is the value before the change.
	From string `json:"from,omitempty"`
	// To is the value after the change.
	To string `json:"to,omitempty"`
	// Widens marks a change of access that is known to admit more.
	Widens bool `json:"widens,omitempty"`
	// UsedBy lists the consumers of an operator.
	UsedBy []string `json:"usedBy,omitempty"`
	// Hint explains the effect, or how to avoid it.
	Hint string `json:"hint,omitempty"`
	// Alert is the title of an effect that the user must not miss.
	Alert string `json:"alert,omitempty"`
	// Confirm marks an effect that needs an explicit confirmation.
	Confirm bool `json:"confirm,omitempty"`
}

// OnObject returns the effect of an action, such as update, on an object.
func OnObject(action, object string) Effect {
	return Effect{Kind: Object, Subject: object, Message: action + " " + object}
}

// DataLoss returns the effect of deleting an object that holds data.
func DataLoss(object string) Effect {
	return Effect{Kind: Data, Subject: object, Message: "deletes the data in " + object}
}

// Serious reports whether the effect deletes data or widens access.
func (e Effect) Serious() bool { return e.Kind == Data || e.Widens }

// Compare orders effects by importance: deleted data and wider access, whatever else needs a confirmation, and the rest.
func Compare(a, b Effect) int {
	return cmp.Or(a.rank()-b.rank(), slices.Index(order, a.Kind)-slices.Index(order, b.Kind))
}

func (e Effect) rank() int {
	switch {
	case e.Serious():
		return 0
	case e.Confirm:
		return 1
	}
	return 2
}

// Sort sorts effects with Compare, and keeps the order of equal ones.
func Sort(effects []Effect) { slices.SortStableFunc(effects, Compare) }

// Sanitize returns a copy of effects with clean applied to every string.
func Sanitize(effects []Effect, clean func(string) string) (out []Effect) {
	for _, e := range effects {
		cleaned := Effect{
			Kind:    Kind(clean(string(e.Kind))),
			Message: clean(e.Message),
			Subject: clean(e.Subject),
			From:    clean(e.From),
			To:      clean(e.To),
			Widens:  e.Widens,
			Hint:    clean(e.Hint),
			Alert:   clean(e.Alert),
			Confirm: e.Confirm,
		}
		for _, consumer := range e.UsedBy {
			cleaned.UsedBy = append(cleaned.UsedBy, clean(consumer))
		}
		out = append(out, cleaned)
	}
	return out
}
