package e2e

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"strings"

	"zaentrum.io/zae/testbed/internal/wait"
)

const carriedObjects = `{{- $name := .Release.Name }}
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec: {selector: {app: {{ $name }}}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Secret
metadata: {name: {{ $name }}}
stringData:
  token: {{ .Values.token | default "none" | quote }}
  database: {{ .Values.database | default "none" | quote }}
  key: {{ .Values.key | quote }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ $name }}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }}}
spec:
  selector: {matchLabels: {app: {{ $name }}}}
  template:
    metadata:
      labels: {app: {{ $name }}}
    spec:
      containers:
        - name: app
          image: "registry.invalid/app:{{ .Chart.Version }}"
          env: [{name: level, value: {{ .Values.level | quote }}}]
{{- if eq .Values.level "broken" }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: {{ $name }}}
spec:
  backoffLimit: 0
  template:
    metadata: {annotations: {testbed.zaentrum.io/fault: fail}}
    spec:
      restartPolicy: Never
      containers: [{name: migrate, image: "registry.invalid/app:1"}]
{{- end }}
`

const carriedSchema = `{"properties": {
  "level": {"type": "string"},
  "token": {"type": "string", "writeOnly": true},
  "database": {"type": "string", "writeOnly": true},
  "key": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-base64-32"}}}`

// probedPath is served by the provider, which stands in for every Service.
const probedPath = "/.well-known"

// carried is one addon in TestCarryOver. Its methods make the calls of the settings page, in web/src/flow.
type carried struct {
	*harness
	name, chart, token string
}

func (h *harness) newCarried(name string) *carried {
	h.Helper()
	c := &carried{harness: h, name: name, token: h.token("admin", "zae")}
	for _, version := range []string{"1.0.0", "1.1.0", "1.2.0"} {
		c.pushVersion(version, "token")
	}
	return c
}

// pushVersion pushes a version of the chart. tokenInput is the name of its secret input.
func (c *carried) pushVersion(version, tokenInput string) {
	c.Helper()
	ref, _, err := c.PushArchive(c.ctx, tarball(c.T,
		tarEntry{name: c.name + "/Chart.yaml", text: fmt.Sprintf(`{apiVersion: v2, name: %s, version: %s,
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: %[1]s, zaentrum.io/manifest: "{}"}}`, c.name, version)},
		tarEntry{name: c.name + "/values.yaml", text: "level: default"},
		tarEntry{name: c.name + "/values.schema.json", text: strings.ReplaceAll(carriedSchema, "token", tokenInput)},
		tarEntry{name: c.name + "/templates/all.yaml", text: strings.ReplaceAll(carriedObjects, "token", tokenInput)},
	), c.name, version)
	c.must(err)
	c.chart = ref
}

// inputs returns the fields of a request that set every part of the addon.
func (c *carried) inputs(version, level, token, service string, publicPaths ...string) object {
	return object{
		"version": version, "values": object{"level": level}, "secretValues": object{"token": token},
		"secretRefs": object{"database": object{"name": "zaentrum-addon-" + c.name + "-bind.postgres." + c.name + "-" + service, "key": "uri"}},
		"route":      object{"mode": "Isolated", "access": "SignedIn", "publicPaths": publicPaths},
	}
}

func (c *carried) send(method, path string, body any) object {
	c.Helper()
	var text []byte
	if body != nil {
		text, _ = json.Marshal(body) // plain data
	}
	r := c.request(c.token, method, "/api/portal/"+path, string(text))
	if r.status/100 != 2 {
		c.Fatalf("%s %s: %d: %s", method, path, r.status, r.text)
	}
	return r.doc
}

func (c *carried) path() string { return "addon-charts/" + c.name }

// preview plans a request, which is a create or a patch. If inherit is set, it first completes the request.
func (c *carried) preview(kind string, request, inherit object) object {
	c.Helper()
	if inherit != nil {
		inherited, _ := c.send("POST", "addon-previews", object{"name": c.name, kind: request, "inherit": inherit})["inherited"].(object)
		delete(inherited, "notes")
		delete(inherited, "keptValues")
		maps.Copy(request, inherited)
	}
	return c.send("POST", "addon-previews", object{"name": c.name, kind: request})
}

// store writes a request, and returns the addon once it is planned.
func (c *carried) store(kind string, request object) (addon object) {
	c.Helper()
	if kind == "create" {
		c.send("POST", "addon-charts", request)
	} else {
		request["suspend"] = true
		c.send("PATCH", c.path(), request)
	}
	c.waitPhase(c.name, "Planned")
	wait.For(c, "the API has the plan", func() error {
		addon = c.send("GET", c.path(), nil)
		return wait.That(addon["phase"] == "Planned" && addon["generation"] == addon["observedGeneration"], "%v", addon["message"])
	})
	return addon
}

// submit previews, stores and installs a request. It returns the plan that the page shows, as JSON.
func (c *carried) submit(kind string, request, inherit, install object) string {
	c.Helper()
	preview := c.preview(kind, request, inherit)
	previewed := preview["addon"].(object)
	if stored := c.store(kind, request); stored["planDigest"] != previewed["planDigest"] {
		c.Fatalf("the stored plan differs from the preview:\n%v\n%v", stored["planSummary"], previewed["planSummary"])
	}
	if install == nil {
		install = object{}
	}
	c.send("POST", c.path()+"/install", install)
	shown, _ := json.Marshal([]any{previewed["planSummary"], preview["diff"]}) // decoded from JSON
	return string(shown)
}

// deploy installs a request without a preview, and waits for its revision to be healthy.
func (c *carried) deploy(kind string, request object, revision int) {
	c.Helper()
	c.store(kind, request)
	c.send("POST", c.path()+"/install", nil)
	c.waitField("zaddon/"+c.name, ".status.history[0].revision} {.status.history[0].ready", fmt.Sprint(revision, " true"))
}

// create returns a request for the addon's chart, with more fields.
func (c *carried) create(fields object) object {
	request := object{"name": c.name, "chart": c.chart}
	maps.Copy(request, fields)
	return request
}

func (c *carried) remove(query string) {
	c.Helper()
	c.send("DELETE", c.path()+"?"+query, nil)
	for _, kind := range []string{"zaddon", "deploy", "service", "secret"} {
		c.waitField(kind+"/"+c.name, ".metadata.name", "")
	}
	if !strings.Contains(query, "keepData") {
		c.waitField("pvc/"+c.name, ".metadata.name", "")
	}
}

// database returns the name of the service whose URI the live Secret has.
func (c *carried) database() string {
	c.Helper()
	value := c.secretValue(c.name, "database")
	if uri, err := url.Parse(value); err == nil && uri.Host != "" {
		return strings.TrimPrefix(uri.Path, "/")
	}
	return value
}

// anonymousStatus returns the proxy's response to a request for probedPath without credentials.
func (h *harness) anonymousStatus(addon string) int {
	h.Helper()
	status, _ := h.getFromHost(h.appHost(addon), probedPath+"/openid-configuration", "")
	return status
}
