package stack

import (
	"context"
	"os/exec"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"zaentrum.io/zae/testbed/images"
)

// FakeDex is what PushDex returns if there is no real Dex.
const FakeDex = "a fake Dex, because dex is not in PATH"

// PushDex pushes an image under Dex's published name to the node's registry, with that image's path and user. It holds
// the program dex from PATH, which must be static, or else cmd/fakedex. Tests log used, which states which.
func (r *Real) PushDex(ctx context.Context) (used string, _ error) {
	program, err := exec.LookPath("dex")
	used = "the real Dex, " + program
	if err != nil {
		used = FakeDex
		if program, err = BuildTestbedCommand(ctx, "fakedex", r.Home); err != nil {
			return "", err
		}
	}
	image, err := images.Image{Config: v1.Config{User: "dex:dex"}}.WithFile("/usr/local/bin/dex", program)
	if err == nil {
		_, err = r.PushImage(ctx, "dexidp/dex:v2.45.1", image)
	}
	return used, err
}
