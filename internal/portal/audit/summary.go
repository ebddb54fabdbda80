package audit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// taskRequests name the operations that only start a backup task. Their outcome is that of the request, and the task may still fail.
var taskRequests = map[string]string{
	"backUpAddon":           "request addon backup",
	"restoreAddon":          "request addon restore",
	"verifyAddonBackup":     "request trial restore",
	"checkBackupRepository": "request repository check",
	"deleteAddonBackup":     "request backup deletion",
}

func actionOf(verb string) string { return cmp.Or(taskRequests[verb], SpellOut(verb)) }

// SpellOut turns an operation ID, such as installAddonChart, into words.
func SpellOut(verb string) string {
	var words strings.Builder
	for _, r := range strings.NewReplacer("AddonChart", "Addon", "patch", "change").Replace(verb) {
		if unicode.IsUpper(r) {
			words.WriteByte(' ')
		}
		words.WriteRune(unicode.ToLower(r))
	}
	return words.String()
}

// summarize describes the effect of a write in one line.
func summarize(c apitype.AuditChanges) string {
	parts := stateChanges(c.Before, c.After)
	if c.RollbackTo != 0 && c.After != nil {
		verb := "rolled back"
		if c.After.Suspended {
			verb = "planned a rollback"
		}
		parts = slices.Insert(parts, 0, fmt.Sprintf("%s to revision %d", verb, c.RollbackTo))
	}
	if before := cmp.Or(c.Before, &apitype.AuditState{}); c.After != nil && c.After.Chart != nil && !before.Route.Equal(c.After.Route) {
		parts = append(parts, "route: "+route.Describe(c.After.Route))
	}
	if len(c.Changed) > 0 {
		parts = append(parts, "changed: "+fault.JoinFirst(c.Changed))
	}
	if len(c.Workloads) > 0 {
		parts = append(parts, "workloads: "+fault.JoinFirst(c.Workloads))
	}
	if c.DeletesData {
		parts = append(parts, "deletes data")
	}
	if c.Note != "" {
		parts = append(parts, c.Note)
	}
	return strings.Join(parts, "; ")
}

func stateChanges(before, after *apitype.AuditState) []string {
	switch {
	case after == nil:
		return nil
	case after.KeptData:
		return []string{"data and values kept"}
	case after.KeptValues:
		return []string{"values kept"}
	case after.Address != "":
		return []string{"address " + after.Address}
	case after.Chart == nil:
		return nil
	case before == nil || before.Chart == nil || before.Chart.Ref != after.Chart.Ref:
		return []string{strings.TrimSpace("chart " + after.Chart.Ref + " " + after.Chart.Version)}
	case before.Chart.Version != after.Chart.Version:
		return []string{"version " + before.Chart.Version + " to " + after.Chart.Version}
	case after.Chart.Version == "":
		return nil
	case before.Suspended && !after.Suspended:
		return []string{"applies version " + after.Chart.Version}
	}
	return []string{"stays at version " + after.Chart.Version}
}
