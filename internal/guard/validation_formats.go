package guard

import (
	"math"
	"net/netip"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
)

// formats are the named formats that fieldConstraints uses. String formats accept "", which means unset.
var formats = map[string]validator{
	"label":       stringFormat(msgDNSLabel, validation.IsDNS1123Label),
	"name":        stringFormat("must consist of lowercase letters, digits, - and .", validation.IsDNS1123Subdomain),
	"key":         stringFormat(msgQualifiedName, validation.IsQualifiedName),
	"label-value": labelValue,
	"port-name":   stringFormat("must be at most 15 lowercase letters, digits and -, including a letter", validation.IsValidPortName),
	"env-name":    stringFormat("must be printable ASCII characters other than =", validation.IsRelaxedEnvVarName),
	"data-key":    stringFormat(msgDataKey, validation.IsConfigMapKey),
	"header":      stringFormat("must be a valid HTTP header name", validation.IsHTTPHeaderName),
	"address":     stringFormat("must be an IP address", rejectIf(isInvalidIP)),
	"inner-path":  stringFormat("must be a relative path without ..", rejectIf(escapesDir)),
	"file-path": stringFormat("must be a relative path that does not start with .. or contain a .. segment",
		rejectIf(func(s string) bool { return escapesDir(s) || strings.HasPrefix(s, "..") })),

	"straight-path": stringFormat("must not contain ..", rejectIf(hasParentSegment)),
	"search": stringFormat("must be a domain", rejectIf(func(s string) bool {
		return s != "." && len(validation.IsDNS1123SubdomainWithUnderscore(strings.TrimSuffix(s, "."))) > 0
	})),

	"bundle": stringFormat("must be the name of a ClusterTrustBundle", rejectIf(func(s string) bool { // signer:name if it has a signer
		return slices.ContainsFunc(strings.Split(s, ":"), func(part string) bool { return len(validation.IsDNS1123Subdomain(part)) > 0 })
	})),

	"port":        validatePort,
	"target-port": validateTargetPort,
	"amount":      validateNonNegative,
	"count":       validateIntOrPercent,
	"labels":      validateLabels,
	"annotations": validateAnnotations,
	"data-keys":   validateDataKeys,
}

var labelValue = stringFormat(
	"must be at most 63 letters, digits, -, _ and ., starting and ending with a letter or digit",
	validation.IsValidLabelValue,
)

const (
	msgDNSLabel      = "must be at most 63 lowercase letters, digits and -"
	msgQualifiedName = "must be a name such as example or example.org/name"
	msgDataKey       = "must be letters, digits, -, _ and ."
)

func stringFormat(message string, problems func(string) []string) validator {
	return func(v value) []hit {
		return v.hitIf(v.text() != "" && len(problems(v.text())) > 0, message)
	}
}

func rejectIf(is func(string) bool) func(string) []string {
	return func(s string) []string {
		if is(s) {
			return []string{"wrong"}
		}
		return nil
	}
}

func isInvalidIP(s string) bool {
	_, err := netip.ParseAddr(s)
	return err != nil
}

func escapesDir(s string) bool { return path.IsAbs(s) || hasParentSegment(s) }

func hasParentSegment(s string) bool { return slices.Contains(strings.Split(s, "/"), "..") }

// validatePort accepts a port number or name.
func validatePort(v value) []hit {
	if s, ok := v.raw.(string); ok {
		return v.hitIf(len(validation.IsValidPortName(s)) > 0, "must be a number from 1 to 65535, or the name of a port")
	}
	return between(1, math.MaxUint16)(v)
}

// validateTargetPort also accepts 0 and "", which default to the Service port.
func validateTargetPort(v value) []hit {
	if v.zero() || v.is("") {
		return nil
	}
	return validatePort(v)
}

func validateNonNegative(v value) []hit {
	q, ok := v.quantity()
	return v.hitIf(ok && q.Sign() < 0, "must not be negative")
}

// validateIntOrPercent accepts a pod count or a percentage.
func validateIntOrPercent(v value) []hit {
	if s, ok := v.raw.(string); ok {
		return v.hitIf(len(validation.IsValidPercent(s)) > 0, "must be a number or a percentage")
	}
	return between(0, math.MaxInt64)(v)
}

func validateLabels(v value) []hit {
	var hits []hit
	for _, k := range v.keys() {
		at := v.at(k)
		if len(validation.IsQualifiedName(k)) > 0 {
			hits = append(hits, at.hit("the key %s", msgQualifiedName))
		}
		hits = append(hits, labelValue(at)...)
	}
	return hits
}

// maxAnnotations is the API server's limit on the total size of an object's annotations.
const maxAnnotations = 256 << 10

func validateAnnotations(v value) []hit {
	var hits []hit
	size := 0
	for _, k := range v.keys() {
		size += len(k) + len(v.at(k).text())
		if len(validation.IsQualifiedName(strings.ToLower(k))) > 0 {
			hits = append(hits, v.at(k).hit("the key %s", msgQualifiedName))
		}
	}
	if size > maxAnnotations {
		hits = append(hits, v.hit("exceeds 256 KiB"))
	}
	return hits
}

func validateDataKeys(v value) []hit {
	var hits []hit
	for _, k := range v.keys() {
		if len(validation.IsConfigMapKey(k)) > 0 {
			hits = append(hits, v.at(k).hit("the key %s", msgDataKey))
		}
	}
	return hits
}
