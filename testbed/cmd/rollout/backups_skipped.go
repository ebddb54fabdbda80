package main

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// measureSkipped compares a rollback that needs no backup with one that skips it while the storage is down.
func (s *store) measureSkipped(ctx context.Context, stopStorage func()) error {
	unneeded, err := s.timeRollbacks(ctx, s.tag)
	if err != nil {
		return err
	}
	if err := s.awaitIdle(ctx); err != nil {
		return err
	}
	stopStorage()
	skipped, err := s.timeRollbacks(ctx, 3-s.tag, "--skip-backup")
	if err != nil {
		return err
	}

	fmt.Printf("%s: a rollback of a value %.2fs, of an image with --skip-backup and no storage %.2fs (%.2fs to %.2fs)\n",
		partSkippedBackup, median(unneeded), median(skipped), skipped[0], slices.Max(skipped))
	return nil
}

// timeRollbacks releases an image's tag and rolls that back in each round. It returns the rollbacks' sorted times in seconds.
func (s *store) timeRollbacks(ctx context.Context, tag int, flags ...string) (seconds []float64, _ error) {
	next := *s
	next.tag = tag
	for range s.rounds {
		if err := next.release(ctx, flags...); err != nil {
			return nil, err
		}
		settle()
		began := time.Now()
		if err := s.runZae(ctx, append([]string{"addon", "rollback", s.name, "--yes", "--wait"}, flags...)...); err != nil {
			return nil, err
		}
		seconds = append(seconds, time.Since(began).Seconds())
	}
	slices.Sort(seconds)
	return seconds, nil
}
