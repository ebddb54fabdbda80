// Package dex manages the users of the bundled Dex, which reads them from Password objects at each sign-in.
package dex

import (
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"net/mail"
	"slices"
	"strings"
	"time"

	"golang.org/x/crypto/bcrypt"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
)

const (
	// Name is the name of Dex's Deployment and Service.
	Name = "zae-dex"
	// stampPrefix marks the group that holds Account.Stamp. Dex has no other way to add a claim to a token.
	stampPrefix = "zae:stamp:"
	// localConnector ends the subject of each user with a password: field 2 of a protobuf message.
	localConnector = "\x12\x05local"
	// unusableHash matches no password. For a malformed hash, Dex would report an internal error.
	unusableHash = "$2a$10$....................................................."
	// maxEmail is the longest address whose object name is valid.
	maxEmail = 150
)

var (
	validName      = lazy.Regexp(`^[a-z0-9][a-z0-9._-]{0,39}$`)
	nameSeparators = lazy.Regexp(`[^a-z0-9._-]+`)
	validRole      = lazy.Regexp(`^[^\s,\pC]([^,\pC]{0,126}[^\s,\pC])?$`)
	validLinkHash  = lazy.Regexp(`^[0-9a-f]{64}$`)
	ownSubject     = lazy.Regexp(`^\n [0-9a-f]{32}\x12\x05local$`)
	validHash      = lazy.Regexp(`^\$2[aby]\$10\$[./A-Za-z0-9]{53}$`)
)

// Account is the content of a Password object. Backups hold it as JSON.
type Account struct {
	Email string `json:"email"`
	Hash  []byte `json:"hash"`
	Name  string `json:"preferredUsername"`
	// UserID is derived from Email, so that a user has the same subject in every cluster.
	UserID string   `json:"userID"`
	Groups []string `json:"groups"`

	// Dex ignores the remaining fields. A removed account stays, to reserve its name and address. If its object is deleted
	// by hand, the name is free again, and a restore can bring the user back.
	Removed bool `json:"zaeRemoved,omitempty"`
	// Stamp increases when the password changes. Tokens and sessions are valid for only one stamp.
	Stamp int64 `json:"zaeStamp,omitempty"`
	// Changed is the time of an admin's last change in Unix milliseconds, or 0 for a first admin as installed.
	Changed int64 `json:"zaeChanged,omitempty"`
	// ChosenBy is the sign-in with which the user changed the password, which stays valid.
	ChosenBy string `json:"zaeChosenBy,omitempty"`
	// LinkHash is the hash of the secret with which the user can choose a password, for LinkLifetime after Stamp.
	LinkHash string `json:"zaeLinkHash,omitempty"`
	// Invited is set while the account has never had a password, so that no application can know it.
	Invited bool `json:"zaeInvited,omitempty"`
	// StagedHash is set in a placeholder, which holds a restored hash until the account itself is restored.
	StagedHash []byte `json:"zaeStagedHash,omitempty"`
}

// Subject returns the claim sub of the account's tokens.
func (a Account) Subject() string { return subjectOf(a.UserID, "local") }

// subjectOf encodes the two fields of Dex's protobuf message.
func subjectOf(userID, connector string) string {
	message := append(binary.AppendUvarint([]byte{0x0a}, uint64(len(userID))), userID...)
	message = append(binary.AppendUvarint(append(message, 0x12), uint64(len(connector))), connector...)
	return base64.RawURLEncoding.EncodeToString(message)
}

// IsOwn reports whether a subject has the form that NewAccount gives it, as opposed to that of another Dex's user.
func IsOwn(subject string) bool {
	message, _ := base64.RawURLEncoding.DecodeString(subject)
	return ownSubject().Match(message)
}

// IsLocal reports whether a subject belongs to an Account, as opposed to a user of a connector.
func IsLocal(subject string) bool {
	message, _ := base64.RawURLEncoding.DecodeString(subject)
	return strings.HasSuffix(string(message), localConnector)
}

func isStamp(group string) bool { return strings.HasPrefix(group, stampPrefix) }

// Roles returns the groups without the stamp.
func (a Account) Roles() []string { return slices.DeleteFunc(append([]string{}, a.Groups...), isStamp) }

func (a *Account) setRoles(roles []string) {
	a.Groups = append(slices.Compact(slices.Sorted(slices.Values(roles))), fmt.Sprint(stampPrefix, a.Stamp))
}

// Accepts reports whether a token with these groups was issued for the current password.
func (a Account) Accepts(groups []string) bool {
	return !a.Removed && slices.Contains(groups, fmt.Sprint(stampPrefix, a.Stamp))
}

// IsWithdrawnInvitation reports whether the account was removed before anyone could use it. It reserves nothing.
func (a Account) IsWithdrawnInvitation() bool { return a.Removed && a.Invited }

// Public returns the account as the API shows it.
func (a Account) Public() apitype.Account {
	return apitype.Account{Email: a.Email, Name: a.Name, Roles: a.Roles(), Removed: a.Removed}
}

// NewPassword returns a password with 130 random bits, which cannot be guessed even from its hash.
func NewPassword() (password, hash string) {
	password = strings.ToLower(rand.Text())
	hashed, _ := bcrypt.GenerateFromPassword([]byte(password), 10) // fails only for a long password or an invalid cost
	return password, string(hashed)
}

// NewAccount validates an email address and an optional name, and returns an account without a password.
func NewAccount(email, name string) (Account, error) {
	email = strings.ToLower(email)
	if parsed, err := mail.ParseAddress(email); err != nil || parsed.Address != email || len(email) > maxEmail {
		return Account{}, fault.New(fault.Invalid, "expected an email address of at most %d bytes, such as dev@example.org", maxEmail)
	}
	local, _, _ := strings.Cut(email, "@")
	derived := strings.Trim(fmt.Sprintf("%.40s", nameSeparators().ReplaceAllString(local, "-")), "._-")
	if name = cmp.Or(strings.ToLower(name), derived, "user"); !validName().MatchString(name) {
		return Account{}, fault.New(fault.Invalid, "a name must start with a letter or digit, and have at most 40 of a-z, 0-9, . _ and -")
	}
	return Account{Email: email, Name: name, UserID: fmt.Sprintf("%.16x", sha256.Sum256([]byte(email)))}, nil
}

// SetsPassword reports whether an action needs AccountChange.PasswordHash or LinkHash.
func SetsPassword(action string) bool {
	return action == apitype.AccountAdd || action == apitype.AccountResetPassword
}

func validate(c apitype.AccountChange) error {
	adds := c.Action == apitype.AccountAdd
	setsRoles := adds || c.Action == apitype.AccountSetRoles
	setsPassword := SetsPassword(c.Action)
	switch {
	case !setsRoles && !setsPassword && c.Action != apitype.AccountRemove:
		return fault.New(fault.Invalid, "action must be add, remove, set-roles or reset-password")
	case !adds && (c.Name != "" || c.Returning), !setsRoles && len(c.Roles) > 0, !setsPassword && c.PasswordHash+c.LinkHash != "":
		return fault.New(fault.Invalid, "the request has a field that %s does not use", c.Action)
	case c.LinkHash != "" && (c.PasswordHash != "" || !validLinkHash().MatchString(c.LinkHash)):
		return fault.New(fault.Invalid, "linkHash must be a SHA-256 hash in hex, and excludes passwordHash")
	case setsPassword && c.LinkHash == "" && !validHash().MatchString(c.PasswordHash):
		return fault.New(fault.Invalid, "passwordHash must be a bcrypt hash with a cost of 10")
	case slices.ContainsFunc(c.Roles, func(role string) bool { return isStamp(role) || !validRole().MatchString(role) }):
		return fault.New(fault.Invalid, "a role must have 1 to 128 characters, no commas or surrounding spaces, and no prefix %s", stampPrefix)
	}
	return nil
}

// changed returns the account that results from a change.
func changed(all []Account, c apitype.AccountChange, now time.Time) (Account, error) {
	if err := validate(c); err != nil {
		return Account{}, err
	}
	target := existing
	if c.Action == apitype.AccountAdd {
		target = added
	}
	account, err := target(all, c)
	if err != nil {
		return account, err
	}
	account.Changed = max(now.UnixMilli(), account.Changed+1, account.Stamp+1)
	account.Removed = c.Action == apitype.AccountRemove
	if c.Action != apitype.AccountSetRoles {
		account.Hash = []byte(cmp.Or(c.PasswordHash, unusableHash))
		account.Stamp = account.Changed
		account.Invited = account.Invited && c.PasswordHash == ""
		account.ChosenBy, account.LinkHash = "", c.LinkHash
	}
	if c.Action == apitype.AccountResetPassword {
		c.Roles = account.Roles()
	}
	account.setRoles(c.Roles)
	return account, nil
}

func existing(all []Account, c apitype.AccountChange) (Account, error) {
	found := slices.DeleteFunc(slices.Clone(all), func(a Account) bool {
		hasName := strings.EqualFold(a.Name, c.User) && !a.IsWithdrawnInvitation()
		return !strings.EqualFold(a.Email, c.User) && !hasName && a.Subject() != c.User
	})
	switch {
	case len(found) == 0:
		return Account{}, fault.New(fault.NotFound, "the bundled provider has no such user").
			WithHint("use the email address; a connector's users are managed at their own provider")
	case len(found) > 1:
		return Account{}, fault.New(fault.Invalid, "several users have this name").WithHint("use the email address")
	case found[0].Removed && c.Action != apitype.AccountRemove:
		return Account{}, fault.New(fault.NotFound, "%s was removed", found[0].Email).
			WithHint("use zae user add --returning")
	}
	return found[0], nil
}

// added refuses the name and the address of every earlier user, because applications find their accounts by either.
func added(all []Account, c apitype.AccountChange) (Account, error) {
	account, err := NewAccount(c.User, c.Name)
	if err != nil {
		return account, err
	}

	sameEmail := slices.IndexFunc(all, func(a Account) bool { return a.Email == account.Email })
	if sameEmail >= 0 {
		account.Changed = all[sameEmail].Changed // the next change must be later
		if c.Returning && c.Name == "" {
			account.Name = all[sameEmail].Name
		}
	}

	sameName := slices.IndexFunc(all, func(a Account) bool { return a.Name == account.Name && !a.IsWithdrawnInvitation() })
	isNew := sameEmail < 0 || all[sameEmail].IsWithdrawnInvitation()
	switch {
	case sameEmail < 0 && c.Returning:
		return account, fault.New(fault.NotFound, "no removed user has the address %s", account.Email)
	case isNew && sameName >= 0:
		return account, fault.New(fault.NameTaken, "the name %s is or was used by %s", account.Name, all[sameName].Email).
			WithHint("choose another with --name; zae user set-name --take then passes on the accounts, if you want that")
	case isNew:
		account.Invited = true
		return account, nil
	case !all[sameEmail].Removed:
		return account, fault.New(fault.NameTaken, "%s already exists", account.Email).
			WithHint("for a new password, run zae user reset-password")
	case !c.Returning:
		return account, fault.New(fault.NameTaken, "%s was removed, and applications still have their accounts", account.Email).
			WithHint("if this is the same person, pass --returning; another person needs another address")
	case c.Name != "" && account.Name != all[sameEmail].Name:
		return account, fault.New(fault.Invalid, "a returning user keeps the name %s", all[sameEmail].Name)
	}

	return all[sameEmail], nil
}

// restored returns the accounts to write after a restore: the newest copy of each one that is missing. An existing
// account stays as it is, except that a first admin regains their other roles, or is removed again.
func restored(all, saved []Account) (writes []Account) {
	saved = slices.SortedFunc(slices.Values(saved), func(a, b Account) int {
		return cmp.Or(cmp.Compare(a.Email, b.Email), cmp.Compare(b.Changed, a.Changed), cmp.Compare(b.Stamp, a.Stamp))
	})
	for _, newest := range slices.CompactFunc(saved, func(a, b Account) bool { return a.Email == b.Email }) {
		i := slices.IndexFunc(all, func(a Account) bool { return a.Email == newest.Email })
		if i < 0 {
			writes = append(writes, newest)
			continue
		}
		admin := all[i]
		if admin.Changed != 0 || newest.Changed == 0 {
			continue
		}
		if newest.Removed {
			newest.Stamp = max(newest.Stamp, admin.Stamp) + 1
			admin = newest
		}
		admin.Changed = newest.Changed + 1
		admin.setRoles(append(admin.Roles(), newest.Roles()...))
		writes = append(writes, admin)
	}
	return writes
}
