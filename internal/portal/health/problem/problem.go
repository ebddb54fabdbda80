// Package problem defines health. Find computes the list of problems from a snapshot of the installation, without I/O.
// zae check, the settings page, the metric and notifications all show that list.
package problem

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/kube/lostnode"
)

// rule defines a kind of problem. In its sentences and its command, NAME stands for the object's name and NAMESPACE for its
// namespace.
type rule struct {
	kind    string
	check   string // the line of zae check that reports it
	failure bool   // whether zae check fails
	summary string
	// plural is the summary for several objects. Problems of a kind without one are not grouped.
	plural string
	// down and downPlural, if set, replace summary and plural in an outage.
	down, downPlural string
	// resolved reports the end. It must not read as a new fault.
	resolved string
	reason   string
	impact   string
	next     apitype.NextStep
	finder   finder
}

// finder examines all objects of one source.
type finder struct {
	source Source
	object string
	find   func(in *Input, report func(name string, f *finding))
}

// finding is one occurrence of a problem. All fields are optional.
type finding struct {
	since   time.Time
	detail  string
	outage  bool
	affects []string
	// causedBy is the ID of an outage that explains this finding.
	causedBy string
	// nodeSuspected is set if a lost node would look the same at first.
	nodeSuspected bool
	// These replace the rule's defaults.
	reason    string
	impact    string
	severity  apitype.Severity
	next      apitype.NextStep
	nextText  string // keeps the command
	namespace string
}

var severities = []apitype.Severity{apitype.SeverityFailure, apitype.SeverityWarning, apitype.SeverityUnknown, apitype.SeverityInfo}

func compareSeverity(a, b apitype.HealthProblem) int {
	return slices.Index(severities, a.Severity) - slices.Index(severities, b.Severity)
}

func compareRisk(a, b apitype.HealthProblem) int {
	switch {
	case a.RisksData() == b.RisksData():
		return 0
	case a.RisksData():
		return -1
	default:
		return 1
	}
}

// Find returns the problems, sorted by severity, risk to data and ID. Since is zero if the object does not record it.
func Find(in *Input) []apitype.HealthProblem {
	problems := []apitype.HealthProblem{}
	for _, r := range rules {
		r.finder.find(in, func(name string, f *finding) {
			if f != nil {
				problems = append(problems, r.problem(in, name, f))
			}
		})
	}
	slices.SortFunc(problems, func(a, b apitype.HealthProblem) int {
		return cmp.Or(compareSeverity(a, b), compareRisk(a, b), cmp.Compare(a.ID, b.ID))
	})
	return problems
}

func (r rule) problem(in *Input, name string, f *finding) apitype.HealthProblem {
	severity := apitype.SeverityWarning
	if r.failure {
		severity = apitype.SeverityFailure
	}

	summary, _ := r.summaries(f.outage)
	p := apitype.HealthProblem{
		ID:       r.kind + "/" + name,
		Kind:     r.kind,
		Severity: cmp.Or(f.severity, severity),
		Object:   apitype.ProblemObject{Kind: r.finder.object, Name: name},
		Since:    f.since.UTC(),
		Summary:  withName(summary, name),
		Detail:   f.detail,
		Next:     cmp.Or(f.next, r.next),
		Reason:   cmp.Or(f.reason, r.reason),
		Impact:   cmp.Or(f.impact, r.impact),
		Outage:   f.outage,
		Affects:  f.affects,
	}

	// A silence covers one ID, so a silenced outage does not hide what it causes.
	if !in.Silences[f.causedBy].After(in.Now) {
		p.CausedBy = f.causedBy
	}
	if p.Reason == lostnode.Reason {
		p.Next = restoreNode
	}

	p.Next.Text = strings.ReplaceAll(cmp.Or(f.nextText, p.Next.Text), "NAMESPACE", in.Namespace)
	if f.nodeSuspected {
		p.Next.Text = checkNodesFirst + lowerFirst(p.Next.Text)
	}

	p.Next.Command = withName(strings.ReplaceAll(p.Next.Command, "NAMESPACE", cmp.Or(f.namespace, in.Namespace)), name)
	if until := in.Silences[p.ID]; until.After(in.Now) {
		p.SilencedUntil = until
	}
	return p
}

// summaries returns the summary for one object, and that for several.
func (r rule) summaries(outage bool) (singular, plural string) {
	if outage && r.down != "" {
		return r.down, r.downPlural
	}
	return r.summary, r.plural
}

func lowerFirst(text string) string { return strings.ToLower(text[:1]) + text[1:] }

func upperFirst(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

func withName(text, name string) string { return strings.ReplaceAll(text, "NAME", name) }

// parseID returns the rule and the object's name. The rule is zero for an unknown kind.
func parseID(id string) (rule, string) {
	kind, name, _ := strings.Cut(id, "/")
	if i := slices.IndexFunc(rules, func(r rule) bool { return r.kind == kind }); i >= 0 {
		return rules[i], name
	}
	return rule{}, name
}

// Summary returns the sentence for an ID, also after the problem has ended.
func Summary(id string) string {
	r, name := parseID(id)
	return cmp.Or(withName(r.summary, name), id)
}

// Resolution returns the sentence that reports the end of a problem.
func Resolution(id string) string {
	r, name := parseID(id)
	return cmp.Or(withName(r.resolved, name), id+" is no longer reported")
}

// OfAddon returns the problems that explain why an addon does not work: those of its rollout or a long stop, and those of its services.
func OfAddon(problems []apitype.HealthProblem, addon string) []apitype.HealthProblem {
	ownKinds := []string{kindAddonFailed, kindAddonDegraded, kindAddonStuck, kindAddonStopped}
	var found []apitype.HealthProblem
	for _, p := range problems {
		own := p.Object.Name == addon && slices.Contains(ownKinds, p.Kind)
		if own || slices.Contains(p.Affects, addon) {
			found = append(found, p)
		}
	}
	return found
}

// Undecided reports whether a problem that Find does not list may still exist, because its object cannot be read or is
// being started or retried.
func (in *Input) Undecided(id string) bool {
	r, name := parseID(id)
	switch {
	case in.Unread[r.finder.source] != "":
		return true
	case r.kind == kindComponentDown:
		return in.Unread[Source(name)] != ""
	case r.kind == kindRouteMissing:
		return slices.Contains(addonNames(in.Addons, chartUnknown), name)
	case r.finder.source == Addons && r.check == checkAddons:
		return slices.ContainsFunc(in.Addons, func(addon *v1alpha1.ZaentrumAddon) bool { return addon.Name == name && inProgress(addon) })
	case r.kind == kindBackupFailed, r.kind == kindCheckFailed:
		return in.retrying(r.kind, name)
	case r.finder.source == Services:
		return slices.Contains(in.servicesInProgress(), name)
	}
	return false
}
