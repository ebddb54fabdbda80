package worker

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/redact"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// Taint lists the rendered data that derives from secret inputs, such as substrings, encodings and hashes. It is
// found by rendering again with decoy secrets of the same format and comparing the output. It excludes Secret data and
// strings that contain a secret verbatim, which plain redaction already covers.
//
// It is as sensitive as the secrets themselves.
type Taint struct {
	// Strings are the derived values and keys, sorted and unique.
	Strings []string
	// Omitted is the number of derived strings that exceed the limit, and are not in Strings.
	Omitted int
	// Numbers are the derived integers.
	Numbers []int64
	// Independent reports for each rendered object name whether it is known not to depend on a secret.
	Independent map[string]bool
	// Decoys are the stand-in values used for the secrets, by input path or by location in a valuesFrom document.
	Decoys map[string]string
	// Untraceable lists the inputs for which the chart accepted no decoy. If there are any, Strings has every rendered
	// string that is not in the chart's source.
	Untraceable []string
}

const (
	// maxTries limits the renders with decoys.
	maxTries = 24
	// maxTainted limits the number of Taint.Strings, and maxTaintedLen the bytes in each.
	maxTainted    = 4096
	maxTaintedLen = 4096
)

// including returns a copy of t, which may be nil, with more derived strings.
func (t *Taint) including(derived []string) *Taint {
	if len(derived) == 0 {
		return t
	}
	var out Taint
	if t != nil {
		out = *t
	}
	out.Strings = slices.Clone(out.Strings)
	out.Independent = maps.Clone(out.Independent)
	for _, text := range derived {
		delete(out.Independent, text)
		if len(out.Strings) < maxTainted {
			out.Strings = append(out.Strings, truncateTainted(text))
		} else {
			out.Omitted++
		}
	}
	slices.Sort(out.Strings)
	out.Strings = slices.Compact(out.Strings)
	return &out
}

// secretsIn returns the non-empty secret and generated inputs by path.
func (l *loaded) secretsIn(j Job, merged map[string]any) map[string]string {
	paths := map[string]bool{values.ClientSecretPath: true}
	for _, in := range l.schema.Inputs() {
		if (in.Secret || in.Generate != "") && !in.Unaddressable {
			paths[in.Path] = true
		}
	}
	for _, f := range j.From {
		if f.Secret && f.TargetPath != "" {
			paths[f.TargetPath] = true
		}
	}
	out := map[string]string{}
	for path := range paths {
		keys, err := values.ParsePath(path)
		if err != nil {
			continue
		}
		v, _ := values.Get(merged, keys)
		if text, ok := v.(string); ok && text != "" {
			out[path] = text
		}
	}
	return out
}

// documentSecrets returns the strings in Secrets that valuesFrom reads as whole values documents, by location. Such
// documents also hold ordinary settings, so it skips words from the chart's source, such as enum values, whose decoys
// the chart would reject.
func (l *loaded) documentSecrets(j Job) map[string]string {
	out := map[string]string{}
	seen := map[string]bool{j.Name: true}
	source := sync.OnceValue(l.sourceText)
	var walk func(at string, v any)

	walk = func(at string, v any) {
		switch v := v.(type) {
		case map[string]any:
			for _, key := range slices.Sorted(maps.Keys(v)) {
				walk(fmt.Sprintf("%s[%q]", at, key), v[key])
			}
		case []any:
			for i, item := range v {
				walk(fmt.Sprintf("%s[%d]", at, i), item)
			}
		case string:
			if len(v) < redact.MinSecret || seen[v] {
				return
			}
			if !containsWord(source(), v) && len(newDecoy(v).changeable()) > 0 {
				out[at] = v
				seen[v] = true
			}
		}
	}

	for i, f := range j.From {
		if f.Secret {
			walk(fmt.Sprintf("valuesFrom[%d]", i), f.Document)
		}
	}
	return out
}

// findTaint finds the data in set that derives from secret inputs or document secrets. It stops trying decoys when the
// process's CPU time passes the deadline (until).
func (l *loaded) findTaint(ctx context.Context, in render.Input, set manifest.Set, declared, documents map[string]string, until time.Duration) *Taint {
	declared = maps.Clone(declared)
	maps.DeleteFunc(declared, func(_, text string) bool { return newDecoy(text).isPlaceholder() })
	secrets := maps.Clone(declared)
	maps.Copy(secrets, documents)
	if len(secrets) == 0 {
		return nil
	}

	t := &decoySearch{loaded: l, in: in, declared: declared, documents: documents, decoys: map[string]*decoy{}, until: until}
	for path, text := range secrets {
		t.decoys[path] = newDecoy(text)
	}

	other := t.find(ctx)
	out := &Taint{Decoys: map[string]string{}, Independent: map[string]bool{}}
	c := &taintDiff{tainted: map[string]bool{}, clean: map[string]bool{}, numbers: map[int64]bool{}, sources: l.sourceText()}
	for _, path := range slices.Sorted(maps.Keys(secrets)) {
		text := t.decoys[path].text()
		if text == secrets[path] {
			out.Untraceable = append(out.Untraceable, path)
			continue
		}
		out.Decoys[path] = text
		for _, part := range t.decoys[path].kept() {
			if !strings.Contains(c.sources, part) { // a string in the chart's source is not secret
				c.kept = append(c.kept, strings.ToLower(part))
			}
		}
	}

	c.Comparison = manifest.Comparison{Mask: masker(secrets), MaskOther: masker(out.Decoys), AnyKind: true}
	if len(out.Untraceable) > 0 {
		other = nil // so that everything counts as derived
	}

	counterparts, _ := c.Pair(set, other)
	for i, o := range set {
		c.object(o, counterparts[i].Tree)
		name := o.ID().Name
		isIndependent := name == counterparts[i].ID().Name && !c.hasKeptPart(name)
		out.Independent[name] = out.Independent[name] || isIndependent
	}

	out.Strings, out.Numbers = c.result()
	if len(out.Strings) > maxTainted {
		out.Omitted = len(out.Strings) - maxTainted
		out.Strings = out.Strings[:maxTainted]
	}
	return out
}

// masker masks the secrets that plain redaction finds.
func masker(secrets map[string]string) func(string) string {
	r := redact.Redactor{Placeholder: "\x00"}
	r.Add(slices.Collect(maps.Values(secrets))...)
	return r.Redact
}

// sourceText returns the chart's templates, schema and default values as one string.
func (l *loaded) sourceText() string {
	var out strings.Builder
	for _, s := range render.Sources(l.chart) {
		out.WriteString(s.Text + "\n")
	}
	out.Write(l.chart.Schema)
	fmt.Fprintln(&out, l.chart.Defaults)
	return out.String()
}

// decoySearch searches for decoy secrets that the chart accepts.
type decoySearch struct {
	*loaded
	in     render.Input
	decoys map[string]*decoy
	until  time.Duration
	tries  int
	set    manifest.Set // from the last successful render

	declared  map[string]string // secret inputs, which are replaced by path
	documents map[string]string // replaced by value, because paths cannot address list items
}

// find changes as much of each secret as the chart accepts and returns the resulting objects. A chart may check a
// prefix or pattern, so rejected changes are bisected.
func (t *decoySearch) find(ctx context.Context) manifest.Set {
	for _, path := range t.changeWhole(ctx, slices.Sorted(maps.Keys(t.decoys))) {
		t.bisect(ctx, t.decoys[path], t.decoys[path].changeable())
	}
	return t.set
}

// changeWhole changes entire secrets, and returns those that the chart rejects. It bisects the list, because a document
// can have more strings than maxTries.
func (t *decoySearch) changeWhole(ctx context.Context, paths []string) (rejected []string) {
	change := func(to bool) {
		for _, path := range paths {
			t.decoys[path].change(t.decoys[path].changeable(), to)
		}
	}
	change(true)
	if t.renders(ctx) {
		return nil
	}
	change(false)
	if len(paths) <= 2 { // find tries each of them next
		return paths
	}
	return slices.Concat(t.changeWhole(ctx, paths[:len(paths)/2]), t.changeWhole(ctx, paths[len(paths)/2:]))
}

func (t *decoySearch) bisect(ctx context.Context, d *decoy, positions []int) {
	if len(positions) == 0 {
		return
	}
	d.change(positions, true)
	if t.renders(ctx) {
		return
	}
	d.change(positions, false)
	if len(positions) < minKept {
		return
	}
	// Try the second half first: charts usually check prefixes, and attempts are limited.
	t.bisect(ctx, d, positions[len(positions)/2:])
	t.bisect(ctx, d, positions[:len(positions)/2])
}

func (t *decoySearch) renders(ctx context.Context) bool {
	t.tries++
	if t.tries > maxTries || cpuTime() > t.until {
		return false
	}
	in := t.in
	replacements := map[string]string{}
	for at, text := range t.documents {
		replacements[text] = t.decoys[at].text()
	}
	in.Values, _ = values.ReplaceStrings(t.in.Values, replacements).(map[string]any)
	for path := range t.declared {
		keys, _ := values.ParsePath(path)
		values.Set(in.Values, keys, t.decoys[path].text())
	}
	if len(render.Validate(in, t.schema)) > 0 {
		return false
	}
	set, errs := render.Render(ctx, in)
	if len(errs) > 0 || checkSize(set) != "" {
		return false
	}
	t.set = set
	return true
}

// taintDiff compares the real render with the decoy render.
type taintDiff struct {
	manifest.Comparison
	sources string   // the chart's source
	kept    []string // lowercased secret fragments that the decoys retain

	tainted, clean map[string]bool
	numbers        map[int64]bool
}

// object compares two objects. If other is nil, all of o counts as derived.
func (c *taintDiff) object(o manifest.Object, other map[string]any) {
	tree := o.Tree
	if strings.EqualFold(o.ID().Kind, "Secret") {
		tree = maps.Clone(tree)
		for _, field := range []string{"data", "stringData"} {
			if data, ok := tree[field].(map[string]any); ok {
				tree[field] = keysOf(data)
			}
			if data, ok := other[field].(map[string]any); ok {
				other = maps.Clone(other)
				other[field] = keysOf(data)
			}
		}
	}
	if other == nil {
		c.taintAll(tree)
		return
	}
	c.Walk(tree, other, c.field)
}

// keysOf returns a map with the keys of tree and nil values.
func keysOf(tree map[string]any) map[string]any {
	out := make(map[string]any, len(tree))
	for k := range tree {
		out[k] = nil
	}
	return out
}

func (c *taintDiff) field(f manifest.Field) bool {
	if f.Missing {
		c.taintString(f.Key)
		c.taintAll(f.Value)
		return false
	}
	c.recordShared(f.Key)
	switch v := f.Value.(type) {
	case string:
		if f.Same {
			c.recordShared(v)
		} else {
			c.tainted[v] = true
		}
	case int64:
		if !f.Same {
			c.numbers[v] = true
		}
	default:
		if !f.Same {
			c.taintAll(v)
		}
	}
	return f.Same
}

// recordShared records a string that both renders share. It still counts as derived if it contains a part of a secret
// that the decoy left unchanged.
func (c *taintDiff) recordShared(text string) {
	if c.hasKeptPart(c.Mask(text)) {
		c.tainted[text] = true
		return
	}
	c.clean[text] = true
}

func (c *taintDiff) hasKeptPart(text string) bool {
	lower := strings.ToLower(text)
	return slices.ContainsFunc(c.kept, func(part string) bool { return strings.Contains(lower, part) })
}

// taintAll marks as derived the contents of a value that has no counterpart in the decoy render.
func (c *taintDiff) taintAll(tree any) {
	for key, v := range values.All(tree) {
		c.taintString(key)
		switch v := v.(type) {
		case string:
			c.taintString(v)
		case int64:
			if !containsWord(c.sources, strconv.FormatInt(v, 10)) {
				c.numbers[v] = true
			}
		}
	}
}

// taintString marks a string as derived unless it is in the chart's source.
func (c *taintDiff) taintString(text string) {
	if !containsWord(c.sources, text) {
		c.tainted[text] = true
	}
}

// containsWord reports whether text is a whole word in source.
func containsWord(source, text string) bool {
	for at := 0; text != ""; at += len(text) {
		i := strings.Index(source[at:], text)
		if i < 0 {
			return false
		}
		at += i
		if redact.IsWord(source, at, at+len(text)) {
			break
		}
	}
	return true
}

// result returns the derived data, except strings that also occur independently of the secrets.
func (c *taintDiff) result() (texts []string, numbers []int64) {
	for text := range c.tainted {
		if text != "" && !c.clean[text] && !slices.Contains(kinds, text) {
			texts = append(texts, truncateTainted(text))
			if shown := display.Remove(text, display.IsInvisible); shown != text && shown != "" { // findings strip unprintable characters
				texts = append(texts, truncateTainted(shown))
			}
		}
	}
	slices.Sort(texts)
	return slices.Compact(texts), slices.Sorted(maps.Keys(c.numbers))
}

func truncateTainted(text string) string {
	if len(text) <= maxTaintedLen {
		return text
	}
	return strings.ToValidUTF8(text[:maxTaintedLen], "")
}

// kinds appear in every plan and are never redacted.
var kinds = []string{"ServiceAccount", "Secret", "ConfigMap", "PersistentVolumeClaim", "Service", "Deployment", "Job"}
