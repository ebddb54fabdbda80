package plan

import (
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
)

// This is the only file that interprets the wording of a plan or a status. It does so for earlier releases, and for
// CRDs that drop the newer fields. The texts are theirs, and do not change when the current ones do.

// LegacyStale reports whether the status message of a server without PlanChart.Stale says that a cached archive was used.
func LegacyStale(message string) bool { return strings.Contains(message, "using the cached archive") }

var (
	legacyOmittedFields = lazy.Regexp(`^… and (\d+) more$`)
	legacySecret        = lazy.Regexp(`^valuesFrom\[\d+\]: Secret/(\S+) not found$`)
	legacyRepublished   = lazy.Regexp(`^the chart was published again, (\S+) `)
)

// legacyOmitted returns ModifiedObject.Omitted for a plan without it.
func legacyOmitted(fields []string) (omitted int) {
	for _, field := range fields {
		if match := legacyOmittedFields().FindStringSubmatch(field); match != nil {
			omitted, _ = strconv.Atoi(match[1])
		}
	}
	return omitted
}

// legacyMessages derives the details of a plan that has none from its sentences.
func legacyMessages(p *v1alpha1.Plan) (all messages) {
	add := func(list v1alpha1.PlanList, sentence string, d v1alpha1.PlanDetail) {
		d.List = list
		all = append(all, message{d, sentence})
	}
	for _, text := range p.ValuesErrors {
		add(v1alpha1.PlanValuesErrors, text, legacyValuesError(text))
	}
	for i, d := range legacyViolations(p) {
		add(v1alpha1.PlanViolations, p.Violations[i], d)
	}
	for i, d := range legacyWarnings(p) {
		add(v1alpha1.PlanWarnings, p.Warnings[i], d)
	}
	for _, text := range p.Effects {
		add(v1alpha1.PlanEffects, text, legacyEffect(text))
	}
	return all
}

func legacyValuesError(text string) v1alpha1.PlanDetail {
	d := v1alpha1.PlanDetail{ID: v1alpha1.DetailInvalid}
	path, message, found := strings.Cut(text, ": ")
	switch secret := legacySecret().FindStringSubmatch(text); {
	case strings.HasPrefix(message, "is required"):
		d.ID = v1alpha1.DetailRequired
	case message == "must not be empty":
		d.ID = v1alpha1.DetailEmpty
	case secret != nil:
		d.ID = v1alpha1.DetailSecretNotFound
		d.Object = v1alpha1.ObjectRef{Kind: "Secret", Name: secret[1]}
	case !found && strings.HasPrefix(text, "template error"):
		return v1alpha1.PlanDetail{ID: v1alpha1.DetailTemplateWithheld}
	case !found, strings.Contains(path, " "):
		return d
	}
	d.Path = path
	d.Text = message
	return d
}

// legacyObject splits "Kind/name" and the separator from the start of text.
func legacyObject(text, separator string) (o v1alpha1.ObjectRef, rest string, found bool) {
	object, rest, _ := strings.Cut(text, separator)
	o.Kind, o.Name, found = strings.Cut(object, "/")
	return o, rest, found
}

// legacyViolations pairs violations with their findings. Both lists have the same order, but either may be truncated.
func legacyViolations(p *v1alpha1.Plan) []v1alpha1.PlanDetail {
	all := make([]v1alpha1.PlanDetail, len(p.Violations))
	remaining := slices.DeleteFunc(slices.Clone(p.Findings), func(f v1alpha1.Finding) bool { return f.Level != v1alpha1.FindingRefuses })
	for i, text := range p.Violations {
		if len(remaining) > 0 && strings.HasPrefix(text, subject(remaining[0].Object)+": ") {
			all[i] = v1alpha1.PlanDetail{ID: v1alpha1.DetailGuardrail, Rule: remaining[0].ID, Object: remaining[0].Object}
			remaining = remaining[1:]
		} else if o, _, found := legacyObject(text, ": "); found {
			all[i] = v1alpha1.PlanDetail{ID: v1alpha1.DetailRejected, Object: o}
		}
	}
	return all
}

// legacyWarnings pairs warnings with their findings. It starts at the end, since other warnings about an object come first.
func legacyWarnings(p *v1alpha1.Plan) []v1alpha1.PlanDetail {
	all := make([]v1alpha1.PlanDetail, len(p.Warnings))
	for i, text := range p.Warnings {
		if match := legacyRepublished().FindStringSubmatch(text); match != nil {
			all[i] = v1alpha1.PlanDetail{ID: v1alpha1.DetailRepublished, Digest: match[1]}
		}
	}
	for _, f := range slices.Backward(p.Findings) {
		if f.Level != v1alpha1.FindingWarns {
			continue
		}
		for i, text := range slices.Backward(p.Warnings) {
			text, sameObject := strings.CutPrefix(text, subject(f.Object)+": ")
			text, samePath := strings.CutSuffix(text, " ("+f.Path+")")
			matches := sameObject && (samePath || f.Path == "")
			if matches && all[i].ID == "" {
				all[i] = v1alpha1.PlanDetail{ID: v1alpha1.DetailGuardrail, Rule: f.ID, Object: f.Object, Text: text}
				break
			}
		}
	}
	return all
}

func legacyEffect(text string) v1alpha1.PlanDetail {
	if path, found := strings.CutPrefix(text, "generates "); found {
		return v1alpha1.PlanDetail{ID: v1alpha1.DetailGenerated, Path: path}
	}
	o, text, found := legacyObject(text, " ")
	d := v1alpha1.PlanDetail{ID: "other", Object: o, Text: text}
	switch reruns := strings.HasPrefix(text, "runs again"); {
	case !found:
		return v1alpha1.PlanDetail{}
	case text == "runs again", reruns && strings.HasSuffix(text, ")"):
		d.ID = v1alpha1.DetailRerun
	case reruns:
		d.ID = v1alpha1.DetailRecreated
	case strings.HasPrefix(text, "rolls its pods: "):
		d.ID = v1alpha1.DetailRollout
	case strings.HasPrefix(text, "is deleted; its data may be lost"):
		d.ID = v1alpha1.DetailDataDeleted
	}
	return d
}
