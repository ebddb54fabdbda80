package template

import (
	"context"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/kube/apply"
)

type statusOptions struct {
	clusterFlags
	all    bool
	output cmdutil.Format
}

func newStatus(a *cmdutil.App) *cobra.Command {
	var o statusOptions
	cmd := &cobra.Command{
		Use:     "status INSTANCE",
		Aliases: []string{"get", "describe"},
		Short:   "show an instance with its children and objects",
		Long: `Show a TemplateInstance and its descendants, failures first, followed by its objects, outputs and
random fields, its plan if it is suspended, and any deletions that are pending or need approval.
Ready means that the objects were applied.`,
		Example: `  zae template status tenants -n zaentrum
  zae template status zaentrum/tenant-acme -o json`,
		Args: cmdutil.ExactArgs("INSTANCE"),
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error { return runStatus(ctx, a, args[0], &o) }),
	}
	o.register(cmd.Flags())
	o.output.Register(cmd.Flags(), "json", "yaml", "table")
	cmd.Flags().BoolVar(&o.all, "all", false, "show every Ready child, object and output, not only the first 20")
	return cmd
}

func runStatus(ctx context.Context, a *cmdutil.App, name string, o *statusOptions) error {
	c, err := o.connect(a)
	if err != nil {
		return err
	}
	instance, err := c.instance(ctx, name)
	if err != nil {
		return err
	}
	all, err := c.visibleInstances(ctx, a)
	if err != nil {
		return err
	}
	waits := c.explainWaits(ctx, a, instance)
	root := summarizeTree(instance, byParent(all), waits)
	return a.Print(o.output, root, nil, func() {
		statusView{a.Out, c.clusterFlags, o.all}.print(root)
		printHints(a.Err, waits.hints...)
		printHints(a.Err, c.rbacHint(instance))
		if root.PendingPrune != nil {
			printHints(a.Err, "to keep it, restore its source or set spec.suspend to true")
		}
		if root.HeldPrune != nil {
			printHints(a.Err, "to keep them, restore their sources; to delete them, run "+c.command("approve", root.key()))
		}
	})
}

// rbacHint returns the command that prints the role which an instance lacks, or "" if that needs the user's files.
func (c *cluster) rbacHint(i *templates.TemplateInstance) string {
	ready := meta.FindStatusCondition(i.Status.Conditions, templates.ConditionReady)
	if ready == nil || ready.Reason != apply.ReasonMissingPermission || awaitsController(i) {
		return ""
	}
	readsObjects := slices.ContainsFunc(i.Spec.Parameters, func(p templates.Parameter) bool { return p.ValueFrom != nil })
	if readsObjects || i.TemplateKey().Namespace != i.Namespace {
		return ""
	}
	// OpenShift has another resource named templates.
	template := "templates." + templates.GroupVersion.Group + "/" + i.Spec.TemplateRef.Name
	get := c.commandLine("kubectl", "get", template, "zti/"+i.Name, "-n", i.Namespace, "-o", "yaml")
	return "to print that role: " + get + " | zae template render --rbac -f -"
}
