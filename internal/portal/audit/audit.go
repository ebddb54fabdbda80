// Package audit records who requested each write or read of logs, and what its outcome was.
package audit

import (
	"cmp"
	"context"
	"encoding/json"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/memo"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/telemetry/trace"
)

const (
	// trimEvery is the number of entries written between two deletions of old entries.
	trimEvery = 200
	// userEventsPerEntry is how many of users' own events count as one of those entries.
	userEventsPerEntry = 25
	// maxPaths limits each list of paths in an entry.
	maxPaths = 200
)

// Limits configures retention.
type Limits struct {
	// Age is how long entries are kept. It defaults to one year.
	Age time.Duration
	// Entries is the approximate maximum number of entries. It defaults to 100,000.
	Entries int
}

// Logger writes each entry to the database and, independently, to the log.
type Logger struct {
	Store store.Store
	Log   *slog.Logger
	Now   func() time.Time
	// StoreTimeout keeps a hung database from delaying a write for long.
	StoreTimeout time.Duration
	Limits       Limits
	// NameOf returns the name by which the list shows a user.
	NameOf func(*store.User) string

	count, userEvents atomic.Int64
	// recent holds the notices that are not repeated yet.
	recent     memo.Cache[[3]string, Entry]
	initRecent sync.Once
}

// Entry collects the audit record of a write in progress.
type Entry struct {
	row       store.AuditEntry
	stored    bool
	dryRun    bool
	userEvent bool
	changes   apitype.AuditChanges
	before    map[string]any // plain values, used to compute changed paths and never stored

	secretsBefore map[string]apitype.SecretRef
}

type entryKey struct{}

// From returns the entry that Begin attached to a write request's context.
func From(ctx context.Context) *Entry {
	if entry, ok := ctx.Value(entryKey{}).(*Entry); ok {
		return entry
	}
	return &Entry{} // the request is not audited
}

// Begin stores an entry before the write starts, so that a crash still leaves a record, and attaches it to c.WriteCtx.
// A database outage does not block the write.
func (a *Logger) Begin(c *httpx.Call, from auth.Caller, verb string) *Entry {
	n := a.newEntry(c.Request, from, verb)
	c.WriteCtx = context.WithValue(c.WriteCtx, entryKey{}, n)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(c.Ctx), a.StoreTimeout)
	defer cancel()
	id, err := a.Store.AddAudit(ctx, n.row)
	if err != nil {
		a.logStoreError(ctx, n, err)
		return n
	}
	n.row.ID, n.stored = id, true
	a.trim(ctx)
	return n
}

func (a *Logger) newEntry(r *http.Request, from auth.Caller, verb string) *Entry {
	n := &Entry{row: store.AuditEntry{
		At:       a.Now(),
		Subject:  httpx.Sanitize(from.Subject),
		Client:   httpx.Sanitize(from.Client),
		Username: httpx.Sanitize(from.Name),
		Verb:     verb,
		Outcome:  store.AuditBegun,
		Trace:    trace.From(r.Context()).ID(),
	}}
	switch name := r.PathValue("name"); {
	case !httpx.ValidName(name), strings.HasPrefix(r.URL.Path, apitype.PathBackupTasks):
	case strings.HasPrefix(r.URL.Path, apitype.PathServices):
		n.changes.Resource = "services/" + httpx.Sanitize(r.PathValue("kind")) + "/" + name
	case strings.HasPrefix(r.URL.Path, apitype.PathCapabilities):
		n.changes.Resource = "capabilities/" + name
	default:
		n.row.Addon = name
	}
	n.row.Changes, _ = json.Marshal(n.changes) // API types always encode
	return n
}

// End records the outcome of a write; status applies if err is nil.
func (a *Logger) End(r *http.Request, n *Entry, status int, replayed bool, err error) {
	e := &n.row
	e.Status = status
	switch f := fault.From(err); {
	case err == nil && replayed:
		e.Outcome = store.AuditReplayed
	case err == nil:
		e.Outcome = store.AuditDone
	default:
		e.Code, e.Status = string(f.Code), httpx.StatusOf(err)
		switch {
		case f.Code == fault.Forbidden:
			e.Outcome = store.AuditForbidden
		case e.Status < http.StatusInternalServerError, f.Code == fault.Unavailable, f.Code == fault.AddonDown:
			e.Outcome = store.AuditRefused
		default:
			e.Outcome = store.AuditFailed
		}
	}
	if n.dryRun {
		e.Outcome = store.AuditDryRun
	}
	a.finish(r.Context(), n)
}

// finish logs and stores an entry that has its outcome. It logs first, because the database may fail.
func (a *Logger) finish(ctx context.Context, n *Entry) {
	a.writeLog(ctx, n)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), a.StoreTimeout)
	defer cancel()
	n.row.Changes, _ = json.Marshal(n.changes) // API types always encode
	var err error
	if n.stored {
		err = a.Store.EndAudit(ctx, n.row)
	} else {
		_, err = a.Store.AddAudit(ctx, n.row)
		if !n.userEvent || a.userEvents.Add(1)%userEventsPerEntry == 0 {
			a.trim(ctx)
		}
	}
	if err != nil {
		a.logStoreError(ctx, n, err)
	}
}

// Rejected records a write that failed authorization or the availability check. Unauthenticated and rate-limited
// requests appear only in the request log, so that they cannot fill the database.
func (a *Logger) Rejected(r *http.Request, from auth.Caller, verb string, err error) {
	switch fault.CodeOf(err) {
	case fault.Unauthenticated, fault.SignIn, fault.RateLimited:
		return
	}
	if from == (auth.Caller{}) {
		return
	}
	a.End(r, a.newEntry(r, from, verb), 0, false, err)
}

func (a *Logger) writeLog(ctx context.Context, n *Entry) {
	e := n.row
	attrs := []slog.Attr{
		slog.String("verb", e.Verb), slog.String(telemetry.KeyAddon, e.Addon), slog.String("subject", e.Subject), slog.String("client", e.Client),
		slog.String("user", e.Username), slog.String("outcome", string(e.Outcome)), slog.Int("status", e.Status), slog.String("code", e.Code),
		slog.String(telemetry.KeyTrace, e.Trace),
	}

	if c := n.changes; c.Resource != "" {
		attrs = append(attrs, slog.String("resource", c.Resource), slog.Bool("deletesData", c.DeletesData))
	}
	if c := n.changes; len(c.Workloads) > 0 {
		attrs = append(attrs, slog.Any("workloads", c.Workloads))
	}
	if c := n.changes; c.Before != nil {
		attrs = append(attrs, slog.Any("before", c.Before))
	}
	if c := n.changes; c.After != nil {
		attrs = append(attrs, slog.Any("after", c.After))
	}

	if c := n.changes; len(c.Changed) > 0 {
		attrs = append(attrs, slog.Any("changed", c.Changed))
	}
	if c := n.changes; len(c.SecretsSetAgain) > 0 {
		attrs = append(attrs, slog.Any("secretsSetAgain", c.SecretsSetAgain))
	}
	if c := n.changes; c.Effect != "" {
		attrs = append(attrs, slog.String("effect", c.Effect))
	}
	if c := n.changes; c.AppVersion != "" {
		attrs = append(attrs, slog.String("appVersion", c.AppVersion))
	}
	if c := n.changes; c.RollbackTo != 0 {
		attrs = append(attrs, slog.Int64("rollbackTo", c.RollbackTo))
	}
	if c := n.changes; c.Note != "" {
		attrs = append(attrs, slog.String("note", c.Note))
	}

	a.Log.LogAttrs(ctx, slog.LevelInfo, "audit", attrs...)
}

func (a *Logger) logStoreError(ctx context.Context, n *Entry, err error) {
	a.Log.ErrorContext(ctx, "cannot store audit entry", telemetry.KeyTrace, n.row.Trace, telemetry.KeyError, cmp.Or(store.Cause(err), err.Error()))
}

// trim enforces the retention limits on the first call and periodically after that.
func (a *Logger) trim(ctx context.Context) {
	if a.count.Add(1)%trimEvery != 1 {
		return
	}
	age, entries := cmp.Or(max(a.Limits.Age, 0), 365*24*time.Hour), cmp.Or(max(a.Limits.Entries, 0), 100_000)
	if err := a.Store.TrimAudit(ctx, a.Now().Add(-age), entries); err != nil {
		a.Log.WarnContext(ctx, "cannot prune audit entries", telemetry.KeyError, cmp.Or(store.Cause(err), err.Error()))
	}
}

// SetAddon records which addon the write affects.
func (n *Entry) SetAddon(addon string) { n.row.Addon = addon }

// SetWorkloads records which components or Jobs the request is for.
func (n *Entry) SetWorkloads(names []string) { n.changes.Workloads = truncatePaths(names) }

// SetNote records why the server made a write by itself, or which backup task a write affects. The note must not contain a value.
func (n *Entry) SetNote(note string) { n.changes.Note = note }

// SetRollback records the revision that the write restores, or 0.
func (n *Entry) SetRollback(revision int64) { n.changes.RollbackTo = revision }

// SetDryRun marks the request as a dry run.
func (n *Entry) SetDryRun() { n.dryRun = true }
