package nodetest

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/loadgen"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

// Two API servers run on the first node, and the addons on a worker.
func TestRollouts(t *testing.T) {
	h := newOnlyNode(t, node.Options{Workers: 1})
	worker := h.Node.Workers()[0]
	h.kubectl("cordon", worker)
	h.installForRollouts()
	h.kubectl("uncordon", worker)
	h.kubectl("cordon", node.Name)

	for _, c := range []struct {
		name string
		run  func(*harness)
	}{
		{"old pod ignores SIGTERM", testIgnoredSIGTERM},
		{"old pod exits", testRollingUpdate},
		{"Recreate", testRecreate},
		{"full queue", testFullQueue},
	} {
		t.Run(c.name, func(t *testing.T) { c.run(wrap(t, h.Real, nil)) })
	}
}

// installForRollouts installs two API servers and a repository, and pushes the application of make bench-rollout.
func (h *harness) installForRollouts() {
	h.must(h.PushRolloutApp(h.ctx))
	_, err := h.PushRestic(h.ctx)
	h.must(err)
	stopS3, err := h.ServeS3(h.ctx, seededStorage(h.T), s3Address, s3AccessKey+","+s3SecretKey)
	h.must(err)
	h.Cleanup(stopS3)

	h.startExternalPostgres().connect(h)
	database := net.JoinHostPort(h.get("nodes", ".items[0].status.addresses[0].address"), "5432")
	h.kubectl("create", "namespace", h.Namespace)
	h.kubectl("create", "secret", "generic", "database", "--from-literal=password=unused")
	h.kubectl("create", "secret", "generic", "zae-backups", "--from-literal=RESTIC_PASSWORD="+resticPassword,
		"--from-literal=AWS_ACCESS_KEY_ID="+s3AccessKey, "--from-literal=AWS_SECRET_ACCESS_KEY="+s3SecretKey)
	h.install("--set", strings.Join([]string{
		"apps.domain=" + h.Node.AppsDomain(), "addonBackups.repository=" + repository, noSchedule,
		"api.replicas=2", "postgresql.url=postgres://app@" + database + "/app", "postgresql.passwordSecret.name=database",
	}, ","))
}

// addRolloutAddon installs the chart of make bench-rollout, and returns a client for it.
func (h *harness) addRolloutAddon(name, mode string, values ...string) *loadgen.Client {
	h.Helper()
	ref, err := h.PushRolloutChart(h.ctx, name)
	h.must(err)
	h.own("zaddon/" + name)
	h.run(0, "addon add "+ref+" --version 1.0.0 --yes --wait --mode "+mode+" --set "+strings.Join(values, " --set "))

	client := loadgen.NewClient(h.Real, name, mode == "shared")
	h.Cleanup(client.Close)
	return client
}

// changeUnderLoad runs commands that replace an addon's pods, and checks that no request fails or reaches a replaced pod.
func (h *harness) changeUnderLoad(client *loadgen.Client, commands ...string) (sent int) {
	h.Helper()
	for _, command := range commands {
		var tally loadgen.Tally
		h.must(client.During(h.ctx, &tally, func() error {
			h.run(0, command)
			return nil
		}))
		h.Logf("%s: %d requests, the slowest took %s", command, tally.Sent, tally.Slowest)
		if err := tally.Err(); err != nil {
			h.Errorf("%s: %v", command, err)
		}
		sent += tally.Sent
	}
	return sent
}

func testIgnoredSIGTERM(h *harness) {
	client := h.addRolloutAddon("stubborn", "isolated", "sigterm=ignore", "publishNotReadyAddresses=true")
	socket := h.openEchoSocket("stubborn")

	h.changeUnderLoad(client, "addon upgrade stubborn --set version=v2 --yes --wait")
	h.must(wait.Equal(h.registeredVersion("stubborn"), "v2"))
	_, err := io.WriteString(socket, "still open\n")
	h.must(err)
	echo, err := bufio.NewReader(socket).ReadString('\n')
	h.must(err)
	h.must(wait.Equal(echo, "still open\n"))

	h.changeUnderLoad(client, "addon restart stubborn --wait")
}

func (h *harness) openEchoSocket(addon string) io.ReadWriter {
	h.Helper()
	req, err := http.NewRequestWithContext(h.ctx, http.MethodGet, h.AddonURL(addon)+"/socket", nil)
	h.must(err)
	req.Header = http.Header{"Authorization": {"Bearer " + h.Token}, "Connection": {"Upgrade"}, "Upgrade": {"websocket"}}
	resp, err := h.HTTP.Transport.RoundTrip(req) //nolint:bodyclose // the cleanup closes it
	h.must(err)
	h.Cleanup(func() { resp.Body.Close() })
	h.must(wait.Equal(resp.StatusCode, http.StatusSwitchingProtocols))
	return resp.Body.(io.ReadWriter)
}

func testRollingUpdate(h *harness) {
	client := h.addRolloutAddon("rolling", "shared", "replicas=2")
	h.changeUnderLoad(client, "addon upgrade rolling --set version=v2 --yes --wait", "addon rollback rolling --yes --wait")
}

func testRecreate(h *harness) {
	client := h.addRolloutAddon("volume", "isolated", "strategy=Recreate", "startup=1s")
	h.changeUnderLoad(client, "addon upgrade volume --set version=v2 --yes --wait", "addon backup volume")

	// Without a readiness probe, the new pod is ready before it listens.
	shared := h.addRolloutAddon("unprobed", "shared", "strategy=Recreate", "startup=1s", "probe=false")
	h.changeUnderLoad(shared, "addon restart unprobed --wait")

	h.kubectl("scale", "deployment/unprobed", "--replicas=0")
	h.expectUnavailable(shared)
	h.run(0, "addon upgrade volume --set version=crash --yes")
	h.expectUnavailable(client)
}

// expectUnavailable waits until an addon's requests fail without having been held.
func (h *harness) expectUnavailable(client *loadgen.Client) {
	h.Helper()
	wait.For(h, "the addon is unavailable", func() error {
		r := client.Post(h.ctx)
		if r.Err == nil {
			return wait.That(false, "%s answers", r.Pod)
		}
		h.Logf("after %s: %v", r.Took, r.Err)
		return wait.That(strings.Contains(r.Err.Error(), "cannot be reached"), "%v", r.Err)
	})
}

// startHold replaces the pod of an addon with Recreate by one that does not become ready, and waits until the old one is gone.
func (h *harness) startHold(name string) {
	h.Helper()
	old := h.list("pod", "app="+name)[0]
	h.run(0, "addon upgrade "+name+" --set startup=10m --yes")
	h.kubectl("wait", "--for=delete", old)
}

func testFullQueue(h *harness) {
	const held, surplus = 1500, 20
	h.kubectl("scale", "deployment/zae-api", "--replicas=1")
	other := h.addRolloutAddon("other", "isolated", "replicas=1")
	client := h.addRolloutAddon("crowded", "isolated", "strategy=Recreate")
	wait.For(h, "one API server is left", func() error { return wait.Len(h.list("pod", "app.kubernetes.io/name=zae-api"), 1) })

	h.startHold("crowded")
	responses := make(chan loadgen.Response, held+surplus)
	for range cap(responses) {
		go func() { responses <- client.Post(h.ctx) }()
	}
	for range surplus {
		if r := <-responses; r.Err == nil || !strings.Contains(r.Err.Error(), "too many requests are waiting") {
			h.Fatalf("a request beyond the limit: got %+v", r)
		}
	}
	h.must(other.Post(h.ctx).Err)
	h.run(0, "addon list", "crowded")

	h.run(0, "addon upgrade crowded --set startup=0s --yes")
	for range held {
		h.must((<-responses).Err)
	}
	h.must(wait.Equal(h.get(h.list("pod", "app.kubernetes.io/name=zae-api")[0], ".status.containerStatuses[0].restartCount"), "0"))
}
