package lint

import (
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values"
)

// chooseModes renders a chart that names its mode in that mode. Any other chart is rendered as a shared addon on the
// default platform, and as an isolated one on the other.
func (l *linter) chooseModes() {
	l.alt = explore.AltPlatform()
	mode := route.ParseMode(l.chart.Facts.Annotations[v1alpha1.ChartAnnotationMode])
	l.namesNoMode = mode == ""
	suggested, _ := route.Suggested(l.chart.Facts.Annotations)
	if mode == v1alpha1.RouteIsolated {
		l.platform = explore.Isolated(l.platform, l.name(), suggested.HasOIDC())
	}
	if mode != v1alpha1.RouteShared {
		aliasIP := l.alt["issuerHostAliasIP"] // kept, so that the templates that use it are still rendered
		l.alt = explore.Isolated(l.alt, l.name(), suggested.HasOIDC())
		l.alt["issuerHostAliasIP"] = aliasIP
	}
}

// modeOf returns the only mode in which a finding occurred, or "" if the chart names its mode or that cannot matter.
func (l *linter) modeOf(e *entry) string {
	isolated := slices.Contains(e.scenarios, explore.OnAltPlatform)
	shared := slices.ContainsFunc(e.scenarios, func(n int) bool { return n >= 0 })
	switch {
	case !l.namesNoMode || isolated == shared:
		return ""
	case isolated:
		return "isolated"
	case e.Rule == "render-fails" || l.chart.MentionsURL:
		return "shared"
	}
	return ""
}

// needsMode reports whether a chart that names no mode fails to render or mentions its URL.
func (l *linter) needsMode() bool {
	failsToRender := slices.ContainsFunc(l.findings.list, func(e *entry) bool { return e.Rule == "render-fails" && e.failure.IsInTemplate() })
	return l.namesNoMode && (failsToRender || l.chart.MentionsURL)
}

// checkPortability renders the baseline for a platform with non-default settings.
func (l *linter) checkPortability(ctx context.Context, vals explore.ValueSet) error {
	platform := l.alt
	result, err := l.renderValues(ctx, l.src.Archive, vals, platform, explore.OnAltPlatform)
	if err != nil || result == nil {
		return err
	}
	l.checkGuardrails(result.Objects, false, explore.OnAltPlatform, platform)
	l.checkReferences(result.Objects, platform, explore.OnAltPlatform)
	l.checkHardCoded(result.Objects)
	return nil
}

// checkReleaseName verifies that zae finds the primary Service of a copy. The copy's name contains the chart's, as a chart
// from helm create requires.
func (l *linter) checkReleaseName(ctx context.Context, base *worker.Result, vals explore.ValueSet) error {
	primary := manifest.ID{APIVersion: "v1", Kind: "Service", Name: l.primary()}
	service, found := base.Objects.Find(primary)
	if !l.budget.allows(1) || !found || (!strings.Contains(l.Text[service.Source], "elease") && !l.helpersReadRelease()) {
		return nil // nothing depends on the name
	}
	copyName := l.name() + "-2"
	if isValid := chart.CheckName(copyName) == nil; !isValid {
		return nil
	}

	result, _, err := l.runJob(ctx, l.src.Archive, vals.Job(copyName, l.platform))
	if err != nil || result == nil {
		return err
	}
	primary.Name = engine.PrimaryOf(copyName, l.chart.Facts, result.Objects)
	if _, found = result.Objects.Find(primary); !found && len(result.ValuesErrors) == 0 {
		const message = "in a copy, the primary Service has a name that zae cannot derive, so installing under another name will fail"
		l.addField("name-changes", service, "metadata.name", message, explore.Always)
	}
	return nil
}

// helpersReadRelease reports whether a named template may use the release name.
func (l *linter) helpersReadRelease() bool {
	for name, text := range l.Text {
		if (strings.HasSuffix(name, ".tpl") || strings.Contains(name, "/_")) && strings.Contains(text, "elease") {
			return true
		}
	}
	return false
}

// Patterns for the default platform's settings. None of them matches explore.AltPlatform.
var (
	realmURL    = lazy.Regexp(`https?://[^/\s"']+/(?:[^\s"']*/)?realms/[^\s"']+`)
	brokerText  = lazy.Regexp(`(^|[\s,/"'=])kafka(?:-[a-z0-9-]+)?(?:\.[a-z0-9.-]+)?:90[0-9]{2}\b`)
	hostText    = lazy.Regexp(`\b(?:[a-z0-9-]+\.)*zaentrum\.localhost\b|\bmedia\.example\.org\b`)
	serviceText = lazy.Regexp(`\b[a-z0-9-]+\.zaentrum(?:\.svc(?:\.cluster\.local)?)?(?:[:/]|$)`)
	clusterText = lazy.Regexp(`\b([a-z0-9-]+)\.([a-z0-9-]+)\.svc(?:\.cluster\.local)?\b`)
)

// checkHardCoded reports default platform settings in objects that were rendered for the alternate platform.
func (l *linter) checkHardCoded(set manifest.Set) {
	_, ownsMedia := set.Find(manifest.ID{APIVersion: "v1", Kind: "PersistentVolumeClaim", Name: "media"})
	for _, o := range set {
		if namespace, ok := values.Get(o.Tree, []string{"metadata", "namespace"}); ok && namespace != "zs-other" {
			l.addHardCoded(o, "metadata.namespace", "namespace", "namespace, or omit the field")
		}
		for _, leaf := range leaves(o) {
			switch {
			case leaf.data && o.ID().Kind == "Secret" && strings.HasPrefix(leaf.path, "data"):
			case strings.HasSuffix(leaf.path, ".image"):
			case strings.HasSuffix(leaf.path, "claimName") && leaf.text == "media" && !ownsMedia:
				l.addHardCoded(o, leaf.path, "media PVC name", "media.claimName")
			case realmURL().MatchString(leaf.text):
				l.addHardCoded(o, leaf.path, "issuer", "issuer")
			case hostText().MatchString(leaf.text):
				l.addHardCoded(o, leaf.path, "hostname", "hostname")
			case brokerText().MatchString(leaf.text):
				l.addHardCoded(o, leaf.path, "broker address", "events.brokers")
			case serviceText().MatchString(leaf.text):
				l.addHardCoded(o, leaf.path, "address in namespace zaentrum", "namespace, or only the Service name")
			case foreignNamespace(leaf.text) != "":
				l.addHardCoded(o, leaf.path, "address in namespace "+foreignNamespace(leaf.text), "namespace, or make the address an input")
			case strings.HasPrefix(leaf.text, "stube."):
				l.addHardCoded(o, leaf.path, "topic prefix", "events.topicPrefix")
			}
		}
	}
}

// foreignNamespace returns the namespace of a Service address in text, ignoring explore.AltPlatform and the Kubernetes API.
func foreignNamespace(text string) string {
	for _, m := range clusterText().FindAllStringSubmatch(text, -1) {
		if m[2] != "zs-other" && m[1]+"."+m[2] != "kubernetes.default" && !explore.SentinelPattern().MatchString(m[2]) {
			return m[2]
		}
	}
	return ""
}

func (l *linter) addHardCoded(o manifest.Object, path, what, use string) {
	l.addField("hard-coded-platform", o, path, "hard-coded "+what, explore.Always).Fix = "Use .Values.zaentrum." + use + "."
}

var (
	versionLine    = lazy.Regexp(`(?m)^version:.*$`)
	appVersionLine = lazy.Regexp(`(?m)^appVersion:.*$`)
)

// checkVersionStability renders the baseline with a different version and appVersion.
func (l *linter) checkVersionStability(ctx context.Context, base *worker.Result, vals explore.ValueSet) error {
	files := slices.Clone(l.files)
	i := slices.IndexFunc(files, func(f chart.File) bool { return f.Name == source.ChartFile })
	if i < 0 || len(versionLine().FindAll(files[i].Data, 2)) != 1 {
		return nil // the version is not on a line of its own
	}
	text := versionLine().ReplaceAll(files[i].Data, []byte("version: 987.65.43"))
	files[i].Data = appVersionLine().ReplaceAll(text, []byte(`appVersion: "987.65.44"`))
	bumped, err := chart.Repack(l.name(), files)
	if err != nil {
		return err
	}
	result, err := l.renderValues(ctx, bumped, vals, l.platform, explore.Always)
	if result != nil {
		l.compareIdentities(base.Objects, result.Objects)
	}
	return err
}

// compareIdentities reports names and selectors that differ between two renders.
func (l *linter) compareIdentities(a, b manifest.Set) {
	for _, o := range a {
		other, ok := b.Find(o.ID())
		if !ok {
			l.addField("name-changes", o, "metadata.name", "the name changes with the version or app version", 0)
			continue
		}
		if kind := o.ID().Kind; (kind != "Deployment" && kind != "Service") || explore.Equal(values.Lookup(o.Tree, "spec.selector"), values.Lookup(other.Tree, "spec.selector")) {
			continue
		}
		message := "the selector changes with the version or app version"
		if o.ID().Kind == "Service" {
			message += ", so old pods stop receiving traffic during a rollout"
		}
		l.addField("selector-changes", o, "spec.selector", message, 0)
	}
}
