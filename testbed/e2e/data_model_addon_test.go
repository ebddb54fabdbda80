package e2e

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// statefulChart has a Deployment that mounts the PVC named by the value claim. The value fault fails its pods or a Job.
func statefulChart() map[string]string {
	return map[string]string{
		"Chart.yaml":         "apiVersion: v2\nname: stateful\nversion: 1.0.0\nannotations: {zaentrum.io/addon: \"true\", zaentrum.io/primary: stateful}\n",
		"values.yaml":        "claim: ''\nfault: none\n",
		"values.schema.json": `{"type": "object", "properties": {"claim": {"type": "string"}, "fault": {"type": "string"}, "url": {"type": "string", "writeOnly": true}}}`,
		"templates/all.yaml": `apiVersion: v1
kind: Service
metadata: {name: {{ .Release.Name }} }
spec: {selector: {app: {{ .Release.Name }} }, ports: [{port: 80}]}
---
apiVersion: v1
kind: Secret
metadata: {name: {{ .Release.Name }} }
stringData: {url: {{ .Values.url | default "none" | quote }} }
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Release.Name }} }
spec:
  revisionHistoryLimit: 1
  selector: {matchLabels: {app: {{ .Release.Name }} }}
  template:
    metadata:
      labels: {app: {{ .Release.Name }} }
      {{- if not (has .Values.fault (list "none" "job")) }}
      annotations: {testbed.zaentrum.io/fault: {{ .Values.fault }} }
      {{- end }}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: example.org/main:1
          envFrom: [{secretRef: {name: {{ .Release.Name }} }}]
{{- with .Values.claim }}
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{ . }} }}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ . }} }
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
{{- end }}
{{- if eq .Values.fault "job" }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: {{ .Release.Name }}-migrate}
spec:
  backoffLimit: 0
  template:
    metadata: {annotations: {testbed.zaentrum.io/fault: fail}}
    spec:
      restartPolicy: Never
      containers: [{name: main, image: example.org/main:1}]
{{- end }}
`,
	}
}

// pushStateful pushes the chart under an addon's name, because a chart names its primary Service.
func (a *actor) pushStateful(name string) {
	files := statefulChart()
	files["Chart.yaml"] = strings.ReplaceAll(files["Chart.yaml"], "stateful", name)
	var entries []tarEntry
	for file, text := range files {
		entries = append(entries, tarEntry{name: name + "/" + file, text: text})
	}
	_, _, err := a.h.PushArchive(a.ctx, tarball(a.h.T, entries...), name, "1.0.0")
	a.must(err)
}

func addonObject(name string) string { return "zaentrumaddons.zaentrum.io/" + name }

// addonValues are the values of statefulChart.
type addonValues struct{ claim, fault string }

func (v addonValues) healthy() bool { return v.fault == "none" }
func (v addonValues) flags() string {
	return fmt.Sprintf("--set claim=%s,fault=%s --yes --delete-data", v.claim, v.fault)
}

func (a *actor) addonManifest(name string, v addonValues, annotations, valuesFrom string) string {
	return fmt.Sprintf(`apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata: {name: %s, annotations: {%s}}
spec:
  values: {claim: %q, fault: %s}
  suspend: false
  valuesFrom: [%s]
  chart: {ref: %q, version: 1.0.0}`, name, annotations, v.claim, v.fault, valuesFrom, a.h.ref(name))
}

// awaitRollout waits until the operator has applied the values, and has seen the rollout succeed or fail.
func (a *actor) awaitRollout(name string, v addonValues) {
	if v.healthy() {
		a.awaitReady(addonObject(name))
		return
	}
	symptom := map[string]string{"image-pull": "ImagePullBackOff", "crash-loop": "CrashLoopBackOff", "job": name + "-migrate"}[v.fault]
	a.await(addonObject(name), "reports "+symptom, func(o *unstructured.Unstructured) bool {
		stillInstalling := v.fault == "job" && fieldOf(o, "status.phase") == "Installing"
		return observed(o) && !stillInstalling && strings.Contains(fieldOf(o, "status.message"), symptom)
	})
}

// addonSubject models these rules:
//   - A PVC that the chart no longer renders stays with the addon. It is deleted only if the confirmed change that drops it
//     becomes healthy.
//   - With keep-data "true", not even that deletes it. With "false", any healthy revision does.
//   - A removal deletes the addon's PVCs, unless it keeps the data or orphans the objects. A prune by any tool keeps them,
//     except with "false". A removal's choice holds if the manifest is applied again.
//   - A new addon of the same name takes back the kept PVCs that it renders, and leaves the others alone. Such a PVC
//     is kept again if it is dropped, or the addon is deleted with kubectl, before a healthy revision has used it.
//   - The new PVC of a failed atomic upgrade is either deleted with the rollback, or stays like any obsolete PVC.
type addonSubject struct {
	*actor
	addon             string
	exists            bool
	keepData          string // the annotation
	mayInherit        bool   // the CLI has just added the addon, so it may have its predecessor's annotation
	values, lastReady addonValues
	// The names of the PVCs that the addon has, that an earlier addon left, and that the user asked to delete.
	owned, kept, deleted []string
	// takenBack is the kept PVC that the current, failing revision renders.
	takenBack string
	// rolledBack is the PVC that the atomic upgrade which has just failed may have created.
	rolledBack string
	// orphaned is the name of the addon that was just deleted without its objects.
	orphaned string
}

func newAddonSubject(a *actor) subject { return &addonSubject{actor: a} }

func claims(names ...string) (objects []string) {
	for _, name := range names {
		objects = append(objects, "persistentvolumeclaims/"+name)
	}
	return objects
}

func (s *addonSubject) operations(stopped bool) []operation {
	if !s.exists {
		return slices.Concat(
			[]operation{{"create by GitOps", 4, s.createByGitOps}},
			when(!stopped, operation{"add", 4, s.add}),
			when(!stopped && len(s.kept) > 0, operation{"failing add --atomic", 3, s.addAtomic}),
		)
	}
	canRollBack := !s.values.healthy() && s.lastReady.healthy()
	return slices.Concat(
		[]operation{
			{"upgrade by GitOps", 3, func() { s.change(s.newValues(true)); s.reapply() }},
			{"failing upgrade by GitOps", 3, func() { s.change(s.newValues(false)); s.reapply() }},
			{"re-apply", 1, s.reapply},
			{"toggle keep-data", 1, s.toggleKeepData},
			{"delete pods", 1, func() { s.kubectl("delete", "pods", "-l", "app="+s.addon, "--wait=false") }},
			{"kubectl delete", 3, s.kubectlDelete},
			{"prune", 2, s.pruneByGitOps},
		},
		when(!stopped,
			operation{"upgrade", 2, func() { s.upgrade(true) }},
			operation{"failing upgrade", 2, func() { s.upgrade(false) }},
			operation{"remove", 1, func() { s.removed(s.keepData == "true"); s.zae("addon remove %s --yes", s.addon) }},
			operation{"remove --keep-data", 2, func() { s.removed(true); s.zae("addon remove %s --keep-data --yes", s.addon) }},
		),
		when(stopped, operation{"remove and re-apply", 4, s.removeAndReapply}),
		when(s.takenBack != "", operation{"kubectl delete before the data is used", 4, s.kubectlDelete}),
		when(!stopped && s.values.healthy(), operation{"failing upgrade --atomic", 2, s.failAtomic}, operation{"upgrade --atomic", 1, s.upgradeAtomic}),
		when(len(s.obsolete()) > 0, operation{"toggle keep-data beside an obsolete PVC", 4, s.toggleKeepData}),
		when(s.values.healthy() && len(s.obsolete()) > 0, operation{"kubectl delete an obsolete PVC", 2, s.deleteObsolete}),
		when(!stopped && canRollBack, operation{"rollback", 6, func() { s.change(s.lastReady); s.zae("addon rollback %s --yes", s.addon) }}),
	)
}

// newValues selects a new PVC or an existing one.
func (s *addonSubject) newValues(healthy bool) addonValues {
	v := addonValues{claim: s.newName(), fault: oneOf(s.random, "image-pull", "crash-loop", "job")}
	if existing := slices.Concat(s.owned, s.kept); len(existing) > 0 && s.chance(map[bool]int{true: 30, false: 80}[s.exists]) {
		v.claim = oneOf(s.random, existing...)
	}
	if healthy {
		v.fault = "none"
	}
	return v
}

func (s *addonSubject) create(healthy bool) {
	if s.addon == "" {
		s.addon = s.newName()
		s.pushStateful(s.addon)
	}
	s.change(s.newValues(healthy))
	s.exists = true
}

func (s *addonSubject) createByGitOps() {
	s.create(s.chance(80))
	s.keepData = oneOf(s.random, "", "", "true", "false")
	s.reapply()
}

func (s *addonSubject) add() {
	s.create(s.chance(80))
	s.mayInherit = true
	s.zae("%s", s.addCommand())
}

func (s *addonSubject) addCommand() string {
	return fmt.Sprintf("addon add %s --version 1.0.0 %s", s.h.ref(s.addon), s.values.flags())
}

func (s *addonSubject) change(v addonValues) {
	isClaim := func(name string) bool { return name == v.claim }
	s.returnTakenBack()
	if !v.healthy() && slices.Contains(s.kept, v.claim) {
		s.takenBack = v.claim
	}
	s.values, s.kept, s.owned = v, slices.DeleteFunc(s.kept, isClaim), slices.DeleteFunc(s.owned, isClaim)
	s.owned = append(s.owned, v.claim)
	if v.healthy() {
		s.lastReady = v
	}
	s.prune()
}

func (s *addonSubject) returnTakenBack() {
	if s.takenBack == "" {
		return
	}
	s.kept = append(s.kept, s.takenBack)
	s.owned = slices.DeleteFunc(s.owned, func(name string) bool { return name == s.takenBack })
	s.takenBack = ""
}

// obsolete returns the addon's PVCs that its values do not render.
func (s *addonSubject) obsolete() []string {
	return slices.DeleteFunc(slices.Clone(s.owned), func(name string) bool { return name == s.values.claim })
}

// prune expects the deletions that need no confirmation.
func (s *addonSubject) prune() {
	if s.values.healthy() && s.keepData == "false" {
		s.expectDeletion(s.obsolete()...)
	}
}

// confirmChange is change for a plan that is installed with --delete-data.
func (s *addonSubject) confirmChange(v addonValues) {
	previous := s.values.claim
	s.change(v)
	if v.healthy() && s.keepData != "true" && slices.Contains(s.obsolete(), previous) {
		s.expectDeletion(previous)
	}
}

func (s *addonSubject) expectDeletion(names ...string) {
	s.allow(claims(names...)...)
	s.deleted = append(s.deleted, names...)
	s.owned = slices.DeleteFunc(s.owned, func(name string) bool { return slices.Contains(names, name) })
}

func (s *addonSubject) toggleKeepData() {
	others := slices.DeleteFunc([]string{"", "true", "false"}, func(value string) bool { return value == s.keepData })
	s.setKeepData(oneOf(s.random, others...))
	s.reapply()
}

// setKeepData uses kubectl annotate, because an apply would not remove an inherited annotation.
func (s *addonSubject) setKeepData(value string) {
	s.keepData = value
	s.prune()
	change := "zaentrum.io/keep-data=" + value
	if value == "" {
		change = "zaentrum.io/keep-data-"
	}
	s.kubectl("annotate", "--overwrite", addonObject(s.addon), change)
}

func (s *addonSubject) deleteObsolete() {
	name := oneOf(s.random, s.obsolete()...)
	s.expectDeletion(name)
	s.kubectl("delete", "pvc", name, "--wait=false")
}

func (s *addonSubject) reapply() { s.apply(s.manifest()) }

func (s *addonSubject) manifest() string {
	annotations := ""
	if s.keepData != "" {
		annotations = fmt.Sprintf("zaentrum.io/keep-data: %q", s.keepData)
	}
	return s.addonManifest(s.addon, s.values, annotations, "")
}

func (s *addonSubject) upgrade(healthy bool) {
	s.confirmChange(s.newValues(healthy))
	s.zae("addon upgrade %s %s", s.addon, s.values.flags())
}

// upgradeAtomic may delete the previous PVC only after the upgrade was accepted, some seconds after it became healthy.
func (s *addonSubject) upgradeAtomic() {
	previous := claims(s.values.claim)[0]
	s.confirmChange(addonValues{claim: s.newName(), fault: "none"})
	done := make(chan struct{})
	defer close(done)
	go func(addon string) {
		for {
			select {
			case <-done:
				return
			case <-time.After(500 * time.Millisecond):
			}
			// In this order, a request that is still pending was pending when the PVC was read.
			claim, claimErr := s.read(previous)
			o, err := s.read(addon)
			if claimErr == nil && err == nil && !intact(claim) && strings.Contains(fieldOf(o, "metadata.annotations"), `"state":"Pending"`) {
				s.report("%s was deleted while the upgrade could still be rolled back", previous)
			}
		}
	}(addonObject(s.addon))
	s.zae("addon upgrade %s %s --atomic", s.addon, s.values.flags())
}

// failAtomic asks for no deletion: the PVC of the failed revision is deleted only if it never held data, and all others stay.
func (s *addonSubject) failAtomic() {
	failing := addonValues{claim: s.newName(), fault: s.newValues(false).fault}
	s.rolledBack = failing.claim
	s.zaeFails("addon upgrade %s %s --atomic --timeout 4s", s.addon, failing.flags())
	// On a busy machine, the rollback can time out too.
	if o := s.get(addonObject(s.addon)); fieldOf(o, "spec.values.claim") != s.values.claim || fieldOf(o, "spec.suspend") == "true" {
		s.reapply()
	}
}

// adoptRolledBack adds the PVC of a failed atomic upgrade to the model, if the addon reports that it has kept it.
func (s *addonSubject) adoptRolledBack() {
	name := s.rolledBack
	s.rolledBack = ""
	if name == "" || !intact(s.get(claims(name)[0])) {
		return
	}

	var status struct {
		ProtectedClaims []struct {
			Name string `json:"name"`
		} `json:"protectedClaims"`
	}
	s.must(json.Unmarshal([]byte(s.tryZae("addon status %s -o json", s.addon).Stdout), &status))
	for _, claim := range status.ProtectedClaims {
		if claim.Name == name {
			s.protect(claims(name)...)
			s.owned = append(s.owned, name)
		}
	}
}

// addAtomic fails a first install on a kept PVC. zae may remove the addon again, but not the PVC.
func (s *addonSubject) addAtomic() {
	s.values = addonValues{claim: oneOf(s.random, s.kept...), fault: "image-pull"}
	s.zaeFails("%s --atomic --timeout 3s", s.addCommand())
	if intact(s.get(addonObject(s.addon))) {
		s.exists = true
		s.mayInherit = true
		s.change(s.values)
		s.reapply()
	}
}

func (s *addonSubject) kubectlDelete() {
	if s.chance(30) {
		s.setKeepData("true")
	}
	s.deleteResource(s.keepData == "true")
}

func (s *addonSubject) pruneByGitOps() {
	s.markAsManaged(addonObject(s.addon), s.manifest())
	s.deleteResource(s.keepData != "false")
}

// removeAndReapply needs a stopped operator, because the addon must still exist for the apply.
func (s *addonSubject) removeAndReapply() {
	manifest := s.manifest()
	keep := s.chance(50)
	s.removed(keep)
	s.zae("addon remove %s --keep-data=%t --yes --wait=false", s.addon, keep)
	s.applyAs(unknownManager, manifest)
}

func (s *addonSubject) deleteResource(keep bool) {
	cascade := s.cascade()
	if s.keepData != "false" {
		s.returnTakenBack()
	}
	s.removed(keep || cascade == "orphan")
	s.delete(addonObject(s.addon), cascade)
	if cascade == "orphan" {
		s.leave(claims(s.kept...)...)
		s.orphaned, s.addon, s.kept = s.addon, "", nil
	}
}

func (s *addonSubject) removed(keep bool) {
	if keep {
		s.kept = append(s.kept, s.owned...)
	} else {
		s.allow(claims(s.owned...)...)
		s.deleted = s.owned
	}
	s.exists, s.keepData, s.owned, s.takenBack, s.lastReady = false, "", nil, "", addonValues{}
}

func (s *addonSubject) settle() {
	switch {
	case s.exists:
		s.awaitRollout(s.addon, s.values)
		if o := s.get(addonObject(s.addon)); s.mayInherit && o != nil {
			s.keepData = o.GetAnnotations()["zaentrum.io/keep-data"]
		}
		s.mayInherit = false
		s.protect(claims(s.values.claim)...)
		s.adoptRolledBack()
		for _, name := range s.obsolete() {
			s.await(addonObject(s.addon), "still owns the obsolete PVC "+name, func(o *unstructured.Unstructured) bool {
				return strings.Contains(fieldOf(o, "status.pendingPrune"), name)
			})
		}
	case s.orphaned != "":
		s.awaitGone(addonObject(s.orphaned))
		s.kubectl("delete", "deploy,job,svc", "-l", "zaentrum.io/addon="+s.orphaned, "--wait=false")
	case s.addon != "":
		for _, object := range []string{addonObject(s.addon), "deployments.apps/" + s.addon, "services/" + s.addon, "secrets/" + s.addon, "jobs.batch/" + s.addon + "-migrate"} {
			s.awaitGone(object)
		}
	}
	s.awaitDeleted(claims(s.deleted...)...)
	s.deleted, s.orphaned = nil, ""
}
