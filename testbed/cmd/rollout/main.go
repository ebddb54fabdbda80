// Command rollout compares one change of one chart by zae and by Helm, on the real node. It sends requests through
// zae's proxy during each upgrade and rollback, and exits with 1 if any of them fails or reaches a replaced version.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
)

type options struct {
	zae, helm        string
	rounds, requests int
}

func main() {
	var o options
	flag.StringVar(&o.zae, "zae", "zae", "path of the zae binary")
	flag.StringVar(&o.helm, "helm", "helm", "path of Helm 4")
	flag.IntVar(&o.rounds, "rounds", 5, "how often each change is timed")
	flag.IntVar(&o.requests, "requests", 2000, "repeat zae's changes until this many requests have been sent")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := run(ctx, o)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "rollout:", err)
		os.Exit(1)
	}
}

// sigtermModes are the two applications, named for what they do on SIGTERM.
var sigtermModes = []string{"exit", "ignore"}

func run(ctx context.Context, o options) (err error) {
	if o.rounds < 1 {
		return errors.New("-rounds must be at least 1")
	}
	b, err := start(ctx, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.cluster.Node.Stop()) }()

	// The first release also pulls the image and starts zae's render worker, so it is not counted.
	if _, err := b.cycle(ctx, release{tool: toolZae, sigterm: "exit", replicas: 1}, &tally{}); err != nil {
		return err
	}

	isolated := &tally{name: "isolated"}
	var timed []measurement
	for range o.rounds {
		for _, sigterm := range sigtermModes {
			for _, tool := range []string{toolZae, toolHelm} {
				measured, err := b.cycle(ctx, release{tool: tool, sigterm: sigterm, replicas: 1}, isolated)
				if err != nil {
					return err
				}
				timed = append(timed, measured...)
			}
		}
	}
	if err := reportTimes(timed); err != nil {
		return err
	}

	for isolated.sent < o.requests {
		if err := b.cycleBoth(ctx, release{tool: toolZae, replicas: 1}, isolated); err != nil {
			return err
		}
	}
	shared := &tally{name: "shared"}
	if err := b.cycleBoth(ctx, release{tool: toolZae, replicas: 1, shared: true}, shared); err != nil {
		return err
	}
	replicated := &tally{name: "two replicas"}
	if err := b.cycleBoth(ctx, release{tool: toolZae, replicas: 2}, replicated); err != nil {
		return err
	}
	return reportRequests(isolated, shared, replicated)
}
