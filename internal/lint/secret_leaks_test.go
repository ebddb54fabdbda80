package lint

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/lint/explore"
)

// encodings returns the forms in which a template might render a secret.
func encodings(secret string) []string {
	out := []string{secret, "x" + secret + "y", strings.ToUpper(secret), strings.ToLower(secret)}
	sum := sha256.Sum256([]byte(secret))
	out = append(out, hex.EncodeToString(sum[:]))
	for _, before := range []string{"", "u", "us", "use", "user:"} {
		for _, after := range []string{"", "@", "@h", "@host/db"} {
			out = append(out, base64.StdEncoding.EncodeToString([]byte(before+secret+after)), base64.URLEncoding.EncodeToString([]byte(before+secret+after)))
		}
	}
	return append(out, base64.StdEncoding.EncodeToString([]byte(strings.ToUpper(secret))))
}

func TestNeedles_MatchEncodings(t *testing.T) {
	t.Parallel()
	secret := explore.Sampler{Salt: "first"}.Sentinel("a.b")
	if !regexp.MustCompile(`^Zs[0-9a-f]{16}Qx$`).MatchString(secret) {
		t.Fatal(secret)
	}
	for _, form := range encodings(secret) {
		low := strings.ToLower(form)
		if !slices.ContainsFunc(needles(secret), func(n needle) bool { return strings.Contains(low, n.text) }) {
			t.Errorf("%s is not found", form)
		}
	}
	for _, other := range []string{explore.Sampler{Salt: "second"}.Sentinel("a.b"), explore.Sampler{Salt: "first"}.Sentinel("a.c"), "nothing of the kind"} {
		low := strings.ToLower(other)
		if slices.ContainsFunc(needles(secret), func(n needle) bool { return strings.Contains(low, n.text) }) {
			t.Errorf("%s is found", other)
		}
	}
}
