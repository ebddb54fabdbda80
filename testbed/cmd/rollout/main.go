// Command rollout compares the changes of one chart by zae and by Helm, on the real node. It then sends requests through
// zae's proxy during such changes, and exits with 1 if any of them fails or reaches a replaced pod.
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
	flag.IntVar(&o.rounds, "rounds", 5, "how often each change is timed; 0 skips that")
	flag.IntVar(&o.requests, "requests", 20000, "repeat zae's changes until this many requests have been sent; 0 skips them")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := run(ctx, o)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "rollout:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) (err error) {
	b, err := start(ctx, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.cluster.Node.Stop()) }()

	if o.rounds > 0 {
		if err := b.compareTimes(ctx); err != nil {
			return err
		}
	}
	if o.requests == 0 {
		return nil
	}
	stopS3, err := b.startRepository(ctx)
	if err != nil {
		return err
	}
	defer stopS3()
	return b.countFailures(ctx)
}
