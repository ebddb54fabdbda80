package nodetest

import (
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// realDatastores is a second document for the catalog. cert-manager is a stand-in, so the operator has no webhook. The
// operator writes the configuration, which the entry point of its own Redis image would do otherwise.
const realDatastores = `---
capabilities:
  - id: redis-operator
    chart: {version: %s}
    values:
      redisOperator: {webhook: false, imageTag: test, initContainerImageTag: test}
      certmanager: {enabled: false}
      featureGates: {GenerateConfigInInitContainer: true}
      resources: {requests: {cpu: 10m, memory: 50Mi}}
workloads:
  - id: meilisearch
    chart: {version: %s}
    values: {image: {tag: v1.5.1}, readinessProbe: {periodSeconds: 1}}
`

var chartVersion = regexp.MustCompile(`(?m)^version: (\S+)`)

// newDatastoreNode starts a node with zae, the real redis-operator and Redis, and the real Meilisearch chart and server.
// Every Redis tag has the same server.
func newDatastoreNode(t *testing.T) *harness {
	t.Helper()
	program := func(name string) string { return tier.Program(t, name) }
	operatorPath, server, cli, search := program("redis-operator"), program("redis-server"), program("redis-cli"), program("meilisearch")
	charts := []string{program("charts/redis-operator"), program("charts/meilisearch")}
	h := newNode(t)
	push := func(image images.Image, err error) func(names ...string) {
		h.must(err)
		return func(names ...string) {
			for _, name := range names {
				_, err := h.PushImage(h.ctx, name, image)
				h.must(err)
			}
		}
	}
	push(images.Image{}.WithFile("/operator", operatorPath))("opstree/redis-operator:test")
	push(images.WithPrograms(h.ctx, os.Stderr, server, cli))("opstree/redis:v7.2.16", "opstree/redis:v7.2.17")
	curl, err := exec.LookPath("curl")
	h.must(err)
	push(images.WithPrograms(h.ctx, os.Stderr, curl))("curl:1")
	meilisearch, err := images.WithPrograms(h.ctx, os.Stderr, search)
	meilisearch.Config.Cmd, meilisearch.Config.WorkingDir = []string{"meilisearch", "--http-addr", "0.0.0.0:7700"}, "/meili_data"
	push(meilisearch, err)("getmeili/meilisearch:v1.5.1")

	args, err := h.PushCloudNativePG(h.ctx)
	h.must(err)
	var versions []any
	for _, chart := range charts {
		metadata, err := os.ReadFile(filepath.Join(chart, "Chart.yaml"))
		h.must(err)
		versions = append(versions, chartVersion.FindStringSubmatch(string(metadata))[1])
		_, err = h.PushFS(h.ctx, filepath.Base(chart), os.DirFS(chart))
		h.must(err)
	}
	catalog, err := os.ReadFile(h.Catalog())
	h.must(err)
	h.must(os.WriteFile(h.Catalog(), fmt.Appendf(catalog, realDatastores, versions...), 0o600))
	h.install(args...)
	h.Cleanup(func() {
		if h.Failed() {
			for _, args := range []string{
				"get redisinstances,meilisearchinstances,sts,pod -A", "logs --tail 20 -n redis-operator deploy/redis-operator",
				"logs --tail 20 --all-containers -l role", "logs --tail 20 sts/find-meilisearch",
			} {
				out, err := h.Kubectl(h.ctx, "", strings.Fields(args)...)
				h.Logf("kubectl %s: %v\n%s", args, err, out)
			}
		}
	})
	return h
}

// clientTemplate is an addon with a Redis and an HTTP client, whose environment has its bindings.
const clientTemplate = `apiVersion: v1
kind: Secret
metadata: {name: client}
stringData:
{{- range $name, $value := .Values.env }}
  {{ $name }}: {{ $value | quote }}
{{- end }}
  MANIFEST: '{"service":"client","kind":"addon","version":"1","ui":{"app":{"title":"client"},"console":true}}'
---
apiVersion: v1
kind: Service
metadata: {name: client}
spec: {selector: {app: client}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: client}
spec:
  selector: {matchLabels: {app: client}}
  template:
    metadata: {labels: {app: client}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: www, emptyDir: {}}]
      containers:
        - name: http
          image: REGISTRY/curl:1
          envFrom: [{secretRef: {name: client}}]
          command: [sh, -c, 'mkdir -p /www/.well-known && echo "$MANIFEST" > /www/.well-known/zaentrum-capability.json && exec httpd -f -p 8080 -h /www']
          volumeMounts: [{name: www, mountPath: /www}]
        - name: redis
          image: REGISTRY/opstree/redis:v7.2.16
          envFrom: [{secretRef: {name: client}}]
          command: [sleep, "3600"]
`

// clientPod has the same clients, and no binding.
const clientPod = `apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  containers:
    - {name: http, image: "REGISTRY/curl:1", command: [sleep, "3600"]}
    - {name: redis, image: "REGISTRY/opstree/redis:v7.2.16", command: [sleep, "3600"]}
`

// published returns a key of the connection Secret of a service, given as NAME-KIND.
func (h *harness) published(service, key string) string {
	h.Helper()
	value, err := base64.StdEncoding.DecodeString(h.get("secret/"+service+"-connection", ".data."+key))
	h.must(err)
	return string(value)
}

func (h *harness) execIn(pod, container, command string) string {
	h.Helper()
	return strings.TrimSpace(h.kubectl("exec", pod, "-c", container, "--", "sh", "-c", command))
}

// wantRedis runs a command through a service's published connection, once.
func (h *harness) wantRedis(name, command, want string) {
	h.Helper()
	login := fmt.Sprintf("REDISCLI_AUTH=%s redis-cli -h %s ", h.published(name+"-redis", "password"), h.published(name+"-redis", "host"))
	if got := h.execIn("reader", "redis", login+command); got != want {
		h.Errorf("%s on redis/%s returned %q, want %q", command, name, got, want)
	}
}

// search requests a path through the published connection of meilisearch/find.
func (h *harness) search(path string) string {
	h.Helper()
	return h.execIn("reader", "http",
		fmt.Sprintf("curl -sS -H 'Authorization: Bearer %s' %s%s", h.published("find-meilisearch", "password"), h.published("find-meilisearch", "uri"), path))
}

func TestDatastores(t *testing.T) {
	h := newDatastoreNode(t)
	h.apply(clientPod)
	h.run(0, "service create meilisearch/find --yes")
	h.run(0, "service create redis/pair --type replication --yes")
	h.kubectl("wait", "pod/reader", "--for=condition=Ready", "--timeout=4m")
	h.run(0, "service create redis/cache --yes --wait --timeout 5m")
	h.wantRedis("cache", "ping", "PONG") // Ready means usable, so there is no retry
	h.run(0, "service status meilisearch/find --wait")
	h.Logf("Meilisearch: %s", h.search("/version"))
	passwords := []string{h.published("cache-redis", "password"), h.published("find-meilisearch", "password")}

	h.bindAndHandOverWithoutRestart()
	h.run(0, "service status redis/pair --wait")
	h.wantRedis("pair", "set note precious", "OK")
	h.changeRedisStorageAndVersion()
	passwords = append(passwords, h.rotateRedisPassword())

	output := h.kubectl("logs", "-n", "zae-services", "deploy/zae-services") + h.kubectl("get", "events,redisinstances,meilisearchinstances", "-o", "yaml") +
		h.run(0, "service status redis/cache").String() + h.run(0, "service status meilisearch/find").String()
	for _, password := range passwords {
		if strings.Contains(output, password) {
			h.Error("the log, an event or a status contains a password")
		}
	}
}

func (h *harness) bindAndHandOverWithoutRestart() {
	servers := func() (state string) {
		for _, name := range []string{"cache-redis", "find-meilisearch"} {
			state += h.get("pod/"+name+"-0", ".metadata.uid} {.status.containerStatuses[0].restartCount") + " " + h.get("statefulset/"+name, ".status.updateRevision") + "\n"
		}
		return state
	}
	before := servers()
	bindings := map[string]string{
		"env.REDIS_HOST": "redis/cache:host", "env.REDISCLI_AUTH": "redis/cache:password", "env.SEARCH": "meilisearch/find", "env.KEY": "meilisearch/find:password",
	}
	var bind, unbind string
	for path, service := range bindings {
		bind, unbind = bind+" --bind "+path+"="+service, unbind+" --unbind "+path
	}
	h.run(0, "addon add "+h.pushChart("client", "env: {}", clientTemplate)+" --version 1.0.0 --yes --wait"+bind)
	h.execIn("deploy/client", "redis", `redis-cli -h "$REDIS_HOST" set note precious`)
	h.execIn("deploy/client", "http",
		`curl -fsS -H "Authorization: Bearer $KEY" -H 'Content-Type: application/json' -d '[{"id": 1, "note": "precious"}]' "$SEARCH/indexes/notes/documents"`)
	for _, service := range []string{"redis/cache", "meilisearch/find"} {
		h.run(0, "service update "+service+" --deletion-policy Retain --yes --wait")
	}
	h.run(0, "addon upgrade client --yes --wait"+unbind)
	h.wantRedis("cache", "get note", "precious")

	h.kubectl("delete", "secret/cache-redis-auth")
	wait.For(h, "the Secret is restored", func() error { return wait.NotEqual(h.get("secret/cache-redis-auth", ".metadata.uid"), "") })
	h.wantRedis("cache", "get note", "precious")

	h.run(0, "service delete meilisearch/find --yes --wait")
	h.run(0, "service create meilisearch/find --adopt find-meilisearch --yes --wait")
	wait.For(h, "the document is indexed", func() error { return wait.Contains(h.search("/indexes/notes/documents/1"), "precious") })
	if after := servers(); after != before {
		h.Errorf("a server restarted; its pod, restarts and revision changed from\n%sto\n%s", before, after)
	}
}

func (h *harness) changeRedisStorageAndVersion() {
	h.run(1, "service update redis/cache --storage 5Gi --yes --wait", "cannot grow to 5Gi")
	h.run(1, "service update redis/cache --storage-class block --yes --wait", "cannot change from storage class")
	h.run(0, "service update redis/cache --version 7.2.99 --yes", "changes from 7.2.16 to 7.2.99")
	wait.For(h, "the status names the missing image", func() error {
		return wait.Contains(h.get("redisinstances/cache", ".status.message"), "ImagePullBackOff: image quay.io/opstree/redis:v7.2.99")
	})
	h.run(0, "service update redis/cache --version 7.2.17 --yes --wait")
	if image := h.get("pod/cache-redis-0", ".spec.containers[0].image"); !strings.HasSuffix(image, ":v7.2.17") {
		h.Errorf("the service is Ready, but the pod runs %s", image)
	}
	h.wantRedis("cache", "get note", "precious")
	h.run(1, "service update redis/cache --version 7.0.15 --yes", "cannot read the data of version 7.2.17")
}

// rotateRedisPassword returns the new password.
func (h *harness) rotateRedisPassword() string {
	old := h.published("cache-redis", "password")
	h.wantRedis("cache", "set latest kept", "OK")
	h.run(0, "service rotate redis/cache --yes --wait --timeout 3m")
	h.wantRedis("cache", "get latest", "kept")
	refusal := h.execIn("reader", "redis", fmt.Sprintf("REDISCLI_AUTH=%s redis-cli -h %s ping 2>&1", old, h.published("cache-redis", "host")))
	if !strings.Contains(refusal, "WRONGPASS") {
		h.Errorf("Redis answered the old password with %q", refusal)
	}
	return h.published("cache-redis", "password")
}
