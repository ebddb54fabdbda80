package auth

import (
	"crypto/sha256"
	"encoding/hex"

	"zaentrum.io/zae/internal/portal/store"
)

// AccountID identifies the user's accounts in applications. It derives from their name, so that the accounts follow the
// name to a new provider, where the user's subject differs and the previous one may be another person's.
func (u *User) AccountID() string {
	sum := sha256.Sum256([]byte(store.FoldName(u.Username)))
	return hex.EncodeToString(sum[:16])
}
