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
func (l *linter) guard(set manifest.Set, notRendered bool, number int, platform map[string]any) {
	facts := l.facts(set, notRendered, platform)
	all := guard.Check(facts)
	for _, g := range guard.Notices(facts) {
		if authorNotices[g.Rule] && g.Path != "spec.selector" { // reported as service-without-pods
			all = append(all, g)
		}
	}
	for _, g := range all {
		switch {
		case l.quantity(g, set, number):
			continue // reported against the input
		case g.Rule == "service-selects-own-pods" && g.Name == l.primary():
			continue // reported as the more severe service-without-pods
		case g.Rule == "valid-object" && strings.HasPrefix(g.What, "no volume"):
			continue // reported as missing-volume, with the name
		}
		l.guardrail(g, number)
	}
}

// addGuardrail records a guardrail violation.
func (l *linter) guardrail(g guard.Finding, number int) {
	one := Finding{Rule: g.Rule, Severity: severityOf(g.Level), File: g.Source, Path: g.Path, Message: g.What}
	at := l.locate(g.Source, g.Path)
	switch {
	case g.Kind != guard.ChartKind:
		one.Object = g.Kind + "/" + g.Name
	case l.text[g.Path] != "": // a forbidden file
		one.File = g.Path
	default:
		at = l.inYAML(chartFile, chartRules[g.Rule]...)
	}
	l.f.add(one.at(at), number)
}

// authorNotices are the plan notices that only the chart's author can fix.
var authorNotices = map[string]bool{"resource-requests": true, "primary-readiness": true, "primary-reachable": true}

const quantityFix = `Add "pattern": "^[0-9]+(\\.[0-9]+)?(m|[kMGTPE]|[KMGTPE]i)?$" to the input.`

// blameQuantityInput reports an unconstrained string input whose sample ended up in a quantity field.
func (l *linter) quantity(g guard.Finding, set manifest.Set, number int) bool {
	if g.Rule != "wrong-type" || !strings.HasSuffix(g.What, "a quantity") || number < 0 && number != elsewhere {
		return false
	}
	for _, o := range set {
		if id := o.ID(); id.Kind != g.Kind || id.Name != g.Name || o.Source != g.Source {
			continue
		}
		for _, leaf := range leaves(o) {
			if leaf.path != g.Path || madeUp().FindString(leaf.text) != leaf.text || leaf.text == "" {
				continue
			}
			if number == elsewhere {
				return true // already reported for the default platform
			}
			set := l.space.give(l.rows[number])
			for _, s := range l.slots(set) {
				if s.text == leaf.text && !s.secret {
					l.probed["text-not-narrowed\x00"+s.path] = true
					e := l.finding("text-not-narrowed", o, g.Path, s.path+": "+allowsAnyString+invalidField+g.What, static)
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
	f.MadeUp = madeUp().MatchString
	return f
}

// primary returns the name of the Service that serves the addon's manifest.
func (l *linter) primary() string { return l.chart.Facts.Annotations[v1alpha1.ChartAnnotationPrimary] }

var lastKey = lazy.Regexp(`(?:([A-Za-z][A-Za-z0-9]*)(?:\[[0-9]+\])*|\[([^\]]+/[^\]]+)\])$`)

// locateField guesses where a template writes a field: at the path's last key, if that occurs exactly once.
func (c *chartFiles) locate(file, path string) position {
	m := lastKey().FindStringSubmatch(path)
	if m == nil {
		return position{}
	}
	return c.findUnique(file, `(?m)^[ \t]*(?:- +)?["']?(`+regexp.QuoteMeta(m[1]+m[2])+`)["']?[ \t]*:`)
}

// addField records a finding about a field of an object.
func (l *linter) finding(rule string, o manifest.Object, path, message string, number int) *shown {
	return l.addLocated(Finding{Rule: rule, File: o.Source, Object: o.ID().String(), Path: path, Message: message}, number)
}

// addLocated records a finding at the likely position of its field.
func (l *linter) addLocated(f Finding, number int) *shown {
	return l.f.add(f.at(l.locate(f.File, f.Path)), number)
}

// checkReferences reports broken references between objects.
func (l *linter) references(set manifest.Set, platform map[string]any, number int) {
	for _, f := range checkRefs(set, platform, l.primary(), l.isLiteral) {
		l.addLocated(f, number)
	}
}

// leaf is a scalar or a map key in an object.
type leaf struct {
	path     string
	text     string
	key      bool // text is a key of the map at path
	data     bool // a value in a Secret's data or stringData
	checksum bool // a checksum annotation
	other    bool // a number or boolean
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
				at := below(path, key)
				if len(key) >= shortestSecret {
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
			out = append(out, leaf{path: path, text: fmt.Sprint(v), data: data, checksum: checksum, other: true})
		}
	}
	walk("", o.Tree, false, false)
	return out
}

// checkObjects runs the lint rules on one render.
func (l *linter) judgeObjects(set manifest.Set, g given, platform map[string]any, number int) {
	l.leaks(set, g, number)
	l.references(set, platform, number)
	l.images(set, number)
	for _, o := range set {
		l.annotations(o, number)
		if o.ID().Kind == "Job" {
			l.job(o, number)
		}
	}
}

// checkHelmAnnotations reports helm.sh annotations, which have no effect without a Helm release.
func (l *linter) annotations(o manifest.Object, number int) {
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
			l.finding("hook", o, path, "the hook is applied as an ordinary object on every reconcile", number)
		case isHook && (name == "hook-weight" || name == "hook-delete-policy"): // covered by the hook finding
		default:
			l.finding("helm-annotation", o, path, "the annotation has no effect in zae", number)
		}
	}
}

// checkJob reports settings that assume a Job runs only once.
func (l *linter) job(o manifest.Object, number int) {
	spec, _ := o.Tree["spec"].(map[string]any)
	if _, ok := spec["ttlSecondsAfterFinished"]; ok {
		l.finding("job-runs-again", o, "spec.ttlSecondsAfterFinished", "is ignored; finished Jobs are kept", number)
	}
	if spec["backoffLimit"] == int64(0) {
		l.finding("job-runs-again", o, "spec.backoffLimit", "is 0, so one failure leaves the addon degraded until the Job changes", number)
	}
}

// checkImages reports invalid and unpinned image references.
func (l *linter) images(set manifest.Set, number int) {
	for _, o := range set {
		if kind := o.ID().Kind; kind != "Deployment" && kind != "Job" {
			continue
		}
		for _, leaf := range leaves(o) {
			if !imagePath().MatchString(leaf.path) {
				continue
			}
			if leaf.text != "" && !imageName().MatchString(leaf.text) && !madeUp().MatchString(leaf.text) {
				l.finding("image-not-pinned", o, leaf.path, "invalid image reference: expected lowercase [HOST/]PATH with :TAG or @sha256:DIGEST", number).Severity = Error
				continue
			}
			if strings.Contains(leaf.text, "@") {
				continue
			}
			_, tag, tagged := strings.Cut(leaf.text[strings.LastIndexByte(leaf.text, '/')+1:], ":")
			switch {
			case !tagged || tag == "":
				l.finding("image-not-pinned", o, leaf.path, "the image has no tag", number)
			case tag == "latest":
				l.finding("image-not-pinned", o, leaf.path, "the image uses the latest tag", number)
			}
		}
	}
}

// imageName matches a valid image reference.
var imageName = lazy.Regexp(`^(?:(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])(?:\.(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9]))*(?::[0-9]+)?/|\[[a-fA-F0-9:]+\](?::[0-9]+)?/)?` +
	`[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*(?:/[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*)*(?::[a-zA-Z0-9_][a-zA-Z0-9._-]{0,127})?` +
	`(?:@(?:sha256:[a-f0-9]{64}|sha384:[a-f0-9]{96}|sha512:[a-f0-9]{128}))?$`)

var imagePath = lazy.Regexp(`^spec\.template\.spec\.(?:initContainers|containers)\[[0-9]+\]\.image$`)
