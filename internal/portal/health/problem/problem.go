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
)

// rule defines a kind of problem. In its summary and its command, NAME stands for the object's name and NAMESPACE for its
// namespace.
type rule struct {
	kind    string
	check   string // the line of zae check that reports it
	failure bool   // whether zae check fails
	summary string
	next    apitype.NextStep
	finder  finder
}

// finder examines all objects of one source.
type finder struct {
	source Source
	object string
	find   func(in *Input, report func(name string, f *finding))
}

// finding is one occurrence of a problem. All fields are optional.
type finding struct {
	since  time.Time
	detail string
	// These replace the rule's defaults.
	severity  apitype.Severity
	next      apitype.NextStep
	namespace string
}

var severities = []apitype.Severity{apitype.SeverityFailure, apitype.SeverityWarning, apitype.SeverityUnknown, apitype.SeverityInfo}

// Find returns the problems, sorted by severity and ID. Since is zero if the object does not record it.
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
		return cmp.Or(slices.Index(severities, a.Severity)-slices.Index(severities, b.Severity), cmp.Compare(a.ID, b.ID))
	})
	return problems
}

func (r rule) problem(in *Input, name string, f *finding) apitype.HealthProblem {
	severity := apitype.SeverityWarning
	if r.failure {
		severity = apitype.SeverityFailure
	}
	p := apitype.HealthProblem{
		ID: r.kind + "/" + name, Kind: r.kind, Severity: cmp.Or(f.severity, severity),
		Object: apitype.ProblemObject{Kind: r.finder.object, Name: name},
		Since:  f.since.UTC(), Summary: withName(r.summary, name), Detail: f.detail, Next: cmp.Or(f.next, r.next),
	}
	p.Next.Command = withName(strings.ReplaceAll(p.Next.Command, "NAMESPACE", cmp.Or(f.namespace, in.Namespace)), name)
	if until := in.Silences[p.ID]; until.After(in.Now) {
		p.SilencedUntil = until
	}
	return p
}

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

// Undecided reports whether a problem that Find does not list may still exist, because its object cannot be read or is
// being started again.
func (in *Input) Undecided(id string) bool {
	r, name := parseID(id)
	switch {
	case in.Unread[r.finder.source] != "":
		return true
	case r.kind == kindComponentDown:
		return in.Unread[Source(name)] != ""
	case r.finder.source == Addons && r.check == checkAddons:
		return slices.ContainsFunc(in.Addons, func(addon *v1alpha1.ZaentrumAddon) bool { return addon.Name == name && inProgress(addon) })
	case r.finder.source == Services:
		return slices.Contains(in.servicesInProgress(), name)
	}
	return false
}
