package redact

import (
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/base/display"
)

// Encodings returns the ways in which a template or an error may show a whole secret: verbatim, escaped, in hex and in
// base64.
func Encodings(secret string) []string {
	raw, quoted := []byte(secret), strconv.Quote(secret)
	asJSON, _ := json.Marshal(secret) // strings always encode
	displayed := display.JSON(secret)
	forms := []string{
		secret, url.QueryEscape(secret), url.PathEscape(secret), quoted[1 : len(quoted)-1], string(asJSON[1 : len(asJSON)-1]),
		displayed[1 : len(displayed)-1], display.Printable(secret), display.Visible(secret),
		base64.StdEncoding.EncodeToString(raw), base64.URLEncoding.EncodeToString(raw),
	}
	if len(secret) < MinSecret { // its other encodings are ordinary numbers and words
		return unique(forms)
	}
	forms = append(forms, hex.EncodeToString(raw))
	for _, encoding := range []*base64.Encoding{base64.RawStdEncoding, base64.RawURLEncoding} {
		forms = append(forms, encoding.EncodeToString(raw))
		for pad := 1; pad < 3 && len(secret) > 8; pad++ { // the other alignments within a longer encoded string
			text := encoding.EncodeToString([]byte(strings.Repeat("x", pad) + secret))
			forms = append(forms, text[4:len(text)-4])
		}
	}
	return unique(forms)
}

// Forms returns the Encodings and the lines of a secret, each also trimmed and in upper and lower case. These are more
// likely to occur in ordinary text.
func Forms(secret string) []string {
	var forms []string
	for _, form := range unique(append(Encodings(secret), strings.Split(secret, "\n")...)) {
		forms = append(forms, form, strings.ToLower(form), strings.ToUpper(form), strings.TrimSpace(form))
	}
	return unique(forms)
}

func unique(list []string) []string {
	slices.Sort(list)
	return slices.Compact(list)
}
