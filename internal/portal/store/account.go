package store

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"
)

// Identity is a user of one provider.
type Identity struct {
	Issuer  string `json:"iss"`
	Subject string `json:"sub"`
}

// ID returns the key of an identity, and of the account that was created for it. It is the same in every database.
func (i Identity) ID() string {
	sum := sha256.Sum256([]byte(i.Issuer + "\n" + i.Subject))
	return hex.EncodeToString(sum[:10])
}

// Account is what zae has decided about a person, which no provider can supply again. Backups hold it as JSON.
type Account struct {
	// Identity is the first one. Without an issuer, the account only reserves a name.
	Identity
	// Links are the identities at later providers.
	Links []Identity `json:"links,omitempty"`
	// Bundled is set if the latest identity is at the bundled provider, whose subjects do not depend on its address.
	Bundled bool `json:"bundled,omitempty"`
	// Login is the user name at the provider, if it differs from Name.
	Login string `json:"login,omitempty"`
	// Successor describes the user of SuccessorIssuer who will be linked to the account.
	Successor       string `json:"successor,omitempty"`
	SuccessorIssuer string `json:"successorIssuer,omitempty"`

	Profile
	// NamedAt is when the profile last changed, and Assigned is set once an admin has changed it.
	NamedAt  Millis `json:"named,omitempty"`
	Assigned bool   `json:"assigned,omitempty"`

	Blocked        bool   `json:"blocked,omitempty"`
	BlockChangedAt Millis `json:"blockChanged,omitempty"`
	// Replaced is set if the only reason for the block is that another account took over the name.
	Replaced bool `json:"replaced,omitempty"`
	// SignedOutAt is when an admin last ended all sign-ins.
	SignedOutAt Millis `json:"signedOut,omitempty"`
	// CookiesEndedAt is the last block, sign-out or reset of the password. Applications' earlier cookies are withheld.
	CookiesEndedAt Millis `json:"cookiesEnded,omitempty"`
	// RoleRevokedAt has the time at which each role or group was last withdrawn.
	RoleRevokedAt map[string]Millis `json:"lost,omitempty"`
}

// Identities returns all identities that point to the account.
func (a *Account) Identities() []Identity { return append([]Identity{a.Identity}, a.Links...) }

// Profile is how applications know a person. It is empty until they open one.
type Profile struct {
	Name string `json:"name,omitempty"`
	// AppSubject is the OpenID Connect subject. It defaults to the hash of the name, and is set before that changes.
	AppSubject string `json:"appSubject,omitempty"`
	// RequestSubject is the subject in the identity headers. It defaults to that of the account's first identity.
	RequestSubject string `json:"requestSubject,omitempty"`
	// FormerNameOf marks a reserved name that has no subjects of its own. It is the OpenID Connect subject of its owner.
	FormerNameOf string `json:"formerNameOf,omitempty"`
}

// OpenIDSubject returns AppSubject or its default, or "" if the profile has none.
func (p Profile) OpenIDSubject() string {
	if p.AppSubject != "" || p.Name == "" || p.FormerNameOf != "" {
		return p.AppSubject
	}
	sum := sha256.Sum256([]byte(FoldName(p.Name)))
	return hex.EncodeToString(sum[:16])
}

// Claims is what a token of the provider states about a user.
type Claims struct {
	Username string `json:"username"`
	// Email is empty if the provider marks it as unverified. EmailVerified is set only if it marks it as verified.
	Email         string   `json:"email,omitempty"`
	EmailVerified bool     `json:"emailVerified,omitempty"`
	Name          string   `json:"name,omitempty"`
	Roles         []string `json:"roles,omitempty"`
	// RolesKnown is false if the token's client is not given the role claim.
	RolesKnown bool `json:"rolesKnown,omitempty"`
	// Groups holds the roles and the claim groups.
	Groups []string `json:"groups,omitempty"`
	// IssuedAt is when the provider vouched for these claims.
	IssuedAt time.Time `json:"issued,omitzero"`
	// PasswordSetAt identifies the password at the bundled provider with which the user's sessions were started.
	PasswordSetAt Millis `json:"stamp,omitempty"`
}

// User is an account with the state that backups leave out. Its JSON is the column state, which the other columns
// override, because a replica of an earlier release writes only those.
type User struct {
	Account
	Claims Claims `json:"-"`
	// DexChangedAt identifies the last change at the bundled provider that was recorded.
	DexChangedAt Millis `json:"dexChanged,omitempty"`
	// ClientSignedOutAt has the time at which a sign-in of each of the bundled provider's clients was last ended.
	ClientSignedOutAt map[string]Millis `json:"clientSignedOut,omitempty"`
	// RevocationReportedAt has, for each addon, the latest time in RoleRevokedAt that it has learned of through OpenID Connect.
	RevocationReportedAt map[string]Millis `json:"reported,omitempty"`
	// Revision increases with each write. It is 0 for an account that is not stored.
	Revision int64 `json:"-"`
}

// FoldName returns the same string for names that differ only in case or in Unicode normalization.
func FoldName(name string) string { return strings.ToLower(strings.ToUpper(norm.NFKC.String(name))) }
