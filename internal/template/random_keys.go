package template

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// minCopiedKey is the length below which a key could occur in another field by chance.
const minCopiedKey = 8

// Keys relates the kept keys of a render to their live values.
type Keys struct {
	live     []string
	replacer *strings.Replacer
}

// Keys reads the kept keys from Secrets that are indexed as by StoredByID. A key without a live value has the rendered
// one, which is about to be written.
func (r Random) Keys(rendered, live map[manifest.ID]map[string]any) Keys {
	var keys Keys
	var pairs [][]string
	for _, id := range slices.SortedFunc(maps.Keys(r), manifest.CompareIDs) {
		for _, key := range r[id].Kept {
			from := decodedKey(rendered[id.Unversioned()], key)
			to := decodedKey(live[id.Unversioned()], key)
			if to == "" {
				to = from
			}
			keys.live = append(keys.live, base64Of(to))
			if len(from) >= minCopiedKey {
				pairs = append(pairs, []string{from, to}, []string{base64Of(from), base64Of(to)}, []string{sha256Of(from), sha256Of(to)})
			}
		}
	}
	slices.SortStableFunc(pairs, func(a, b []string) int { return len(b[0]) - len(a[0]) }) // one key can start with another
	keys.replacer = strings.NewReplacer(slices.Concat(pairs...)...)
	return keys
}

// Digest changes whenever a live key does.
func (k Keys) Digest() string { return object.Hash(k.live) }

// substitute replaces the rendered keys in a scalar with the live ones.
func (k Keys) substitute(value any) any {
	if text, isString := value.(string); isString {
		return k.replacer.Replace(text)
	}
	return value
}

func decodedKey(secret map[string]any, key string) string {
	encoded, _ := object.Map(secret["data"])[key].(string)
	decoded, _ := base64.StdEncoding.DecodeString(encoded) // the API server refuses invalid data
	return string(decoded)
}

func base64Of(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

func sha256Of(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }
