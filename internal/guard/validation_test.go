package guard

import (
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/test/tier"
)

// constrainedKinds lists the kinds that have field constraints.
var constrainedKinds = map[string]any{
	kindSecret: corev1.Secret{}, kindConfigMap: corev1.ConfigMap{}, kindClaim: corev1.PersistentVolumeClaim{},
	kindService: corev1.Service{}, kindDeployment: appsv1.Deployment{}, kindJob: batchv1.Job{},
}

func buildSchemas(limits map[reflect.Type]map[string]constraint, wholes map[reflect.Type]validator) *schemaBuilder {
	b := &schemaBuilder{done: map[reflect.Type]*schema{}, reviewed: reviewedFields(), constraints: limits, validators: wholes}
	for _, of := range constrainedKinds {
		b.build(reflect.TypeOf(of))
	}
	return b
}

// invalids returns an object's constraint violations.
func (b *schemaBuilder) invalids(tree map[string]any) []hit {
	of := constrainedKinds[manifest.Object{Tree: tree}.ID().Kind]
	if of == nil {
		return nil
	}
	var c schemaChecker
	c.check(b.done[reflect.TypeOf(of)], value{raw: tree})
	var hits []hit
	for _, f := range c.found {
		if f.kind == invalid {
			hits = append(hits, f.hit)
		}
	}
	return hits
}

// A constraint on a misspelled field or unreachable type would never run.
func TestConstraints_NameExistingFields(t *testing.T) {
	t.Parallel()
	b := buildSchemas(fieldConstraints(), structValidators())
	for of, fields := range fieldConstraints() {
		if b.done[of] == nil {
			t.Errorf("%s is not reachable from any kind", of)
		}
		have := map[string]bool{}
		for _, f := range jsonFields(of) {
			have[f.name] = true
		}
		for name := range fields {
			if !have[name] {
				t.Errorf("%s has no field %s", of, name)
			}
		}
	}
	for of := range structValidators() {
		if b.done[of] == nil {
			t.Errorf("%s is not reachable from any kind", of)
		}
	}
}

var fieldName = regexp.MustCompile(`[A-Za-z]+`)

// Removing any constraint must change the result for some object in the corpus that is compared with the API server.
func TestConstraints_AreAllExercised(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	var trees []map[string]any
	for _, i := range fixtures(t) {
		if i.rule == validity {
			for _, o := range i.facts.Objects {
				trees = append(trees, o.Tree)
			}
		}
	}
	for _, o := range fullFacts(t).Objects {
		for _, change := range changes(o.Tree) {
			changed := o.Clone()
			change.do(changed.Tree)
			trees = append(trees, changed.Tree)
		}
	}
	all := buildSchemas(fieldConstraints(), structValidators())
	before := make([][]hit, len(trees))
	about := map[string][]int{} // field name to the trees with a hit under it
	var hit []int               // trees with any hit
	for n, tree := range trees {
		if before[n] = all.invalids(tree); len(before[n]) > 0 {
			hit = append(hit, n)
		}
		for _, h := range before[n] {
			for _, name := range fieldName.FindAllString(h.path, -1) {
				if among := about[name]; len(among) == 0 || among[len(among)-1] != n {
					about[name] = append(about[name], n)
				}
			}
		}
	}
	checked := 0
	noticed := func(b *schemaBuilder, among []int) bool {
		checked++
		return slices.ContainsFunc(among, func(n int) bool { return !slices.Equal(before[n], b.invalids(trees[n])) })
	}
	for of, fields := range fieldConstraints() {
		for name, l := range fields {
			for message, less := range map[string]constraint{
				"!": {nonEmpty: l.nonEmpty, format: l.format}, "+": {required: l.required, format: l.format}, "form": {required: l.required, nonEmpty: l.nonEmpty},
			} {
				if (message == "!" && !l.required) || (message == "+" && !l.nonEmpty) || (message == "form" && l.format == nil) {
					continue
				}
				without := fieldConstraints()
				without[of][name] = less
				if !noticed(buildSchemas(without, structValidators()), about[name]) {
					t.Errorf("%s.%s %s: nothing fails without it", of, name, message)
				}
			}
		}
	}
	for of := range structValidators() {
		without := maps.Clone(structValidators())
		delete(without, of)
		if !noticed(buildSchemas(fieldConstraints(), without), hit) {
			t.Errorf("%s as a whole: nothing fails without it", of)
		}
	}
	t.Logf("%d parts of the tables taken out, over %d objects", checked, len(trees))
}

// Placeholders skip format checks, but required keys are still enforced.
func TestConstraints_SkipPlaceholders(t *testing.T) {
	t.Parallel()
	f := goodFacts()
	f.IsPlaceholder = func(text string) bool { return strings.Contains(text, "Zs0Qx") }
	for _, o := range decodeText(t, `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: a}
spec: {accessModes: [ReadWriteOnce], storageClassName: Zs0Qx, resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Secret
metadata: {name: a}
type: kubernetes.io/dockerconfigjson
stringData: {.dockerconfigjson: Zs0Qx}
---
apiVersion: v1
kind: Secret
metadata: {name: b}
type: kubernetes.io/tls
stringData: {tls.crt: Zs0Qx}
`) {
		f.Objects = append(f.Objects, manifest.Object{Tree: o.(map[string]any)})
	}
	found := Refused(Check(f))
	if len(found) != 1 || found[0].Name != "b" {
		t.Errorf("findings: %v", found)
	}
	f.IsPlaceholder = nil
	if found := Refused(Check(f)); len(found) != 3 {
		t.Errorf("without placeholders: %v", found)
	}
}
