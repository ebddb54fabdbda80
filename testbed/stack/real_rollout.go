package stack

import (
	"context"
	"os"
	"path/filepath"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/images"
)

// PushRolloutApp pushes the image of the application in cmd/rollout/app, with the tags 1 and 2.
func (r *Real) PushRolloutApp(ctx context.Context) error {
	binary, err := BuildTestbedCommand(ctx, "rollout/app", r.Home)
	if err != nil {
		return err
	}
	image, err := images.Program(binary)
	if err != nil {
		return err
	}
	for _, name := range []string{"rollout:1", "rollout:2"} {
		if _, err := r.PushImage(ctx, name, image); err != nil {
			return err
		}
	}
	return nil
}

// PushRolloutChart pushes version 1.0.0 of that application's chart under a name, and returns the untagged reference.
func (r *Real) PushRolloutChart(ctx context.Context, name string) (string, error) {
	return r.PushFS(ctx, name, os.DirFS(filepath.Join(testbed.Root(), "testbed/cmd/rollout/chart")), "NAME", name)
}
