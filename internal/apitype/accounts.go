package apitype

// PathAccountChanges changes the users of the bundled provider.
const PathAccountChanges = "/api/portal/account-changes"

// The values of AccountChange.Action.
const (
	AccountAdd           = "add"
	AccountRemove        = "remove"
	AccountSetRoles      = "set-roles"
	AccountResetPassword = "reset-password"
)

// AccountChange is the body of POST /api/portal/account-changes.
type AccountChange struct {
	// One of add, remove, set-roles and reset-password.
	Action string `json:"action"`
	// The email address or, except for add, the user's name or ID.
	User string `json:"user"`
	// For add. Defaults to the part of the email address before the @.
	Name string `json:"name,omitempty"`
	// For add. Confirms that a removed user returns, and gets their accounts in applications again.
	Returning bool `json:"returning,omitempty"`
	// For add and set-roles. Replaces all roles.
	Roles []string `json:"roles,omitempty"`
	// For add and reset-password. The bcrypt hash of a random password, with a cost of 10.
	PasswordHash string `json:"passwordHash,omitempty"`
	// Instead of passwordHash. The SHA-256 hash, in hex, of a random secret with which the user can choose a password once,
	// within seven days.
	LinkHash string `json:"linkHash,omitempty"`
}

// Account is a user of the bundled provider.
type Account struct {
	Email   string   `json:"email"`
	Name    string   `json:"name"`
	Roles   []string `json:"roles"`
	Removed bool     `json:"removed,omitempty"`
	// The roles that set-roles has withdrawn.
	WithdrawnRoles []string `json:"withdrawnRoles,omitempty"`
	// Consequences of the change that the admin may not expect.
	Warnings []string `json:"warnings,omitempty"`
	// Set after a reset or a removal, unless the database is unavailable.
	AccessEnded *AccessEnded `json:"accessEnded,omitempty"`
}
