// Package guard checks a chart and its rendered objects against the guardrails before anything is applied.
//
// Rules run on the unstructured objects that are applied, not on typed copies, so an unknown field is refused rather
// than skipped.
//
// The package does no I/O. Findings contain only kinds, names and paths, truncated and stripped of control characters,
// and never a value.
package guard

import (
	"slices"

	"zaentrum.io/zae/internal/kube/manifest"
)

// Facts is the input to the rules.
type Facts struct {
	Addon     string // the addon's name
	Namespace string // the platform's namespace
	Chart     ChartFacts
	Objects   manifest.Set // as rendered, in the chart's order
	// NotRendered means that rendering failed, so missing objects are not reported.
	NotRendered bool
	// IsPlaceholder optionally reports whether a string is a placeholder that lint generated. Format checks skip such
	// strings.
	IsPlaceholder func(text string) bool
	// NeverRuns optionally reports whether an object is a hook that is never created.
	NeverRuns func(manifest.Object) bool

	// Platform objects that a chart may reference without rendering them.
	MediaClaim       string   // zaentrum.media.claimName
	EventsTLSSecret  string   // zaentrum.events.tlsSecret; empty for none
	ImagePullSecrets []string // zaentrum.imagePullSecrets

	VPN   bool // the platform has a VPN
	Route RouteFacts
}

// ChartFacts is the chart metadata that the rules check.
type ChartFacts struct {
	APIVersion  string
	Type        string
	Annotations map[string]string
	CRDs        []string // paths of files under crds/, subcharts included
	// ManifestError explains why the declared manifest is invalid.
	ManifestError string
}

// Check runs every rule except the notices. It returns the chart's findings first, then each object's in rule order.
func Check(f Facts) []Finding {
	return check(slices.DeleteFunc(Rules(), func(r Rule) bool { return r.Notice }), f)
}

// Notices returns the warnings meant for the admin who reviews the plan.
func Notices(f Facts) []Finding {
	return check(slices.DeleteFunc(Rules(), func(r Rule) bool { return !r.Notice }), f)
}

// check runs each rule without paths, which are expensive, and again with them if the object breaks it.
func check(rules []Rule, f Facts) []Finding {
	s := newScope(f)
	var found []Finding
	for _, r := range rules {
		if r.chart == nil {
			continue
		}
		for _, h := range r.chart(s) {
			found = append(found, r.finding(r.Kinds[0], "", "", h))
		}
	}
	for _, o := range s.objects {
		named := o.withPaths()
		for i := range rules {
			r := &rules[i]
			if r.object == nil || !r.covers(o.id.Kind) {
				continue
			}
			if len(r.object(s, o)) == 0 {
				continue
			}
			for _, h := range r.object(s, named) {
				found = append(found, r.finding(o.id.Kind, o.id.Name, o.source, h))
			}
		}
	}
	return found
}

// CheckOwnership reports the rendered objects that already exist and are not controlled by this addon. holders maps an
// object to the addon that controls it, if any.
func CheckOwnership(taken []manifest.ID, holders map[manifest.ID]string) []Finding {
	return checkOwnership(Rules(), taken, holders)
}

func checkOwnership(rules []Rule, taken []manifest.ID, holders map[manifest.ID]string) []Finding {
	var found []Finding
	for _, r := range rules {
		if !r.observed {
			continue
		}
		for _, id := range taken {
			message := "exists and is not controlled by this addon"
			if other := holders[id]; other != "" {
				message += ", but by the addon " + other
			}
			found = append(found, r.finding(id.Kind, id.Name, "", hit{message: message}))
		}
	}
	return found
}

// scope is the chart-wide context of a check.
type scope struct {
	Facts
	objects []*object // without paths

	// Names of the objects that the chart renders with the allowed API version.
	secrets, configMaps, claims, serviceAccounts, services map[string]bool
}

func newScope(f Facts) *scope {
	s := &scope{
		Facts:           f,
		secrets:         map[string]bool{},
		configMaps:      map[string]bool{},
		claims:          map[string]bool{},
		serviceAccounts: map[string]bool{},
		services:        map[string]bool{},
	}

	rendered := map[manifest.ID]map[string]bool{
		{APIVersion: "v1", Kind: kindSecret}:         s.secrets,
		{APIVersion: "v1", Kind: kindConfigMap}:      s.configMaps,
		{APIVersion: "v1", Kind: kindClaim}:          s.claims,
		{APIVersion: "v1", Kind: kindServiceAccount}: s.serviceAccounts,
		{APIVersion: "v1", Kind: kindService}:        s.services,
	}

	seen := map[[2]string]bool{}
	for _, m := range f.Objects {
		o := &object{source: m.Source, id: m.ID(), root: value{raw: m.Tree, skipPaths: true}}
		o.neverRuns = f.NeverRuns != nil && f.NeverRuns(m)
		if o.id.Name != "" {
			key := [2]string{o.id.Kind, o.id.Name}
			o.duplicate = seen[key]
			seen[key] = true
			if names := rendered[manifest.ID{APIVersion: o.id.APIVersion, Kind: o.id.Kind}]; names != nil {
				names[o.id.Name] = true
			}
		}
		s.objects = append(s.objects, o)
	}

	return s
}

// object is a rendered object being checked.
type object struct {
	source    string
	id        manifest.ID
	root      value
	duplicate bool // an earlier object has the same kind and name
	neverRuns bool // see Facts.NeverRuns

	validated    bool
	schemaErrors []schemaError // set once validated
}

// withPaths returns a copy whose hits have paths.
func (o *object) withPaths() *object {
	return &object{source: o.source, id: o.id, root: value{raw: o.root.raw}, duplicate: o.duplicate, neverRuns: o.neverRuns}
}

// The allowed kinds. ChartKind and routeKind identify findings about the chart itself and about spec.route.
const (
	ChartKind          = "Chart"
	routeKind          = "Route"
	kindServiceAccount = "ServiceAccount"
	kindSecret         = "Secret"
	kindConfigMap      = "ConfigMap"
	kindClaim          = "PersistentVolumeClaim"
	kindService        = "Service"
	kindDeployment     = "Deployment"
	kindJob            = "Job"
)

// allowedVersion returns the allowed API version of a kind, or "" if the kind is not allowed.
func allowedVersion(kind string) string {
	switch kind {
	case kindServiceAccount, kindSecret, kindConfigMap, kindClaim, kindService:
		return "v1"
	case kindDeployment:
		return "apps/v1"
	case kindJob:
		return "batch/v1"
	}
	return ""
}

// template returns the pod template of a Deployment or Job, and an empty value for other kinds.
func (o *object) template() value {
	if o.id.Kind != kindDeployment && o.id.Kind != kindJob {
		return value{}
	}
	return o.root.at("spec", "template")
}

// metadataMaps returns the annotation and label maps of the object and its pod template.
func (o *object) metadataMaps() []value {
	metadata := o.root.at("metadata")
	pods := o.template().at("metadata")
	return []value{metadata.at("annotations"), metadata.at("labels"), pods.at("annotations"), pods.at("labels")}
}

func (o *object) pod() value { return o.template().at("spec") }

// containers returns the pod's init, regular and ephemeral containers.
func (o *object) containers() []value {
	pod := o.pod()
	return slices.Concat(pod.at("initContainers").items(), pod.at("containers").items(), pod.at("ephemeralContainers").items())
}
