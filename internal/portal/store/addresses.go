package store

import (
	"context"
	"database/sql"
)

// Address records who owns an email address. Backups hold it as JSON.
type Address struct {
	Email string `json:"email"`
	// Owner is an OpenID Connect subject, so that addresses pass on together with the accounts in applications.
	Owner string `json:"owner"`
	// OwnedAt is when the owner got it. Assigned is set if an admin chose the owner.
	OwnedAt  Millis `json:"since"`
	Assigned bool   `json:"assigned,omitempty"`
}

const selectAddresses = "SELECT address, owner, since, assigned FROM addresses "

func scanAddress(r *sql.Rows) (a Address, err error) {
	err = r.Scan(&a.Email, &a.Owner, &a.OwnedAt, &a.Assigned)
	return a, err
}

func (s *sqlStore) Address(ctx context.Context, email string) (*Address, error) {
	return only(s.rowsOf(ctx, selectAddresses+"WHERE address = $1", scanAddress, FoldName(email)))
}

func (s *sqlStore) Addresses(ctx context.Context) ([]Address, error) {
	return s.rowsOf(ctx, selectAddresses+"ORDER BY since, address", scanAddress)
}

// Address returns nil if an address has no owner.
func (t UserTx) Address(ctx context.Context, email string) (*Address, error) {
	rows, err := t.tx.QueryContext(ctx, selectAddresses+"WHERE address = $1", FoldName(email))
	return only(collect(rows, err, scanAddress))
}

// PutAddress sets the owner of an address. That counts as a change of the previous and the new owner.
func (t UserTx) PutAddress(ctx context.Context, a Address) error {
	key := FoldName(a.Email)
	return execAll(ctx, t.tx,
		stmt("UPDATE users SET revision = revision + 1 WHERE app_subject IN ($2, (SELECT owner FROM addresses WHERE address = $1))", key, a.Owner),
		stmt(`INSERT INTO addresses (address, owner, since, assigned) VALUES ($1, $2, $3, $4)
			ON CONFLICT (address) DO UPDATE SET owner = $2, since = $3, assigned = $4`, key, a.Owner, a.OwnedAt, number(a.Assigned)))
}
