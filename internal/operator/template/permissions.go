package template

import (
	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/template"
)

// Permissions lists what the controller itself needs. Extensions grant access to the kinds that they read and render.
//
// To read a parameter, it needs list and watch, even for a single object. To render a kind, it needs both cluster-wide,
// and get, create, patch and delete where the objects are; to own fields, only patch there. For Secrets, every verb is
// needed only in their namespaces.
func (c templateController) Permissions() (all []operator.Permission) {
	add := func(p operator.Permission, verbs ...string) {
		for _, p.Verb = range verbs {
			all = append(all, p)
		}
	}

	for _, namespace := range c.TemplateNamespaces {
		p := operator.Permission{Group: templatesv1.GroupVersion.Group, Namespace: namespace, Purpose: "reconcile instances", Impact: "instances are not reconciled"}
		for _, p.Resource = range []string{"templates", "templateinstances", "templateinstances/status"} {
			add(p, "patch")
		}

		p.Cache = true
		for _, p.Resource = range []string{"templates", "templateinstances"} {
			add(p, "list", "watch")
		}

		add(operator.Permission{
			Group:     "apps",
			Resource:  "controllerrevisions",
			Namespace: namespace,
			Optional:  true,
			Purpose:   "detect kubectl delete --cascade=orphan",
			Impact:    "such a deletion may delete the instance's data",
		}, "get", "create", "delete")
	}

	add(operator.Permission{
		Resource: "persistentvolumeclaims",
		Optional: true,
		Purpose:  "find the volumes that a custom resource owns or that a key may open",
		Impact:   "such a resource is pruned at once, and a key may pass to another tenant",
	}, "list")

	add(operator.Permission{
		Resource:  "secrets",
		Name:      template.WithheldKeysSecret,
		Namespace: c.Namespace,
		Optional:  true,
		Purpose:   "withhold the keys of a namespace's former tenant",
		Impact:    "a key may pass to another tenant",
	}, "get", "patch")

	if c.Webhook != nil {
		add(operator.Permission{
			Resource:  "secrets",
			Name:      certificateSecret,
			Namespace: c.Namespace,
			Optional:  true, // a denial of any other Secret in this namespace would match too
			Purpose:   "store the webhook's certificate",
			Impact:    "strict instances fail",
		}, "list", "watch", "patch")

		add(operator.Permission{
			Group:    webhookKind.Group,
			Resource: "validatingwebhookconfigurations",
			Name:     Name,
			Purpose:  "register the webhook",
			Impact:   "strict instances fail",
		}, "list", "watch", "patch")

		add(operator.Permission{Resource: "namespaces", Purpose: "detect terminating namespaces", Impact: "strict objects stay protected in terminating namespaces"}, "get")
	}

	return all
}
