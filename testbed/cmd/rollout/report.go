package main

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
)

// reportTimes prints the median time of each milestone, and how much later than Helm each tool exited.
func reportTimes(actions []string, timed []measurement) error {
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "ACTION\tSIGTERM\tTOOL\t%s\tRANGE\tAFTER HELM\n", strings.ToUpper(strings.Join(milestones, "\t")))
	for _, action := range actions {
		for _, sigterm := range sigtermModes {
			helm := sortedTimes(timed, toolHelm, sigterm, action, commandExited)
			for _, tool := range []string{toolZae, toolHelm} {
				fmt.Fprintf(w, "%s\t%s\t%s\t", action, sigterm, tool)
				for _, milestone := range milestones {
					if times := sortedTimes(timed, tool, sigterm, action, milestone); len(times) > 0 {
						fmt.Fprintf(w, "%.2fs\t", median(times))
					} else {
						fmt.Fprint(w, "-\t")
					}
				}
				exits := sortedTimes(timed, tool, sigterm, action, commandExited)
				fmt.Fprintf(w, "%.2fs to %.2fs\t%+.2fs\n", slices.Min(exits), slices.Max(exits), median(exits)-median(helm))
			}
		}
	}
	return w.Flush()
}

// sortedTimes returns the seconds until a milestone, in each round that reached it.
func sortedTimes(timed []measurement, tool, sigterm, action, milestone string) []float64 {
	var times []float64
	for _, m := range timed {
		took, reached := m.milestones[milestone]
		if reached && m.tool == tool && m.sigterm == sigterm && m.action == action {
			times = append(times, took.Seconds())
		}
	}
	slices.Sort(times)
	return times
}

func median(sorted []float64) float64 {
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

// reportRequests prints the tallies, and returns an error if a request failed or reached a replaced pod.
func reportRequests(scenarios []*scenario) error {
	var errs []error
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "\nADDON\tREQUESTS\tFAILED\tOLD POD AFTER --wait\tSLOWEST")
	for _, s := range scenarios {
		t := &s.tally
		fmt.Fprintf(w, "%s\t%d\t%d\t%d\t%s\n", s.name, t.Sent, len(t.Failed), t.Stale, t.Slowest.Round(10*time.Millisecond))
		if err := t.Err(); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", s.name, err))
		}
	}
	if err := w.Flush(); err != nil {
		return err
	}
	return errors.Join(errs...)
}

// reportBackups prints the medians of each part, and returns an error if a request failed or reached a replaced pod.
func reportBackups(cost backupCost) error {
	figures := []struct {
		name string
		of   func(timedRelease) time.Duration
	}{
		{"release takes", func(r timedRelease) time.Duration { return r.took }},
		{"requests are held for", func(r timedRelease) time.Duration { return r.tally.Held }},
		{"slowest request", func(r timedRelease) time.Duration { return r.tally.Slowest }},
	}

	var errs []error
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "\nPART\tFIGURE\tWITHOUT BACKUP\tWITH BACKUP\tRANGE\tADDED")
	for _, figure := range figures {
		without := sortedSeconds(cost.without, figure.of)
		with := sortedSeconds(cost.with, figure.of)
		fmt.Fprintf(w, "%s\t%s\t%.2fs\t%.2fs\t%.2fs to %.2fs\t%+.2fs\n",
			cost.part, figure.name, median(without), median(with), slices.Min(with), slices.Max(with), median(with)-median(without))
	}
	for _, r := range slices.Concat(cost.without, cost.with) {
		if err := r.tally.Err(); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", cost.part, err))
		}
	}
	if err := w.Flush(); err != nil {
		return err
	}
	return errors.Join(errs...)
}

func sortedSeconds(releases []timedRelease, figure func(timedRelease) time.Duration) (seconds []float64) {
	for _, r := range releases {
		seconds = append(seconds, figure(r).Seconds())
	}
	slices.Sort(seconds)
	return seconds
}
