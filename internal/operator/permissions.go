package operator

import (
	"fmt"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply"
)

// Permission is a right that the operator needs. The roles in deploy/ grant exactly these, and docs/operating.md
// explains them.
type Permission struct {
	Group, Resource string // with its subresource
	Verb            string
	// Name limits the right to one object.
	Name string
	// LeaseNamespace: in the namespace of the lease, wherever the operator watches.
	LeaseNamespace bool
	// Cache: the caches are filled with it.
	Cache bool
	// Optional: addons are kept without it.
	Optional bool
	// NamespacedOnly: by an operator whose rights are the watched namespace's own, and go with it.
	NamespacedOnly bool

	Purpose, Impact string // for people
}

func (n Permission) String() string { return n.Verb + " " + apply.ResourceName(n.Group, n.Resource) }

const (
	noList  = "nothing, where the API server streams lists into watches (by default since Kubernetes 1.34); else as without watch"
	noWatch = "no addon is worked on, and each says so"
	noLead  = "nobody leads, and nothing is worked on"
)

// needs are all rights that the operator needs, those to lead only when it has to.
func needs(leads bool) []Permission {
	group := v1alpha1.GroupVersion.Group
	all := []Permission{
		{Group: group, Resource: "zaentrumaddons", Verb: "list", Cache: true, Purpose: "which addons there are", Impact: noList},
		{Group: group, Resource: "zaentrumaddons", Verb: "watch", Cache: true, Purpose: "what is asked for, at once",
			Impact: "no addon is worked on, and no new one is seen"},
		{Group: group, Resource: "zaentrumaddons", Verb: "get", Purpose: "a last look before a value is generated, a Job created, or a values Secret deleted that nothing references",
			Impact: "addons with a new Job or generated input fail, and such Secrets stay"},
		{Group: group, Resource: "zaentrumaddons", Verb: "patch", Purpose: "the finalizer, while values are to be kept",
			Impact: "an addon with `keep-values` is not worked on"},
		{Group: group, Resource: "zaentrumaddons/status", Verb: "patch", Purpose: "phase, plan and progress",
			Impact: "addons are kept as rendered, but no status is written: an event on the addon says so"},
		{Group: group, Resource: "zaentrumaddons/finalizers", Verb: "update",
			Purpose: "owner references that block the owner's deletion, where the admission plugin `OwnerReferencesPermissionEnforcement` asks for it",
			Impact:  "there, no object of a chart can be written"},
		{Group: group, Resource: "zaentrums", Verb: "list", Cache: true, Purpose: "the platform; whether one is left, before values are kept",
			Impact: noList + "; and addons that are removed with `keep-values` stay"},
		{Group: group, Resource: "zaentrums", Verb: "watch", Cache: true, Purpose: "the platform's facts", Impact: noWatch},
	}
	const meet = "; those of others, for selectors that meet"
	for _, k := range []struct{ group, resource, list, get, create, patch, delete string }{
		{resource: "serviceaccounts"},
		{resource: "configmaps", get: "; values documents"},
		{resource: "persistentvolumeclaims"},
		{resource: "services", list: meet},
		{group: "apps", resource: "deployments", list: meet},
		{group: "batch", resource: "jobs", list: meet, delete: "; a Job that runs again"},
		{resource: "secrets", list: "; the values Secrets to keep", get: "; values", create: "; generated values",
			patch: "; owners of values Secrets", delete: "; values Secrets that nothing references"},
	} {
		list := noList
		if k.list != "" {
			list += "; and what needs that look fails"
		}
		all = append(all,
			Permission{Group: k.group, Resource: k.resource, Verb: "list", Cache: true, Purpose: "what addons have, by label" + k.list, Impact: list},
			Permission{Group: k.group, Resource: k.resource, Verb: "watch", Cache: true, Purpose: "what addons have, by label, at once", Impact: noWatch},
			Permission{Group: k.group, Resource: k.resource, Verb: "get", Purpose: "whether a name that a chart wants is taken" + k.get, Impact: "addons with a new one fail"},
			Permission{Group: k.group, Resource: k.resource, Verb: "create", Purpose: "what charts render" + k.create, Impact: "addons with a new one fail"},
			Permission{Group: k.group, Resource: k.resource, Verb: "patch", Purpose: "what charts render" + k.patch, Impact: "addons with a new or changed one fail"},
			Permission{Group: k.group, Resource: k.resource, Verb: "delete", Purpose: "what charts render no more" + k.delete, Impact: "addons that drop one fail, and it stays"},
		)
	}
	all = append(all,
		Permission{Resource: "pods", Verb: "list", Purpose: "the labels of what others run, for selectors that meet; why an addon's pods do not run, by label",
			Impact: "addons with a new selector, or new labels of pods, fail"},
		Permission{Resource: "pods", Verb: "watch", Optional: true, Purpose: "why an addon's pods do not run, at once; when those of a former Job are gone",
			Impact: "what keeps an addon from running is told by its Deployments and Jobs alone, and a Job that changes does not wait for the pods of the one before"},
		Permission{Resource: "namespaces", Verb: "get", Purpose: "whether the namespace is on its way out, before values are kept",
			Impact: "addons that are removed with `keep-values` stay"},
		Permission{Resource: "namespaces", Verb: "watch", NamespacedOnly: true, Optional: true, Purpose: "that the namespace is being deleted, before its Roles are; in the Role only",
			Impact: "an addon with `keep-values` may hold up the deletion of its namespace for ever"},
		Permission{Group: "events.k8s.io", Resource: "events", Verb: "create", Optional: true, Purpose: "what happened to an addon", Impact: "no events"},
	)
	if !leads {
		return all
	}
	return append(all,
		Permission{Resource: "events", Verb: "create", LeaseNamespace: true, Optional: true, Purpose: "who leads", Impact: "no such event"},
		Permission{Group: "coordination.k8s.io", Resource: "leases", Verb: "create", LeaseNamespace: true, Purpose: "the first lead", Impact: noLead},
		Permission{Group: "coordination.k8s.io", Resource: "leases", Verb: "get", LeaseNamespace: true, Name: LeaderElectionID, Purpose: "who leads", Impact: noLead},
		Permission{Group: "coordination.k8s.io", Resource: "leases", Verb: "update", LeaseNamespace: true, Name: LeaderElectionID, Purpose: "taking and keeping the lead", Impact: noLead},
	)
}

// where is the namespace that the right is needed in, for an operator that watches one namespace or, when
// that is empty, all.
func (n Permission) where(watched, home string) string {
	switch {
	case n.LeaseNamespace:
		return home
	case watched == "":
		return apply.AllNamespaces
	default:
		return watched
	}
}

func (n Permission) right(watched, home string) apply.Right {
	return apply.Right{Verb: n.Verb, Resource: apply.ResourceName(n.Group, n.Resource), Namespace: n.where(watched, home)}
}

// cannot says to people what the operator cannot do.
func cannot(r apply.Right) string {
	return fmt.Sprintf("the operator has no right to %s: see that its Role has it", r)
}
