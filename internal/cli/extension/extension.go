// Package extension implements the zae extension commands, which manage the embedded charts as Helm releases with the
// caller's kubeconfig.
package extension

import (
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/template"
)

// extension describes a built-in extension.
type extension struct {
	name, description string
	// chart is the chart to install. tenantChart, if set, is published for the template controller to pull.
	chart, tenantChart string
	operator           operator
	// teardown describes the effect of an uninstall on tenants.
	teardown    string
	deletesData bool
}

var catalog = []extension{
	{
		name:        "argocd",
		description: "an Argo CD project per tenant",
		chart:       "argocd",
		operator:    argoCD,
		teardown:    "AppProjects with on-delete-purge are deleted. The others are kept, with their roles.",
	},
	{
		name:        "vault",
		description: "an OpenBao or Vault Enterprise namespace per tenant",
		chart:       "vault-bootstrap",
		tenantChart: "vault-tenant",
		operator:    vaultConfigOperator,
		teardown:    "All tenants lose access to Vault.",
		deletesData: true,
	},
}

// New returns the zae extension command.
func New(a *cmdutil.App) *cobra.Command {
	cmd := cmdutil.Group(&cobra.Command{
		Use:   "extension COMMAND",
		Short: "install the Argo CD and Vault tenant extensions",
		Long: `Manage the built-in extensions, argocd and vault, which configure those tools for each tenant. They
need the template controller. These commands use your kubeconfig.`,
		Example: `  zae extension list -n zaentrum
  zae extension install argocd -n zaentrum`,
	})
	cmd.AddCommand(newInstall(a), newList(a), newPush(a), newUninstall(a), newValues(a))
	return cmd
}

func names() []string { return cmdutil.Names(catalog, func(e extension) string { return e.name }) }

func find(name string) (extension, error) {
	for _, e := range catalog {
		if e.name == name {
			return e, nil
		}
	}
	return extension{}, fault.New(fault.NotFound, "unknown extension %q%s", name, template.DidYouMean(name, names())).
		WithHint("available: %s", strings.Join(names(), ", "))
}
