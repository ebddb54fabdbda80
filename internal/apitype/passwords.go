package apitype

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// PathPasswords lists, creates and revokes the caller's passwords for clients that are not browsers.
const PathPasswords = "/api/portal/passwords"

// Password describes a user's password for one isolated addon.
type Password struct {
	// Identifies the password. It is not a credential.
	ID        string      `json:"id"`
	Addon     string      `json:"addon"`
	Name      string      `json:"name"`
	CreatedAt metav1.Time `json:"createdAt"`
	// When a client last sent it, to within an hour.
	UsedAt *metav1.Time `json:"usedAt,omitempty"`
}

// PasswordAddon is an addon for which the caller can create a password.
type PasswordAddon struct {
	Name  string `json:"name"`
	Title string `json:"title"`
	URL   string `json:"url"`
	// The chart's instructions for connecting a client, as plain text.
	Help string `json:"help,omitempty"`
}

// Passwords is the response to GET /api/portal/passwords.
type Passwords struct {
	Passwords []Password      `json:"passwords"`
	Addons    []PasswordAddon `json:"addons"`
	// How long passwords work after their user's last sign-in to the portal, or 0 if there is no limit.
	LifetimeSeconds int64 `json:"lifetimeSeconds"`
}

// PasswordRequest is the body of POST /api/portal/passwords.
type PasswordRequest struct {
	Addon string `json:"addon"`
	// Names the client, such as phone.
	Name string `json:"name"`
}

// NewPassword is the response to POST /api/portal/passwords. No other response contains the password.
type NewPassword struct {
	ID string `json:"id"`
	// The name by which the application knows the user.
	Username string `json:"username"`
	Password string `json:"password"`
}

// PasswordsRevoked is the response to a request that revokes passwords.
type PasswordsRevoked struct {
	Revoked int `json:"revoked"`
}
