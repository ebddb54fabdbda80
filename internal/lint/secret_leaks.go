package lint

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/explore"
)

// minSecretLength is the shortest secret to search for. Shorter ones would match by accident.
const minSecretLength = 8

// needle is one encoding of a secret.
type needle struct{ form, text string }

// needles returns the encodings of a secret, in lowercase.
func needles(secret string) []needle {
	out := []needle{{"", strings.ToLower(secret)}}
	for _, v := range []string{secret, strings.ToLower(secret), strings.ToUpper(secret)} {
		sum := sha256.Sum256([]byte(v))
		out = append(out, needle{" as its SHA-256", hex.EncodeToString(sum[:])})
		for shift := range 3 {
			// Within a longer base64 string, the first and last characters depend on the neighboring bytes.
			raw := strings.Repeat("\x00", shift) + v
			encoded := base64.RawStdEncoding.EncodeToString([]byte(raw))
			start := []int{0, 2, 3}[shift]
			end := len(encoded)
			if len(raw)%3 != 0 {
				end--
			}
			if end-start >= minSecretLength {
				core := encoded[start:end]
				out = append(out, needle{" as base64", strings.ToLower(core)})
				if url := strings.NewReplacer("+", "-", "/", "_").Replace(core); url != core {
					out = append(out, needle{" as base64", strings.ToLower(url)})
				}
			}
		}
	}
	return out
}

// checkLeaks reports secrets that appear outside Secret data.
func (l *linter) checkLeaks(set manifest.Set, vals explore.ValueSet, index int) {
	encodings := map[string][]needle{}
	for path, secret := range vals.Secrets {
		if len(secret) >= minSecretLength {
			encodings[path] = needles(secret)
			if decoded, err := base64.StdEncoding.DecodeString(secret); err == nil && explore.SentinelPattern().Match(decoded) { // the template may decode it
				encodings[path] = append(encodings[path], needles(string(decoded))...)
			}
		}
	}

	if len(encodings) == 0 {
		return
	}

	paths := slices.Sorted(maps.Keys(encodings))
	for _, o := range set {
		for _, leaf := range leaves(o) {
			if leaf.data || len(leaf.text) < minSecretLength {
				continue
			}

			low := strings.ToLower(leaf.text)
			for _, path := range paths {
				for _, n := range encodings[path] {
					if strings.Contains(low, n.text) {
						l.addField("secret-leak", redactName(o, n), redactText(leaf.path, n), path+" is exposed outside Secret data"+n.form, index)
						break
					}
				}
			}
		}
	}
}

// redactName hides an object's name if it contains the secret.
func redactName(o manifest.Object, n needle) manifest.Object {
	id := o.ID()
	if !strings.Contains(strings.ToLower(id.Name), n.text) {
		return o
	}
	return manifest.Object{Source: o.Source, Tree: map[string]any{"apiVersion": id.APIVersion, "kind": id.Kind, "metadata": map[string]any{"name": "(derived from the secret)"}}}
}

func redactText(text string, n needle) string {
	if strings.Contains(strings.ToLower(text), n.text) {
		return "(derived from the secret)"
	}
	return text
}
