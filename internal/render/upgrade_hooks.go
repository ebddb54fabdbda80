package render

import (
	"context"
	"maps"
	"slices"
	"strings"

	helmchart "helm.sh/helm/v3/pkg/chart"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/manifest"
	layers "zaentrum.io/zae/internal/values"
)

// A chart is rendered as an install, so that an object does not change only because a revision is not the first. A wrapped
// chart's migration may exist only in the render as an upgrade, so its upgrade hooks are taken from a second render.

var hookPattern = lazy.Regexp(`kind"?:\s*["']?Job\b|helm\.sh/hook`)

// mayHaveHook reports whether a template, or its output, may have a Job or another hook.
func mayHaveHook(text []byte) bool { return hookPattern().Match(text) }

// withUpgradeHooks replaces the upgrade hook Jobs of the wrapped charts with those of a render as an upgrade.
func withUpgradeHooks(ctx context.Context, in Input, installed manifest.Set) (manifest.Set, layers.Errors) {
	upgraded, errs := renderUpgrade(ctx, in)
	if len(errs) > 0 {
		return nil, errs
	}

	wrapped := FindWrapped(in.Chart)
	set := slices.DeleteFunc(slices.Clone(installed), wrapped.isUpgradeJob)
	jobs := slices.DeleteFunc(slices.Clone(upgraded), func(o manifest.Object) bool { return !wrapped.isUpgradeJob(o) })
	deployments := slices.DeleteFunc(slices.Clone(installed), func(o manifest.Object) bool { return o.ID().Kind != "Deployment" })
	neededByJobs := referencedBy(jobs)
	neededByDeployments := referencedBy(deployments)

	for _, o := range upgraded {
		id := o.ID()
		ref := reference{id.Kind, id.Name}
		i := slices.IndexFunc(set, func(other manifest.Object) bool { return other.ID() == id })
		// The application's configuration, keys and data must not depend on the kind of render.
		replaceable := id.Kind == "Job" || (!neededByDeployments[ref] && id.Kind != "Secret" && !id.IsDataKind())
		switch {
		case !wrapped.isUpgradeJob(o) && !neededByJobs[ref]:
			continue
		case i < 0:
			set = append(set, o)
		case replaceable:
			set[i] = o
		}
	}

	slices.SortStableFunc(set, func(a, b manifest.Object) int { return strings.Compare(a.Source, b.Source) })
	return set, nil
}

// renderUpgrade returns the objects of a render as an upgrade. Many charts refuse an upgrade if lookup finds no Secret, as
// it never does here, so only a template that may have a hook can fail the render.
func renderUpgrade(ctx context.Context, in Input) (manifest.Set, layers.Errors) {
	installTape := in.Tape
	in.isUpgrade = true
	in.Tape = installTape.continued()
	out, errs := renderFiles(in)
	installTape.merge(in.Tape)
	if len(errs) > 0 {
		return nil, errs
	}

	var set manifest.Set
	for _, name := range slices.Sorted(maps.Keys(out.files)) {
		objects, errs := decodeObjects(ctx, in, map[string]string{name: out.files[name]})
		if len(errs) > 0 && (ctx.Err() != nil || mayHaveHook([]byte(out.files[name]))) {
			return nil, errs
		}
		set = append(set, objects...)
	}
	return set, nil
}

// keepsStrict reports whether the functions required and fail still end a render in a template.
func (in Input) keepsStrict(template *helmchart.File) bool {
	return !in.Lenient && mayHaveHook(template.Data)
}

// continued returns a tape for a second render, in which each call of the last one has the same result. It is nil for nil.
func (t *Tape) continued() *Tape {
	if t == nil {
		return nil
	}
	replay := map[CallID]Draw{}
	maps.Copy(replay, t.Replay)
	for _, call := range t.Calls {
		replay[call.ID] = call.Draw
	}
	return &Tape{Replay: replay, Avoid: t.Avoid, Now: t.Now, StandIns: t.StandIns, Items: t.Items}
}

// merge adds the calls that only the second render made.
func (t *Tape) merge(second *Tape) {
	if t == nil {
		return
	}
	for _, call := range second.Calls {
		if !slices.ContainsFunc(t.Calls, func(first Call) bool { return first.ID == call.ID }) {
			t.Calls = append(t.Calls, call)
		}
	}
	t.ReadsClock = t.ReadsClock || second.ReadsClock
	t.Attached = t.Attached || second.Attached
}

type reference struct{ kind, name string }

// referenceKinds maps the fields of a pod spec that refer to an object to its kind.
var referenceKinds = map[string]string{
	"configMap":             "ConfigMap",
	"configMapRef":          "ConfigMap",
	"configMapKeyRef":       "ConfigMap",
	"secret":                "Secret",
	"secretRef":             "Secret",
	"secretKeyRef":          "Secret",
	"imagePullSecrets":      "Secret",
	"persistentVolumeClaim": "PersistentVolumeClaim",
}

// referencedBy returns the objects that the pods of some workloads refer to.
func referencedBy(workloads manifest.Set) map[reference]bool {
	found := map[reference]bool{}
	for _, o := range workloads {
		pod := layers.At[map[string]any](o.Tree, "spec", "template", "spec")
		found[reference{"ServiceAccount", layers.At[string](pod, "serviceAccountName")}] = true
		for field, source := range layers.All(pod) {
			kind := referenceKinds[field]
			if kind == "" {
				continue
			}
			for key, value := range layers.All(source) {
				if name, ok := value.(string); ok && slices.Contains([]string{"name", "secretName", "claimName"}, key) {
					found[reference{kind, name}] = true
				}
			}
		}
	}
	return found
}
