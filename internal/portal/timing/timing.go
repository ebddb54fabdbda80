// Package timing holds portal-api's short timeouts and intervals, so that tests can override them in one place.
package timing

import "time"

// Timing holds the timeouts and intervals that have no flag. To change some, start from Default.
type Timing struct {
	Timeouts  Timeouts
	Intervals Intervals
}

// Timeouts limit how long an unresponsive dependency delays a request.
type Timeouts struct {
	// The database.
	Account         time.Duration // reading or updating the caller's account
	Audit           time.Duration // writing an audit entry
	CacheReload     time.Duration // reloading a row, if there is a cached value to fall back on
	Idempotency     time.Duration // storing the outcome of a request
	OptionalSession time.Duration // reading the session for a public path, which then continues anonymously
	Registration    time.Duration // reading registrations for a status or a list, which is then served without them

	// The Kubernetes API server.
	Availability  time.Duration // checking the CRD and the Role
	LogBacklog    time.Duration // reading the earlier lines of all containers
	LogPoll       time.Duration // listing the pods of a log stream
	People        time.Duration // reading or writing the users' ConfigMaps and Dex's objects
	PreviewDelete time.Duration // deleting a finished preview
	UndoRemoval   time.Duration // restoring the annotations after a failed removal
	Usage         time.Duration // reading pod metrics

	// Addons.
	Dial        time.Duration // connecting, and the TLS handshake
	ListRefresh time.Duration // fetching all manifests for the platform's list
	Manifest    time.Duration // fetching one manifest
	Setup       time.Duration // fetching a setup checklist

	// Other servers, or several.
	Issuer        time.Duration // a request to the identity provider
	IssuerOrigins time.Duration // how long serving the settings page waits for discovery
	Probe         time.Duration // probing the public address or the bundled provider
	Problems      time.Duration // reading the inputs of the list of problems
	Ready         time.Duration // all readiness checks
	ReleaseNotes  time.Duration // downloading charts for their release notes
	SigningKey    time.Duration // each read or write of the signing key, but not its generation
}

// Intervals are the pauses of background loops.
type Intervals struct {
	IssuerKeys   time.Duration // between checks for missing or outdated keys of the identity provider
	KeyRetry     time.Duration // between attempts to prepare the signing key
	LogPoll      time.Duration // between checks for new pods and restarted containers
	PeopleSync   time.Duration // between checks for users to import or mirror
	Preload      time.Duration // between checks for registrations to cache
	StreamResync time.Duration // between polls of the database for other replicas' writes
}

// Default is used outside tests.
var Default = Timing{
	Timeouts: Timeouts{
		Account:         2 * time.Second,
		Audit:           5 * time.Second,
		CacheReload:     2 * time.Second,
		Idempotency:     5 * time.Second,
		OptionalSession: 3 * time.Second,
		Registration:    3 * time.Second,

		Availability:  10 * time.Second,
		LogBacklog:    3 * time.Second,
		LogPoll:       10 * time.Second,
		People:        5 * time.Second,
		PreviewDelete: 5 * time.Second,
		UndoRemoval:   5 * time.Second,
		Usage:         4 * time.Second,

		Dial:        5 * time.Second,
		ListRefresh: 2 * time.Second,
		Manifest:    5 * time.Second,
		Setup:       5 * time.Second,

		Issuer:        5 * time.Second,
		IssuerOrigins: 2 * time.Second,
		Probe:         5 * time.Second,
		Problems:      8 * time.Second,
		Ready:         5 * time.Second,
		ReleaseNotes:  5 * time.Second,
		SigningKey:    4 * time.Second,
	},
	Intervals: Intervals{
		IssuerKeys:   5 * time.Second,
		KeyRetry:     10 * time.Second,
		LogPoll:      2 * time.Second,
		PeopleSync:   2 * time.Second,
		Preload:      2 * time.Second,
		StreamResync: 2 * time.Second,
	},
}
