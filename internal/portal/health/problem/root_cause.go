package problem

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/health"
)

// causeRank orders the faults of an addon's workloads. An earlier one can cause a later one, but rarely the reverse.
type causeRank int

const (
	rankCannotStart causeRank = iota // such as a missing image, volume or node
	rankJobFails                     // such as a migration that the application needs
	rankCrashes
	rankUnready // the pods run, so they may be waiting for another workload
	rankServing // the component has a ready pod
)

// workloadFault is why a component or Job does not work.
type workloadFault struct {
	rank     causeRank
	workload string
	reason   string
}

func rankOf(c v1alpha1.Component) causeRank {
	switch {
	case c.Ready > 0:
		return rankServing
	case c.Code == "", c.Code == health.CodeNotReady:
		return rankUnready
	case c.Code == health.CodeCrashLoop:
		return rankCrashes
	}
	return rankCannotStart
}

// workloadFaults returns the faults of an addon's components and Jobs, the likeliest cause first.
func workloadFaults(addon *v1alpha1.ZaentrumAddon) (faults []workloadFault) {
	for _, c := range addon.Status.Components {
		if c.Reason != "" {
			faults = append(faults, workloadFault{rankOf(c), c.Kind + "/" + c.Name, cmp.Or(c.Cause, c.Reason)})
		}
	}
	for _, job := range addon.Status.Jobs {
		switch {
		case job.Reason == "":
			continue
		case job.State == v1alpha1.JobFailed:
			faults = append(faults, workloadFault{rankJobFails, "Job/" + job.Name + " failed", job.Reason})
		case job.State == v1alpha1.JobRunning:
			faults = append(faults, workloadFault{rankJobFails, "Job/" + job.Name, cmp.Or(job.LastExit, job.Reason)})
		}
	}
	slices.SortStableFunc(faults, func(a, b workloadFault) int { return cmp.Compare(a.rank, b.rank) })
	return faults
}

// withRootCause puts the likeliest cause before a status message. The operator reports the first workload that does not
// work, which may only be waiting for another. A message that is not about a workload is returned unchanged.
func withRootCause(addon *v1alpha1.ZaentrumAddon, message string) string {
	faults := workloadFaults(addon)
	reported := slices.IndexFunc(faults, func(f workloadFault) bool { return strings.Contains(message, f.reason) })
	if reported < 0 {
		return message
	}

	cause := faults[0]
	if cause.rank == faults[reported].rank || cause.rank >= rankUnready {
		return message
	}
	return cause.workload + ": " + cause.reason + "; " + message
}
