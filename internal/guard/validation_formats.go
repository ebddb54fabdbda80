package guard

import (
	"math"
	"net/netip"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
)

// forms are the named formats of the field table. String formats accept "", which means unset.
var forms = map[string]form{
	"label":       ofText(isLabel, validation.IsDNS1123Label),
	"name":        ofText("must consist of lowercase letters, digits, - and .", validation.IsDNS1123Subdomain),
	"key":         ofText(isKey, validation.IsQualifiedName),
	"label-value": labelValue,
	"port-name":   ofText("must be at most 15 lowercase letters, digits and -, including a letter", validation.IsValidPortName),
	"env-name":    ofText("must be printable ASCII characters other than =", validation.IsRelaxedEnvVarName),
	"data-key":    ofText(isDataKey, validation.IsConfigMapKey),
	"header":      ofText("must be a valid HTTP header name", validation.IsHTTPHeaderName),
	"address":     ofText("must be an IP address", wrong(func(s string) bool { _, err := netip.ParseAddr(s); return err != nil })),
	"inner-path":  ofText("must be a relative path without ..", wrong(leavesFolder)),
	"file-path": ofText("must be a relative path that does not start with .. or contain a .. segment",
		wrong(func(s string) bool { return leavesFolder(s) || strings.HasPrefix(s, "..") })),

	"straight-path": ofText("must not contain ..", wrong(func(s string) bool { return slices.Contains(strings.Split(s, "/"), "..") })),
	"search": ofText("must be a domain", wrong(func(s string) bool {
		return s != "." && len(validation.IsDNS1123SubdomainWithUnderscore(strings.TrimSuffix(s, "."))) > 0
	})),

	"bundle": ofText("must be the name of a ClusterTrustBundle", wrong(func(s string) bool { // signer:name if it has a signer
		return slices.ContainsFunc(strings.Split(s, ":"), func(part string) bool { return len(validation.IsDNS1123Subdomain(part)) > 0 })
	})),

	"port":        portForm,
	"target-port": targetPortForm,
	"amount":      amountForm,
	"count":       countForm,
	"labels":      labelsForm,
	"annotations": annotationsForm,
	"data-keys":   dataKeysForm,
}

var labelValue = ofText("must be at most 63 letters, digits, -, _ and ., starting and ending with a letter or digit", validation.IsValidLabelValue)

const (
	isLabel   = "must be at most 63 lowercase letters, digits and -"
	isKey     = "must be a name such as example or example.org/name"
	isDataKey = "must be letters, digits, -, _ and ."
)

func ofText(what string, problems func(string) []string) form {
	return func(v value) []hit {
		return v.hitIf(v.text() != "" && len(problems(v.text())) > 0, what)
	}
}

func wrong(is func(string) bool) func(string) []string {
	return func(s string) []string {
		if is(s) {
			return []string{"wrong"}
		}
		return nil
	}
}

func leavesFolder(s string) bool {
	return path.IsAbs(s) || slices.Contains(strings.Split(s, "/"), "..")
}

// portForm accepts a port number or name.
func portForm(v value) []hit {
	if s, ok := v.raw.(string); ok {
		return v.hitIf(len(validation.IsValidPortName(s)) > 0, "must be a number from 1 to 65535, or the name of a port")
	}
	return between(1, math.MaxUint16)(v)
}

// targetPortForm also accepts 0 and "", which default to the Service port.
func targetPortForm(v value) []hit {
	if v.zero() || v.is("") {
		return nil
	}
	return portForm(v)
}

func amountForm(v value) []hit {
	q, ok := v.quantity()
	return v.hitIf(ok && q.Sign() < 0, "must not be negative")
}

// countForm accepts a pod count or a percentage.
func countForm(v value) []hit {
	if s, ok := v.raw.(string); ok {
		return v.hitIf(len(validation.IsValidPercent(s)) > 0, "must be a number or a percentage")
	}
	return between(0, math.MaxInt64)(v)
}

func labelsForm(v value) []hit {
	var hits []hit
	for _, k := range v.keys() {
		at := v.at(k)
		if len(validation.IsQualifiedName(k)) > 0 {
			hits = append(hits, at.hit("the key %s", isKey))
		}
		hits = append(hits, labelValue(at)...)
	}
	return hits
}

// maxAnnotations is the API server's limit on the total size of an object's annotations.
const maxAnnotations = 256 << 10

func annotationsForm(v value) []hit {
	var hits []hit
	size := 0
	for _, k := range v.keys() {
		size += len(k) + len(v.at(k).text())
		if len(validation.IsQualifiedName(strings.ToLower(k))) > 0 {
			hits = append(hits, v.at(k).hit("the key %s", isKey))
		}
	}
	if size > maxAnnotations {
		hits = append(hits, v.hit("exceeds 256 KiB"))
	}
	return hits
}

func dataKeysForm(v value) []hit {
	var hits []hit
	for _, k := range v.keys() {
		if len(validation.IsConfigMapKey(k)) > 0 {
			hits = append(hits, v.at(k).hit("the key %s", isDataKey))
		}
	}
	return hits
}
