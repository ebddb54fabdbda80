package template

import (
	"encoding/base64"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/redact"
	"zaentrum.io/zae/internal/values"
)

// minDistinct is the minimum length at which a secret is unlikely to occur in other text by accident.
const minDistinct = 8

// ReadsSecrets reports whether a parameter of an instance comes from a Secret, without reading it.
func ReadsSecrets(instance *templatesv1.TemplateInstance) bool {
	return instance.Annotations[templatesv1.AnnotationSensitiveParameters] != "" ||
		slices.ContainsFunc(instance.Spec.Parameters, func(p templatesv1.Parameter) bool {
			from := p.ValueFrom
			return from != nil && (from.SecretKeyRef != nil || (from.ObjectFieldRef != nil && from.ObjectFieldRef.Kind == secretKind.Kind))
		})
}

// Sensitive reports whether any parameter came from a Secret.
func (p *Parameters) Sensitive() bool { return p != nil && p.sensitive }

// Redact masks the values that came from Secrets, including their common encodings.
func (p *Parameters) Redact(text string) string {
	if !p.Sensitive() {
		return text
	}
	return p.redactor.Redact(text)
}

// addSecret records a secret value. If it is a YAML or JSON document, its strings of at least minDistinct bytes are
// recorded too.
func (p *Parameters) addSecret(v any) {
	p.sensitive = true
	text := toText(v)
	found := []string{text, strings.TrimSpace(text)}
	docs, _ := values.Documents([]byte(text)) // most secrets are not documents
	for _, s := range values.Strings(docs) {
		if len(s) >= minDistinct {
			found = append(found, s)
		}
	}
	for _, s := range found {
		if s != "" {
			forms := encodings(s)
			p.plain, p.secrets = append(p.plain, s), append(p.secrets, forms...)
			p.redactor.Add(forms...)
		}
	}
}

// encodings returns the forms in which a secret is recognized. Single lines are not, because a Secret often holds a
// configuration file with ordinary lines.
func encodings(s string) []string {
	return append(redact.Encodings(s), strings.ToLower(s), strings.ToUpper(s))
}

// addSecretData records every value of a Secret.
func (p *Parameters) addSecretData(secret map[string]any) {
	p.sensitive = true
	for _, encoded := range values.Strings(secret["data"]) {
		data, _ := base64.StdEncoding.DecodeString(encoded) // the API server has validated it
		p.addSecret(string(data))
	}
}

// reveals reports whether text contains a secret that is too long to match by accident.
func (p *Parameters) reveals(text string) bool {
	return slices.ContainsFunc(p.secrets, func(s string) bool { return len(s) >= minDistinct && strings.Contains(text, s) })
}

// markSensitive annotates a child instance with the parameters that hold a secret, so that the child hides it too.
func (p *Parameters) markSensitive(child manifest.Object) {
	u := child.Unstructured()
	params, _, _ := unstructured.NestedSlice(u.Object, "spec", "parameters")
	var names []string
	for _, item := range params {
		param, _ := item.(map[string]any)
		texts := values.Strings([]any{param["value"], param["defaultValue"], toText(param["value"])})
		if slices.ContainsFunc(texts, func(s string) bool { return p.reveals(s) || slices.Contains(p.secrets, s) }) {
			names = append(names, toText(param["name"]))
		}
	}
	if len(names) == 0 {
		return
	}
	if explicit := u.GetAnnotations()[templatesv1.AnnotationSensitiveParameters]; explicit != "" {
		names = append(names, explicit)
	}
	values.Set(u.Object, []string{"metadata", "annotations", templatesv1.AnnotationSensitiveParameters}, strings.Join(names, ","))
}

// redactedError masks secrets in the message of an error. Callers can still unwrap the original error.
type redactedError struct {
	cause  error
	params *Parameters
}

func (e redactedError) Error() string { return e.params.Redact(e.cause.Error()) }
func (e redactedError) Unwrap() error { return e.cause }
