package e2e

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"zaentrum.io/zae/testbed/internal/wait"
)

// boardObjects has a PVC that several values can switch off, and a ConfigMap with the values that the chart receives.
const boardObjects = `{{- $name := .Release.Name }}
{{- $persistent := and .Values.persistence.enabled .Values.storage (not .Values.ephemeral) }}
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $name }} }
data: {values: {{ omit .Values "zaentrum" | toJson | quote }} }
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }} }
spec: {selector: {app: {{ $name }} }, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }} }
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: {{ $name }} }}
  template:
    metadata: {labels: {app: {{ $name }} }}
    spec:
      containers:
        - name: app
          image: registry.invalid/board:1
          resources: {{ toJson .Values.resources }}
{{- if $persistent }}
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{ $name }} }}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ $name }} }
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: {{ .Values.storage.size }} }}}
{{- end }}
`

// The defaults of the chart, which decide whether it has a PVC.
const (
	pvcByDefault       = "persistence: {enabled: true}"
	pvcOnRequest       = "persistence: {enabled: false}"
	ephemeralByDefault = "persistence: {enabled: true}\nephemeral: true"
)

// boardFile is the content of a manifest.
type boardFile struct {
	// values is omitted if it is empty.
	values string
	// keepData is the value of that annotation, which is omitted if it is empty.
	keepData string
}

// board is an addon that kubectl applies from a file.
type board struct {
	*harness
	name, file string
	serverSide bool
}

// newBoard pushes a chart for an addon.
func (h *harness) newBoard(name, defaults string, serverSide bool) *board {
	h.Helper()
	h.push(name, "1.0.0", map[string]string{
		"templates/all.yaml": boardObjects,
		"values.yaml":        "title: default\nstorage: {size: 1Gi}\nresources: {limits: {memory: 64Mi}}\n" + cmp.Or(defaults, pvcByDefault),
	})
	return &board{harness: h, name: name, file: filepath.Join(h.TempDir(), "addon.yaml"), serverSide: serverSide}
}

func (b *board) write(file boardFile) {
	b.Helper()
	text := "apiVersion: zaentrum.io/v1alpha1\nkind: ZaentrumAddon\nmetadata:\n  name: " + b.name + "\n"
	if file.keepData != "" {
		text += fmt.Sprintf("  annotations: {zaentrum.io/keep-data: %q}\n", file.keepData)
	}
	text += fmt.Sprintf("spec:\n  chart: {ref: %q, version: 1.0.0}\n", b.ref(b.name))
	if file.values != "" {
		text += "  values: " + file.values + "\n"
	}
	b.must(os.WriteFile(b.file, []byte(text), 0o600))
}

// tryApply applies the file as it is, and waits until the addon is Ready. It returns kubectl's error.
func (b *board) tryApply(flags ...string) error {
	b.Helper()
	if b.serverSide {
		flags = append(flags, "--server-side", "--force-conflicts")
	}
	_, err := b.Kubectl(b.ctx, "", append([]string{"apply", "-f", b.file}, flags...)...)
	b.waitPhase(b.name, "Ready")
	return err
}

func (b *board) commit(file boardFile, flags ...string) {
	b.Helper()
	b.write(file)
	b.must(b.tryApply(flags...))
}

func (b *board) patch(values string) {
	b.Helper()
	b.kubectl("patch", "zaddon/"+b.name, "--type=merge", "-p", `{"spec": {"values": `+values+`}}`)
	b.waitPhase(b.name, "Ready")
}

// upgrade sets a value outside Git, and checks that zae warns of the next apply.
func (b *board) upgrade(assignment string) {
	b.Helper()
	upgraded := b.zae(0, "addon", "upgrade", b.name, "--set", assignment, "--yes")
	b.checkOutput(upgraded, "managed by kubectl; .* can remove the values that it omits and any PVC that depends on them")
	b.waitPhase(b.name, "Ready")
}

// renderedValues returns the values that the deployed chart has received.
func (b *board) renderedValues() string { return b.get("cm/"+b.name, ".data.values") }

// claimState is what has happened to a PVC.
type claimState string

const (
	pvcUsed    claimState = "used"
	pvcKept    claimState = "kept"
	pvcDeleted claimState = "deleted"
)

// waitClaimState waits until the PVC with a UID is in a state.
func (b *board) waitClaimState(uid string, want claimState) {
	b.Helper()
	wait.For(b, "the PVC is "+string(want), func() error {
		claim := fmt.Sprintf(`.items[?(@.metadata.uid==%q)].metadata`, uid)
		exists := b.get("pvc", claim+".name}{"+claim+".deletionTimestamp") == b.name
		pending := b.get("zaddon/"+b.name, ".status.pendingPrune[*].name") == b.name
		mounted := b.get("deploy/"+b.name, ".spec.template.spec.volumes[*].persistentVolumeClaim.claimName") == b.name
		reached := map[claimState]bool{
			pvcUsed:    exists && mounted && !pending,
			pvcKept:    exists && pending && !mounted,
			pvcDeleted: !exists,
		}
		return wait.That(reached[want], "exists: %t, pending: %t, mounted: %t", exists, pending, mounted)
	})
}

// prediction is the JSON output of zae addon diff.
type prediction struct {
	Changed       bool
	Diff          []objectDiff
	Warnings      []string
	EffectDetails []struct{ Kind, Message string }
}

type objectDiff struct {
	Kind, Name, Action string
	Fields             []struct{ Path, New string }
}

// diff previews the file.
func (b *board) diff() (p prediction) {
	b.Helper()
	r := b.zae(0, "addon", "diff", "--file", b.file, "-o", "json")
	b.must(json.Unmarshal([]byte(r.Stdout), &p))
	return p
}

// claimState returns what the diff says about the PVC with a name. It must report a deletion in both its rows and its effects.
func (p prediction) claimState(name string) claimState {
	hasEffect := func(kind, text string) bool {
		return slices.ContainsFunc(p.EffectDetails, func(e struct{ Kind, Message string }) bool {
			return e.Kind == kind && strings.HasPrefix(e.Message, "PersistentVolumeClaim/"+name+" "+text)
		})
	}
	hasRow := slices.ContainsFunc(p.Diff, func(o objectDiff) bool {
		return o.Action == "delete" && o.Kind == "PersistentVolumeClaim" && o.Name == name
	})
	deleted := hasEffect("data", "is deleted")
	alreadyKept := slices.ContainsFunc(p.Warnings, func(text string) bool {
		return strings.HasPrefix(text, "PersistentVolumeClaim/"+name+" is no longer rendered, but is kept")
	})
	kept := alreadyKept || hasEffect("kept", "")

	switch {
	case deleted != hasRow, deleted && kept:
		return "reported inconsistently"
	case deleted:
		return pvcDeleted
	case kept:
		return pvcKept
	}
	return pvcUsed
}

// values returns the values that the chart would receive instead of the current ones.
func (p prediction) values(current string) string {
	for _, o := range p.Diff {
		for _, field := range o.Fields {
			var values string
			if field.Path == "data.values" && json.Unmarshal([]byte(field.New), &values) == nil {
				return values
			}
		}
	}
	return current
}

var aboutTheSpec = regexp.MustCompile(`\bspec\.values\b`)

// applyWarnings returns the warnings about what an apply does with the values.
func (p prediction) applyWarnings() string {
	warnings := slices.DeleteFunc(slices.Clone(p.Warnings), func(text string) bool { return !aboutTheSpec.MatchString(text) })
	return strings.Join(warnings, "\n")
}
