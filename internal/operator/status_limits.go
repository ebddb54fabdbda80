package operator

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/lazy"
)

// maxStatusBytes keeps a status well under what etcd takes (decisions §8 says 512 KiB): one that is too
// large could never be written again.
const maxStatusBytes = 480 << 10

const (
	// maxAnnotations is the most annotations of a chart that a plan carries.
	maxAnnotations = 64
	// maxListEntries is the most entries that any list of a plan has that is too long, and fewEntries how short the
	// lists become before the schema is left out.
	maxListEntries       = 4096
	minEntriesWithSchema = 64
)

// limitStatus cuts a status until it can be written: first what the chart says of itself beyond the contract, then all
// lists alike, then its schema, then the lists again. What is cut is counted, and said: in the list where it
// holds text, else in the message. It tells whether anything was cut for length.
func limitStatus(s *v1alpha1.ZaentrumAddonStatus) bool {
	if p := s.Plan; p != nil && len(p.Chart.Annotations) > maxAnnotations {
		p.Chart.Annotations = contractAnnotations(p.Chart.Annotations)
	}
	if size(s) <= maxStatusBytes {
		return false
	}
	if p := s.Plan; p != nil {
		p.Chart.Annotations = contractAnnotations(p.Chart.Annotations)
		for i := range p.Inputs {
			p.Inputs[i].ChartValue = ""
		}
	}
	for i := range s.History {
		omitValues(&s.History[i])
	}
	if size(s) <= maxStatusBytes {
		return false
	}
	full := *s // each try cuts the whole anew, so that the counts are right
	for limit := maxListEntries; limit > 0; limit /= 2 {
		if truncateStatus(s, full, limit, limit < minEntriesWithSchema); size(s) <= maxStatusBytes {
			return true
		}
	}
	return true
}

// contractAnnotations are those that the contract gives a meaning (§1).
func contractAnnotations(all map[string]string) map[string]string {
	kept := map[string]string{}
	for _, name := range []string{
		v1alpha1.ChartAnnotationAddon, v1alpha1.ChartAnnotationPrimary, v1alpha1.ChartAnnotationTitle,
		v1alpha1.ChartAnnotationDescription, v1alpha1.ChartAnnotationIcon,
	} {
		if v, ok := all[name]; ok {
			kept[name] = v
		}
	}
	return kept
}

// truncateStatus makes s the whole, which stays as it is, with no list longer than limit, and without the schema if
// that is to go.
func truncateStatus(s *v1alpha1.ZaentrumAddonStatus, full v1alpha1.ZaentrumAddonStatus, limit int, noSchema bool) {
	*s = full
	omitted := 0
	var without []string
	s.Components = truncateList(s.Components, limit, &omitted)
	s.Jobs = truncateJobs(s.Jobs, limit)
	if full.Plan != nil {
		p := *full.Plan
		s.Plan = &p
		truncatePlan(&p, limit, &omitted)
		if noSchema && p.ValuesSchema != "" {
			p.ValuesSchema = ""
			without = append(without, "the schema")
		}
	}
	if omitted > 0 {
		without = append(without, fmt.Sprintf("%d entries of lists", omitted))
	}
	if len(without) > 0 {
		note := " (the plan is too long to show whole; left out: " + strings.Join(without, ", ") + ")"
		s.Message = truncate(s.Message, maxMessage-len(note)) + note
	}
}

// truncateJobs are all the Jobs, since one that is forgotten would run again. There are no more than objects in a chart,
// so that what is left of them always fits.
func truncateJobs(jobs []v1alpha1.JobRun, limit int) []v1alpha1.JobRun {
	jobs = slices.Clone(jobs)
	for i := range jobs {
		jobs[i].Reason = truncate(jobs[i].Reason, max(limit, 16))
	}
	return jobs
}

func truncatePlan(p *v1alpha1.Plan, limit int, omitted *int) {
	p.Violations = truncateMessages(p.Violations, limit)
	p.ValuesErrors = truncateMessages(p.ValuesErrors, limit)
	p.Warnings = truncateMessages(p.Warnings, limit)
	p.Effects = truncateMessages(p.Effects, limit)
	p.Inputs = truncateList(p.Inputs, limit, omitted)
	p.Findings = truncateList(p.Findings, limit, omitted)
	p.Objects = truncateList(p.Objects, limit, omitted)
	p.Workloads = truncateList(p.Workloads, limit, omitted)
	for i := range p.Workloads {
		p.Workloads[i].Images = truncateList(p.Workloads[i].Images, limit, omitted)
		p.Workloads[i].Ports = truncateList(p.Workloads[i].Ports, limit, omitted)
	}
	p.Changes.Added = truncateList(p.Changes.Added, limit, omitted)
	p.Changes.Removed = truncateList(p.Changes.Removed, limit, omitted)
	p.Changes.Images = truncateList(p.Changes.Images, limit, omitted)
	p.Changes.Modified = truncateList(p.Changes.Modified, limit, omitted)
	for i := range p.Changes.Modified {
		p.Changes.Modified[i].Fields = truncateMessages(p.Changes.Modified[i].Fields, limit)
	}
}

var moreEntry = lazy.Regexp(`^… and (\d+) more$`)

// truncateMessages is the list with at most limit entries, of which the last says how many are left out, also when some
// were left out before.
func truncateMessages(list []string, limit int) []string {
	if len(list) <= limit {
		return list
	}
	omitted := len(list) - limit + 1
	if m := moreEntry().FindStringSubmatch(list[len(list)-1]); m != nil {
		if n, err := strconv.Atoi(m[1]); err == nil {
			omitted += n - 1
		}
	}
	return append(slices.Clone(list[:limit-1]), fmt.Sprintf("… and %d more", omitted))
}

// truncateList is a copy of the list with at most limit entries.
func truncateList[T any](list []T, limit int, omitted *int) []T {
	if len(list) > limit {
		*omitted += len(list) - limit
		list = list[:limit]
	}
	return slices.Clone(list)
}

func size(s *v1alpha1.ZaentrumAddonStatus) int {
	b, err := json.Marshal(s)
	if err != nil {
		return 0
	}
	return len(b)
}
