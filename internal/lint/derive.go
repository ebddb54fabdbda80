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

	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/worker"
)

const (
	maxDerived = 24      // renders with different secrets
	maxNews    = 200_000 // fields remembered across renders
)

// checkSecretDependence renders a scenario again with different secrets, if it rendered anything new.
func (l *linter) otherwise(ctx context.Context, result *worker.Result, g given, platform map[string]any, number int) error {
	if len(g.secrets) == 0 || l.spare() < 1 {
		return nil
	}
	if l.narrows == "" {
		if l.derivations == maxDerived || !l.news(result.Objects) {
			return nil
		}
		l.derivations++
	} else if l.narrows != "secret-derived" && l.narrows != "secret-leak" {
		return nil
	}
	changed := l.space.otherSecrets(g)
	other, err := l.one(ctx, l.src.Archive, changed, platform, number)
	if err != nil || other == nil {
		return err
	}
	l.derived(result.Objects, other.Objects, g.secrets, changed.secrets, number)
	return nil
}

// hasNewValues reports whether any field outside Secret data has a value not seen in earlier renders.
func (l *linter) news(set manifest.Set) bool {
	found := false
	for _, o := range set {
		kind := o.ID().Kind
		for _, leaf := range leaves(o) {
			if leaf.key || leaf.data || len(l.shown) >= maxNews {
				continue
			}
			if sum := fieldHash(kind+"\x00"+leaf.text, leaf.path); !l.shown[sum] {
				l.shown[sum], found = true, true
			}
		}
	}
	return found
}

// remaining returns the renders left after reserving one for each pending scenario.
func (l *linter) spare() int { return l.o.MaxRenders - l.out.Renders - l.coming }

// compareSecretRenders reports fields that differ between two renders with different secrets.
func (l *linter) derived(a, b manifest.Set, before, after map[string]string, number int) {
	told := map[string]bool{}
	for _, f := range l.f.list {
		if f.Rule == "secret-leak" || f.Rule == "not-deterministic" {
			told[f.Object+"\x00"+f.Path] = true // that finding already explains the difference
		}
	}
	theirs := counterparts(a, b)
	l.presence(a, b, theirs, told, number)
	for i, o := range a {
		if theirs[i] == nil || told[o.ID().String()+"\x00"] {
			continue
		}
		fields := map[string]string{}
		for _, leaf := range leaves(*theirs[i]) {
			if !leaf.key {
				fields[leaf.path] = leaf.text
			}
		}
		for _, leaf := range leaves(o) {
			text, there := fields[leaf.path]
			if !there || text == leaf.text || leaf.key || leaf.data || leaf.checksum && sum(leaf.text, text, before) || told[clean(o.ID().String())+"\x00"+clean(leaf.path)] {
				continue
			}
			if path := holds(leaf.text, text, before, after); path != "" {
				l.finding("secret-leak", o, leaf.path, path+" is exposed outside Secret data", number)
				continue
			}
			l.finding("secret-derived", o, leaf.path, "changes with a secret input", number)
		}
	}
}

// compareStructure reports objects, keys and list items whose existence depends on a secret.
func (l *linter) presence(a, b manifest.Set, theirs []*manifest.Object, told map[string]bool, number int) {
	taken := map[string]bool{}
	for i, o := range a {
		id := o.ID().String()
		switch other := theirs[i]; {
		case told[clean(id)+"\x00"]:
			if other != nil {
				taken[other.ID().String()] = true
			}
		case other == nil:
			l.finding("secret-derived", o, "metadata.name", "is rendered only for some values of a secret input", number)
		default:
			taken[other.ID().String()] = true
			members(o.Tree, other.Tree, "", func(path string) {
				if !told[clean(id)+"\x00"+clean(path)] {
					l.finding("secret-derived", o, path, "its entries depend on a secret input", number)
				}
			})
		}
	}
	for _, o := range b {
		if !taken[o.ID().String()] {
			l.finding("secret-derived", o, "metadata.name", "is rendered only for some values of a secret input", number)
		}
	}
}

// diffStructure visits the maps whose keys differ and the lists whose lengths differ.
func members(a, b any, path string, tell func(path string)) {
	switch a := a.(type) {
	case map[string]any:
		other, ok := b.(map[string]any)
		same := ok && len(a) == len(other)
		for _, key := range slices.Sorted(maps.Keys(a)) {
			item, there := other[key]
			if same = same && there; !there {
				continue
			}
			members(a[key], item, below(path, key), tell)
		}
		if !same {
			tell(path)
		}
	case []any:
		other, ok := b.([]any)
		for i := range min(len(a), len(other)) {
			members(a[i], other[i], path+"["+strconv.Itoa(i)+"]", tell)
		}
		if !ok || len(a) != len(other) {
			tell(path)
		}
	}
}

// minFragment is the shortest string that counts as part of an encoded secret.
const shortestPart = 6

// isDigest reports whether text looks like a hash: it is a short number or keeps its length when the secret's changes,
// and it is not part of a reversible encoding.
func sum(text, other string, secrets map[string]string) bool {
	if len(text) != len(other) && (strings.Trim(text+other, "0123456789") != "" || len(text) > 10) {
		return false
	}
	low := strings.ToLower(text)
	for _, secret := range secrets {
		if len(secret) < shortestPart {
			continue
		}
		backwards := []rune(secret)
		slices.Reverse(backwards)
		for _, form := range []string{
			secret, string(backwards), hex.EncodeToString([]byte(secret)), base32.StdEncoding.EncodeToString([]byte(secret)),
			base64.StdEncoding.EncodeToString([]byte(secret)), base64.URLEncoding.EncodeToString([]byte(secret)),
		} {
			form = strings.ToLower(form)
			if strings.Contains(low, form) || len(low) >= shortestPart && strings.Contains(form, low) {
				return false
			}
		}
	}
	return true
}

// embeddedSecret returns the path of the secret whose replacement turns text into other, however short it is.
func holds(text, other string, before, after map[string]string) string {
	for _, path := range slices.Sorted(maps.Keys(before)) {
		was, is := before[path], after[path]
		if was != "" && was != is && strings.Contains(text, was) && strings.ReplaceAll(text, was, is) == other {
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
