// Package applytest has fixtures for tests of the applier and the engine.
package applytest

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine/decorate"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Parse decodes YAML documents into a set.
func Parse(t testing.TB, text string) manifest.Set {
	t.Helper()
	docs, err := manifest.Decode([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	out := manifest.Set{}
	for _, d := range docs {
		tree, ok := d.(map[string]any)
		if !ok {
			t.Fatalf("not an object: %v", d)
		}
		out = append(out, manifest.Object{Tree: tree})
	}
	return out
}

// Options returns the decoration for the objects of o.
func Options(o object.Owner) decorate.Options {
	return decorate.Options{
		Owner: o,
		Labels: map[string]string{
			v1alpha1.LabelAddon:     o.Name,
			v1alpha1.LabelManagedBy: v1alpha1.ManagedBy,
			v1alpha1.LabelInstance:  o.Name,
			v1alpha1.LabelPartOf:    "zaentrum-addons",
		},
		ComponentLabel:     v1alpha1.LabelComponent,
		LabelPrefix:        "zaentrum.io/",
		PodLabel:           v1alpha1.LabelAddon,
		ChecksumAnnotation: v1alpha1.AnnotationValuesChecksum,
		Checksum:           "c0ffee",
	}
}

// Owner is an example addon.
var Owner = object.Owner{
	APIVersion: "zaentrum.io/v1alpha1",
	Kind:       "ZaentrumAddon",
	Namespace:  "zaentrum",
	Name:       "example",
	UID:        "11111111-2222-3333-4444-555555555555",
}

// Job is an example Job.
const Job = `
apiVersion: batch/v1
kind: Job
metadata: {name: setup, labels: {l: a}}
spec:
  parallelism: 1
  template:
    spec:
      restartPolicy: Never
      containers:
      - {name: setup, image: "example/setup:1", resources: {requests: {cpu: 1000m}}, env: [{name: A, value: a}, {name: B, value: b}]}
`
