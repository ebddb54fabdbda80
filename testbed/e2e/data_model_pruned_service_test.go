package e2e

import "slices"

// prunedDatabaseSubject deletes and creates a PostgresCluster of one name. It models these rules:
//   - A prune by any tool keeps the datastore, and a service of the same name takes it back.
//   - Until that service has been Ready, kubectl delete keeps the datastore too.
//   - Otherwise, kubectl delete deletes it. So do zae service delete and keep-data "false", whatever manages the service.
type prunedDatabaseSubject struct {
	*actor
	exists, hasData bool
	// blocked is true if the service selects another datastore than the kept one, and so has not been Ready.
	blocked bool
}

func newPrunedDatabaseSubject(a *actor) subject { return &prunedDatabaseSubject{actor: a} }

func (s *prunedDatabaseSubject) object() string  { return postgresObject(s.name) }
func (s *prunedDatabaseSubject) cluster() string { return clusterResource + "/" + s.name }

func (s *prunedDatabaseSubject) manifest() string {
	if s.blocked {
		return database{managed: s.name + "-other"}.manifest(s.name)
	}
	return database{managed: s.name}.manifest(s.name)
}

func (s *prunedDatabaseSubject) operations(bool) []operation {
	if !s.exists {
		return slices.Concat(
			[]operation{{"create", 1, func() { s.create(false) }}},
			when(s.hasData, operation{"create with another datastore", 2, func() { s.create(true) }}),
		)
	}
	return slices.Concat(
		[]operation{
			{"prune", 5, s.prune},
			{"kubectl delete", 2, func() { s.deleteResource(s.blocked) }},
			{"prune with keep-data false", 1, s.pruneOptedOut},
			{"delete", 1, s.deleteWithCLI},
		},
		when(s.blocked,
			operation{"correct the spec", 2, func() { s.create(false) }},
			operation{"kubectl delete before the data is used", 6, func() { s.deleteResource(true) }},
		),
	)
}

func (s *prunedDatabaseSubject) create(blocked bool) {
	s.exists = true
	s.hasData = true
	s.blocked = blocked
	s.apply(s.manifest())
}

func (s *prunedDatabaseSubject) prune() {
	s.markAsManaged(s.object(), s.manifest())
	s.deleteResource(true)
}

func (s *prunedDatabaseSubject) pruneOptedOut() {
	s.markAsManaged(s.object(), s.manifest())
	s.kubectl("annotate", s.object(), "zaentrum.io/keep-data=false")
	s.deleteResource(false)
}

func (s *prunedDatabaseSubject) deleteWithCLI() {
	s.markAsManaged(s.object(), s.manifest())
	s.removed(false)
	s.zae("service delete postgres/%s --yes", s.name)
}

func (s *prunedDatabaseSubject) deleteResource(keep bool) {
	s.removed(keep)
	s.delete(s.object(), s.cascade())
}

func (s *prunedDatabaseSubject) removed(keep bool) {
	if !keep {
		s.allow(s.cluster())
	}
	s.exists = false
	s.hasData = keep
}

func (s *prunedDatabaseSubject) settle() {
	switch {
	case !s.exists:
		s.awaitGone(s.object())
	case s.blocked:
		s.awaitHeld(s.object())
	default:
		s.awaitReady(s.object())
	}

	if s.hasData {
		s.protect(s.cluster())
		return
	}
	s.awaitDeleted(s.cluster())
	s.awaitGone("configmaps/zaentrum-addon-pruned.postgres." + s.name)
}
