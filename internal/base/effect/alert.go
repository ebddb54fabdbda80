package effect

// The titles of alerts.
const (
	AlertData          = "Data at risk"
	AlertWider         = "Wider access"
	AlertDowngrade     = "Downgrade"
	AlertSecret        = "Earlier secret"
	AlertMissingSecret = "Missing secret"
	AlertSharedSecret  = "Shared secret"
	AlertOtherImage    = "Other image"
	AlertNeverReady    = "Never ready"
	AlertEmptyVolume   = "Empty volume"
	AlertAccess        = "Access"
	AlertAddress       = "Address change"
	AlertDowntime      = "Downtime"
)

var alertTitles = map[Kind]string{Data: AlertData, Access: AlertAccess, Address: AlertAddress, Downtime: AlertDowntime}

// Classified returns the effect with Alert and Confirm set according to its kind, unless it already is an alert.
func (e Effect) Classified() Effect {
	if e.Alert != "" {
		return e
	}
	e.Alert = alertTitles[e.Kind]
	if e.Widens {
		e.Alert = AlertWider
	}
	e.Confirm = e.Kind == Data
	return e
}

// Classify prepares the effects of a plan for clients: it replaces each with its Classified form, and sorts them.
func Classify(effects []Effect) {
	for i, e := range effects {
		effects[i] = e.Classified()
	}
	Sort(effects)
}
