package lint

import (
	"cmp"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
	"zaentrum.io/zae/internal/lint/source"
)

// checkGuardrails runs the operator's guardrails on rendered objects.
func (l *linter) checkGuardrails(set manifest.Set, notRendered bool, index int, platform map[string]any) {
	facts := l.facts(set, notRendered, platform)
	all := l.opts.AllowRules.Apply(guard.Check(facts))
	for _, g := range guard.Notices(facts) {
		if rules.AuthorNotices[g.Rule] && g.Path != "spec.selector" { // reported as service-without-pods
			all = append(all, g)
		}
	}
	for _, g := range all {
		switch {
		case l.blameQuantityInput(g, set, index):
			continue // reported against the input
		case g.Rule == "service-selects-own-pods" && g.Name == l.primary():
			continue // reported as the more severe service-without-pods
		case g.Rule == "valid-object" && slices.ContainsFunc(l.findings.list, func(e *entry) bool {
			return e.Rule == "missing-volume" && e.Object == g.Kind+"/"+g.Name && e.Path == g.Path
		}):
			continue // reported as missing-volume, with the name
		case g.Rule == "resource-policy-keep":
			continue // reported as helm-annotation
		}
		l.addGuardrail(g, index)
	}
}

// chartRules maps chart-level guardrails to the Chart.yaml key that they check.
var chartRules = map[string][]string{
	"chart-api-version": {"apiVersion"},
	"chart-type":        {"type"},
	"chart-addon":       {"annotations", v1alpha1.ChartAnnotationAddon},
	"chart-primary":     {"annotations", v1alpha1.ChartAnnotationPrimary},
	"declared-manifest": {"annotations", v1alpha1.ChartAnnotationManifest},
	"primary-service":   {"annotations", v1alpha1.ChartAnnotationPrimary},
}

// addGuardrail records a guardrail violation.
func (l *linter) addGuardrail(g guard.Finding, index int) {
	f := report.Finding{Rule: g.Rule, Severity: rules.SeverityOf(g.Level), File: g.Source, Path: g.Path, Message: g.Message}
	at := l.LocateField(g.Source, cmp.Or(g.Path, "kind"))
	switch {
	case g.Kind != guard.ChartKind:
		f.Object = g.Kind + "/" + g.Name
	case l.Text[g.Path] != "": // a forbidden file
		f.File = g.Path
	default:
		at = l.LocateKey(source.ChartFile, chartRules[g.Rule]...)
	}
	f.Fix = guardrailFix(g)
	l.findings.add(f.At(at), index)
}

const base64Fix = "Pipe the value through b64enc, or move it to stringData."

var secretDataField = lazy.Regexp(`^data[.\[]`)

func isNotBase64(g guard.Finding) bool {
	return g.Rule == "wrong-type" && g.Kind == "Secret" && secretDataField().MatchString(g.Path)
}

const quantityFix = `Add "pattern": "^[0-9]+(\\.[0-9]+)?(m|[kMGTPE]|[KMGTPE]i)?$" to the input.`

// quantityField matches the paths of the quantities in workloads and PVCs.
var quantityField = lazy.Regexp(`\.(resources\.(limits|requests)|overhead)[.\[]|\.(sizeLimit|divisor)$`)

func isNotQuantity(g guard.Finding) bool {
	return g.Rule == "wrong-type" && quantityField().MatchString(g.Path)
}

// blameQuantityInput reports an unconstrained string input whose sample ended up in a quantity field.
func (l *linter) blameQuantityInput(g guard.Finding, set manifest.Set, index int) bool {
	if !isNotQuantity(g) || (index < 0 && index != explore.OnAltPlatform) {
		return false
	}
	for _, o := range set {
		if id := o.ID(); id.Kind != g.Kind || id.Name != g.Name || o.Source != g.Source {
			continue
		}
		for _, leaf := range leaves(o) {
			if leaf.path != g.Path || explore.SentinelPattern().FindString(leaf.text) != leaf.text || leaf.text == "" {
				continue
			}
			if index == explore.OnAltPlatform {
				return true // already reported for the default platform
			}
			set := l.space.Values(l.scenarios[index])
			for _, s := range l.slots(set) {
				if s.text == leaf.text && !s.secret {
					l.probed["text-not-narrowed\x00"+s.path] = true
					e := l.addField("text-not-narrowed", o, g.Path, s.path+": "+allowsAnyString+invalidField+g.Message, explore.Always)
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
	f.VPN = true // a chart may require a VPN
	f.IsPlaceholder = explore.SentinelPattern().MatchString
	return f
}

// primary returns the name of the primary Service.
func (l *linter) primary() string { return l.chart.Facts.Annotations[v1alpha1.ChartAnnotationPrimary] }
