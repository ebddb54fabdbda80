package stack

import (
	"context"
	"net/http"
	"os"
	"os/exec"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"zaentrum.io/zae/testbed/images"
)

// ServeS3 runs rclone's S3 server on a directory, at an address in the node's network. Each key is ACCESS_KEY,SECRET_KEY.
// It returns once the server listens.
func (r *Real) ServeS3(ctx context.Context, dir, address string, keys ...string) (stop func(), err error) {
	rclone, err := images.RcloneProgram(ctx, os.Stderr)
	if err != nil {
		return nil, err
	}
	cmd := exec.CommandContext(ctx, r.Node.Enter, rclone, "serve", "s3", dir, "--config=", "--quiet", "--etag-hash=", "--addr", address)
	for _, key := range keys {
		cmd.Args = append(cmd.Args, "--auth-key", key)
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	stop = func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	}

	err = wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, 4*time.Minute, true, func(ctx context.Context) (bool, error) {
		return r.answers(ctx, "http://"+address), nil
	})
	if err != nil {
		stop()
		return nil, err
	}
	return stop, nil
}

// answers reports whether a URL returns any response.
func (r *Real) answers(ctx context.Context, url string) bool {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return false
	}
	resp, err := r.HTTP.Do(req)
	return err == nil && resp.Body.Close() == nil
}
