package redaction

import (
	"cmp"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/display"
	"zaentrum.io/zae/internal/operator/addon/resources"
	"zaentrum.io/zae/internal/operator/addon/statuslimit"
)

// safeFields lists the types, and the fields as Type.Field, that cannot hold a secret and are stored as they are.
var safeFields = sets.New(
	// Constants and times.
	"Phase", "JobState", "InputState", "FindingLevel", "PlanList", "BackupCause", "Time", "Condition.Type", "Condition.Status",
	"Condition.Reason", "Finding.ID", "Finding.Title", "Difference.ID", "PlanDetail.ID", "PlanDetail.Rule", "ChartSignature.Method",
	// Digests and names that zae generates.
	"JobRun.Run", "PlanChart.Digest", "PlanDetail.Digest", "Installation.ValuesDigest", "Installation.ValuesConfigMaps", "RevisionSource",
	"Backup.ID", "Backup.Addon", "AddonBackups.Task",
	// Copies of the spec, the annotations and the metadata of values Secrets, which are compared with their source.
	"AppliedChart", "ValuesSource", "ValuesSecret", "Route", "RouteStatus", "Plan.Adopt", "Plan.Replan", "Installation.ChangedBy",
	// Chart content that is limited elsewhere, or must remain valid JSON.
	"Installation.ChartVersion", "Backup.Version", "Plan.ValuesSchema", "Plan.ValuesOutline",
)

// chartFields lists the fields with public chart metadata. They are cleaned and shortened but not searched for secrets,
// because redacting a public word would reveal that this word is the secret.
var chartFields = sets.New(
	"PlanChart.Name", "PlanChart.Version", "PlanChart.AppVersion", "PlanChart.Description", "PlanChart.Annotations", "PlanInput.Path",
	"ChartSignature.Signer", "ChartSignature.Issuer", "ChartSignature.Message",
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
	for i, in := range p.Inputs {
		if r.Line(in.ChartValue) != display.Visible(in.ChartValue) {
			p.Inputs[i].ChartValue = ""
		}
	}
	for i, w := range p.Workloads {
		p.Workloads[i].Ports = slices.DeleteFunc(w.Ports, func(port int32) bool { return slices.Contains(s.numbers, int64(port)) })
	}
	manifest, hasManifest := p.Chart.Annotations[v1alpha1.ChartAnnotationManifest]
	rewrite(reflect.ValueOf(status), func(text string) string { return display.Fit(r.Line(text), statuslimit.MaxMessage) })
	if hasManifest {
		p.Chart.Annotations[v1alpha1.ChartAnnotationManifest] = display.Visible(manifest) // registration needs all of it
	}
}

// checkedFields lists the fields that RedactStatus keeps or drops as a whole.
var checkedFields = sets.New("Installation.Values", "PlanInput.ChartValue")

// rewrite applies edit to the strings in v, and clears the values that it cannot search.
func rewrite(v reflect.Value, edit func(string) string) {
	if !v.IsValid() || v.IsZero() || safeFields.Has(v.Type().Name()) {
		return
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(edit(v.String()))
	case reflect.Pointer:
		rewrite(v.Elem(), edit)
	case reflect.Struct:
		rewriteFields(v, edit)
	case reflect.Slice, reflect.Array:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			v.SetZero()
		}
		for i := range v.Len() {
			rewrite(v.Index(i), edit)
		}
	case reflect.Map:
		edited := reflect.MakeMapWithSize(v.Type(), v.Len())
		for key, value := range v.Seq2() {
			edited.SetMapIndex(rewritten(key, edit), rewritten(value, edit))
		}
		v.Set(edited)
	case reflect.Interface:
		v.SetZero()
	}
}

// rewritten is rewrite for a value that cannot be set.
func rewritten(v reflect.Value, edit func(string) string) reflect.Value {
	out := reflect.New(v.Type()).Elem()
	out.Set(v)
	rewrite(out, edit)
	return out
}

func rewriteFields(v reflect.Value, edit func(string) string) {
	for i := range v.NumField() {
		field, value := v.Type().Field(i), v.Field(i)
		switch name := v.Type().Name() + "." + field.Name; {
		case !field.IsExported(), safeFields.Has(name), checkedFields.Has(name):
		case field.Name == "Kind" && isKnownKind(value.String()): // any other kind comes from a template
		case chartFields.Has(name):
			rewrite(value, func(text string) string { return display.Fit(display.Visible(text), statuslimit.MaxChartText) })
		default:
			rewrite(value, edit)
		}
	}
}

// isKnownKind reports whether a chart may render the kind, or it stands for the chart itself.
func isKnownKind(kind string) bool {
	return kind == "Chart" || slices.ContainsFunc(resources.Kinds, func(known schema.GroupVersionKind) bool { return known.Kind == kind })
}
