package dex

import (
	"context"
	"encoding/json"

	"zaentrum.io/zae/internal/base/compress"
)

// Accounts reach a backup and return from it through ConfigMaps, which must hold no hash. The operator adds the hashes when
// it saves them, and puts them into placeholders when it restores them. The API server, which cannot read Secrets, replaces
// each placeholder with its account once it has restored the blocks.

const (
	backupField    = "dex"
	maxBackupBytes = 32 << 20
)

// WithoutSecrets returns the account without its password, and without its link, which a restore must not revive.
func (a Account) WithoutSecrets() Account {
	a.Hash, a.ChosenBy, a.LinkHash = []byte(unusableHash), "", ""
	return a
}

// IsPlaceholder reports whether a Password object holds only a restored hash. No password matches it.
func (a Account) IsPlaceholder() bool { return len(a.StagedHash) > 0 }

// passwordID identifies one password of one account.
type passwordID struct {
	email string
	stamp int64
}

func (a Account) passwordID() passwordID { return passwordID{a.Email, a.Stamp} }

func byPassword(accounts []Account) map[passwordID]Account {
	index := make(map[passwordID]Account, len(accounts))
	for _, account := range accounts {
		index[account.passwordID()] = account
	}
	return index
}

// editBackup calls edit with each account in a backup of people, which is a gzipped JSON list. It keeps the other entries,
// and returns damaged data unchanged, for the API server to report.
func editBackup(data []byte, edit func(*Account)) []byte {
	text, err := compress.Expand(data, maxBackupBytes)
	if err != nil {
		return data
	}
	var entries []map[string]json.RawMessage
	if json.Unmarshal(text, &entries) != nil {
		return data
	}
	edited := false
	for _, entry := range entries {
		var account Account
		if json.Unmarshal(entry[backupField], &account) == nil && account.Email != "" {
			edit(&account)
			entry[backupField], _ = json.Marshal(account) // plain data
			edited = true
		}
	}
	if !edited {
		return data
	}
	out, _ := compress.JSON(entries) // valid JSON
	return out
}

// SplitBackup returns a backup of people without its hashes, and its accounts with them.
func SplitBackup(data []byte) (public []byte, accounts []Account) {
	public = editBackup(data, func(a *Account) {
		accounts = append(accounts, *a)
		*a = a.WithoutSecrets()
	})
	return public, accounts
}

// AddHashes returns a backup of people with the hashes of its accounts. Without accounts, it makes no request.
func (s Storage) AddHashes(ctx context.Context, data []byte) ([]byte, error) {
	if _, accounts := SplitBackup(data); len(accounts) == 0 {
		return data, nil
	}
	stored, err := s.read(ctx)
	if err != nil {
		return nil, err
	}
	current := byPassword(stored.accounts)
	return editBackup(data, func(a *Account) {
		if same, found := current[a.passwordID()]; found {
			a.Hash = same.Hash
		}
	}), nil
}

// StageHashes creates a placeholder for each saved account that is missing and has a password.
func (s Storage) StageHashes(ctx context.Context, saved []Account) error {
	if len(saved) == 0 {
		return nil
	}
	return s.update(ctx, func(stored content) (writes []Account, _ error) {
		exists, staged := map[string]bool{}, byPassword(stored.placeholders)
		for _, a := range stored.accounts {
			exists[a.Email] = true
		}
		for _, a := range restored(nil, saved) {
			hasPassword := len(a.Hash) > 0 && string(a.Hash) != unusableHash
			if hasPassword && !exists[a.Email] && !staged[a.passwordID()].IsPlaceholder() {
				writes = append(writes, Account{Email: a.Email, Hash: []byte(unusableHash), Removed: true, Stamp: a.Stamp, StagedHash: a.Hash})
			}
		}
		return writes, nil
	})
}

// Restore creates the saved accounts that are missing, with their staged hashes.
func (s Storage) Restore(ctx context.Context, saved []Account) error {
	return s.update(ctx, func(stored content) ([]Account, error) {
		writes, staged := restored(stored.accounts, saved), byPassword(stored.placeholders)
		for i, account := range writes {
			if placeholder, found := staged[account.passwordID()]; found {
				writes[i].Hash = placeholder.StagedHash
			}
		}
		return writes, nil
	})
}
