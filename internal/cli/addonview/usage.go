package addonview

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
)

func addUsageRows(a *cmdutil.App, t *ui.Table, all []apitype.Usage) {
	for _, usage := range all {
		text := amountText(usage)
		if usage.Name != "" {
			text = usage.Name + ": " + text
		}
		if usage.Unknown == "" {
			text += ", measured " + a.Since(&metav1.Time{Time: usage.MeasuredAt})
		}
		if usage.Unknown == "" && usage.Resource == "disk" {
			text += " for its whole file system"
		}
		t.Row(usage.Resource, text)
	}
}

func amountText(usage apitype.Usage) string {
	used, limit := ui.Bytes(usage.UsedBytes), ui.Bytes(usage.LimitBytes)
	switch {
	case usage.Unknown != "" && usage.LimitBytes > 0:
		return "limit " + limit + ", use unknown: " + usage.Unknown
	case usage.Unknown != "":
		return "unknown: " + usage.Unknown
	case usage.LimitBytes > 0:
		return fmt.Sprintf("%s of %s (%d%%)", used, limit, 100*usage.UsedBytes/usage.LimitBytes)
	}
	return used + " without a limit"
}
