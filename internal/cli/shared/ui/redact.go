package ui

import (
	"slices"
	"strings"

	"zaentrum.io/zae/internal/redact"
)

// Redactor removes known secrets from text.
type Redactor = redact.Redactor

// Redacted replaces a secret in output.
const Redacted = "[secret]"

// NewRedactor returns a Redactor that knows no secret yet.
func NewRedactor() *Redactor { return &Redactor{Placeholder: Redacted} }

// SecretForms returns the forms in which a template may emit a secret. It leaves out a word in upper case, so that the
// secret "password" does not garble DB_PASSWORD or a column heading.
func SecretForms(secret string) []string {
	return slices.DeleteFunc(redact.Forms(secret), func(form string) bool {
		isUpperWord := strings.Trim(form, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_") == "" && strings.Contains(strings.ToUpper(secret), form)
		return isUpperWord && !strings.Contains(secret, form)
	})
}
