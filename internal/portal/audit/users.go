package audit

import (
	"context"
	"net/http"
	"strings"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// repeatInterval is how often the same notice about a user is recorded.
const repeatInterval = 10 * time.Minute

// SetUser records which user the write affects.
func (n *Entry) SetUser(id, name string) { n.changes.Resource, n.changes.Note = "users/"+id, name }

// AddEnded appends the access that the write has ended to its note.
func (n *Entry) AddEnded(report *apitype.AccessEnded) {
	if len(report.Ended) > 0 {
		n.changes.Note += "; ended " + strings.Join(report.Ended, ", ")
	}
}

// AccessEnded records what a reset or a removal has ended. It is an entry of its own, because those can bypass the server.
func (a *Logger) AccessEnded(ctx context.Context, id, name string, report *apitype.AccessEnded) {
	if len(report.Ended) == 0 {
		return
	}
	n := &Entry{row: store.AuditEntry{At: a.Now(), Username: "zae", Verb: "endAccess", Outcome: store.AuditDone}}
	n.SetUser(id, "the password of "+name+" was reset or removed")
	n.AddEnded(report)
	a.finish(ctx, n)
}

func (a *Logger) userEntry(verb string, user *auth.Person, addon, note string) *Entry {
	n := &Entry{
		userEvent: true,
		row: store.AuditEntry{
			At:       a.Now(),
			Subject:  httpx.Sanitize(user.Subject),
			Client:   httpx.Sanitize(user.Client),
			Username: httpx.Sanitize(user.Username),
			Verb:     verb,
			Addon:    addon,
			Outcome:  store.AuditDone,
		},
	}
	n.changes.Note = note
	return n
}

// UserEvent records what a user did for themselves. verb is one of the store's Verb constants, which have their own quota.
func (a *Logger) UserEvent(ctx context.Context, verb string, user *auth.Person, addon string) {
	a.finish(ctx, a.userEntry(verb, user, addon, ""))
}

// Notice is like UserEvent, for something that recurs with each request.
func (a *Logger) Notice(ctx context.Context, verb string, user *auth.Person, addon, note string) {
	a.finishOnce(ctx, a.userEntry(verb, user, addon, note), note)
}

// Refusal records that a known user was not admitted.
func (a *Logger) Refusal(ctx context.Context, user *auth.Person, addon string, reason error) {
	n := a.userEntry(store.VerbSignIn, user, addon, reason.Error())
	n.row.Outcome, n.row.Code, n.row.Status = store.AuditForbidden, string(fault.Forbidden), http.StatusForbidden
	a.finishOnce(ctx, n, reason.Error())
}

// Guessing records that an account has had too many wrong passwords. It is not repeated for each client address.
func (a *Logger) Guessing(ctx context.Context, user *auth.Person, note string) {
	n := a.userEntry(store.VerbGuessPassword, user, "", note)
	n.row.Outcome = store.AuditForbidden
	a.finishOnce(ctx, n, store.VerbGuessPassword)
}

// finishOnce skips an entry if a recent one has the same user, addon and topic.
func (a *Logger) finishOnce(ctx context.Context, n *Entry, topic string) {
	a.initRecent.Do(func() { a.recent.MaxAge, a.recent.Now = repeatInterval, a.Now })
	first, _ := a.recent.Get([3]string{n.row.Subject, n.row.Addon, topic}, func() (*Entry, error) { return n, nil })
	if first == n {
		a.finish(ctx, n)
	}
}
