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
	"zaentrum.io/zae/internal/portal/store"
)

// taskRequests name the operations that only start a backup task. Their outcome is that of the request, and the task may still fail.
var taskRequests = map[string]string{
	"backUpAddon":           "request addon backup",
	"restoreAddon":          "request addon restore",
	"verifyAddonBackup":     "request trial restore",
	"checkBackupRepository": "request repository check",
	"deleteAddonBackup":     "request backup deletion",
}

func actionOf(e apitype.AuditEntry) string {
	if e.Verb == "createAddonChart" && e.Before != nil { // it also replaces an addon
		return SpellOut("patchAddonChart")
	}
	change, _, _ := strings.Cut(e.Note, " ")
	if e.Verb == "patchUser" && (change == "block" || change == "unblock") {
		return change + " user"
	}
	return cmp.Or(taskRequests[e.Verb], SpellOut(e.Verb))
}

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
func summarize(e apitype.AuditEntry) string {
	parts := stateChanges(e)
	if e.RollbackTo != 0 && e.After != nil {
		verb := "rolled back"
		if e.After.Suspended {
			verb = "planned a rollback"
		}
		parts = slices.Insert(parts, 0, fmt.Sprintf("%s to revision %d", verb, e.RollbackTo))
	}
	if before := cmp.Or(e.Before, &apitype.AuditState{}); e.After != nil && e.After.Chart != nil && !before.Route.Equal(e.After.Route) {
		parts = append(parts, "route: "+route.Describe(e.After.Route))
	}

	parts = append(parts, inputChanges(e)...)
	if len(e.Workloads) > 0 {
		parts = append(parts, "workloads: "+fault.JoinFirst(e.Workloads))
	}
	if e.DeletesData && succeeded(e) {
		parts = append(parts, "deletes data")
	} else if e.DeletesData {
		parts = append(parts, "would delete data")
	}
	if e.Note != "" {
		parts = append(parts, e.Note)
	}
	return strings.Join(parts, "; ")
}

// succeeded reports whether the write is known to have been made. An entry for a service has the changes of its plan even
// if it was a dry run, or was refused.
func succeeded(e apitype.AuditEntry) bool {
	return e.Outcome == string(store.AuditDone) || e.Outcome == string(store.AuditReplayed)
}

// inputChanges lists the inputs or fields that the write sets.
func inputChanges(e apitype.AuditEntry) (parts []string) {
	add := func(label string, paths []string) {
		if len(paths) > 0 {
			parts = append(parts, label+": "+fault.JoinFirst(paths))
		}
	}

	if e.Effect == apitype.AuditWithdrawn {
		add("reverted", slices.Concat(e.Changed, e.SecretsSetAgain))
		return parts
	}
	if e.Effect == apitype.AuditProposed || !succeeded(e) {
		add("would change", e.Changed)
	} else {
		add("changed", e.Changed)
	}
	add("secrets set again", e.SecretsSetAgain)
	return parts
}

func stateChanges(e apitype.AuditEntry) []string {
	switch after := e.After; {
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
	}
	return addonChanges(e)
}

// addonChanges describes a write to an addon that has a chart.
func addonChanges(e apitype.AuditEntry) []string {
	before := cmp.Or(e.Before, &apitype.AuditState{})
	change := chartChange(before.Chart, e.After.Chart)
	version := "its chart" // an archive URL has no version
	if e.After.Chart.Version != "" {
		version = "version " + e.After.Chart.Version
	}

	resumed := before.Suspended && !e.After.Suspended
	// An install has no effect if only the platform has changed, or if an earlier release recorded it.
	installed := e.Effect == apitype.AuditInstalled || (resumed && e.Verb == "installAddonChart")
	switch {
	case e.Effect == apitype.AuditProposed:
		return []string{"proposed " + cmp.Or(change, "a change")}
	case e.Effect == apitype.AuditWithdrawn:
		return []string{"change withdrawn", "stays at " + version}
	case installed && e.AppVersion != "":
		return []string{"applies " + version + " (application " + e.AppVersion + ")"}
	case installed:
		return []string{"applies " + version}
	case change != "":
		return []string{change}
	case resumed:
		return []string{"resumes at " + version}
	case e.After.Chart.Version == "":
		return nil
	}
	return []string{"stays at " + version}
}

// chartChange describes a new reference or version, or returns "". before is nil for a new addon.
func chartChange(before, after *apitype.Chart) string {
	switch {
	case before == nil || before.Ref != after.Ref:
		return strings.TrimSpace("chart " + after.Ref + " " + after.Version)
	case before.Version != after.Version:
		return "version " + before.Version + " to " + after.Version
	}
	return ""
}
