package nodetest

import (
	"net/http"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/loadgen"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

// Two API servers get the requests.
func TestHeldRequests(t *testing.T) {
	tier.Slow(t)
	h := newOnlyNode(t, node.Options{})
	h.installForRollouts()

	for _, c := range []struct {
		name string
		run  func(*harness)
	}{
		{"20,000 requests", testManyRequests},
		{"restore", testHeldDuringRestore},
		{"removal", testHeldDuringRemoval},
		{"change of access", testHeldDuringChangeOfAccess},
	} {
		t.Run(c.name, func(t *testing.T) { c.run(wrap(t, h.Real, nil)) })
	}
}

func testManyRequests(h *harness) {
	type addon struct {
		client   *loadgen.Client
		commands []string
	}
	var addons []addon
	for _, mode := range []string{"isolated", "shared"} {
		rolling, recreated := "rolling-"+mode, "recreated-"+mode
		addons = append(addons,
			addon{h.addRolloutAddon(rolling, mode, "replicas=1"), replacingCommands(rolling)},
			addon{h.addRolloutAddon(recreated, mode, "strategy=Recreate", "startup=1s"), append(replacingCommands(recreated), "addon backup "+recreated)},
		)
	}

	sent := 0
	for sent < 20000 {
		for _, a := range addons {
			sent += h.changeUnderLoad(a.client, a.commands...)
		}
	}
	h.Logf("%d requests in all", sent)
}

// replacingCommands returns commands that each replace an addon's pods, and that can be repeated.
func replacingCommands(name string) []string {
	return []string{
		"addon upgrade " + name + " --set version=v2 --yes --wait",
		"addon rollback " + name + " --yes --wait",
		"addon restart " + name + " --wait",
	}
}

// A restore can take longer than requests are held. Those then get zae's 503, before the client gives up.
func testHeldDuringRestore(h *harness) {
	client := h.addRolloutAddon("restored", "isolated", "strategy=Recreate")
	h.run(0, "addon backup restored")

	var tally loadgen.Tally
	h.must(client.During(h.ctx, &tally, func() error {
		h.run(0, "addon restore restored --yes")
		return nil
	}))
	h.Logf("%d of %d requests failed, and the slowest took %s", len(tally.Failed), tally.Sent, tally.Slowest)
	for _, err := range tally.Failed {
		h.must(wait.That(isUnavailable(err), "a request during the restore: %v", err))
	}
	h.must(wait.Equal(tally.Stale, 0))
	h.must(client.Post(h.ctx).Err)
}

func testHeldDuringRemoval(h *harness) {
	client := h.addRolloutAddon("removed", "isolated", "strategy=Recreate")
	held := h.holdRequest(client, "removed")

	h.run(0, "addon remove removed --yes")
	r := <-held
	h.Logf("after %s: %v", r.Took, r.Err)
	h.must(wait.That(isUnavailable(r.Err), "the held request: got %+v, want 503", r))
}

func testHeldDuringChangeOfAccess(h *harness) {
	client := h.addRolloutAddon("reassigned", "isolated", "strategy=Recreate")
	held := h.holdRequest(client, "reassigned")

	h.run(0, "addon upgrade reassigned --mode shared --set startup=1s --yes --wait")
	r := <-held
	h.Logf("after %s: %v", r.Took, r.Err)
	h.must(wait.That(isUnavailable(r.Err), "the held request: got %+v, want 503", r))
}

func (h *harness) holdRequest(client *loadgen.Client, name string) <-chan loadgen.Response {
	h.startHold(name)
	held := make(chan loadgen.Response, 1)
	go func() { held <- client.Post(h.ctx) }()
	return held
}

func isUnavailable(err error) bool {
	return err != nil && strings.Contains(err.Error(), http.StatusText(http.StatusServiceUnavailable))
}
