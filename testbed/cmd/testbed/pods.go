package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/stack"
)

// runPods publishes the example addon and the stand-in charts, and runs the zae Deployments that are later created in
// the cluster.
func runPods(ctx context.Context, b *testbed.Bed, reachable []string, progress io.Writer) (*stack.Empty, error) {
	for _, version := range []string{"1.2.0", "1.3.0"} {
		if _, _, err := (&stack.Stack{Bed: b}).PushChart(ctx, "examples/example/"+version, "example", version); err != nil {
			return nil, fmt.Errorf("push the example chart: %w", err)
		}
	}
	primary, err := stack.BuildPrimary(ctx, b.Dir)
	if err != nil {
		return nil, err
	}
	s, err := stack.StartEmpty(ctx, stack.Options{Bed: b, Primary: primary, Progress: progress}, reachable...)
	if err != nil {
		return nil, fmt.Errorf("start the pod runner: %w", err)
	}
	if err := s.UseStandIns(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("provide the stand-in operators: %w", err), s.Stop())
	}
	return s, nil
}

// appendLoopback returns a flag parser that adds a port's loopback address to addresses.
func appendLoopback(addresses *[]string) func(string) error {
	return func(port string) error {
		if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 {
			return errors.New("must be a port number")
		}
		*addresses = append(*addresses, "127.0.0.1:"+port)
		return nil
	}
}
