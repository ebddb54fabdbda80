// Package redaction collects an addon's secret values and removes them from its status.
package redaction

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/resources"
	"zaentrum.io/zae/internal/redact"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/worker"
)

const (
	// minNumber is the minimum number of digits for a number to be redacted. This exempts ports and sizes.
	minNumber = 6
	// MaxSecrets limits the cost of redaction per addon.
	MaxSecrets = 4096
	// Shorter secrets would match plain values by coincidence, and the spec shows those values anyway.
	minHistorySecretLength = 8
)

// Secrets holds the secret values known to a reconcile. A chart can render them anywhere, such as into an object or
// image name, so statuses and events are redacted against this set.
type Secrets struct {
	values []string
	seen   map[string]bool
	// Generated holds the paths of generated values that are not deployed yet.
	Generated []string
	// derived and numbers hold rendered values of any length that depend on a secret.
	derived []string
	numbers []int64
	// AddonName is never redacted, because it appears on every object.
	AddonName string
}

// Add adds secret values.
func (s *Secrets) Add(values ...string) {
	if s.seen == nil {
		s.seen = map[string]bool{}
	}
	for _, v := range values {
		if len(v) >= redact.MinSecret && v != s.AddonName && !s.seen[v] {
			s.seen[v] = true
			s.values = append(s.values, v)
		}
	}
}

// AddTree adds every string and long number in a values document.
func (s *Secrets) AddTree(tree any) {
	for _, v := range values.All(tree) {
		switch v := v.(type) {
		case string:
			s.Add(v)
		case int64, float64:
			if text := fmt.Sprint(v); len(text) >= minNumber {
				s.Add(text)
			}
		}
	}
}

// TooMany reports whether there are more than MaxSecrets values.
func (s *Secrets) TooMany() bool { return len(s.values) > MaxSecrets }

// Derived holds the secret-dependent output of the last two distinct renders. Objects of the previous render may
// still be deployed, and a failed render does not report which values depend on secrets.
type Derived struct{ current, previous worker.Taint }

// Update records the result of a render. found is nil if the render failed or used no secret.
func (d *Derived) Update(found *worker.Taint) {
	if found != nil && (!slices.Equal(d.current.Strings, found.Strings) || !slices.Equal(d.current.Numbers, found.Numbers)) {
		d.current, d.previous = *found, d.current
	}
}

// SetDerived replaces the derived values.
func (s *Secrets) SetDerived(d Derived) {
	s.derived = slices.Concat(d.current.Strings, d.previous.Strings)
	s.numbers = slices.Concat(d.current.Numbers, d.previous.Numbers)
}

// AddValuesSecrets adds the content of all of an addon's values Secrets.
func (s *Secrets) AddValuesSecrets(ctx context.Context, c client.Reader, addon client.ObjectKey) error {
	list, err := resources.ValuesSecrets(ctx, c, addon)
	if err != nil {
		return err
	}
	for i := range list {
		u := &list[i]
		u.SetKind(string(v1alpha1.ValuesFromSecret)) // list items may have no kind
		keys, _, _ := unstructured.NestedMap(u.Object, "data")
		for key := range keys {
			text, ok := resources.DataValue(u, key)
			if !ok {
				continue
			}
			s.Add(text)
			if document, err := values.Decode([]byte(text)); err == nil {
				s.AddTree(document)
			}
			if s.TooMany() { // resolveValuesFrom reports this
				return nil
			}
		}
	}
	return nil
}

// Redactor returns a redactor for messages.
func (s *Secrets) Redactor() *redact.Redactor {
	return redact.ForStatus(s.values, s.derived, s.AddonName)
}

// FoundInValues reports whether a values document contains a known secret.
func (s *Secrets) FoundInValues(v *runtime.RawExtension) bool {
	if v == nil {
		return false
	}
	var tree any
	if json.Unmarshal(v.Raw, &tree) != nil {
		return true
	}
	return slices.ContainsFunc(values.Strings(tree), s.FoundIn)
}

// FoundIn reports whether text contains a known secret.
func (s *Secrets) FoundIn(text string) bool {
	return slices.ContainsFunc(s.values, func(secret string) bool {
		return len(secret) >= minHistorySecretLength && strings.Contains(text, secret)
	})
}

// Empty reports whether no secret value is known.
func (s *Secrets) Empty() bool { return len(s.values) == 0 }

// AddDerived adds the secret-dependent output of another render. found may be nil.
func (s *Secrets) AddDerived(found *worker.Taint) {
	if found != nil {
		s.derived, s.numbers = append(s.derived, found.Strings...), append(s.numbers, found.Numbers...)
	}
}
