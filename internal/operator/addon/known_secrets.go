package addon

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/redact"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/worker"
)

const (
	// minNumber is the minimum number of digits for a number to be redacted. This exempts ports and sizes.
	minNumber = 6
	// maxSecrets limits the cost of redaction per addon.
	maxSecrets = 4096
)

// secretSet holds the secret values known to a reconcile. A chart can render them anywhere, such as into an object or
// image name, so statuses and events are redacted against this set.
type secretSet struct {
	values []string
	seen   map[string]bool
	// generated holds the paths of generated values that are not deployed yet.
	generated []string
	// derived and numbers hold rendered values of any length that depend on a secret.
	derived []string
	numbers []int64
	// addonName is never redacted, because it appears on every object.
	addonName string
}

func (s *secretSet) add(values ...string) {
	if s.seen == nil {
		s.seen = map[string]bool{}
	}
	for _, v := range values {
		if len(v) >= redact.MinSecret && v != s.addonName && !s.seen[v] {
			s.seen[v] = true
			s.values = append(s.values, v)
		}
	}
}

// addTree adds every string and long number in a values document.
func (s *secretSet) addTree(tree any) {
	for _, v := range values.All(tree) {
		switch v := v.(type) {
		case string:
			s.add(v)
		case int64, float64:
			if text := fmt.Sprint(v); len(text) >= minNumber {
				s.add(text)
			}
		}
	}
}

func (s *secretSet) tooMany() bool { return len(s.values) > maxSecrets }

// derivedValues holds the secret-dependent output of the last two distinct renders. Objects of the previous render may
// still be deployed, and a failed render does not report which values depend on secrets.
type derivedValues struct{ current, previous worker.Taint }

func (d *derivedValues) update(found *worker.Taint) {
	if found != nil && (!slices.Equal(d.current.Strings, found.Strings) || !slices.Equal(d.current.Numbers, found.Numbers)) {
		d.current, d.previous = *found, d.current
	}
}

func (s *secretSet) setDerived(d derivedValues) {
	s.derived = slices.Concat(d.current.Strings, d.previous.Strings)
	s.numbers = slices.Concat(d.current.Numbers, d.previous.Numbers)
}

// knownSecrets reads all of the addon's values Secrets. Unreferenced ones count too, because deployed objects may
// have been rendered from them.
func (r *reconciler) knownSecrets(ctx context.Context, a *v1alpha1.ZaentrumAddon) (*secretSet, error) {
	known := &secretSet{addonName: a.Name}
	known.setDerived(r.state(a).derived)
	return known, known.addValuesSecrets(ctx, r.client, client.ObjectKeyFromObject(a))
}

func (s *secretSet) addValuesSecrets(ctx context.Context, c client.Reader, addon client.ObjectKey) error {
	list, err := valuesSecrets(ctx, c, addon)
	if err != nil {
		return err
	}
	for i := range list {
		u := &list[i]
		u.SetKind(string(v1alpha1.ValuesFromSecret)) // list items may have no kind
		keys, _, _ := unstructured.NestedMap(u.Object, "data")
		for key := range keys {
			text, ok := dataValue(u, key)
			if !ok {
				continue
			}
			s.add(text)
			if document, err := values.Decode([]byte(text)); err == nil {
				s.addTree(document)
			}
			if s.tooMany() { // resolveValuesFrom reports this
				return nil
			}
		}
	}
	return nil
}

func (s *secretSet) redactor() *redact.Redactor {
	return redact.ForStatus(s.values, s.derived, s.addonName)
}
