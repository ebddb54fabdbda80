// Package operation decides what may happen to an addon while something else does. Current lists what an addon is doing,
// and one table says whether a request proceeds, waits or is refused. docs/reference/status.md shows that table.
package operation

import "zaentrum.io/zae/api/v1alpha1"

// Request is an operation that is about to start.
type Request int

// The requests, which are the columns of the table.
const (
	Change        Request = iota // a command that names the addon and changes its spec
	Update                       // an automatic update, or an upgrade of all addons
	Restart                      // a restart, or a rerun of a Job
	Backup                       // on request or on a schedule
	UpgradeBackup                // the backup that a change waits for
	Restore
	Copy     // of a bound service's data
	Rotation // of a bound service's password
	numRequests
)

// Kind identifies what an addon is doing.
type Kind string

// The kinds, which are the rows of the table.
const (
	Removing         Kind = "Removing"
	RestoreBlocked   Kind = "RestoreBlocked"
	RestoreUnhealthy Kind = "RestoreUnhealthy"
	Restoring        Kind = "Restoring"
	BackingUp        Kind = "BackingUp"
	Stopped          Kind = "Stopped"
	Suspended        Kind = "Suspended"
	BackupHold       Kind = "BackupHold"
	ApplyFailed      Kind = "ApplyFailed"
	AtomicQueued     Kind = "AtomicQueued" // an atomic install during a BackupHold
	Atomic           Kind = "Atomic"
	RollingBack      Kind = "RollingBack"
	PreUpgrade       Kind = "PreUpgrade"
	Jobs             Kind = "Jobs"
)

// Verdict is what happens to a request. A greater one takes precedence.
type Verdict int

// The verdicts.
const (
	Proceed Verdict = iota
	Wait
	Refuse
)

// table omits the requests that proceed. A restart and a rotation never wait: they would take effect at an unexpected time.
var table = map[Kind][numRequests]Verdict{
	Removing:         {Change: Refuse, Update: Refuse, Restart: Refuse, Backup: Wait, UpgradeBackup: Wait, Restore: Wait},
	RestoreBlocked:   {Update: Refuse, Restart: Refuse, Backup: Wait, UpgradeBackup: Wait, Copy: Refuse, Rotation: Refuse},
	RestoreUnhealthy: {Update: Refuse, Copy: Refuse},
	Restoring:        {Update: Refuse, Restart: Refuse, Backup: Wait, UpgradeBackup: Wait, Restore: Wait, Copy: Wait, Rotation: Refuse},
	BackingUp:        {Backup: Wait, UpgradeBackup: Wait, Restore: Wait, Copy: Wait, Rotation: Refuse},
	Stopped:          {Update: Refuse, Restart: Refuse, Backup: Wait, UpgradeBackup: Wait, Restore: Wait, Copy: Wait, Rotation: Refuse},
	Suspended:        {Update: Refuse, Restart: Refuse, Copy: Refuse, Rotation: Refuse},
	BackupHold:       {Update: Refuse, Restart: Refuse, Copy: Refuse, Rotation: Refuse},
	ApplyFailed:      {Restart: Refuse, Copy: Refuse, Rotation: Refuse},
	AtomicQueued:     {Change: Wait, Update: Refuse, Restart: Refuse, Copy: Refuse, Rotation: Refuse},
	Atomic:           {Change: Wait, Update: Refuse, Backup: Wait, Restore: Wait, Copy: Wait},
	RollingBack:      {Change: Wait, Update: Refuse, Backup: Wait, Restore: Wait, Copy: Wait},
	PreUpgrade:       {Copy: Refuse, Rotation: Refuse}, // the waiting Deployments would keep the old connection
	Jobs:             {Backup: Wait, UpgradeBackup: Wait, Copy: Wait},
}

// Decide returns what happens to a request during an operation of this kind.
func (k Kind) Decide(request Request) Verdict { return table[k][request] }

// Blocker is an operation that keeps a request from proceeding.
type Blocker struct {
	Operation
	Verdict Verdict
	addon   string
}

func (b *Blocker) Error() string { return "addon/" + b.addon + " " + b.State + "; " + b.Exit }

// Check returns the operation that refuses a request, or else one that it has to wait for, or nil.
func Check(addon *v1alpha1.ZaentrumAddon, request Request) *Blocker {
	if (request == Copy || request == Rotation) && addon.Status.LastAppliedChart == nil {
		return nil // no pod has the connection
	}
	var blocker *Blocker
	strictest := Proceed
	for _, current := range Current(addon) {
		if verdict := current.Kind.Decide(request); verdict > strictest {
			strictest = verdict
			blocker = &Blocker{current, verdict, addon.Name}
		}
	}
	return blocker
}
