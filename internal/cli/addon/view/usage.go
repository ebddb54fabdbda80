package view

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/ui"
)

// addUsage adds one row with the fullest measured volume and container or, with details, a row for each.
func (t *statusTable) addUsage() {
	if t.details {
		t.addAllUsage()
		return
	}
	measured := map[string][]apitype.Usage{}
	for _, usage := range t.doc.Usage {
		if usage.Unknown == "" {
			measured[usage.Resource] = append(measured[usage.Resource], usage)
		}
	}
	var parts []string
	for _, resource := range slices.Sorted(maps.Keys(measured)) {
		fullest := slices.MaxFunc(measured[resource], func(a, b apitype.Usage) int {
			return cmp.Or(cmp.Compare(percent(a), percent(b)), cmp.Compare(a.UsedBytes, b.UsedBytes))
		})
		amount := ui.Bytes(fullest.UsedBytes)
		if fullest.LimitBytes > 0 {
			amount = fmt.Sprintf("%d%% of %s", percent(fullest), ui.Bytes(fullest.LimitBytes))
		}
		if len(measured[resource]) > 1 {
			amount = "up to " + amount
		}
		parts = append(parts, resource+" "+amount)
	}
	t.Field("usage", strings.Join(parts, ", "))
}

// percent is 0 without a limit.
func percent(usage apitype.Usage) int64 {
	if usage.LimitBytes <= 0 {
		return 0
	}
	return 100 * usage.UsedBytes / usage.LimitBytes
}

func (t *statusTable) addAllUsage() {
	for _, usage := range t.doc.Usage {
		text := amountText(usage)
		if usage.Name != "" {
			text = usage.Name + ": " + text
		}
		if usage.Unknown == "" {
			text += ", measured " + t.app.Since(&metav1.Time{Time: usage.MeasuredAt})
		}
		t.Row(usage.Resource, ui.Advice(text))
	}
}

func amountText(usage apitype.Usage) string {
	used, limit := ui.Bytes(usage.UsedBytes), ui.Bytes(usage.LimitBytes)
	isClaim := usage.Resource == "disk" && !strings.Contains(usage.Name, "/") // a database is KIND/NAME
	switch {
	case usage.Unknown != "" && usage.LimitBytes > 0:
		return "limit " + limit + ", use unknown: " + usage.Unknown
	case usage.Unknown != "":
		return "unknown: " + usage.Unknown
	case usage.LimitBytes > 0 && isClaim: // it may share the node's disk
		return fmt.Sprintf("%s of %s (%d%%) on its file system", used, limit, percent(usage))
	case usage.LimitBytes > 0:
		return fmt.Sprintf("%s of %s (%d%%)", used, limit, percent(usage))
	}
	if usage.Resource == "disk" { // the volume of an external database has an unknown size
		return used
	}
	return used + " without a limit"
}
