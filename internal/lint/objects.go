package lint

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/addon/schedule"
	"zaentrum.io/zae/internal/base/imageref"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/refs"
	"zaentrum.io/zae/internal/lint/rules"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// checkReferences reports broken references between objects.
func (l *linter) checkReferences(set manifest.Set, platform map[string]any, index int) {
	for _, f := range refs.Check(set, platform, l.primary(), l.IsLiteral, l.Text[source.ValuesFile]) {
		l.addLocated(f, index)
	}
}

// leaf is a scalar or a map key in an object.
type leaf struct {
	path      string
	text      string
	key       bool // text is a key of the map at path
	data      bool // a value in a Secret's data or stringData
	checksum  bool // a checksum annotation
	nonString bool // a number or boolean
}

// leaves returns an object's scalars, and the keys long enough to hold a secret, in a stable order.
func leaves(o manifest.Object) []leaf {
	var out []leaf
	secret := o.ID().Kind == "Secret"
	var walk func(path string, v any, data, checksum bool)
	walk = func(path string, v any, data, checksum bool) {
		switch v := v.(type) {
		case map[string]any:
			for _, key := range slices.Sorted(maps.Keys(v)) {
				at := source.FieldPath(path, key)
				if len(key) >= minSecretLength {
					out = append(out, leaf{path: path, text: key, key: true})
				}
				annotation := strings.HasSuffix(path, "annotations") && (strings.Contains(key, "checksum") || strings.Contains(key, "hash"))
				walk(at, v[key], data || (secret && path == "" && (key == "data" || key == "stringData")), checksum || annotation)
			}
		case []any:
			for i, item := range v {
				walk(path+"["+strconv.Itoa(i)+"]", item, data, checksum)
			}
		case string:
			out = append(out, leaf{path: path, text: v, data: data, checksum: checksum})
		case nil:
		default:
			out = append(out, leaf{path: path, text: fmt.Sprint(v), data: data, checksum: checksum, nonString: true})
		}
	}
	walk("", o.Tree, false, false)
	return out
}

// checkObjects runs the lint rules on one render.
func (l *linter) checkObjects(set manifest.Set, g explore.ValueSet, index int) {
	l.checkLeaks(set, g, index)
	l.checkReferences(set, l.platform, index)
	l.checkImages(set, index)
	for _, o := range set {
		l.checkHelmAnnotations(o, index)
		if o.ID().Kind == "Job" {
			l.checkJob(o, index)
		}
	}
}

// checkHelmAnnotations reports helm.sh annotations, which have no effect without a Helm release.
func (l *linter) checkHelmAnnotations(o manifest.Object, index int) {
	all, _ := values.Lookup(o.Tree, "metadata.annotations").(map[string]any)
	for _, key := range slices.Sorted(maps.Keys(all)) {
		name, ok := strings.CutPrefix(key, "helm.sh/")
		if !ok {
			continue
		}
		path := "metadata.annotations[" + key + "]"
		_, isHook := all[manifest.AnnotationHook]
		switch {
		case name == "hook" && schedule.IsScheduled(o):
			l.addField("hook", o, path, "the hook is ignored, because the Job has a schedule", index)
		case name == "hook" && runsFirst(o):
			continue
		case name == "hook":
			l.addField("hook", o, path, hookMessages[l.chart.Wrapped.ScheduleOf(o)], index)
		case isHook && !runsFirst(o) && (name == "hook-weight" || name == "hook-delete-policy"):
			continue // the hook finding covers it
		default:
			l.addField("helm-annotation", o, path, "the annotation has no effect in zae", index)
		}
	}
}

// runsFirst reports whether an upgrade waits for an object.
func runsFirst(o manifest.Object) bool { return object.IsPreUpgradeJob(o) && !schedule.IsScheduled(o) }

var hookMessages = map[render.Schedule]string{
	render.Always:    "the hook is applied as an ordinary object on every reconcile",
	render.AtInstall: "the hook runs once, at the same time as the Deployments start",
	render.Never:     "the hook never runs",
}

// checkJob reports settings that assume a Job runs only once, and a migration that the rollout does not wait for.
func (l *linter) checkJob(o manifest.Object, index int) {
	spec, _ := o.Tree["spec"].(map[string]any)
	if _, ok := spec["ttlSecondsAfterFinished"]; ok {
		l.addField("job-runs-again", o, "spec.ttlSecondsAfterFinished", "is ignored; finished Jobs are kept", index)
	}
	if schedule.IsScheduled(o) {
		return
	}
	isMigration := strings.Contains(o.ID().Name, "migrat")
	if isMigration && !runsFirst(o) && !l.chart.Wrapped.Contains(o) {
		l.addField("migration-order", o, "metadata.name", "the new version can serve requests before this Job has run; add the annotation helm.sh/hook: pre-upgrade", index)
	}
	if spec["backoffLimit"] == int64(0) && !runsFirst(o) { // a migration's retries would only delay the report of its failure
		l.addField("job-runs-again", o, "spec.backoffLimit", "is 0, so one failure leaves the addon degraded until the Job changes", index)
	}
}

// checkImages reports invalid and unpinned image references.
func (l *linter) checkImages(set manifest.Set, index int) {
	for _, o := range set {
		if kind := o.ID().Kind; kind != "Deployment" && kind != "Job" {
			continue
		}
		for _, leaf := range leaves(o) {
			if !imagePath().MatchString(leaf.path) {
				continue
			}
			if leaf.text != "" && !imageName().MatchString(leaf.text) && !explore.SentinelPattern().MatchString(leaf.text) {
				l.addField("image-not-pinned", o, leaf.path, "invalid image reference: expected lowercase [HOST/]PATH with :TAG or @sha256:DIGEST", index).Severity = rules.Error
				continue
			}
			_, tag, digest := imageref.Split(leaf.text)
			if digest != "" {
				continue
			}
			switch tag {
			case "":
				l.addField("image-not-pinned", o, leaf.path, "the image has no tag", index)
			case "latest":
				l.addField("image-not-pinned", o, leaf.path, "the image uses the latest tag", index)
			}
		}
	}
}

// imageName matches a valid image reference.
var imageName = lazy.Regexp(`^(?:(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])(?:\.(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9]))*(?::[0-9]+)?/|\[[a-fA-F0-9:]+\](?::[0-9]+)?/)?` +
	`[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*(?:/[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*)*(?::[a-zA-Z0-9_][a-zA-Z0-9._-]{0,127})?` +
	`(?:@(?:sha256:[a-f0-9]{64}|sha384:[a-f0-9]{96}|sha512:[a-f0-9]{128}))?$`)

var imagePath = lazy.Regexp(`^spec\.template\.spec\.(?:initContainers|containers)\[[0-9]+\]\.image$`)
