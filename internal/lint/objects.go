package lint

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/engine"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/lazy"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/values"
)

// checkGuardrails runs the operator's guardrails on rendered objects.
func (l *linter) checkGuardrails(set manifest.Set, notRendered bool, index int, platform map[string]any) {
	facts := l.facts(set, notRendered, platform)
	all := guard.Check(facts)
	for _, g := range guard.Notices(facts) {
		if authorNotices[g.Rule] && g.Path != "spec.selector" { // reported as service-without-pods
			all = append(all, g)
		}
	}
	for _, g := range all {
		switch {
		case l.blameQuantityInput(g, set, index):
			continue // reported against the input
		case g.Rule == "service-selects-own-pods" && g.Name == l.primary():
			continue // reported as the more severe service-without-pods
		case g.Rule == "valid-object" && strings.HasPrefix(g.What, "no volume"):
			continue // reported as missing-volume, with the name
		}
		l.addGuardrail(g, index)
	}
}

// addGuardrail records a guardrail violation.
func (l *linter) addGuardrail(g guard.Finding, index int) {
	f := Finding{Rule: g.Rule, Severity: severityOf(g.Level), File: g.Source, Path: g.Path, Message: g.What}
	at := l.locateField(g.Source, g.Path)
	switch {
	case g.Kind != guard.ChartKind:
		f.Object = g.Kind + "/" + g.Name
	case l.text[g.Path] != "": // a forbidden file
		f.File = g.Path
	default:
		at = l.locateKey(chartFile, chartRules[g.Rule]...)
	}
	l.findings.add(f.at(at), index)
}

// authorNotices are the plan notices that only the chart's author can fix.
var authorNotices = map[string]bool{"resource-requests": true, "primary-readiness": true, "primary-reachable": true}

const quantityFix = `Add "pattern": "^[0-9]+(\\.[0-9]+)?(m|[kMGTPE]|[KMGTPE]i)?$" to the input.`

// blameQuantityInput reports an unconstrained string input whose sample ended up in a quantity field.
func (l *linter) blameQuantityInput(g guard.Finding, set manifest.Set, index int) bool {
	if g.Rule != "wrong-type" || !strings.HasSuffix(g.What, "a quantity") || index < 0 && index != onAltPlatform {
		return false
	}
	for _, o := range set {
		if id := o.ID(); id.Kind != g.Kind || id.Name != g.Name || o.Source != g.Source {
			continue
		}
		for _, leaf := range leaves(o) {
			if leaf.path != g.Path || sentinelPattern().FindString(leaf.text) != leaf.text || leaf.text == "" {
				continue
			}
			if index == onAltPlatform {
				return true // already reported for the default platform
			}
			set := l.space.values(l.scenarios[index])
			for _, s := range l.slots(set) {
				if s.text == leaf.text && !s.secret {
					l.probed["text-not-narrowed\x00"+s.path] = true
					e := l.addField("text-not-narrowed", o, g.Path, s.path+": "+allowsAnyString+invalidField+g.What, always)
					e.Fix, e.values = quantityFix, &set
					return true
				}
			}
		}
	}
	return false
}

func (l *linter) facts(set manifest.Set, notRendered bool, platform map[string]any) guard.Facts {
	namespace, _ := platform["namespace"].(string)
	f := engine.Facts(l.name(), namespace, l.chart, set, platform, !notRendered)
	f.MadeUp = sentinelPattern().MatchString
	return f
}

// primary returns the name of the Service that serves the addon's manifest.
func (l *linter) primary() string { return l.chart.Facts.Annotations[v1alpha1.ChartAnnotationPrimary] }

var lastKey = lazy.Regexp(`(?:([A-Za-z][A-Za-z0-9]*)(?:\[[0-9]+\])*|\[([^\]]+/[^\]]+)\])$`)

// locateField guesses where a template writes a field: at the path's last key, if that occurs exactly once.
func (c *Files) locateField(file, path string) position {
	m := lastKey().FindStringSubmatch(path)
	if m == nil {
		return position{}
	}
	return c.findUnique(file, `(?m)^[ \t]*(?:- +)?["']?(`+regexp.QuoteMeta(m[1]+m[2])+`)["']?[ \t]*:`)
}

// addField records a finding about a field of an object.
func (l *linter) addField(rule string, o manifest.Object, path, message string, index int) *entry {
	return l.addLocated(Finding{Rule: rule, File: o.Source, Object: o.ID().String(), Path: path, Message: message}, index)
}

// addLocated records a finding at the likely position of its field.
func (l *linter) addLocated(f Finding, index int) *entry {
	return l.findings.add(f.at(l.locateField(f.File, f.Path)), index)
}

// checkReferences reports broken references between objects.
func (l *linter) checkReferences(set manifest.Set, platform map[string]any, index int) {
	for _, f := range checkRefs(set, platform, l.primary(), l.isLiteral) {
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
				at := fieldPath(path, key)
				if len(key) >= minSecretLength {
					out = append(out, leaf{path: path, text: key, key: true})
				}
				annotation := strings.HasSuffix(path, "annotations") && (strings.Contains(key, "checksum") || strings.Contains(key, "hash"))
				walk(at, v[key], data || secret && path == "" && (key == "data" || key == "stringData"), checksum || annotation)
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
func (l *linter) checkObjects(set manifest.Set, g ValueSet, platform map[string]any, index int) {
	l.checkLeaks(set, g, index)
	l.checkReferences(set, platform, index)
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
	v, _ := values.Get(o.Tree, []string{"metadata", "annotations"})
	all, _ := v.(map[string]any)
	for _, key := range slices.Sorted(maps.Keys(all)) {
		name, ok := strings.CutPrefix(key, "helm.sh/")
		if !ok {
			continue
		}
		path := "metadata.annotations[" + key + "]"
		_, isHook := all["helm.sh/hook"]
		switch {
		case name == "hook":
			l.addField("hook", o, path, "the hook is applied as an ordinary object on every reconcile", index)
		case isHook && (name == "hook-weight" || name == "hook-delete-policy"): // covered by the hook finding
		default:
			l.addField("helm-annotation", o, path, "the annotation has no effect in zae", index)
		}
	}
}

// checkJob reports settings that assume a Job runs only once.
func (l *linter) checkJob(o manifest.Object, index int) {
	spec, _ := o.Tree["spec"].(map[string]any)
	if _, ok := spec["ttlSecondsAfterFinished"]; ok {
		l.addField("job-runs-again", o, "spec.ttlSecondsAfterFinished", "is ignored; finished Jobs are kept", index)
	}
	if spec["backoffLimit"] == int64(0) {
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
			if leaf.text != "" && !imageName().MatchString(leaf.text) && !sentinelPattern().MatchString(leaf.text) {
				l.addField("image-not-pinned", o, leaf.path, "invalid image reference: expected lowercase [HOST/]PATH with :TAG or @sha256:DIGEST", index).Severity = Error
				continue
			}
			if strings.Contains(leaf.text, "@") {
				continue
			}
			_, tag, tagged := strings.Cut(leaf.text[strings.LastIndexByte(leaf.text, '/')+1:], ":")
			switch {
			case !tagged || tag == "":
				l.addField("image-not-pinned", o, leaf.path, "the image has no tag", index)
			case tag == "latest":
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
