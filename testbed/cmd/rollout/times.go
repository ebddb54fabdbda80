package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"time"
)

var (
	// timedActions are in the order in which they run.
	timedActions = []string{actionInstall, actionUpgrade, actionRollback, actionRestart, actionMigrate}
	// sigtermModes are the two applications, named for what they do on SIGTERM.
	sigtermModes = []string{"exit", "ignore"}
)

// measurement is the timeline of one change.
type measurement struct {
	tool, sigterm, action string
	milestones            map[string]time.Duration
}

// compareTimes times each action with zae and with Helm, in turn. It sends no requests, which would slow only zae.
func (b *bench) compareTimes(ctx context.Context) (err error) {
	if b.timeline, err = watchTimeline(ctx, b.cluster); err != nil {
		return err
	}
	// The first release also pulls the image and starts zae's render worker, so it is not counted.
	if err := b.withRelease(ctx, release{tool: toolZae}, func(r release) error { return b.execute(ctx, r, actionInstall) }); err != nil {
		return err
	}

	var timed []measurement
	for range b.rounds {
		for _, sigterm := range sigtermModes {
			for _, tool := range []string{toolZae, toolHelm} {
				measured, err := b.timeActions(ctx, tool, sigterm)
				if err != nil {
					return err
				}
				timed = append(timed, measured...)
			}
		}
	}
	return reportTimes(b.actions, timed)
}

func (b *bench) timeActions(ctx context.Context, tool, sigterm string) (measured []measurement, err error) {
	err = b.withRelease(ctx, release{tool: tool, values: []string{"sigterm=" + sigterm}}, func(r release) error {
		settle()
		for i, action := range b.actions {
			for _, earlier := range prerequisites(action, b.actions[:i]) {
				if err := b.execute(ctx, r, earlier); err != nil {
					return err
				}
				settle()
			}

			b.timeline.begin(r.name)
			if err := b.execute(ctx, r, action); err != nil {
				return err
			}
			b.timeline.mark(r.name, commandExited)
			settle()

			milestones := b.timeline.end()
			fmt.Fprintf(os.Stderr, "%s: %s %s, %s on SIGTERM: %.1f s\n", r.name, tool, action, sigterm, milestones[commandExited].Seconds())
			measured = append(measured, measurement{tool: tool, sigterm: sigterm, action: action, milestones: milestones})
		}
		return nil
	})
	return measured, err
}

// prerequisites returns the actions that have to run, without being timed, between the finished ones and the next.
func prerequisites(next string, finished []string) (actions []string) {
	if len(finished) == 0 && next != actionInstall {
		actions = append(actions, actionInstall)
	}
	if next == actionRollback && !slices.Contains(finished, actionUpgrade) {
		actions = append(actions, actionUpgrade)
	}
	if next == actionMigrate { // the timed one has to replace a finished Job
		actions = append(actions, actionMigrate)
	}
	return actions
}

// settle lets the node become idle. The random part keeps the changes out of step with the one-second loops of the
// kubelet and kube-proxy.
func settle() {
	time.Sleep(time.Second + rand.N(time.Second))
}
