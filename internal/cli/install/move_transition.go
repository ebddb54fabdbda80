package install

// The move from SQLite to a PostgreSQL service precedes the Helm upgrade, which starts the API server again:
//
//	await the service → stop the API server → run the Job → mark the PVC → delete the Job → upgrade
//	                                               └ failure → delete the Job → resume on SQLite
//
// Each action follows from the cluster's state, so another run continues an interrupted one. Safety does not depend on
// this order: store.Move can be repeated, and marks in the two databases decide which one can be served.

type moveState struct {
	serviceReady bool
	scaledUp     bool // the API server's Deployment has replicas
	hasPods      bool
	job          jobState
	moved        bool // the PVC has annotationMovedTo
	aborted      bool // the copy has failed, or a step has timed out
}

type jobState int

const (
	jobAbsent jobState = iota
	jobStarted
	jobSucceeded
	// jobLeftOver is an earlier run's Job that has not succeeded. It may have another image or service.
	jobLeftOver
)

type moveAction int

const (
	awaitService moveAction = iota
	stopServer
	awaitStop
	startJob
	awaitJob
	markClaim
	deleteJob
	upgradeRelease
	resumeSQLite
)

func (s moveState) next() moveAction {
	switch {
	case s.job == jobSucceeded && !s.moved:
		return markClaim
	case s.job == jobStarted && !s.aborted:
		return awaitJob
	case s.job != jobAbsent:
		return deleteJob
	case s.aborted && !s.moved:
		return resumeSQLite
	case !s.serviceReady && !s.moved:
		return awaitService
	case s.scaledUp:
		return stopServer
	case s.moved:
		return upgradeRelease
	case s.hasPods:
		return awaitStop
	default:
		return startJob
	}
}
