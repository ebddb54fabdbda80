package nodetest

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// publishRelease pushes a version of the chart journal, which serves the files of a PVC.
func (h *harness) publishRelease(version, values string) {
	h.Helper()
	// The version is in the pod template, so that each release rolls the pod. Release 1.2.0 crashes without any other change.
	template := strings.NewReplacer(
		"metadata: {labels: {app: {{ $name }} }}", "metadata: {labels: {app: {{ $name }}, release: {{ .Chart.Version }} }}",
		"command: [sh, -ec]", "command: [sh, -ec]\n          env: [{name: APP_VERSION, value: {{ .Chart.Version }} }]",
		"mkdir -p", "if env | grep -q VERSION=1.2.0; then exit 1; fi; mkdir -p",
	).Replace(atomicTemplate)
	_, err := h.PushFS(h.ctx, "journal", fstest.MapFS{
		"Chart.yaml": {Data: fmt.Appendf(nil, `apiVersion: v2
name: journal
version: %s
description: Keeps a journal
annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: journal, artifacthub.io/changes: "- Release %[1]s"}
`, version)},
		"values.yaml":        {Data: []byte(values)},
		"templates/all.yaml": {Data: []byte(template)},
	})
	h.must(err)
}

// waitOutcome waits for the outcome of an addon's automatic update to a version.
func (h *harness) waitOutcome(name, version, outcome string) {
	h.Helper()
	var doc struct {
		AutoUpdate struct {
			Last struct{ Version, Outcome, Message string }
		}
	}
	last := &doc.AutoUpdate.Last
	wait.For(h, "version "+version+" has an outcome", func() error {
		_, body, _ := h.request(http.MethodGet, "/api/portal/addon-charts/"+name, "")
		last.Message = "" // a response omits an empty one
		if err := json.Unmarshal([]byte(body), &doc); err != nil {
			return fmt.Errorf("%w: %s", err, body)
		}
		return errors.Join(wait.Equal(last.Version, version), wait.NotEqual(last.Outcome, "Started"))
	})
	if h.Logf("%+v", *last); last.Outcome != outcome {
		h.Fatalf("version %s: got %+v, want %s", version, *last, outcome)
	}
}

// wantJournal waits until a release serves the note that was written before the first update.
func (h *harness) wantJournal(version string) {
	h.Helper()
	wait.For(h, "release "+version+" serves the note", func() error {
		status, body, _ := h.request(http.MethodGet, "/portal/app/journal/note", "")
		return errors.Join(
			wait.Equal(status, http.StatusOK),
			wait.Equal(strings.TrimSpace(body), "first entry"),
			wait.Equal(h.get("deploy/journal", ".spec.template.metadata.labels.release"), version),
			wait.Equal(h.get("zaddon/journal", ".spec.chart.digest"), ""),
		)
	})
	h.waitPhase("journal", "Ready")
	if h.get("zaddon/journal", ".spec.suspend") == "true" {
		h.Error("the addon is suspended")
	}
}

func TestAutoUpdate_ThreeReleasesWithTwoReplicas(t *testing.T) {
	tier.Slow(t)
	h := newNamespace(t, "auto-update")
	h.installReplicatedAPI("--set", "catalog.updateInterval=2s,catalog.sources[0].name=main,catalog.sources[0].url=oci://"+h.Registry+"/charts/journal")
	h.publishRelease("1.0.0", "{fault: none, claim: first}")
	h.run(0, "addon search journal", "journal main 1.0.0 - Keeps a journal")
	h.run(0, "addon add journal --yes --wait")
	h.exec("deploy/journal", "echo first entry > /data/note")
	h.run(0, "addon auto-update journal --range ^1 --health-timeout 90s")

	h.publishRelease("1.1.0", "{fault: none, claim: first}")
	h.waitOutcome("journal", "1.1.0", "Installed")
	h.wantJournal("1.1.0")

	h.publishRelease("1.2.0", "{fault: none, claim: first}")
	h.waitOutcome("journal", "1.2.0", "RolledBack")
	h.wantJournal("1.1.0")
	t.Log(h.run(0, "addon list", "1.2.0 (waiting for review)"))

	h.publishRelease("1.3.0", "{fault: none, claim: second}")
	h.waitOutcome("journal", "1.3.0", "Held")
	t.Log(h.run(0, "addon outdated", "waiting for review: it deletes data: PersistentVolumeClaim/journal-first", "Release 1.3.0"))
	h.run(0, "addon upgrade --all --yes", "skipped")
	h.wantJournal("1.1.0")

	if got := h.get("zaddon/journal", ".status.history[*].chart.version"); got != "1.1.0 1.2.0 1.1.0 1.0.0" {
		t.Errorf("the revisions are %q, want 1.1.0 1.2.0 1.1.0 1.0.0", got)
	}
	var audit struct{ Entries []struct{ Verb string } }
	_, body, err := h.request(http.MethodGet, "/api/portal/audit?addon=journal", "")
	h.must(err)
	h.must(json.Unmarshal([]byte(body), &audit))
	var verbs []string
	for _, entry := range audit.Entries {
		if strings.HasPrefix(entry.Verb, "autoUpdate") || entry.Verb == "atomicRollback" {
			verbs = append(verbs, strings.TrimPrefix(entry.Verb, "autoUpdate"))
		}
	}
	slices.Sort(verbs)
	if got, want := strings.Join(verbs, " "), "Held Installed RolledBack Started Started atomicRollback"; got != want {
		t.Errorf("the audit log has %q, want %q", got, want)
	}
	events := h.run(0, "addon events journal").Stdout
	for reason, want := range map[string]int{"AutoUpdateStarted": 2, "AutoUpdateInstalled": 1, "AutoUpdateRolledBack": 1, "AutoUpdateHeld": 1} {
		if got := strings.Count(events, reason); got != want {
			t.Errorf("got %d events with the reason %s, want %d:\n%s", got, reason, want, events)
		}
	}

	// The review is an ordinary upgrade.
	t.Log(h.run(0, "addon upgrade journal --version 1.3.0 --dry-run", "Release 1.3.0", "PersistentVolumeClaim/journal-first"))
	h.run(1, "addon upgrade journal --version 1.3.0 --yes --wait", "pass --delete-data")
	t.Log(h.run(0, "addon upgrade journal --version 1.3.0 --yes --delete-data --wait"))
	h.run(0, "addon outdated", "no updates found")
}

func TestAutoUpdate_WebDAV(t *testing.T) {
	tier.Slow(t)
	h := newNode(t)
	apps, err := h.PushApplications(h.ctx)
	h.must(err)
	pin, err := images.ReadPin("webdav")
	h.must(err)
	httpd, _, err := images.HTTPD(h.ctx, nil)
	h.must(err)
	miniflux, _, err := images.Miniflux(h.ctx, nil) // it exits without a database
	h.must(err)
	miniflux.Config.Entrypoint = miniflux.Config.Cmd // the chart passes arguments
	_, err = h.PushImage(h.ctx, pin.Name()+"-next", httpd)
	h.must(err)
	_, err = h.PushImage(h.ctx, pin.Name()+"-broken", miniflux)
	h.must(err)
	publish := func(chartVersion, tag string, edits ...string) {
		t.Helper()
		_, err := h.PushApplication(h.ctx, "webdav", append(edits, "version: "+pin.ChartVersion, "version: "+chartVersion, pin.Tag, pin.Tag+tag)...)
		h.must(err)
	}
	publish("9.0.0", "")
	h.install(append(apps, "--set", "catalog.updateInterval=2s")...)
	h.run(0, "addon add webdav --yes --wait")
	const content = "written before the updates"
	file, token := h.AddonURL("webdav")+"/note.txt", "Bearer "+h.Token
	if status, body, err := h.send(http.MethodPut, file, content, "Authorization", token); status != http.StatusCreated {
		t.Fatalf("PUT %s: %d %s %v", file, status, body, err)
	}
	wantFile := func() {
		t.Helper()
		wait.For(h, "the next image serves the file", func() error {
			status, body, _ := h.send(http.MethodGet, file, "", "Authorization", token)
			image := h.get("deploy/webdav", "..containers[0].image")
			return errors.Join(
				wait.Equal(status, http.StatusOK),
				wait.Equal(body, content),
				wait.That(strings.HasSuffix(image, "-next"), "the image is %s", image),
			)
		})
	}

	publish("9.0.1", "-next")
	publish("9.1.0", "-next", "mountPath: /data", "mountPath: /srv")
	h.run(0, "addon auto-update webdav --range ^9 --health-timeout 1h")
	h.waitOutcome("webdav", "9.0.1", "Installed")
	wantFile()
	t.Log(h.run(0, "addon outdated", "webdav 9.0.1 9.1.0 waiting for review: it is not known to be harmless", "/data", "/srv"))

	// The Deployment uses Recreate, so this is an outage. It must end long before the timeout.
	publish("9.0.2", "-broken")
	h.waitOutcome("webdav", "9.0.2", "RolledBack")
	wantFile()
	t.Log(h.run(0, "addon events webdav", "it was rolled back because it kept crashing"))
}

// installReplicatedAPI installs zae with two API replicas and a database from the shared installation.
func (h *harness) installReplicatedAPI(args ...string) {
	h.Helper()
	installation, err := shared()
	database, name := wrap(h.T, installation, err), h.Namespace
	database.own("postgresclusters.services.zaentrum.io/" + name)
	database.run(0, "service create postgres/"+name+" --yes --wait")
	password, err := base64.StdEncoding.DecodeString(database.get("secret/"+name+"-app", ".data.password"))
	h.must(err)
	h.kubectl("create", "namespace", h.Namespace)
	h.Cleanup(func() {
		h.dumpIfFailed()
		h.kubectl("delete", "deploy", "--all", "--wait=false") // frees the node for the other tests
	})
	h.kubectl("create", "secret", "generic", "database", "--from-literal=password="+string(password))
	h.install(append(args, "--set", "api.replicas=2,postgresql.passwordSecret.name=database",
		"--set", "postgresql.url=postgres://app@"+name+"-rw."+database.Namespace+".svc:5432/app")...)
	if ready := h.get("deploy/zae-api", ".status.readyReplicas"); ready != "2" {
		h.Fatalf("%s API replicas are ready, want 2", ready)
	}
}
