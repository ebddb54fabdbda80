// Package carryover decides what an operation on an addon keeps, and what it takes from an earlier state. It does no I/O.
//
// An addon has a release (its chart and plain values), secret inputs, bindings, access, and data with its generated keys.
//
//	Operation                   Release         Secret inputs, bindings   Access
//	upgrade, add again          as requested    current, unless named     current, unless named (RestrictedRoute)
//	rollback                    the revision's  the revision's            current
//	rollback, keeping secrets   the revision's  current                   current
//	failed atomic change        the previous    the previous              the previous
//	add on kept data            the kept one    the kept ones             the kept rule (FirstRoute)
//	add of another chart        as requested    as requested              its own, within the kept rule (OtherChartRoute)
//	discard                     the deployed    the deployed              the one in force (RouteAfterDiscard)
//	restore                     the backup's    the backup's              never wider than the last rule (route.Intersect)
//
// The API server calls RestoredSpec and Inherit. The operator calls the functions for routes, and those that add to a plan.
// docs/reference/kept-data.md has the same table for users.
package carryover
