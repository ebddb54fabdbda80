package audit

import (
	"cmp"
	"context"

	"zaentrum.io/zae/internal/portal/store"
)

// User returns the name of the caller, or else their subject.
func (n *Entry) User() string { return cmp.Or(n.row.Username, n.row.Subject) }

// Background audits a write that the server makes by itself, to finish an earlier request of user. Only a write that
// succeeded is recorded, because every replica attempts it and failures are retried.
func (a *Logger) Background(ctx context.Context, verb, addon, user string, write func(context.Context) error) error {
	n := &Entry{row: store.AuditEntry{At: a.Now(), Username: user, Verb: verb, Addon: addon, Outcome: store.AuditDone}}
	if err := write(context.WithValue(ctx, entryKey{}, n)); err != nil {
		return err
	}
	a.finish(ctx, n)
	return nil
}
