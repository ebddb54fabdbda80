package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"
)

// together is how many addons the part five-backups releases at once.
const together = 5

// measureTogether times the release of one addon and of five, each without and with a backup. It removes its copies afterwards.
func (s *store) measureTogether(ctx context.Context, chart string) error {
	stores := []*store{s}
	for i := range together - 1 {
		stores = append(stores, &store{bench: s.bench, name: fmt.Sprint("copy", i+1), tag: 1})
	}
	copies := stores[1:]
	if err := forEach(copies, func(c *store) error { return c.add(ctx, chart) }); err != nil {
		return err
	}
	if err := forEach(stores, func(c *store) error { return c.runZae(ctx, "addon", "backup", c.name) }); err != nil {
		return err
	}

	for _, backup := range []string{"with", "without"} {
		one, err := s.timeRounds(ctx, stores[:1], backup == "with")
		if err != nil {
			return err
		}
		five, err := s.timeRounds(ctx, stores, backup == "with")
		if err != nil {
			return err
		}
		fmt.Printf("%s, %s a backup: one addon %.2fs, five %.2fs (%.2fs to %.2fs), ratio %.2f\n",
			partFiveBackups, backup, median(one), median(five), five[0], slices.Max(five), median(five)/median(one))
	}
	return forEach(copies, func(c *store) error { return c.runZae(ctx, "addon", "remove", c.name, "--yes") })
}

// timeRounds releases the stores at once in each round, and returns the sorted times in seconds.
func (s *store) timeRounds(ctx context.Context, stores []*store, newImage bool) (seconds []float64, _ error) {
	for range s.rounds {
		if err := s.awaitIdle(ctx); err != nil {
			return nil, err
		}
		began := time.Now()
		err := forEach(stores, func(c *store) error {
			if newImage {
				c.tag = 3 - c.tag
			}
			return c.release(ctx)
		})
		if err != nil {
			return nil, err
		}
		seconds = append(seconds, time.Since(began).Seconds())
	}
	slices.Sort(seconds)
	return seconds, nil
}

// forEach calls do for all stores at once.
func forEach(stores []*store, do func(*store) error) error {
	errs := make([]error, len(stores))
	var running sync.WaitGroup
	for i, s := range stores {
		running.Go(func() { errs[i] = do(s) })
	}
	running.Wait()
	return errors.Join(errs...)
}
