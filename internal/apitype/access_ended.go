package apitype

// AccessEnded reports what a sign-out, a block, an unblock, a reset, a removal or a taken name has ended.
type AccessEnded struct {
	// The number of sign-ins, and of sessions on addons.
	SignIns  int `json:"signIns"`
	Sessions int `json:"sessions"`
	// The revoked passwords for other clients.
	Passwords []Password `json:"passwords,omitempty"`
	// The revoked API tokens, except those that had expired.
	Tokens []Token `json:"tokens,omitempty"`
	// Describes what has ended, for people.
	Ended []string `json:"ended,omitempty"`
	// Describes the access that remains.
	Remaining []string `json:"remaining,omitempty"`
}
