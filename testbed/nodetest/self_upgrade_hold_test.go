package nodetest

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/loadgen"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

// TestSelfUpgrade_HeldRequests replaces the only API server while it holds requests.
func TestSelfUpgrade_HeldRequests(t *testing.T) {
	tier.Slow(t)
	h := newOnlyNode(t, node.Options{})
	h.must(h.PushRolloutApp(h.ctx))
	h.install("--set", "apps.domain="+h.Node.AppsDomain())

	t.Run("RollingUpdate", func(t *testing.T) { testHeldWhileServersOverlap(wrap(t, h.Real, nil)) })
	t.Run("Recreate", func(t *testing.T) { testHeldWhileServerStops(wrap(t, h.Real, nil)) })
}

// The new server has not seen the addon's pod go, so it may refuse the requests that the old one would hold.
func testHeldWhileServersOverlap(h *harness) {
	client := h.addRolloutAddon("overlap", "isolated", "strategy=Recreate")
	var tally loadgen.Tally
	h.must(client.During(h.ctx, &tally, func() error {
		h.run(0, "addon upgrade overlap --set startup=25s --yes")
		h.run(0, "install --yes --set apps.sessionLifetime=7h", "zae upgraded")
		h.waitPhase("overlap", "Ready")
		return nil
	}))

	h.Logf("%d of %d requests failed, and the slowest took %s", len(tally.Failed), tally.Sent, tally.Slowest)
	for _, err := range tally.Failed {
		h.must(wait.That(isUnavailable(err), "a request during the upgrade: %v", err))
	}
	h.must(wait.Equal(h.deliveredPosts("overlap"), tally.Sent-len(tally.Failed)))
}

// With Recreate, the server exits sooner than a hold would end.
func testHeldWhileServerStops(h *harness) {
	const requests = 50
	h.run(0, "install --yes --set api.strategy=Recreate")
	h.must(h.WaitForAPI(h.ctx))
	client := h.addRolloutAddon("stopped", "isolated", "strategy=Recreate")

	h.startHold("stopped")
	responses := make(chan loadgen.Response, requests)
	for range requests {
		go func() { responses <- client.Post(h.ctx) }()
	}
	h.run(0, "install --yes --set apps.sessionLifetime=8h", "zae upgraded")

	for range requests {
		r := <-responses
		refused := isUnavailable(r.Err) && strings.Contains(r.Err.Error(), "did not receive the request")
		h.must(wait.That(refused, "a held request, after %s: got %v, want zae's 503", r.Took, r.Err))
	}
	h.must(wait.Equal(h.deliveredPosts("stopped"), 0))
}

// deliveredPosts counts the requests in the journal of an addon from addRolloutAddon that has a PVC.
func (h *harness) deliveredPosts(addon string) int {
	h.Helper()
	pod := addon + "-journal"
	h.apply(fmt.Sprintf(`{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {restartPolicy: Never,
  volumes: [{name: data, persistentVolumeClaim: {claimName: %s}}],
  containers: [{name: count, image: REGISTRY/busybox:1, command: [sh, -c, 'wc -l </data/posts'], volumeMounts: [{name: data, mountPath: /data}]}]}}`, pod, addon))
	wait.For(h, "the journal is counted", func() error { return wait.Equal(h.get("pod/"+pod, ".status.phase"), "Succeeded") })
	count, err := strconv.Atoi(strings.TrimSpace(h.kubectl("logs", pod)))
	h.must(err)
	h.kubectl("delete", "pod/"+pod)
	return count
}
