package nodetest

import (
	"os"
	"os/exec"
	"testing"

	"zaentrum.io/zae/testbed/internal/debian"
)

// TestK3sRunner needs root like the node, but no cluster.
func TestK3sRunner(t *testing.T) {
	needNode(t)
	packages, err := debian.Unpack(t.Context(), t.Output(), "systemd-resolved", "libsystemd-shared", "docker-registry", "pebble")
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), "bash", "testdata/fake-runner.sh", packages, "../../hack/k3s-runner")
	cmd.Env = []string{"PATH=" + os.Getenv("PATH")}
	cmd.Stderr = t.Output()
	got, err := cmd.Output()
	const want = "example.test 10.1.0.4\nexample.org 203.0.113.1\nupload 202\nhttps://runner.example.test:14000/order-plz\n"
	if err != nil || string(got) != want {
		t.Errorf("got the error %v and\n%s\nwant\n%s", err, got, want)
	}
}
