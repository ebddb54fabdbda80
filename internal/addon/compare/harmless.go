package compare

import (
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/imageref"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// allowList recognizes the harmless changes to fields, apart from images.
type allowList struct {
	*comparer
	// repositories and dataKeys are the image repositories, and the keys of Secrets and ConfigMaps, of the previous version.
	repositories, dataKeys map[string]bool
	// used holds the keys of the labels and annotations that the new version selects, or passes to a container.
	used map[string]bool
}

var (
	dataFields    = []string{"data", "stringData", "binaryData"}
	versionLabels = []string{"app.kubernetes.io/version", "helm.sh/chart", "chart", "version"}
	checksumKey   = lazy.Regexp(`(?i)checksum|hash|sha256`)
	checksum      = lazy.Regexp(`^[0-9a-f]{8,}$`)
)

func newAllowList(c *comparer) *allowList {
	l := &allowList{c, map[string]bool{}, map[string]bool{}, map[string]bool{}}
	for _, o := range c.before.Objects {
		for _, container := range containers(o) {
			repository, _, _ := imageref.Parse(container.image)
			l.repositories[repository] = true
		}
		for key := range dataOf(o) {
			l.dataKeys[key] = true
		}
	}

	for _, o := range c.after.Objects {
		for field, value := range values.All(o.Tree) {
			if path, _ := value.(string); field == "fieldPath" { // such as metadata.labels['version']
				_, key, _ := strings.Cut(strings.TrimSuffix(path, "']"), "['")
				l.used[key] = true
			}
			if field != "selector" && field != "labelSelector" {
				continue
			}

			for key, item := range values.All(value) {
				if text, _ := item.(string); key == "key" { // in matchExpressions
					key = text
				}
				l.used[key] = true
			}
		}
	}

	return l
}

// match returns the ID of a harmless change, or "".
func (l *allowList) match(p pair, ch change) string {
	from, _ := ch.from.(string)
	to, _ := ch.to.(string)
	isVersion := l.before.isVersion(from) && l.after.isVersion(to)
	isJobName := p.ref().Kind == "Job" && from == p.before.ID().Name && to == p.after.ID().Name
	metadata := strings.TrimPrefix(ch.pattern, "spec.template.")
	isLabel := metadata == "metadata.labels[]" && !l.used[ch.key]
	isAnnotation := metadata == "metadata.annotations[]" && !l.used[ch.key]
	switch {
	case isJobName && (ch.path == "metadata.name" || isLabel):
		return JobRenamed
	case isLabel && (isVersion || slices.Contains(versionLabels, ch.key)), isAnnotation && isVersion:
		return VersionLabel
	case containerField(ch) == "env[].value" && isVersion && isVersionVariable(p.after, ch.key):
		return VersionLabel
	case containerField(ch) == "args[]" && l.isVersionFlag(from, to):
		return VersionLabel
	case isAnnotation && checksumKey().MatchString(ch.key) && checksum().MatchString(to):
		return ChecksumAnnotation
	case ch.from == nil && !l.dataKeys[ch.key] && l.addsGeneratedValue(p, ch): // an existing key could be shadowed
		return GeneratedAdded
	}
	return ""
}

// isVersion reports whether text is the chart's version or appVersion, as it would be written in a label.
func (v *Version) isVersion(text string) bool {
	normalize := func(version string) string { return strings.ReplaceAll(strings.TrimPrefix(version, "v"), "+", "_") }
	text = normalize(strings.TrimPrefix(text, v.Chart.Name+"-"))
	return text != "" && (text == normalize(v.Chart.Version) || text == normalize(v.Chart.AppVersion))
}

// isVersionFlag reports whether an argument is --version=VERSION in both versions.
func (l *allowList) isVersionFlag(from, to string) bool {
	flag, before, _ := strings.Cut(from, "=")
	after, sameFlag := strings.CutPrefix(to, flag+"=")
	return sameFlag && (flag == "--version" || flag == "-version") && l.before.isVersion(before) && l.after.isVersion(after)
}

// isVersionVariable reports whether an environment variable is named for a version, and no other field expands it.
func isVersionVariable(o manifest.Object, name string) bool {
	return strings.HasSuffix(strings.ToUpper(name), "VERSION") && !slices.ContainsFunc(values.Strings(o.Tree), func(text string) bool {
		return strings.Contains(text, "$("+name) || strings.Contains(text, "${"+name) || strings.Contains(text, "$"+name)
	})
}

// stem returns a name without the chart's version and other parts that contain a digit, such as a hash.
func (v *Version) stem(name string) string {
	split := func(text string) []string {
		return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return strings.ContainsRune("-.+_", r) })
	}
	version := slices.Concat(split(v.Chart.Version), split(v.Chart.AppVersion))
	return strings.Join(slices.DeleteFunc(split(name), func(part string) bool {
		return strings.ContainsAny(part, "0123456789") || slices.Contains(version, part)
	}), "-")
}

// addsGeneratedValue reports whether an added field is a Secret's key with a new generated value, or a variable that reads one.
func (l *allowList) addsGeneratedValue(p pair, ch change) bool {
	if p.ref().Kind == "Secret" {
		return (ch.pattern == "data[]" || ch.pattern == "stringData[]") && l.isNewlyGenerated(ch.to)
	}
	ref := values.At[map[string]any](ch.to, "valueFrom", "secretKeyRef")
	return containerField(ch) == "env[]" && slices.ContainsFunc(l.after.Objects, func(o manifest.Object) bool {
		id := o.ID()
		return id.Kind == "Secret" && id.Name == ref["name"] && l.isNewlyGenerated(dataOf(o)[values.At[string](ref, "key")])
	})
}

// isGeneratedSecret reports whether an object is a plain Secret that holds only new generated values.
func (l *allowList) isGeneratedSecret(o manifest.Object) bool {
	data := dataOf(o)
	for key, value := range data {
		if l.dataKeys[key] || !l.isNewlyGenerated(value) {
			return false
		}
	}
	kind := values.At[string](o.Tree, "type")
	isPlain := (kind == "" || kind == "Opaque") && len(values.At[map[string]any](o.Tree, "metadata", "annotations")) == 0
	return o.ID().Kind == "Secret" && isPlain && len(data) > 0
}

// dataOf returns the entries of a Secret or ConfigMap.
func dataOf(o manifest.Object) map[string]any {
	all := map[string]any{}
	for _, field := range dataFields {
		maps.Copy(all, values.At[map[string]any](o.Tree, field))
	}
	return all
}
