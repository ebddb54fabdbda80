package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/loadgen"
)

const (
	// storeAddon is the name of backup-chart, and of its objects.
	storeAddon = "store"

	largeBytes = 1 << 30
	largeFiles = 10000
)

// timedRelease is the outcome of one release under load.
type timedRelease struct {
	took  time.Duration
	tally loadgen.Tally
}

// backupCost has the rounds of one part.
type backupCost struct {
	part          string
	without, with []timedRelease
}

// store is an addon with a PVC and a database, which gets requests during each release.
type store struct {
	*bench
	name   string
	client *loadgen.Client
	tag    int // of the deployed image
}

// runBackups times releases with and without a backup, in turn.
func (b *bench) runBackups(ctx context.Context) error {
	services, err := b.cluster.PushCloudNativePG(ctx)
	if err != nil {
		return err
	}
	if err := b.install(ctx, services...); err != nil {
		return err
	}
	stopS3, err := b.startRepository(ctx)
	if err != nil {
		return err
	}
	stopS3 = sync.OnceFunc(stopS3)
	defer stopS3()

	chart, err := b.cluster.PushFS(ctx, storeAddon, os.DirFS(filepath.Join(testbed.Root(), "testbed/cmd/rollout/backup-chart")))
	if err != nil {
		return err
	}
	s := &store{bench: b, name: storeAddon, client: loadgen.NewClient(b.cluster, storeAddon, false), tag: 1}
	defer s.client.Close()
	if err := s.add(ctx, chart); err != nil {
		return err
	}

	// The storage stays down after the last part.
	for _, part := range []struct {
		name string
		run  func() error
	}{
		{partSmallBackup, func() error { return s.measure(ctx, partSmallBackup) }},
		{partFiveBackups, func() error { return s.measureTogether(ctx, chart) }},
		{partLargeBackup, func() error { return s.measure(ctx, partLargeBackup) }},
		{partSkippedBackup, func() error { return s.measureSkipped(ctx, stopS3) }},
	} {
		if b.runs(part.name) {
			err = errors.Join(err, part.run())
		}
	}
	return err
}

func (s *store) add(ctx context.Context, chart string) error {
	return s.runZae(ctx, "addon", "add", chart, "--name", s.name, "--version=1.0.0", "--create-services", "--yes", "--wait", "--timeout=15m")
}

func (s *store) measure(ctx context.Context, part string) error {
	cost := backupCost{part: part}
	if part == partLargeBackup {
		if err := s.fillVolume(ctx); err != nil {
			return err
		}
	}
	// The first backup also pulls the images and uploads every file, so it is not counted.
	if err := s.runZae(ctx, "addon", "backup", s.name); err != nil {
		return err
	}

	for range s.rounds {
		without, err := s.timeRelease(ctx)
		if err != nil {
			return err
		}
		s.tag = 3 - s.tag
		with, err := s.timeRelease(ctx)
		if err != nil {
			return err
		}
		fmt.Fprintf(os.Stderr, "%s: %.1f s without a backup, held for %.1f s; %.1f s with one, held for %.1f s\n",
			part, without.took.Seconds(), without.tally.Held.Seconds(), with.took.Seconds(), with.tally.Held.Seconds())
		cost.without = append(cost.without, without)
		cost.with = append(cost.with, with)
	}
	return reportBackups(cost)
}

// timeRelease replaces the pod. That takes a backup only if the tag has changed.
func (s *store) timeRelease(ctx context.Context) (timed timedRelease, _ error) {
	if err := s.awaitIdle(ctx); err != nil {
		return timed, err
	}
	err := s.client.During(ctx, &timed.tally, func() error {
		began := time.Now()
		err := s.release(ctx)
		timed.took = time.Since(began)
		return err
	})
	return timed, err
}

func (s *store) release(ctx context.Context, flags ...string) error {
	values := fmt.Sprintf("--set=version=v%s,tag=%d", rand.Text(), s.tag)
	return s.runZae(ctx, append([]string{"addon", "upgrade", s.name, values, "--yes", "--wait"}, flags...)...)
}

// awaitIdle waits for all addons and for the tasks that follow a backup, such as a prune, which would delay the next one.
func (s *store) awaitIdle(ctx context.Context) error {
	const unfinished = `{{range .items}}{{if not (eq (print .status.phase) "Succeeded" "Failed")}}{{.metadata.name}}{{end}}{{end}}`
	err := wait.PollUntilContextTimeout(ctx, 500*time.Millisecond, 5*time.Minute, true, func(ctx context.Context) (bool, error) {
		tasks, err := s.cluster.Kubectl(ctx, "", "get", "zaentrumbackuptasks", "-o", "go-template="+unfinished)
		return strings.TrimSpace(tasks) == "", err
	})
	if err != nil {
		return fmt.Errorf("wait for the backup tasks: %w", err)
	}
	if _, err := s.cluster.Kubectl(ctx, "", "wait", "--for=condition=Ready", "--timeout=5m", "zaddon", "--all"); err != nil {
		return err
	}
	settle()
	return nil
}

// fillVolume writes random files to the volume's directory on the node.
func (s *store) fillVolume(ctx context.Context) error {
	volume, err := s.cluster.Kubectl(ctx, "", "get", "pvc/"+s.name, "-o", "jsonpath={.spec.volumeName}")
	if err != nil {
		return err
	}
	data := make([]byte, largeBytes/largeFiles)
	for i := range largeFiles {
		dir := filepath.Join(s.cluster.Node.Dir, "volumes", strings.TrimSpace(volume), strconv.Itoa(i%100))
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return err
		}
		_, _ = rand.Read(data) // never fails
		if err := os.WriteFile(filepath.Join(dir, strconv.Itoa(i)), data, 0o644); err != nil {
			return err
		}
	}
	syscall.Sync()
	return nil
}
