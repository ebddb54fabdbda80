package nodetest

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// servingTemplate runs two replicas of the example's server, which keeps connections alive. Its manifest reports the
// value release as its version. With the value sidecar, creating /tmp/unready in that container makes the pod unready.
const servingTemplate = `apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Chart.Name }} }
spec:
  replicas: 2
  strategy: {rollingUpdate: {maxSurge: 2, maxUnavailable: 0}}
  selector: {matchLabels: {app: {{ .Chart.Name }} }}
  template:
    metadata: {labels: {app: {{ .Chart.Name }} }}
    spec:
      securityContext: {runAsUser: 65532}
      terminationGracePeriodSeconds: 8
      volumes: [{name: tmp, emptyDir: {}}]
      containers:
        - name: web
          image: REGISTRY/{{ .Chart.Name }}:1
          args: ["-service={{ .Chart.Name }}", "-version={{ .Values.release }}"]
          env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          lifecycle: {preStop: {sleep: {seconds: 4}}}
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 1, timeoutSeconds: 10}
        {{- if .Values.sidecar }}
        - name: sidecar
          image: REGISTRY/busybox:1
          command: [sleep, "3600"]
          readinessProbe: {exec: {command: [sh, -c, "test ! -e /tmp/unready"]}, periodSeconds: 1, timeoutSeconds: 10}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
        {{- end }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ .Chart.Name }} }
spec:
  selector: {app: {{ .Chart.Name }} }
  ports: [{port: 80, targetPort: 8080}]
`

func TestRollingUpgrade_RegistersNewManifestAndDropsNoRequest(t *testing.T) {
	h := newHarness(t)
	h.addServingAddon("rolling", "release: 0")
	stop := h.sendTraffic("rolling")
	for release := 1; release <= 20; release++ {
		h.upgradeRelease("rolling", release)
	}
	stop()
}

func TestAPIRollout_DropsNoRequest(t *testing.T) {
	h := newNamespace(t, "api-rollout")
	// The shared installation has *.apps.zae.test. The priority keeps this wildcard from taking the other portals' hosts.
	h.installReplicatedAPI("--set", "apps.domain=zae.test,api.drainSeconds=180",
		"--set-json", `ingress.annotations={"traefik.ingress.kubernetes.io/router.priority":"1"}`)
	h.addServingAddon("steady", "release: 0")
	h.addWorkloads("files", "{files: {}}")
	// The response ends 20 seconds after /tmp/stopping is created.
	h.exec("deploy/files", `mkdir /tmp/cgi-bin && cd /tmp/cgi-bin && cat > slow <<'END' && chmod +x slow
#!/bin/sh
printf 'Content-Type: text/plain\r\n\r\n'
until [ -e /tmp/stopping ]; do echo waiting; sleep 1; done
for i in $(seq 20); do echo $i; sleep 1; done
echo complete
END`)

	stop := h.sendTraffic("steady")
	for release := 1; release <= 2; release++ {
		old := h.list("pod", "app.kubernetes.io/name=zae-api")
		h.exec("deploy/files", "rm -f /tmp/stopping")
		finishDownload := h.startDownload("https://files.zae.test/cgi-bin/slow")
		h.kubectl("rollout", "restart", "deployment/zae-api")
		h.upgradeRelease("steady", release) // --wait and the registrar must survive the rollout too
		for _, pod := range old {
			wait.For(h, pod+" is stopping", func() error {
				stopping := h.get(pod, ".metadata.deletionTimestamp") != "" || h.get(pod, ".metadata.uid") == ""
				return wait.That(stopping, "it has no deletion timestamp")
			})
		}
		h.exec("deploy/files", "touch /tmp/stopping")
		h.kubectl("rollout", "status", "deployment/zae-api", "--timeout=4m")
		h.kubectl(append([]string{"wait", "--for=delete", "--timeout=4m"}, old...)...)
		if body := finishDownload(); !strings.HasSuffix(body, "20\ncomplete\n") {
			t.Errorf("the download was cut short: %q", body)
		}
	}
	stop()
}

// startDownload waits for the response's headers. The returned function reads its body.
func (h *harness) startDownload(url string) (finish func() string) {
	h.Helper()
	req, err := http.NewRequestWithContext(h.ctx, http.MethodGet, url, nil)
	h.must(err)
	req.Header.Set("Authorization", "Bearer "+h.Token)
	resp, err := h.HTTP.Transport.RoundTrip(req) //nolint:bodyclose // finish closes it
	h.must(err)
	return func() string {
		defer resp.Body.Close()
		body, err := io.ReadAll(resp.Body)
		h.must(err)
		return string(body)
	}
}

func TestProxy_LeavesUnreadyPod(t *testing.T) {
	h := newHarness(t)
	h.addServingAddon("sticky", "{release: $(POD), sidecar: true}")
	unready := h.servedVersion("sticky")
	h.kubectl("exec", unready, "-c", "sidecar", "--", "touch", "/tmp/unready")
	// Requests never pause, so that a connection could be reused forever.
	streak := 0
	wait.For(h, "20 requests in a row avoid the unready pod", func() error {
		if streak++; h.servedVersion("sticky") == unready {
			streak = 0
		}
		return wait.Equal(streak, 20)
	})
}

// addServingAddon installs a chart with servingTemplate.
func (h *harness) addServingAddon(name, values string) {
	h.Helper()
	binary, err := stack.BuildPrimary(h.ctx, h.TempDir())
	h.must(err)
	image, err := images.Program(binary)
	h.must(err)
	_, err = h.PushImage(h.ctx, name+":1", image)
	h.must(err)
	h.own("zaddon/" + name)
	h.run(0, "addon add "+h.pushChart(name, values, servingTemplate)+" --version 1.0.0 --mode shared --yes --wait")
}

// upgradeRelease upgrades an addon, and checks that the new release is registered and served when --wait returns.
func (h *harness) upgradeRelease(name string, release int) {
	h.Helper()
	want := strconv.Itoa(release)
	h.run(0, "addon upgrade "+name+" --set release="+want+" --yes --wait")
	registered := h.registeredVersion(name)
	if served := h.servedVersion(name); registered != want || served != want {
		h.Errorf("after the upgrade to %s, version %q is registered and %q is served", want, registered, served)
	}
}

// registeredVersion returns the version in an addon's registered manifest, or "".
func (h *harness) registeredVersion(name string) string {
	h.Helper()
	var discovery struct {
		Services []struct{ Service, Version string }
	}
	h.decodeGet("/api/portal/cli/discovery", &discovery)
	for _, manifest := range discovery.Services {
		if manifest.Service == name {
			return manifest.Version
		}
	}
	return ""
}

// servedVersion returns the version of the pod that the proxy reaches.
func (h *harness) servedVersion(name string) string {
	h.Helper()
	var manifest struct{ Version string }
	h.decodeGet("/portal/app/"+name+"/.well-known/zaentrum-capability.json", &manifest)
	return manifest.Version
}

func (h *harness) decodeGet(path string, into any) {
	h.Helper()
	status, body, err := h.request(http.MethodGet, path, "")
	if err != nil || status != http.StatusOK {
		h.Fatalf("GET %s: %d %s %v", path, status, body, err)
	}
	h.must(json.Unmarshal([]byte(body), into))
}

// sendTraffic sends ten requests a second through the proxy. The returned function stops and reports the failed ones.
func (h *harness) sendTraffic(name string) (stop func()) {
	var (
		requests sync.WaitGroup
		mu       sync.Mutex
		failures []string
		sent     int
	)
	open := make(chan struct{}, 20) // a short stall of the machine must not exceed the proxy's limit of 25 per user
	send := func(method, path string, want int) {
		open <- struct{}{}
		defer func() { <-open }()
		status, body, err := h.request(method, "/api/portal/apps/"+name+path, "")
		if err != nil || status != want {
			mu.Lock()
			defer mu.Unlock()
			failures = append(failures, fmt.Sprintf("%s %s: %d %s %v", time.Now().Format("15:04:05.0"), method, status, body, err))
		}
	}
	done := make(chan struct{})
	requests.Go(func() {
		ticker := time.NewTicker(100 * time.Millisecond)
		defer ticker.Stop()
		for ; ; sent++ {
			select {
			case <-done:
				return
			case <-ticker.C:
			}
			if sent%2 == 0 {
				requests.Go(func() { send(http.MethodGet, "/healthz", http.StatusOK) })
			} else {
				// No HTTP client retries a POST, which could hide a dropped connection. Only the addon returns this 405.
				requests.Go(func() { send(http.MethodPost, "/healthz", http.StatusMethodNotAllowed) })
			}
		}
	})
	stop = sync.OnceFunc(func() {
		close(done)
		requests.Wait()
		h.Logf("%d requests, %d failed", sent, len(failures))
		if len(failures) > 0 {
			h.Errorf("the first failed requests:\n%s", strings.Join(failures[:min(len(failures), 10)], "\n"))
		}
	})
	h.Cleanup(stop)
	return stop
}
