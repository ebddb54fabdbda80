package lint

import (
	"context"
	"encoding/base32"
	"encoding/base64"
	"encoding/hex"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render/worker"
)

const (
	maxDerived       = 24      // renders with different secrets
	maxTrackedFields = 200_000 // fields remembered across renders
)

// checkSecretDependence renders a scenario again with different secrets, if it rendered anything new.
func (l *linter) checkSecretDependence(ctx context.Context, result *worker.Result, vals explore.ValueSet, index int) error {
	if len(vals.Secrets) == 0 || !l.budget.allows(1) {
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
	other, err := l.renderValues(ctx, l.src.Archive, changed, l.platform, index)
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

	matches := l.compareStructure(a, b, reported, index)
	for i, o := range a {
		if matches[i].Tree == nil || reported[o.ID().String()+"\x00"] {
			continue
		}

		fields := map[string]string{}
		for _, leaf := range leaves(matches[i]) {
			if !leaf.key {
				fields[leaf.path] = leaf.text
			}
		}

		for _, leaf := range leaves(o) {
			text, found := fields[leaf.path]
			if !found || text == leaf.text || leaf.key || leaf.data {
				continue
			}
			isChecksum := leaf.checksum && isDigest(leaf.text, text, before)
			if isChecksum || reported[report.Sanitize(o.ID().String())+"\x00"+report.Sanitize(leaf.path)] {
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

// compareStructure reports objects, keys and list items whose existence depends on a secret. It returns the counterpart
// of each object in a.
func (l *linter) compareStructure(a, b manifest.Set, reported map[string]bool, index int) manifest.Set {
	const conditional = "is rendered only for some values of a secret input"
	c := manifest.Comparison{Join: source.FieldPath}
	matches, onlyB := c.Pair(a, b)
	for i, o := range a {
		prefix := report.Sanitize(o.ID().String()) + "\x00"
		switch {
		case reported[prefix]:
		case matches[i].Tree == nil:
			l.addField("secret-derived", o, "metadata.name", conditional, index)
		default:
			c.Walk(o.Tree, matches[i].Tree, func(f manifest.Field) bool {
				if entriesDiffer(f) && !reported[prefix+report.Sanitize(f.Path)] {
					l.addField("secret-derived", o, f.Path, "its entries depend on a secret input", index)
				}
				return true
			})
		}
	}
	for _, o := range onlyB {
		l.addField("secret-derived", o, "metadata.name", conditional, index)
	}
	return matches
}

// entriesDiffer reports a map whose keys differ, or a list whose length differs.
func entriesDiffer(f manifest.Field) bool {
	switch f.Value.(type) {
	case map[string]any, []any:
		own, other := f.UnsharedKeys()
		return !f.Missing && (!f.Same || len(own)+len(other) > 0)
	default:
		return false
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
			if strings.Contains(low, form) || (len(low) >= minFragment && strings.Contains(form, low)) {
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
