package e2e

import "strings"

var templateGuide = guide{page: "docs/tenants/templates.md", setup: linkExamples, after: steps{
	"apply -f greeting.yaml":     leaves("templateinstance/blue", ".status.phase", "Ready"),
	"delete -f greeting.yaml":    deletes("configmap/greeting-blue -n default"),
	"kubectl apply -f rbac.yaml": leaves("templateinstances", ".items[*].status.phase", "Ready Ready Ready"),
	"size=huge":                  leaves("templateinstances", ".items[*].status.phase", "Ready Failed Ready"),
	"size-":                      leaves("templateinstances", ".items[*].status.phase", "Ready Ready Ready"),
	"delete -f templates.yaml":   deletes("resourcequota/tenant -n acme-prod"),
	"apply -f recipe.yaml":       leaves("serviceaccount/default -n pulls", ".imagePullSecrets[0].name", "regcred"),
}}

var tenantGuides = []guide{
	templateGuide,
	{page: "docs/reference/templates.md"},
	{page: "docs/tenants/argocd.md", setup: func(s *shell) {
		s.installArgoCRDs()
		s.kubectl("create", "namespace", "argocd")
	}, after: steps{
		"kubectl wait":        leaves("appproject/acme -n argocd", ".spec.destinations[*].namespace", "acme-apps"),
		"extension uninstall": leaves("appproject/acme -n argocd", ".metadata.name", "acme"),
	}},
	{page: "docs/tenants/vault.md", setup: func(s *shell) {
		request := yamlBlock(s, "docs/services/operators.md", "CapabilityRequest")
		s.apply(strings.Replace(request, "[external-secrets]", "[external-secrets, vault-config-operator]", 1))
		s.kubectl("wait", "--for=condition=Ready", "--timeout=2m", "capability/external-secrets", "capability/vault-config-operator")
	}, after: steps{
		"annotate serviceaccount": leaves("configmap/vault-config-web -n acme-apps", ".data.VAULT_NAMESPACE", "acme"),
		"extension uninstall":     leaves("secretenginemounts/acme-kv -n zae-vault", ".metadata.name", "acme-kv"),
	}},
}
