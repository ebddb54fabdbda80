package addon

import (
	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
)

// Permissions lists what the addon controller needs.
func (c addonController) Permissions() []operator.Permission {
	const (
		noList  = "none if the API server supports streaming lists (default since Kubernetes 1.34), otherwise the same as without watch"
		noWatch = "no addon is reconciled; each reports the missing permission"
		overlap = "; detect overlapping selectors"
	)

	group := v1alpha1.GroupVersion.Group
	all := []operator.Permission{
		{Group: group, Resource: "zaentrumaddons", Verb: "list", Cache: true, Purpose: "cache addons", Impact: noList},
		{Group: group, Resource: "zaentrumaddons", Verb: "watch", Cache: true, Purpose: "react to addon changes", Impact: "no addon is reconciled"},
		{
			Group:    group,
			Resource: "zaentrumaddons",
			Verb:     "get",
			Purpose:  "recheck the addon before generating a value, creating a Job, or deleting data or a values Secret",
			Impact:   "addons with a new Job or generated input fail, deleting an addon with PVCs or generated values blocks, and unreferenced Secrets are not deleted",
		},
		{
			Group:    group,
			Resource: "zaentrumaddons",
			Verb:     "patch",
			Purpose:  "manage the finalizers for data and values",
			Impact:   "addons with PVCs, generated values or `keep-values` are not reconciled",
		},
		{
			Group:    group,
			Resource: "zaentrumaddons/status",
			Verb:     "patch",
			Purpose:  "report phase, plan and progress",
			Impact:   "addons are reconciled but their status is not updated; an event reports this",
		},
		{
			Group:    group,
			Resource: "zaentrumaddons/finalizers",
			Verb:     "update",
			Purpose:  "set `blockOwnerDeletion` on owner references",
			Impact:   "nothing can be applied if `OwnerReferencesPermissionEnforcement` is enabled",
		},
		{
			Group:    group,
			Resource: "zaentrums",
			Verb:     "list",
			Cache:    true,
			Purpose:  "cache the platform; check that it exists before keeping values",
			Impact:   noList + "; deleting an addon with `keep-values` blocks",
		},
		{Group: group, Resource: "zaentrums", Verb: "watch", Cache: true, Purpose: "react to platform changes", Impact: noWatch},
	}

	for _, k := range []struct{ group, resource, list, get, create, patch, delete string }{
		{resource: "serviceaccounts"},
		{
			resource: "configmaps",
			get:      "; read values and the records of addons",
			create:   "; store the records of addons",
			patch:    "; update the records of addons",
			delete:   "; delete the records of removed addons",
		},
		{resource: "persistentvolumeclaims", list: "; find the data of removed addons", delete: "; delete the data of removed addons"},
		{resource: "services", list: overlap + "; detect an orphaning deletion"},
		{group: "apps", resource: "deployments", list: overlap},
		{group: "batch", resource: "jobs", list: overlap, delete: "; rerun changed Jobs"},
		{
			resource: "secrets",
			list:     "; find values Secrets to keep or delete; find the hooks of a Helm release to adopt",
			get:      "; read values",
			create:   "; store generated values",
			patch:    "; set owners of values Secrets; mark an adopted Helm release as uninstalled",
			delete:   "; delete unreferenced values Secrets",
		},
	} {
		add := func(verb, purpose, impact string) {
			all = append(all, operator.Permission{
				Group:    k.group,
				Resource: k.resource,
				Verb:     verb,
				Cache:    verb == "list" || verb == "watch",
				Purpose:  purpose,
				Impact:   impact,
			})
		}

		listImpact := noList
		if k.list != "" {
			listImpact += "; the lookup fails"
		}

		add("list", "cache objects with the addon label"+k.list, listImpact)
		add("watch", "detect drift and health changes", noWatch)
		add("get", "explain name conflicts; adopt objects"+k.get, "addons that need the lookup fail")
		add("create", "apply rendered objects"+k.create, "addons that add one fail")
		add("patch", "apply rendered objects"+k.patch, "addons that add or change one fail")
		add("delete", "prune objects"+k.delete, "addons that remove one fail")
	}

	optional := func(group, resource, purpose, impact string, verbs ...string) {
		for _, verb := range verbs {
			all = append(all, operator.Permission{
				Group:    group,
				Resource: resource,
				Verb:     verb,
				Optional: true,
				Purpose:  purpose,
				Impact:   impact,
			})
		}
	}

	optional("batch", "cronjobs", "apply, suspend and resume scheduled Jobs", "charts with a scheduled Job fail and are not applied",
		"get", "list", "watch", "create", "patch", "delete")

	const noPreviews = "previews, diffs and dry runs are unavailable"
	optional(group, "zaentrumaddonpreviews", "compute previews; delete expired ones", noPreviews, "list", "watch", "delete")
	optional(group, "zaentrumaddonpreviews/status", "report preview results", noPreviews, "patch")

	const tasks, noBackups = "zaentrumbackuptasks", "no backup or restore runs"
	optional(group, tasks, "run backup tasks; delete expired ones", noBackups, "get", "list", "watch", "patch", "delete")
	optional(group, tasks+"/status", "report their progress", noBackups, "patch")
	if c.Backups.Repository != "" {
		const only = "with a backup repository: "
		optional(group, tasks, only+"start backups", "no scheduled backups, and changes of version wait", "create")
		optional("", "pods/log", only+"read the progress and results of backup Jobs", noBackups, "get")
		optional("", "events", only+"report why a backup Job has no pod", "the task times out without the cause", "list")
		optional(group, "zaentrumaddons", only+"restore a missing addon", "that restore fails", "create")
		optional(servicesv1.GroupVersion.Group, "postgresclusters", only+"restore a missing service, unless `services.apiReadOnly` is set",
			"create the service first", "create")
	}

	const networking, policies = "networking.k8s.io", "networkpolicies"
	optional(networking, policies, "restrict the ingress of isolated addons and the egress of VPN pods",
		"these addons fail and are not applied", "get", "create", "update")
	optional(networking, policies, "detect drift of policies",
		"drift is corrected only on resync, and unused policies remain", "list", "watch")
	optional(networking, policies, "remove unused policies", "unused policies remain", "delete")

	if c.Certificates != "" {
		const certManager, only, blocked = "cert-manager.io", "with `certificates`: ", "new certificates are reported as Blocked"
		optional(networking, "ingresses", only+"request them", blocked, "list", "create", "patch", "delete")
		optional(certManager, "issuers", only+"request them", blocked, "list", "create", "patch", "delete")
		optional(certManager, "certificates", only+"report their state", blocked, "list")
		optional(certManager, "certificaterequests", only+"report their state", blocked, "list")
		optional("acme."+certManager, "orders", only+"report their state", blocked, "list")
		optional("acme."+certManager, "challenges", only+"report their state", blocked, "list")

		const stale = "drift and renewals are noticed once a day"
		optional(networking, "ingresses", only+"react to changes", stale, "watch")
		optional(certManager, "issuers", only+"react to changes", stale, "watch")
		optional(certManager, "certificates", only+"react to changes", stale, "watch")
		optional(certManager, "certificates/status", only+"retry a failed one",
			"their state is not updated until cert-manager retries", "patch")
	}

	for _, kind := range servicesv1.Kinds() {
		optional(servicesv1.GroupVersion.Group, kind.GVR().Resource, "check a newly bound service and name its other consumers",
			"the plan warns that the service cannot be read, and fails until the binding Secret exists", "get")
	}

	return append(all, []operator.Permission{
		{Resource: "pods", Verb: "list", Purpose: "diagnose failing pods" + overlap, Impact: "addons with new selectors or pod labels fail"},
		{
			Resource: "pods",
			Verb:     "watch",
			Optional: true,
			Purpose:  "diagnose failing pods; wait for a previous Job's pods",
			Impact:   "health comes from Deployments and Jobs only, and a changed Job does not wait for its old pods",
		},
		{
			Resource: "namespaces",
			Verb:     "get",
			Purpose:  "check for namespace deletion before setting or handling a finalizer; detect OpenShift",
			Impact:   "addons with PVCs or `keep-values` are not applied, and their deletion blocks; charts with `any-user` fail",
		},
		{
			Resource:       "namespaces",
			Verb:           "watch",
			NamespacedOnly: true,
			Optional:       true,
			Purpose:        "notice namespace deletion before the Role is deleted (not in the ClusterRole)",
			Impact:         "an addon with PVCs or `keep-values` can block the deletion of its namespace",
		},
	}...)
}
