package main

import (
	"context"
	"fmt"
	"os"

	"zaentrum.io/zae/testbed/internal/loadgen"
)

// scenario is an addon that gets requests while it changes.
type scenario struct {
	name    string
	shared  bool
	values  []string
	actions []string
	tally   loadgen.Tally
}

func scenarios() []*scenario {
	changes := []string{actionUpgrade, actionRollback, actionRestart}
	withBackup := []string{actionUpgrade, actionRollback, actionRestart, actionBackup}
	var all []*scenario
	for _, s := range []scenario{
		{name: "rolling", actions: changes},
		{name: "rolling, 2 replicas, ignores SIGTERM", actions: changes, values: []string{"replicas=2", "sigterm=ignore", "publishNotReadyAddresses=true"}},
		{name: "Recreate", actions: withBackup, values: []string{"strategy=Recreate", "startup=1s"}},
	} {
		shared := s
		shared.name += ", shared"
		shared.shared = true
		all = append(all, &s, &shared)
	}
	return all
}

// countFailures runs every scenario, and repeats them until enough requests have been sent.
func (b *bench) countFailures(ctx context.Context) error {
	all := scenarios()
	sent := 0
	for i := 0; i < len(all) || sent < b.requests; i++ {
		s := all[i%len(all)]
		before := s.tally.Sent
		if err := b.runScenario(ctx, s); err != nil {
			return err
		}
		sent += s.tally.Sent - before
	}
	return reportRequests(all)
}

func (b *bench) runScenario(ctx context.Context, s *scenario) error {
	return b.withRelease(ctx, release{tool: toolZae, values: s.values, shared: s.shared}, func(r release) error {
		if err := b.execute(ctx, r, actionInstall); err != nil {
			return err
		}
		client := loadgen.NewClient(b.cluster, r.name, r.shared)
		defer client.Close()
		for _, action := range s.actions {
			if err := client.During(ctx, &s.tally, func() error { return b.execute(ctx, r, action) }); err != nil {
				return err
			}
			fmt.Fprintf(os.Stderr, "%s: %s: %d of %d requests failed so far\n", s.name, action, len(s.tally.Failed), s.tally.Sent)
		}
		return nil
	})
}
