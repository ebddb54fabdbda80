// Command rollout compares the changes of one chart by zae and by Helm, on the real node. It then sends requests through
// zae's proxy during such changes, and exits with 1 if any of them fails or reaches a replaced pod. Last, it measures what a
// backup adds to a release.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
)

const (
	partTimes         = "times"
	partRequests      = "requests"
	partSmallBackup   = "small-backup"
	partFiveBackups   = "five-backups"
	partLargeBackup   = "large-backup"
	partSkippedBackup = "skipped-backup"
)

var (
	backupParts = []string{partSmallBackup, partFiveBackups, partLargeBackup, partSkippedBackup}
	allParts    = append([]string{partTimes, partRequests}, backupParts...)
)

type options struct {
	zae, helm        string
	rounds, requests int
	parts, actions   []string
}

// runs reports whether any of the parts is selected and has something to do.
func (o options) runs(parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool {
		count := o.rounds
		if part == partRequests {
			count = o.requests
		}
		return count > 0 && slices.Contains(o.parts, part)
	})
}

// subsetFlag defines a flag with a comma-separated list of choices. The default is all of them.
func subsetFlag(selected *[]string, name, usage string, choices []string) {
	*selected = choices
	flag.Func(name, usage+" (default "+strings.Join(choices, ",")+")", func(list string) error {
		names := strings.Split(list, ",")
		for _, name := range names {
			if !slices.Contains(choices, name) {
				return fmt.Errorf("%q is not one of %s", name, strings.Join(choices, ", "))
			}
		}
		*selected = slices.DeleteFunc(slices.Clone(choices), func(choice string) bool { return !slices.Contains(names, choice) })
		return nil
	})
}

func main() {
	var o options
	flag.StringVar(&o.zae, "zae", "zae", "path of the zae binary")
	flag.StringVar(&o.helm, "helm", "helm", "path of Helm 4")
	flag.IntVar(&o.rounds, "rounds", 5, "how often each change is timed; 0 skips that")
	flag.IntVar(&o.requests, "requests", 20000, "repeat zae's changes until this many requests have been sent; 0 skips them")
	subsetFlag(&o.parts, "parts", "the parts to run", allParts)
	subsetFlag(&o.actions, "actions", "the actions that the part times measures", timedActions)
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := run(ctx, o)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "rollout:", err)
		os.Exit(1)
	}
}

// run gives the backups a node of their own, so that the other parts run without a database's operator.
func run(ctx context.Context, o options) error {
	if o.runs(partTimes, partRequests) {
		if err := onNewNode(ctx, o, (*bench).runChanges); err != nil {
			return err
		}
	}
	if o.runs(backupParts...) {
		return onNewNode(ctx, o, (*bench).runBackups)
	}
	return nil
}

func (b *bench) runChanges(ctx context.Context) error {
	if err := b.install(ctx); err != nil {
		return err
	}
	if b.runs(partTimes) {
		if err := b.compareTimes(ctx); err != nil {
			return err
		}
	}
	if !b.runs(partRequests) {
		return nil
	}
	stopS3, err := b.startRepository(ctx)
	if err != nil {
		return err
	}
	defer stopS3()
	return b.countFailures(ctx)
}
