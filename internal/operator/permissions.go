package operator

import (
	"zaentrum.io/zae/internal/kube/apply"
)

// Permission is an RBAC permission that a controller needs.
type Permission struct {
	Group, Resource, Verb string // Resource may include a subresource
	Name                  string // restricts the permission to one object
	Namespace             string // where it is needed, if not in the watched namespace

	LeaseNamespace bool // needed in the Lease's namespace instead of the watched one
	NamespacedOnly bool // not needed by a cluster-wide shard
	Cache          bool // needed to sync the cache
	Optional       bool // does not affect readiness

	// Purpose and Impact explain, in logs and docs, why it is needed and what breaks without it.
	Purpose, Impact string
}

func (p Permission) String() string { return p.Verb + " " + apply.ResourceName(p.Group, p.Resource) }

// RequiredPermissions returns the permissions of c and of the runtime. The roles in deploy/ grant exactly these.
func RequiredPermissions(c Controller, leaderElection bool) []Permission {
	all := append(c.Permissions(), Permission{
		Group:    "events.k8s.io",
		Resource: "events",
		Verb:     "create",
		Optional: true,
		Purpose:  "record events",
		Impact:   "no events",
	})

	if !leaderElection {
		return all
	}

	lease := func(verb, name, purpose string) Permission {
		return Permission{
			Group:          "coordination.k8s.io",
			Resource:       "leases",
			Verb:           verb,
			Name:           name,
			LeaseNamespace: true,
			Purpose:        purpose,
			Impact:         "no leader is elected, so nothing is reconciled",
		}
	}

	return append(all,
		Permission{Resource: "events", Verb: "create", LeaseNamespace: true, Optional: true, Purpose: "record leader changes", Impact: "no leader election events"},
		lease("create", "", "create the Lease"),
		lease("get", c.Name(), "find the current leader"),
		lease("update", c.Name(), "acquire and renew the Lease"),
	)
}
