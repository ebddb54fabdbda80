package template

import (
	"fmt"
	"strings"
	"testing"
	"time"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

// twoVolumes renders the PVCs NAME-masters and NAME-scratch for each name.
const twoVolumes = `{{ range $name := .parameters.names }}{{ range list "masters" "scratch" }}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: {{ $name }}-{{ . }} }, ` + pvcSpec + `}
{{ end }}{{ end }}`

func templateManifest(name, text string) string {
	return fmt.Sprintf(`{apiVersion: templates.zaentrum.io/v1alpha1, kind: Template, metadata: {name: %s},
  spec: {parameters: [{name: names}], gotemplate: %q}}`, name, text)
}

func TestMistypedVolume_IsHeld(t *testing.T) {
	for name, tt := range map[string]struct {
		template, text string
		tenants        []string
	}{
		"the only volume":          {"x", strings.Replace(twoVolumes, ` "scratch"`, "", 1), []string{"a"}},
		"one of two":               {"x", twoVolumes, []string{"a"}},
		"one of two in each child": {"child", twoVolumes, []string{"a", "b", "c"}},
	} {
		t.Run(name, func(t *testing.T) {
			f, advance := newDataFixture(t)
			f.template("x", childPerName)
			f.template(tt.template, tt.text)
			f.instance("x", literal(tt.tenants...))
			stop := f.start()
			f.await("x", "Ready")
			if tt.template == "child" {
				f.awaitField("map[PersistentVolumeClaim:6]", instanceKind, "x", "status", "childBrake", "baselineByKind")
			}
			before := f.alive(pvcKind)

			typo := templateManifest(tt.template, strings.Replace(tt.text, "masters", "master", 1))
			f.equal(f.predictHolds(f.adminKubeconfig(), typo), "["+f.ns+"/x]")
			f.apply(typo)
			f.equal(f.await("x", "needs approval", "a-masters").HeldPrune.Count, len(tt.tenants))

			t.Log("neither a restart nor time releases it")
			stop()
			f.start()
			f.idle()
			advance(24 * time.Hour)
			f.idle()
			f.equal(len(f.alive(pvcKind)), len(before)+len(tt.tenants))

			t.Log("after the revert, the mistyped volumes wait instead")
			f.template(tt.template, tt.text)
			wait.For(f, func() error {
				held := f.await("x", "needs approval").HeldPrune
				if held.Count != len(tt.tenants) || len(matching(held.Objects, "-masters")) > 0 {
					return fmt.Errorf("still holding %v", held.Objects)
				}
				f.annotate(instanceKind, "x", templatesv1.AnnotationApprovePrune, held.Digest)
				return nil
			})
			f.awaitAlive(pvcKind, before)
		})
	}
}

func TestExchangedTenant_LeavesUnattended(t *testing.T) {
	for name, tt := range map[string]struct {
		template, text string
		deleted        func(*fixture)
	}{
		"children with volumes": {"child", twoVolumes, func(f *fixture) {
			f.awaitAlive(pvcKind, "[a-masters a-scratch b-masters b-scratch d-masters d-scratch]")
		}},
		"children with Namespaces": {"child", namespaces, func(f *fixture) { f.awaitAlive(namespaceKind, "[a b d]") }},
		"Namespaces":               {"x", namespaces, func(f *fixture) { f.awaitAlive(namespaceKind, "[a b d]") }},
	} {
		t.Run(name, func(t *testing.T) {
			f, advance := newDataFixture(t)
			f.template("x", childPerName)
			f.template(tt.template, tt.text)
			f.instance("x", literal("a", "b", "c"))
			f.start()
			f.await("x", "Ready")
			f.idle()

			f.equal(f.predictHolds(f.adminKubeconfig(), instanceManifest("x", "a", "b", "d")), "[]")
			f.instance("x", literal("a", "b", "d"))
			f.await("x", "Ready", "will be deleted after")
			advance(2 * time.Hour)
			tt.deleted(f)
		})
	}
}
