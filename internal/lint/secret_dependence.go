package lint

import (
	"context"
	"encoding/base32"
	"encoding/base64"
	"encoding/hex"
	"maps"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/worker"
)

const (
	maxDerived       = 24      // renders with different secrets
	maxTrackedFields = 200_000 // fields remembered across renders
)

// checkSecretDependence renders a scenario again with different secrets, if it rendered anything new.
func (l *linter) checkSecretDependence(ctx context.Context, result *worker.Result, vals explore.ValueSet, platform map[string]any, index int) error {
	if len(vals.Secrets) == 0 || l.remaining() < 1 {
		return nil
	}
	if l.minimizing == "" {
		if l.secretRenders == maxDerived || !l.hasNewValues(result.Objects) {
			return nil
		}
		l.secretRenders++
	} else if l.minimizing != "secret-derived" && l.minimizing != "secret-leak" {
		return nil
	}
	changed := l.space.WithOtherSecrets(vals)
	other, err := l.renderValues(ctx, l.src.Archive, changed, platform, index)
	if err != nil || other == nil {
		return err
	}
	l.compareSecretRenders(result.Objects, other.Objects, vals.Secrets, changed.Secrets, index)
	return nil
}

// hasNewValues reports whether any field outside Secret data has a value not seen in earlier renders.
func (l *linter) hasNewValues(set manifest.Set) bool {
	found := false
	for _, o := range set {
		kind := o.ID().Kind
		for _, leaf := range leaves(o) {
			if leaf.key || leaf.data || len(l.seenValues) >= maxTrackedFields {
				continue
			}
			if sum := fieldHash(kind+"\x00"+leaf.text, leaf.path); !l.seenValues[sum] {
				l.seenValues[sum], found = true, true
			}
		}
	}
	return found
}

// compareSecretRenders reports fields that differ between two renders with different secrets.
func (l *linter) compareSecretRenders(a, b manifest.Set, before, after map[string]string, index int) {
	reported := map[string]bool{}
	for _, f := range l.findings.list {
		if f.Rule == "secret-leak" || f.Rule == "not-deterministic" {
			reported[f.Object+"\x00"+f.Path] = true // that finding already explains the difference
		}
	}
	matches := counterparts(a, b)
	l.compareStructure(a, b, matches, reported, index)
	for i, o := range a {
		if matches[i] == nil || reported[o.ID().String()+"\x00"] {
			continue
		}
		fields := map[string]string{}
		for _, leaf := range leaves(*matches[i]) {
			if !leaf.key {
				fields[leaf.path] = leaf.text
			}
		}
		for _, leaf := range leaves(o) {
			text, found := fields[leaf.path]
			if !found || text == leaf.text || leaf.key || leaf.data || leaf.checksum && isDigest(leaf.text, text, before) || reported[report.Sanitize(o.ID().String())+"\x00"+report.Sanitize(leaf.path)] {
				continue
			}
			if path := embeddedSecret(leaf.text, text, before, after); path != "" {
				l.addField("secret-leak", o, leaf.path, path+" is exposed outside Secret data", index)
				continue
			}
			l.addField("secret-derived", o, leaf.path, "the value depends on a secret input", index)
		}
	}
}

// compareStructure reports objects, keys and list items whose existence depends on a secret.
func (l *linter) compareStructure(a, b manifest.Set, matches []*manifest.Object, reported map[string]bool, index int) {
	taken := map[string]bool{}
	for i, o := range a {
		id := o.ID().String()
		switch other := matches[i]; {
		case reported[report.Sanitize(id)+"\x00"]:
			if other != nil {
				taken[other.ID().String()] = true
			}
		case other == nil:
			l.addField("secret-derived", o, "metadata.name", "is rendered only for some values of a secret input", index)
		default:
			taken[other.ID().String()] = true
			diffStructure(o.Tree, other.Tree, "", func(path string) {
				if !reported[report.Sanitize(id)+"\x00"+report.Sanitize(path)] {
					l.addField("secret-derived", o, path, "its entries depend on a secret input", index)
				}
			})
		}
	}
	for _, o := range b {
		if !taken[o.ID().String()] {
			l.addField("secret-derived", o, "metadata.name", "is rendered only for some values of a secret input", index)
		}
	}
}

// diffStructure visits the maps whose keys differ and the lists whose lengths differ.
func diffStructure(a, b any, path string, visit func(path string)) {
	switch a := a.(type) {
	case map[string]any:
		other, ok := b.(map[string]any)
		same := ok && len(a) == len(other)
		for _, key := range slices.Sorted(maps.Keys(a)) {
			item, found := other[key]
			if same = same && found; !found {
				continue
			}
			diffStructure(a[key], item, source.FieldPath(path, key), visit)
		}
		if !same {
			visit(path)
		}
	case []any:
		other, ok := b.([]any)
		for i := range min(len(a), len(other)) {
			diffStructure(a[i], other[i], path+"["+strconv.Itoa(i)+"]", visit)
		}
		if !ok || len(a) != len(other) {
			visit(path)
		}
	}
}

// minFragment is the shortest string that counts as part of an encoded secret.
const minFragment = 6

// isDigest reports whether text looks like a hash: it is a short number or keeps its length when the secret's length
// changes, and it is not part of a reversible encoding of a secret.
func isDigest(text, other string, secrets map[string]string) bool {
	if len(text) != len(other) && (strings.Trim(text+other, "0123456789") != "" || len(text) > 10) {
		return false
	}
	low := strings.ToLower(text)
	for _, secret := range secrets {
		if len(secret) < minFragment {
			continue
		}
		backwards := []rune(secret)
		slices.Reverse(backwards)
		for _, form := range []string{
			secret, string(backwards), hex.EncodeToString([]byte(secret)), base32.StdEncoding.EncodeToString([]byte(secret)),
			base64.StdEncoding.EncodeToString([]byte(secret)), base64.URLEncoding.EncodeToString([]byte(secret)),
		} {
			form = strings.ToLower(form)
			if strings.Contains(low, form) || len(low) >= minFragment && strings.Contains(form, low) {
				return false
			}
		}
	}
	return true
}

// embeddedSecret returns the path of the secret whose replacement turns text into other, however short that secret is.
func embeddedSecret(text, other string, before, after map[string]string) string {
	for _, path := range slices.Sorted(maps.Keys(before)) {
		old, updated := before[path], after[path]
		if old != "" && old != updated && strings.Contains(text, old) && strings.ReplaceAll(text, old, updated) == other {
			return path
		}
	}
	return ""
}

// counterparts returns, for each object of a, its match in b or nil. Renamed objects are matched by template and kind.
func counterparts(a, b manifest.Set) []*manifest.Object {
	out := make([]*manifest.Object, len(a))
	left := map[string][]*manifest.Object{}
	spot := func(o manifest.Object) string { return o.Source + "\x00" + o.ID().Kind }
	for _, o := range b {
		if _, same := a.Find(o.ID()); !same {
			left[spot(o)] = append(left[spot(o)], &o)
		}
	}
	for i, o := range a {
		if other, ok := b.Find(o.ID()); ok {
			out[i] = &other
		} else if rest := left[spot(o)]; len(rest) > 0 {
			out[i], left[spot(o)] = rest[0], rest[1:]
		}
	}
	return out
}
