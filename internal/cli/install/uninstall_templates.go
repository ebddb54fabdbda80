package install

import (
	"context"
	"fmt"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	templatecmd "zaentrum.io/zae/internal/cli/template"
)

// findPrunedInstances lists what pruned template instances have left. No flag deletes it, because no instance owns it.
func (r *removal) findPrunedInstances(ctx context.Context, a *cmdutil.App, o *uninstallOptions) error {
	found, err := templatecmd.FindOrphanedData(ctx, a, r.Kube, o.Kube, r.Namespace)
	for _, data := range found {
		objects := fmt.Sprintf("%s of the pruned instance %s", display.Count(len(data.Objects), "object"), data.Instance)
		message := fmt.Sprintf("%s: %s; to delete them: %s", objects, strings.Join(data.Objects, ", "), strings.Join(data.DeleteCommands, "; "))
		r.keep("the data of pruned template instances", "", message)
	}
	return err
}
