package nodetest

import (
	"context"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/releases"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

var latestRelease = releases.Latest()

const (
	apiPods = "app.kubernetes.io/name=zae-api"
	// addByteCounter adds a page that responds with the size of the request's body.
	addByteCounter = `mkdir /tmp/cgi-bin && cd /tmp/cgi-bin && cat > count <<'END' && chmod +x count
#!/bin/sh
printf 'Content-Type: text/plain\r\n\r\n%s' "$(head -c "$CONTENT_LENGTH" | wc -c)"
END`
)

// installRelease installs a release on SQLite, with an application that a user has signed in to. The node's CLI is the
// symbolic link that it returns.
func installRelease(h *harness, commit string) (v *appVisit, link string) {
	link = filepath.Join(h.TempDir(), "zae")
	h.useCLI(link, filepath.Join(os.Getenv("ZAE_RELEASES"), "zae-"+commit, "bin", "zae"))
	var err error
	h.Real, err = stack.OnNode(h.Node, stack.Options{Zae: link, Namespace: h.Namespace})
	h.must(err)

	h.install("--set", "apps.domain="+h.Node.AppsDomain())
	h.addWorkloads("files", "{files: {}}")
	h.exec("deploy/files", addByteCounter)
	return visitAppWithToken(h, "files", h.Token), link
}

func (h *harness) useCLI(link, program string) {
	h.must(os.RemoveAll(link))
	h.must(os.Symlink(program, link))
}

// The API server of 0.10.0 stops without a delay, so the upgrade from it announces that requests can fail.
func TestSelfUpgrade_From0_10_0(t *testing.T) {
	tier.Slow(t)
	v, link := installRelease(newNode(t), releases.Commit("0.10.0"))
	addonPod := v.list("pod", "app=files")[0]

	v.useCLI(link, zae)
	v.failuresDuring("the upgrade from 0.10.0", func() {
		v.Log(v.run(0, "install --yes --push-image "+v.Registry+"/tools", "a few seconds"))
	})
	v.wantCounted(strings.NewReader("abc"), 3)
	v.must(wait.Equal(v.get(addonPod, ".status.containerStatuses[0].restartCount"), "0"))
}

// TestSelfUpgrade upgrades zae from the latest release, while a signed-in user sends ten requests a second to an application.
func TestSelfUpgrade(t *testing.T) {
	tier.Slow(t)
	v, link := installRelease(newNode(t), latestRelease)
	h := v.harness
	addonPod := h.list("pod", "app=files")[0]
	push := "--push-image " + h.Registry + "/tools"

	h.useCLI(link, zae)
	v.wantUninterrupted("the upgrade from the release", func() { h.Log(h.run(0, "install --yes "+push, "zae upgraded")) })

	program, err := os.ReadFile(zae)
	h.must(err)
	h.must(os.WriteFile(link+"-next", append(program, 0), 0o700))
	h.useCLI(link, link+"-next")
	v.wantUninterrupted("a new image", func() { v.upgradeDuringUpload(push) })
	v.wantUninterrupted("a changed setting", func() { v.upgradeDuringUpload("--set apps.sessionLifetime=9h") })
	v.wantUninterrupted("a missing image", func() { h.failAndReturn("--image "+h.Registry+"/zae:typo", "not found") })

	h.kubectl("create", "secret", "generic", "generic", "--from-literal=a=b")
	v.wantUninterrupted("a crashing setting", func() { h.failAndReturn("--set registrySecret=generic", "exited with code 2") })

	h.kubectl("create", "quota", "team", "--hard=limits.cpu=32")
	wait.For(h, "the quota is in effect", func() error { return wait.NotEqual(h.get("resourcequotas/team", ".status.used"), "") })
	v.wantUninterrupted("a refused pod", func() {
		h.Log(h.run(1, "install --yes --set podLabels.a=b", "must specify limits.cpu", "nothing was changed"))
		h.failAndReturn("--set podLabels.a=b --skip-pod-check", "quota team requires")
	})
	h.kubectl("delete", "quota", "team")

	v.returnFromOutage()
	h.must(wait.Equal(h.get(addonPod, ".status.containerStatuses[0].restartCount"), "0"))
}

// returnFromOutage follows the hint after a crashing pod has taken the only room for an API server.
func (v *appVisit) returnFromOutage() {
	v.kubectl("create", "quota", "full", "--hard=pods="+strconv.Itoa(len(v.list("pod", ""))))
	wait.For(v, "the quota is in effect", func() error { return wait.NotEqual(v.get("resourcequotas/full", ".status.used"), "") })

	const tooSmall = "--set api.resources.limits.memory=10Mi,api.resources.requests.memory=10Mi"
	failed := v.run(1, "install --yes --timeout 1m "+tooSmall, "no API server is ready")
	v.Log(failed)

	v.goBack(failed)
	wait.For(v, "the application responds", func() error {
		_, body, _ := v.send(http.MethodPost, v.origin+"/cgi-bin/count", "abc")
		return wait.Equal(body, "3")
	})
}

// goBack runs the command in the hint of a failed upgrade.
func (h *harness) goBack(failed stack.Result) {
	_, command, _ := strings.Cut(failed.Stderr, "go back: zae ")
	h.run(0, command+" --yes", "zae upgraded")
}

// failAndReturn runs an upgrade that fails, and then the command in its hint.
func (h *harness) failAndReturn(flags, cause string) {
	serving := strings.Join(h.list("pod", apiPods), " ")
	failed := h.run(1, "install --yes "+flags, cause, "still served by "+h.Registry+"/tools/zae:")
	h.Log(failed)
	wait.For(h, "zae check reports the rollout", func() error { return wait.Contains(h.run(0, "check").Stdout, "rollout zae-api") })
	h.Log(h.run(1, "check --strict", cause))

	h.goBack(failed)
	wait.For(h, "only the old pod remains", func() error { return wait.Equal(strings.Join(h.list("pod", apiPods), " "), serving) })
	if check := h.run(0, "check"); strings.Contains(check.Stdout, "rollout") {
		h.Errorf("after the return: %s", check)
	}
}

// upgradeDuringUpload starts an upload once the release is applied, and continues it for 30 seconds after the old pod
// begins to terminate.
func (v *appVisit) upgradeDuringUpload(flags string) {
	old := v.list("pod", apiPods)[0]
	generation := v.get("deploy/zae-api", ".metadata.generation")
	var background sync.WaitGroup
	defer background.Wait()
	background.Go(func() {
		r, err := v.Zae(v.ctx, stack.Call{Args: strings.Fields("install --yes " + flags)})
		if err != nil || r.Exit != 0 || strings.Contains(r.Stderr, "Downtime") {
			v.Errorf("%v\n%s", err, r)
		}
	})
	wait.For(v, "the release is applied", func() error { return wait.NotEqual(v.get("deploy/zae-api", ".metadata.generation"), generation) })

	const seconds = 30
	part := make([]byte, 64<<10)
	body, upload := io.Pipe()
	defer upload.Close()
	background.Go(func() { v.wantCounted(body, (seconds+1)*len(part)) })
	_, err := upload.Write(part)
	v.must(err)

	wait.For(v, "the old pod is stopping", func() error { return wait.NotEqual(v.get(old, ".metadata.deletionTimestamp"), "") })
	pace := time.Tick(time.Second)
	for range seconds {
		<-pace
		_, err := upload.Write(part)
		v.must(err)
	}
	v.must(upload.Close())
}

func (v *appVisit) wantCounted(body io.Reader, size int) {
	req, err := http.NewRequestWithContext(v.ctx, http.MethodPost, v.origin+"/cgi-bin/count", body)
	if err != nil {
		v.Error(err)
		return
	}
	req.ContentLength = int64(size)
	resp, err := v.HTTP.Do(req)
	if err != nil {
		v.Errorf("the upload: %v", err)
		return
	}
	defer resp.Body.Close()

	if counted, err := io.ReadAll(resp.Body); string(counted) != strconv.Itoa(size) {
		v.Errorf("the upload of %d bytes: %s %q %v", size, resp.Status, counted, err)
	}
}

func (v *appVisit) wantUninterrupted(name string, change func()) {
	if failed := v.failuresDuring(name, change); failed > 0 {
		v.Errorf("%s interrupted the application", name)
	}
}

// failuresDuring counts the requests that fail from the start of a change until one API server remains.
func (v *appVisit) failuresDuring(name string, change func()) int {
	var requests sync.WaitGroup
	var sent, failed atomic.Int64
	open := make(chan struct{}, 20) // a stall of the machine must not exceed the proxy's limit per user
	send := func() {
		open <- struct{}{}
		defer func() { <-open }()
		sent.Add(1)
		// No client retries a POST, which could hide a dropped connection.
		if status, body, err := v.send(http.MethodPost, v.origin+"/cgi-bin/count", "abc"); body != "3" {
			failed.Add(1)
			v.Logf("%s: %d %.80s %v", time.Now().Format("15:04:05.0"), status, body, err)
		}
	}

	ctx, stop := context.WithCancel(v.ctx)
	defer requests.Wait()
	defer stop()
	requests.Go(func() {
		for pace := time.Tick(100 * time.Millisecond); ctx.Err() == nil; <-pace {
			requests.Go(send)
		}
	})

	change()
	wait.For(v, "one API server remains", func() error { return wait.Len(v.list("pod", apiPods), 1) })
	stop()
	requests.Wait()
	v.Logf("%s: %d of %d requests failed", name, failed.Load(), sent.Load())
	return int(failed.Load())
}
