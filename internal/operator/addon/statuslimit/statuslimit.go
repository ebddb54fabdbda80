// Package statuslimit keeps an addon's status within etcd's size limit.
package statuslimit

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/base/display"
)

// MaxMessage keeps messages readable. The API would allow 32 KiB.
const MaxMessage = 1024

// MaxChartText limits each string of chart metadata in a plan.
const MaxChartText = 2048

// MaxBytes keeps the resource well below etcd's size limit, above which it could no longer be updated.
const MaxBytes = 480 << 10

const (
	maxAnnotations = 64
	// The limit per list starts at maxListEntries and is halved until the status fits. Once it is below
	// minEntriesWithSchema, the schema is dropped too.
	maxListEntries       = 4096
	minEntriesWithSchema = 64
)

// Room returns how large the addon's status may be, which is less than MaxBytes beside a large spec.
func Room(a *v1alpha1.ZaentrumAddon) int {
	const (
		etcdLimit = 1536 << 10
		reserve   = 32 << 10 // for the other metadata and the API server's overhead
	)
	room := etcdLimit - reserve
	if a.Spec.Values != nil {
		room -= len(a.Spec.Values.Raw)
	}
	for key, value := range a.Annotations {
		room -= len(key) + len(value)
	}
	return min(room, MaxBytes)
}

// Shrink shrinks a status to room bytes. It drops optional detail first, then list entries, then the schema. It
// reports whether entries or the schema were dropped, which the status also mentions.
func Shrink(s *v1alpha1.ZaentrumAddonStatus, room int) bool {
	if p := s.Plan; p != nil && len(p.Chart.Annotations) > maxAnnotations {
		p.Chart.Annotations = ownAnnotations(p.Chart.Annotations)
	}
	if Size(s) <= room {
		return false
	}
	if p := s.Plan; p != nil {
		p.Chart.Annotations = ownAnnotations(p.Chart.Annotations)
		if p.ValuesOutline != "" {
			plan.Warn(p, "the status is too large for the chart's defaults, so wrong types and mistyped keys may go unnoticed")
		}
		p.ValuesOutline = ""
		for i := range p.Inputs {
			p.Inputs[i].ChartValue = ""
		}
	}
	for i := range s.History {
		OmitValues(&s.History[i])
	}
	if Size(s) <= room {
		return false
	}
	full := *s // each attempt starts from the full status, to keep the counts correct
	for limit := maxListEntries; limit > 0; limit /= 2 {
		truncateStatus(s, full, limit, limit < minEntriesWithSchema)
		if Size(s) <= room {
			break
		}
	}
	return true
}

// ownAnnotations returns the annotations that zae interprets.
func ownAnnotations(all map[string]string) map[string]string {
	kept := map[string]string{}
	for _, name := range []string{
		v1alpha1.ChartAnnotationAddon, v1alpha1.ChartAnnotationPrimary, v1alpha1.ChartAnnotationTitle,
		v1alpha1.ChartAnnotationDescription, v1alpha1.ChartAnnotationIcon, v1alpha1.ChartAnnotationManifest, v1alpha1.ChartAnnotationClientHelp,
		v1alpha1.ChartAnnotationRedirectFetches, v1alpha1.ChartAnnotationSignOutPath,
	} {
		if v, ok := all[name]; ok {
			kept[name] = v
		}
	}
	return kept
}

// truncateStatus sets s to a copy of full with at most limit entries per list.
func truncateStatus(s *v1alpha1.ZaentrumAddonStatus, full v1alpha1.ZaentrumAddonStatus, limit int, noSchema bool) {
	*s = full
	omitted := 0
	var without []string
	s.Components = truncateList(s.Components, limit, &omitted)
	s.Jobs = truncateJobs(s.Jobs, limit)
	s.Schedules = truncateSchedules(s.Schedules, limit)
	if full.Plan != nil {
		p := *full.Plan
		s.Plan = &p
		truncatePlan(&p, limit, &omitted)
		if noSchema {
			p.Kept = p.Kept.WithoutValues()
		}
		if noSchema && p.ValuesSchema != "" {
			p.ValuesSchema = ""
			without = append(without, "the schema")
		}
	}
	if omitted > 0 {
		without = append(without, fmt.Sprintf("%d list entries", omitted))
	}
	if len(without) > 0 {
		note := " (plan truncated; omitted: " + strings.Join(without, ", ") + ")"
		s.Message = display.Fit(s.Message, MaxMessage-len(note)) + note
	}
}

// truncateJobs only shortens the reasons, because a dropped Job would run again. The limit on objects per chart ensures
// that the rest fits.
func truncateJobs(jobs []v1alpha1.JobRun, limit int) []v1alpha1.JobRun {
	jobs = slices.Clone(jobs)
	for i := range jobs {
		jobs[i].Reason = display.Fit(jobs[i].Reason, max(limit, 16))
	}
	return jobs
}

// truncateSchedules only shortens the reasons, because a dropped schedule would lose its failure.
func truncateSchedules(schedules []v1alpha1.ScheduledJob, limit int) []v1alpha1.ScheduledJob {
	schedules = slices.Clone(schedules)
	for i := range schedules {
		s := schedules[i].DeepCopy()
		for _, run := range []*v1alpha1.JobRun{s.LastRun, s.FailedRun} {
			if run != nil {
				run.Reason = display.Fit(run.Reason, max(limit, 16))
			}
		}
		schedules[i] = *s
	}
	return schedules
}

func truncatePlan(p *v1alpha1.Plan, limit int, omitted *int) {
	plan.LimitMessages(p, limit)
	if c := p.Comparison; c != nil && len(c.Differences) > limit {
		cut := int32(len(c.Differences) - limit) // a comparison lists few differences
		p.Comparison = &v1alpha1.Comparison{Harmless: c.Harmless, Differences: truncateList(c.Differences, limit, omitted), Omitted: c.Omitted + cut}
	}
	p.Inputs = truncateList(p.Inputs, limit, omitted)
	p.Findings = truncateList(p.Findings, limit, omitted)
	p.Objects = truncateList(p.Objects, limit, omitted)
	p.Volumes = truncateList(p.Volumes, limit, omitted)
	p.Workloads = truncateList(p.Workloads, limit, omitted)
	for i := range p.Workloads {
		p.Workloads[i].Images = truncateList(p.Workloads[i].Images, limit, omitted)
		p.Workloads[i].Ports = truncateList(p.Workloads[i].Ports, limit, omitted)
	}
	p.Changes.Added = truncateList(p.Changes.Added, limit, omitted)
	p.Changes.Removed = truncateList(p.Changes.Removed, limit, omitted)
	p.Changes.Adopted = truncateList(p.Changes.Adopted, limit, omitted)
	p.Changes.Images = truncateList(p.Changes.Images, limit, omitted)
	p.Changes.Modified = truncateList(p.Changes.Modified, limit, omitted)
	for i := range p.Changes.Modified {
		plan.LimitFields(&p.Changes.Modified[i], limit)
	}
}

// truncateList returns a copy of at most limit entries, and counts the rest in omitted.
func truncateList[T any](list []T, limit int, omitted *int) []T {
	if len(list) > limit {
		*omitted += len(list) - limit
		list = list[:limit]
	}
	return slices.Clone(list)
}

// Size returns the length of a status in JSON.
func Size(s *v1alpha1.ZaentrumAddonStatus) int {
	b, err := json.Marshal(s)
	if err != nil {
		return 0
	}
	return len(b)
}

// OmitValues replaces a revision's values with their digest.
func OmitValues(revision *v1alpha1.Installation) {
	if revision.Values != nil {
		revision.ValuesDigest = v1alpha1.ValuesDigest(revision.Values)
		revision.Values = nil
		revision.ValuesLeftOut = true
	}
}
