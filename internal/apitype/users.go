package apitype

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// The people who use applications.
const (
	// PathUsers lists them.
	PathUsers = "/api/portal/users"
	// PathUserMigrations passes their names on after a change of provider.
	PathUserMigrations = "/api/portal/user-migrations"
)

// The values of User.Status.
const (
	UserActive         = "active"
	UserNew            = "new"
	UserNeedsName      = "needs-name"
	UserNeedsPassword  = "needs-password"
	UserBlocked        = "blocked"
	UserRemoved        = "removed"
	UserFormerProvider = "former-provider"
)

// The values of UserMigrationRequest.Match.
const (
	MatchName    = "name"
	MatchSubject = "subject"
)

// User is a person's account, with their latest identity.
type User struct {
	ID      string `json:"id"`
	Issuer  string `json:"issuer"`
	Subject string `json:"subject"`
	// The name that applications see. It is absent until the user first opens one.
	Name string `json:"name,omitempty"`
	// One of active, new, needs-name, needs-password, blocked, removed and former-provider.
	Status string `json:"status"`
	// The user name in the newest token.
	ProviderName string   `json:"providerName,omitempty"`
	FullName     string   `json:"fullName,omitempty"`
	Email        string   `json:"email,omitempty"`
	Roles        []string `json:"roles,omitempty"`
	// When the provider issued the newest token.
	VerifiedAt *metav1.Time  `json:"verifiedAt,omitempty"`
	Sessions   []UserSession `json:"sessions"`
	Passwords  []Password    `json:"passwords,omitempty"`
	SignIns    []SignIn      `json:"signIns,omitempty"`
	// Set if applications do not receive the email address, because it belongs to another account.
	EmailWithheld bool `json:"emailWithheld,omitempty"`
	// Whether the person has a password at the bundled provider.
	HasPassword bool `json:"hasPassword,omitempty"`
	// The person's API tokens that have not expired.
	Tokens []Token `json:"tokens,omitempty"`
	// When the person's unused link to choose a password expires, or expired.
	LinkExpiresAt *metav1.Time `json:"linkExpiresAt,omitempty"`
	// Set in the response to a block or an unblock. After a name was taken, it describes the former holder.
	AccessEnded *AccessEnded `json:"accessEnded,omitempty"`
}

// UserSession is the sign-in of one browser to one isolated addon.
type UserSession struct {
	// Identifies the session. It is not a credential.
	ID    string `json:"id"`
	Addon string `json:"addon"`
	// Absent for a session that an earlier release started.
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	ExpiresAt metav1.Time  `json:"expiresAt"`
}

// Users is the response to GET /api/portal/users.
type Users struct {
	Users []User `json:"users"`
	// The offset of the next page, if there is one.
	Next int64 `json:"next,omitempty"`
	// Set if the latest names and blocks cannot be saved for backups.
	Warning string `json:"warning,omitempty"`
	// Whether the installation uses the bundled provider, to which admins can add people.
	Bundled bool `json:"bundled,omitempty"`
	// The roles that grant admin and viewer access.
	AdminRole  string `json:"adminRole,omitempty"`
	ViewerRole string `json:"viewerRole,omitempty"`
}

// PatchUserRequest is the body of PATCH /api/portal/users/{user}. A block or a new name ends the user's sessions.
type PatchUserRequest struct {
	Blocked *bool `json:"blocked,omitempty"`
	// The name that applications see from now on.
	Name *string `json:"name,omitempty"`
	// Allows a name that another user has or had. This user then gets that user's accounts, and the present holder loses all access.
	Take bool `json:"take,omitempty"`
	// The user's email address, to pass it on to them from the account that had it first.
	TakeEmail string `json:"takeEmail,omitempty"`
}

// UserMigrationRequest is the body of POST /api/portal/user-migrations.
type UserMigrationRequest struct {
	// What is the same at both providers: name or subject.
	Match  string `json:"match"`
	DryRun bool   `json:"dryRun,omitempty"`
}

// UserMigration is the response to POST /api/portal/user-migrations.
type UserMigration struct {
	// The former providers.
	Issuers []string `json:"issuers"`
	// The number of their users whose name and block pass to the matching user of the current provider.
	Users int `json:"users"`
}
