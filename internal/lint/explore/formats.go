package explore

import (
	"encoding/base32"
	"encoding/base64"
	"strings"
)

// Format is the format that a parsing function expects.
type Format struct {
	Name string
	Bad  string // a string that is invalid in this format
	Fix  string
}

var (
	base64Form = Format{"base64", "no base64: at all", `Add "pattern": "^[A-Za-z0-9+/]+={0,2}$" to the input, or accept plain text and encode it in the template.`}
	base32Form = Format{"base32", "no base32: at all", `Add "pattern": "^[A-Z2-7]+=*$" to the input.`}
	yamlForm   = Format{"YAML", "{no YAML: [", `Declare the input as an object or array instead of a string.`}
	jsonForm   = Format{"JSON", "{no JSON: [", `Declare the input as an object or array instead of a string.`}
	numberForm = Format{"a number", "no number", `Declare the input as an integer or number, or add "pattern": "^[0-9]+$" to it.`}
	dateForm   = Format{"a date", "no date", `Add a "pattern" or "format": "date" to the input.`}
	semverForm = Format{"a version", "no version", `Add "format": "semver" or a "pattern" to the input.`}
	urlForm    = Format{"a URL", "http://[no address", `Add "format": "uri" to the input.`}
)

// Parsers are the template functions that parse a string. On bad input, some fail and others return the error text or
// an empty value.
var Parsers = map[string]Format{
	"b64dec":          base64Form,
	"buildCustomCert": base64Form,
	"b32dec":          base32Form,
	"fromYaml":        yamlForm,
	"fromYamlArray":   yamlForm,
	"fromJson":        jsonForm,
	"fromJsonArray":   jsonForm,
	"mustFromJson":    jsonForm,
	"atoi":            numberForm,
	"int":             numberForm,
	"int64":           numberForm,
	"float64":         numberForm,
	"toDecimal":       numberForm,
	"toDate":          dateForm,
	"mustToDate":      dateForm,
	"semver":          semverForm,
	"semverCompare":   semverForm,
	"urlParse":        urlForm,
}

// parsableSample returns a string that the function can parse, containing a sentinel where possible.
func (m Sampler) parsableSample(function, path string) string {
	s := m.Sentinel(path)
	switch Parsers[function] {
	case base64Form:
		return base64.StdEncoding.EncodeToString([]byte(s))
	case base32Form:
		return base32.StdEncoding.EncodeToString([]byte(s))
	case yamlForm, jsonForm:
		if strings.HasSuffix(function, "Array") {
			return `["` + s + `"]`
		}
		return `{"zae": "` + s + `"}`
	case numberForm:
		return "1"
	case dateForm:
		return "2021-01-02"
	case semverForm:
		return "1.2.3"
	default:
		return "https://" + strings.ToLower(s) + ".example.org"
	}
}
