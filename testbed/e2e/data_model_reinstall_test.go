package e2e

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// storage is where an addon keeps its data, apart from a generated key.
type storage int

const (
	storesNothing storage = iota
	storesInVolume
	storesInDatabase
)

// reinstallObjects starts no pod, because only what is applied matters.
const reinstallObjects = `{apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {selector: {app: NAME}, ports: [{port: 80}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  replicas: 0
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec: {containers: [{name: app, image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"}]}
`

const reinstallClaim = `---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: NAME}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
`

const reinstallSchema = `{"properties": {"url": {"type": "string", "writeOnly": true},
  "key": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-hex-32"},
  "image": {"type": "object", "properties": {"repository": {"type": "string"}, "tag": {"type": "string"}}}}}`

// deployedState is a chart version, an image tag and an access: "public", a role, or "" for any signed-in user.
type deployedState struct{ version, tag, access string }

var chartDefaults = deployedState{version: "1.1.0", tag: "1.0.0"}

// reinstallSubject changes, removes and adds one addon name. It models these rules:
//   - While any data exists, zae addon add returns to the last deployed state. Otherwise it uses the chart's defaults.
//   - A resource inherits only the last deployed role, and causes a warning if it is older than the data.
//   - The generated key lasts as long as the database or the PVC, however the addon is deleted.
//   - The record is deleted with the last of the data, and so is a key that stayed only for the database.
type reinstallSubject struct {
	*actor
	storage        storage
	pushed, exists bool
	state          deployedState
	// previous is the revision that a rollback returns to.
	previous deployedState
}

func reinstallWith(storage storage) func(*actor) subject {
	return func(a *actor) subject { return &reinstallSubject{actor: a, storage: storage} }
}

func (s *reinstallSubject) object() string { return addonObject(s.name) }
func (s *reinstallSubject) claim() string  { return claims(s.name)[0] }
func (s *reinstallSubject) generated() string {
	return "secrets/zaentrum-addon-" + s.name + "-generated"
}

func (s *reinstallSubject) operations(stopped bool) []operation {
	if !s.pushed {
		return []operation{{"push", 1, s.push}}
	}
	return slices.Concat(
		[]operation{
			{"change by GitOps", 1, s.change},
			{"kubectl delete", 3, s.kubectlDelete},
			{"delete without finalizers", 2, s.forceDelete},
		},
		when(!stopped, s.removal("remove"), s.removal("remove --keep-values"), s.removal("remove --keep-data")),
		when(!stopped, operation{"rollback", 1, s.rollBack}),
	)
}

func (s *reinstallSubject) push() {
	objects := reinstallObjects
	if s.storage == storesInVolume {
		objects += reinstallClaim
	}
	for _, version := range []string{"1.0.0", chartDefaults.version} {
		metadata := fmt.Sprintf(`{apiVersion: v2, name: %s, version: %s,
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: %[1]s, zaentrum.io/manifest: "{}"}}`, s.name, version)
		_, _, err := s.h.PushArchive(s.ctx, tarball(s.h.T,
			tarEntry{name: s.name + "/Chart.yaml", text: metadata},
			tarEntry{name: s.name + "/values.yaml", text: "image: {repository: registry.invalid/app, tag: " + chartDefaults.tag + "}"},
			tarEntry{name: s.name + "/values.schema.json", text: reinstallSchema},
			tarEntry{name: s.name + "/templates/all.yaml", text: strings.ReplaceAll(objects, "NAME", s.name)},
		), s.name, version)
		s.must(err)
	}
	s.pushed = true
}

// change deploys a tag and, unless it makes the addon public, a role that the addon has never had.
func (s *reinstallSubject) change() {
	role := s.newName()
	s.previous = s.state
	s.state = deployedState{oneOf(s.random, "1.0.0", "1.1.0"), fmt.Sprintf("2.%d.0", s.serial), oneOf(s.random, role, role, "public")}
	route := fmt.Sprintf(`{"access": "Roles", "roles": [%q]}`, role)
	if s.state.access == "public" {
		route = `{"access": "Public", "roles": null}`
	}
	s.kubectl("patch", s.object(), "--type=merge", "-p", fmt.Sprintf(
		`{"spec": {"chart": {"version": %q, "digest": null}, "values": {"image": {"tag": %q}}, "route": %s}}`, s.state.version, s.state.tag, route))
}

// rollBack leaves the access as it is.
func (s *reinstallSubject) rollBack() {
	target := deployedState{s.previous.version, s.previous.tag, s.state.access}
	s.previous = s.state
	s.state = target
	s.zae("addon rollback %s --to 2 --yes", s.name)
}

func (s *reinstallSubject) removal(command string) operation {
	return operation{command, 2, func() {
		s.exists = false
		s.zae("addon %s %s --yes", command, s.name)
	}}
}

func (s *reinstallSubject) kubectlDelete() {
	s.exists = false
	if s.chance(40) {
		s.kubectl("annotate", s.object(), "zaentrum.io/keep-data=true")
	}
	s.delete(s.object(), s.cascade())
}

// forceDelete races with a running operator, which may finalize the addon first.
func (s *reinstallSubject) forceDelete() {
	s.exists = false
	s.delete(s.object(), "background")
	_, err := s.h.Kubectl(s.ctx, "", "patch", s.object(), "--type=merge", "-p", `{"metadata": {"finalizers": null}}`)
	if s.get(s.object()) != nil {
		s.must(err)
	}
}

// settle adds a removed addon again and changes it, so that most rounds are a whole cycle.
func (s *reinstallSubject) settle() {
	if !s.exists {
		s.addAgain(s.awaitRemoval())
		s.checkDeployed()
		s.change()
	}
	s.checkDeployed()
	if s.storage == storesInDatabase {
		s.protect(s.generated())
	}
}

// awaitRemoval sometimes deletes what the addon has left, and reports whether any data remains.
func (s *reinstallSubject) awaitRemoval() (hasData bool) {
	s.awaitGone(s.object())
	s.kubectl("delete", "--ignore-not-found", "deploy/"+s.name, "service/"+s.name) // they may be orphaned
	if s.chance(20) {
		s.deleteData()
	}
	for _, object := range []string{s.claim(), s.generated()} {
		s.await(object, "is kept or deleted", func(o *unstructured.Unstructured) bool {
			return o == nil || (intact(o) && (len(o.GetOwnerReferences()) == 0 || heldByRecord(o)))
		})
	}
	if s.get(s.claim()) != nil && s.get(s.generated()) == nil {
		s.fail("data loss: %s is kept, but its key was deleted", s.claim())
	}
	keptKey := strings.Contains(fieldOf(s.get(s.generated()), "metadata.labels"), "zaentrum.io/keep:true")
	if keptKey || s.get(s.claim()) != nil || s.get(postgresObject(s.name)) != nil {
		return true
	}
	s.awaitGone("configmaps/" + recordPrefix + s.name)
	return false
}

// deleteData deletes what the addon has left. A key that stayed only for the database is deleted with it.
func (s *reinstallSubject) deleteData() {
	if s.ledger.entry(s.generated()) != nil {
		s.allow(s.generated())
	}
	doomed := []string{s.claim(), postgresObject(s.name)}
	if !heldByRecord(s.get(s.generated())) {
		doomed = append(doomed, s.generated())
	}
	s.kubectl(append([]string{"delete", "--ignore-not-found"}, doomed...)...)
	s.awaitDeleted(s.generated())
}

func heldByRecord(o *unstructured.Unstructured) bool {
	return strings.Contains(fieldOf(o, "metadata.ownerReferences"), "name:"+recordPrefix)
}

func (s *reinstallSubject) addAgain(hasData bool) {
	s.exists = true
	if !hasData {
		s.state = chartDefaults
	}
	var bind, valuesFrom string
	if s.storage == storesInDatabase {
		s.apply(database{managed: s.name}.manifest(s.name))
		s.awaitReady(postgresObject(s.name))
		bind = "--bind url=postgres/" + s.name
		valuesFrom = fmt.Sprintf("{kind: Secret, name: zaentrum-addon-%s-bind.postgres.%[1]s, valuesKey: uri, targetPath: url}", s.name)
	}
	claim := s.get(s.claim())
	orphaned := claim != nil && claim.GetAnnotations()["zaentrum.io/owner"] != "kept"
	switch {
	case s.chance(40):
		s.createByGitOps(valuesFrom)
	case orphaned:
		s.zae("addon adopt %s --chart %s --yes", s.name, s.h.ref(s.name))
	default:
		s.zae("addon add %s %s --yes", s.h.ref(s.name), bind)
	}
}

func (s *reinstallSubject) createByGitOps(valuesFrom string) {
	last := s.state
	s.state = chartDefaults
	if last.access != "public" {
		s.state.access = last.access
	}
	s.apply(fmt.Sprintf(`apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata: {name: %s, annotations: {zaentrum.io/adopt: restored}}
spec: {chart: {ref: %q, version: %s}, route: {mode: Isolated}, valuesFrom: [%s]}`, s.name, s.h.ref(s.name), s.state.version, valuesFrom))
	if last.tag == s.state.tag {
		return
	}
	s.await(s.object(), "warns of the downgrade from "+last.tag, func(o *unstructured.Unstructured) bool {
		events, err := s.h.Kubectl(s.ctx, "", "get", "events", "--field-selector=reason=KeptDataDowngraded,involvedObject.uid="+fieldOf(o, "metadata.uid"))
		s.must(err)
		return strings.Contains(events, "from "+last.tag)
	})
}

func (s *reinstallSubject) checkDeployed() {
	s.await(s.object(), "is applied", func(o *unstructured.Unstructured) bool {
		return observed(o) && slices.Contains([]string{"Installing", "Ready", "Degraded"}, fieldOf(o, "status.phase"))
	})
	addon := s.get(s.object())
	containers, _, _ := unstructured.NestedSlice(s.get("deployments.apps/"+s.name).Object, "spec", "template", "spec", "containers")
	_, tag, _ := strings.Cut(containers[0].(map[string]any)["image"].(string), ":")
	got := deployedState{fieldOf(addon, "status.lastAppliedChart.version"), tag, strings.Trim(fieldOf(addon, "status.route.roles"), "[]")}
	if fieldOf(addon, "status.route.access") == "Public" || fieldOf(addon, "status.route.mode") != "Isolated" {
		got.access = "public"
	}
	if got != s.state {
		s.fail("the addon is deployed as %+v, want %+v", got, s.state)
	}
}
