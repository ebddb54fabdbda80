// Package store is the portal's database, in SQLite or PostgreSQL. It holds registered addons with their apps, tiles
// and slots, users, sessions, idempotency keys and the audit log, but no secrets or input values.
//
// An addon's rows are replaced or removed in one transaction, never merged. Each key has one owner and cannot be taken
// over, except that a chart addon replaces an addon registered by address with the same name and Service.
package store

import (
	"context"
	"time"

	"zaentrum.io/zae/internal/addon/appmanifest"
)

// Source is how an addon was installed.
type Source string

// The sources of addons.
const (
	// SourceChart is an addon the operator installs from a chart.
	SourceChart Source = "chart"
	// SourceAddress is an addon registered by address.
	SourceAddress Source = "address"
)

// Chart is a chart addon's deployed chart.
type Chart struct {
	Ref     string
	Version string
	Digest  string
}

// Registration is a request to register one addon.
type Registration struct {
	Source Source
	// Chart is set only for SourceChart.
	Chart    Chart
	Place    appmanifest.Place
	Manifest *appmanifest.Manifest
	At       time.Time
	// ReplaceAddress allows changing the address of an addon registered by address.
	ReplaceAddress bool
	// DryRun runs all checks and then rolls back.
	DryRun bool
}

// Addon is a registered addon.
type Addon struct {
	Key          string
	Source       Source
	Chart        Chart
	Address      string
	Title        string
	Version      string
	Manifest     []byte // JSON
	Components   []appmanifest.Component
	RegisteredAt time.Time
}

// App is a registered app. Addon is empty if it was registered manually.
type App struct {
	appmanifest.App
	Addon string
}

// Failure is an addon's last registration error.
type Failure struct {
	Message string
	Since   time.Time
}

// Owner describes what a key belongs to, in words suitable for an error message.
type Owner string

// The owners of a key.
const (
	Unowned          Owner = ""
	OwnedByChart     Owner = "a chart addon"
	OwnedByAddress   Owner = "an addon registered by address"
	OwnedByManualApp Owner = "a manually registered app"
	OwnedByProxy     Owner = "another addon, as its proxy key"
)

// Store is the database. It is safe for concurrent use.
type Store interface {
	Credentials
	OpenID
	Passwords
	Sessions
	Users
	// Register replaces an addon's rows and clears its registration failure. It fails with fault.NameTaken, changing
	// nothing, if a key or workload has another owner or the addon is registered at a different address.
	Register(ctx context.Context, r Registration) error
	// Remove deletes an addon's rows and registration failure, if the addon has the given source. It returns the sorted
	// row keys, such as app/example.
	Remove(ctx context.Context, key string, source Source) ([]string, error)
	// Rows returns the keys that Remove would delete.
	Rows(ctx context.Context, key string, source Source) ([]string, error)
	Owner(ctx context.Context, key string) (Owner, error)
	// App finds an app by key or proxy key. It returns nil if there is none.
	App(ctx context.Context, key string) (*App, error)
	// Addon returns nil if the addon is not registered.
	Addon(ctx context.Context, key string) (*Addon, error)
	// Addons returns all addons, sorted by key.
	Addons(ctx context.Context) ([]Addon, error)
	// Sources returns the source of each addon, by key.
	Sources(ctx context.Context) (map[string]Source, error)
	// Apps, Tiles and Slots return all rows, sorted by key.
	Apps(ctx context.Context) ([]App, error)
	Tiles(ctx context.Context) ([]appmanifest.TileRow, error)
	Slots(ctx context.Context) ([]appmanifest.SlotRow, error)
	// PutApp registers an app manually. It fails with fault.NameTaken if an addon owns the key.
	PutApp(ctx context.Context, app appmanifest.App) error
	// Fail records a registration failure. The timestamp changes only when the message does.
	Fail(ctx context.Context, key, message string, at time.Time) error
	// Clear deletes an addon's registration failure.
	Clear(ctx context.Context, key string) error
	// Failure returns an addon's registration failure, or nil if it has none.
	Failure(ctx context.Context, key string) (*Failure, error)
	// Failures returns all failures, by addon.
	Failures(ctx context.Context) (map[string]Failure, error)
	// RecordAttempt records the result of registering a revision of a chart addon. For the revision that is already
	// recorded, the only change that it accepts is from failed to registered.
	RecordAttempt(ctx context.Context, key string, attempt Attempt) error
	// Attempt returns a chart addon's recorded attempt, or the zero value.
	Attempt(ctx context.Context, key string) (Attempt, error)
	// Attempts returns all recorded attempts, by addon.
	Attempts(ctx context.Context) (map[string]Attempt, error)
	// BeginRequest starts an attempt, unless another is running or has succeeded. It also deletes expired requests.
	BeginRequest(ctx context.Context, r Request) (RequestStatus, error)
	// CompleteRequest stores an attempt's response.
	CompleteRequest(ctx context.Context, id, attempt string, response []byte) error
	// ReleaseRequest ends an attempt with an unknown outcome, so that the next one resumes it.
	ReleaseRequest(ctx context.Context, id, attempt string) error
	// DeleteRequest discards an attempt that changed nothing.
	DeleteRequest(ctx context.Context, id, attempt string) error
	// AddAudit inserts an entry and returns its id. EndAudit updates its addon, outcome and changes.
	AddAudit(ctx context.Context, e AuditEntry) (int64, error)
	EndAudit(ctx context.Context, e AuditEntry) error
	// Audit returns entries, newest first.
	Audit(ctx context.Context, q AuditQuery) ([]AuditEntry, error)
	// TrimAudit deletes entries older than the given time, and keeps at most limit entries. Forbidden requests may use
	// at most a tenth of that limit. Users' own events have a separate limit of the same size.
	TrimAudit(ctx context.Context, before time.Time, limit int) error
	// Ping fails if the database cannot be read, or is a read-only PostgreSQL server.
	Ping(ctx context.Context) error
	// CheckDisk fails if a write of this process has found the disk full. Only then does it try a small write, whose success
	// clears that state.
	CheckDisk(ctx context.Context) error
	Close() error
}
