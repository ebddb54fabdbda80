package redaction

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator/addon/resources"
	"zaentrum.io/zae/internal/operator/addon/statuslimit"
	"zaentrum.io/zae/internal/redact"
)

// safeFields lists the types, and the fields as Type.Field, that cannot hold a secret and are stored as they are.
var safeFields = sets.New(
	// Constants and times.
	"Phase", "JobState", "InputState", "FindingLevel", "PlanList", "BackupCause", "Time", "Condition.Type", "Condition.Status",
	"Condition.Reason", "Finding.ID", "Finding.Title", "Difference.ID", "PlanDetail.ID", "PlanDetail.Rule", "ChartSignature.Method",
	"BackupAction", "BackupPhase", "SuspendReason",
	// Digests and names that zae generates.
	"JobRun.Run", "PreUpgrade.Change", "ScheduledJob.CronJobUID",
	"PlanChart.Digest", "PlanDetail.Digest", "Installation.ValuesDigest", "Installation.ValuesConfigMaps", "RevisionSource",
	"Backup.ID", "Backup.Addon", "Backup.Installation", "Backup.AddonUID", "AddonBackups.Task", "AddonBackups.RestoredFrom",
	"AddonBackups.Missing", "BackupRef.ID", "BackupTrial.Backup", "RetainedDatabase.Name", "Backup.BeforeLoss",
	"RepositoryHealth.UnappliedValues", "Installation.RestoredBackup",
	// Copies of the spec, the annotations and the metadata of values Secrets, which are compared with their source.
	"AppliedChart", "ValuesSource", "ValuesSecret", "Route", "RouteStatus", "Plan.Adopt", "Plan.Replan", "Installation.ChangedBy",
	"Installation.ChangedSecrets", "Installation.UnchangedSecrets",
	// Chart content that is limited elsewhere, or must remain valid JSON.
	"Installation.ChartVersion", "Backup.Version", "Backup.AppVersion", "Plan.ValuesSchema", "Plan.ValuesOutline",
)

// chartFields lists the fields with public chart metadata. They are cleaned and shortened but not searched for secrets,
// because redacting a public word would reveal that this word is the secret.
var chartFields = sets.New(
	"PlanChart.Name", "PlanChart.Version", "PlanChart.AppVersion", "PlanChart.Description", "PlanChart.Annotations", "PlanInput.Path",
	"ChartSignature.Signer", "ChartSignature.Issuer", "ChartSignature.Message", "Installation.ChartName", "Installation.AppVersion",
	"Installation.UserHeader", "KeptRevision.ChartName", "KeptRevision.Version",
)

// RedactStatus removes secrets, control characters and excess length from every string that is not declared safe.
func (s *Secrets) RedactStatus(status *v1alpha1.ZaentrumAddonStatus) {
	p := cmp.Or(status.Plan, &v1alpha1.Plan{})
	if s.secretFree {
		s.addIndependent(p.Objects)
	}

	r := s.Redactor()
	// These would be misleading if they were only partly redacted.
	for i := range status.History {
		if s.FoundInValues(status.History[i].Values) {
			statuslimit.OmitValues(&status.History[i])
		}
	}

	if p.Kept != nil && s.FoundInValues(p.Kept.Values) {
		p.Kept = p.Kept.WithoutValues()
	}

	for i, in := range p.Inputs {
		if r.Line(in.ChartValue) != display.Visible(in.ChartValue) {
			p.Inputs[i].ChartValue = ""
		}
	}

	for i, w := range p.Workloads {
		p.Workloads[i].Ports = slices.DeleteFunc(w.Ports, func(port int32) bool { return slices.Contains(s.numbers, int64(port)) })
	}

	manifest, hasManifest := p.Chart.Annotations[v1alpha1.ChartAnnotationManifest]
	notes, hasNotes := p.Chart.Annotations[chart.AnnotationChanges]
	redact.Fields(status, func(text string) string { return display.Fit(r.Line(text), statuslimit.MaxMessage) }, exception)
	if hasManifest {
		p.Chart.Annotations[v1alpha1.ChartAnnotationManifest] = display.Visible(manifest) // registration needs all of it
	}
	if hasNotes {
		p.Chart.Annotations[chart.AnnotationChanges] = visibleLines(notes)
	}
}

// maxReleaseNotes limits the release notes in a plan, in bytes.
const maxReleaseNotes = 16 << 10

// visibleLines keeps the lines of release notes, which are YAML.
func visibleLines(notes string) string {
	lines := strings.Split(display.Fit(notes, maxReleaseNotes), "\n")
	for i, line := range lines {
		lines[i] = display.Visible(line)
	}
	return strings.Join(lines, "\n")
}

// checkedFields lists the fields that RedactStatus keeps or drops as a whole.
var checkedFields = sets.New("Installation.Values", "KeptRevision.Values", "PlanInput.ChartValue")

func exception(name string, value reflect.Value, edit redact.Edit) redact.Edit {
	switch {
	case safeFields.Has(name), checkedFields.Has(name):
		return nil
	case strings.HasSuffix(name, ".Kind") && isKnownKind(value.String()): // any other kind comes from a template
		return nil
	case chartFields.Has(name):
		return func(text string) string { return display.Fit(display.Visible(text), statuslimit.MaxChartText) }
	}
	return edit
}

// isKnownKind reports whether a chart may render the kind, or it stands for the chart itself.
func isKnownKind(kind string) bool {
	isWatched := slices.ContainsFunc(resources.Kinds, func(known schema.GroupVersionKind) bool { return known.Kind == kind })
	return isWatched || kind == "Chart" || kind == manifest.CronJobKind
}
