package engine_test

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"io"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply"
)

// createWithHelm creates the objects of a chart with the marks of the Helm release "old".
func (s *fixture) createWithHelm(chart string) {
	s.Helper()
	s.create(strings.ReplaceAll(chart, "{name: app}", "{name: app, labels: {app.kubernetes.io/managed-by: Helm}, "+
		"annotations: {meta.helm.sh/release-name: old, meta.helm.sh/release-namespace: "+s.owner.Namespace+"}}"))
}

func TestAdopt_Plan(t *testing.T) {
	s := newFixture(t)
	chart := app("{own: app}", "{own: app}")
	s.createWithHelm(chart)
	r := s.request(chart)
	for _, tc := range []struct {
		adopt, message string
		adopted        int
	}{
		{"", "run zae addon adopt app --helm-release old", 0},
		{"true", "zaentrum.io/adopt is ignored", 0},
		{"helm:", "zaentrum.io/adopt is ignored", 0},
		{"helm:other", "nothing to adopt", 0},
		{"helm:old", "do not run helm uninstall old", 2},
	} {
		r.Adopt = tc.adopt
		p := s.preview(r)
		text := fmt.Sprint(p.Plan.Violations, p.Plan.Warnings)
		if !strings.Contains(text, tc.message) || len(p.Plan.Changes.Adopted) != tc.adopted || p.Blocked() != (tc.adopted == 0) {
			t.Errorf("%q: adopts %v: %s", tc.adopt, p.Plan.Changes.Adopted, text)
		}
	}

	// The selector is checked although adoption does not change it.
	s.create(`{apiVersion: v1, kind: Service, metadata: {name: theirs}, spec: {selector: {own: app}, ports: [{port: 80}]}}`)
	if c := s.converge(r); len(c.Report.Applied) > 0 || !strings.Contains(fmt.Sprint(c.Plan.Violations), "Service/theirs") {
		t.Errorf("applied %v despite %v", c.Report.Applied, c.Plan.Violations)
	}
}

// createHelmRecord stores a deployed revision of the release "old", with a number that a float would round.
func (s *fixture) createHelmRecord(revision int) {
	s.Helper()
	var zipped bytes.Buffer
	w := gzip.NewWriter(&zipped)
	_, _ = io.WriteString(w, `{"info":{"status":"deployed"},"config":{"id":9007199254740993}}`) // a buffer cannot fail
	_ = w.Close()
	s.create(fmt.Sprintf(`{apiVersion: v1, kind: Secret, stringData: {release: %q},
  metadata: {name: old.v%d, labels: {owner: helm, name: old, version: "%[2]d", status: deployed}}}`,
		base64.StdEncoding.EncodeToString(zipped.Bytes()), revision))
}

// checkHelmRecord checks the status of a revision, in its label and its content, and that its values are unchanged.
func (s *fixture) checkHelmRecord(revision int, want string) {
	s.Helper()
	var secret corev1.Secret
	key := client.ObjectKey{Namespace: s.owner.Namespace, Name: fmt.Sprint("old.v", revision)}
	if err := s.client.Get(s.Context(), key, &secret); err != nil {
		s.Fatal(err)
	}
	var release struct {
		Info   struct{ Status string }
		Config struct{ ID int64 }
	}
	if err := apply.DecodeHelmRecord(secret.Data["release"], &release); err != nil {
		s.Fatal(err)
	}
	if secret.Labels["status"] != want || release.Info.Status != want || release.Config.ID != 9007199254740993 {
		s.Errorf("revision %d has the labels %v and the content %+v, want the status %s", revision, secret.Labels, release, want)
	}
}

func TestAdopt_MarksOnlyTheAdoptedReleaseAsUninstalled(t *testing.T) {
	s := newFixture(t)
	chart := app("{own: app}", "{own: app}")
	s.createWithHelm(chart)
	s.createHelmRecord(9)
	s.createHelmRecord(10)

	const config = "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: app}, immutable: true, data: {a: %s}}"
	s.createWithHelm(fmt.Sprintf(config, "before"))
	refused := s.request(chart + fmt.Sprintf(config, "after"))
	refused.Adopt = "helm:old"
	if c := s.converge(refused); !c.Refused() {
		t.Fatalf("the cluster did not refuse the plan: %v", c.Plan.Violations)
	}
	r := s.request(chart)
	r.Adopt = "helm:old"
	if warnings := fmt.Sprint(s.preview(r).Plan.Warnings); !strings.Contains(warnings, "marks Helm release old as uninstalled") {
		t.Errorf("warnings: %s", warnings)
	}
	s.checkHelmRecord(10, "deployed")

	if c := s.converge(r); !c.Applied {
		t.Fatal(c.Plan.Violations)
	}
	s.checkHelmRecord(9, "deployed")
	s.checkHelmRecord(10, "uninstalled")

	t.Log("a later release of the same name, while the annotation is still set")
	s.createHelmRecord(11)
	s.converge(r)
	s.checkHelmRecord(11, "deployed")
}

// A foreign object is found whether the dry runs are cached or not.
func TestPlan_FindsUncachedForeignObject(t *testing.T) {
	const config = "{apiVersion: v1, kind: ConfigMap, metadata: {name: config}}"
	s := newFixture(t)
	r := s.request(app("{own: app}", "{own: app}") + "---\n" + config)
	if p := s.preview(r); p.Blocked() {
		t.Fatal(p.Plan.Violations)
	}
	s.create(config)
	if !s.preview(r).Blocked() {
		t.Error("the cached dry run hid the object")
	}
	if c := s.converge(r); len(c.Report.Applied) > 0 || len(c.Plan.Findings) == 0 || c.Plan.Findings[0].ID != "ownership" {
		t.Errorf("applied %v with findings %v", c.Report.Applied, c.Plan.Findings)
	}
}
