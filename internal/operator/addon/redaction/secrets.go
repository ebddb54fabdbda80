// Package redaction collects an addon's secret values and removes them from its status.
package redaction

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/validate/content"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/schedule"
	"zaentrum.io/zae/internal/operator/addon/resources"
	"zaentrum.io/zae/internal/redact"
	"zaentrum.io/zae/internal/render/random"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values"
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
	// addonName is never redacted, because it appears on every object.
	addonName string
	// independent holds true for the object names that do not depend on a secret.
	independent map[string]bool
	// secretFree is set if the last render, unless it failed, received no secret.
	secretFree bool
}

// For returns a set that knows the addon's earlier renders, but no secret value yet. The names in the stored status are
// public already, so they stay intact even if the chart cannot be rendered after a restart.
func For(a *v1alpha1.ZaentrumAddon, d Derived) *Secrets {
	s := &Secrets{addonName: a.Name, independent: map[string]bool{}}
	for _, name := range slices.Concat(a.Status.VolumeClaims, a.Status.KeptVolumeClaims) {
		s.independent[name] = true
	}
	for _, c := range a.Status.Components {
		s.independent[c.Name] = true
	}
	for _, j := range a.Status.Jobs {
		s.independent[j.Name] = true
	}
	for _, scheduled := range a.Status.Schedules {
		s.independent[scheduled.Name] = true
	}
	for _, b := range servicesv1.Bindings(a) { // a service may be named like its database or user
		s.independent[b.Service.Name] = true
	}
	s.addIndependent(a.Status.PendingPrune)
	if a.Status.Plan != nil {
		s.addIndependent(a.Status.Plan.Objects)
	}
	s.SetDerived(d)
	return s
}

func (s *Secrets) addIndependent(objects []v1alpha1.ObjectRef) {
	for _, o := range objects {
		s.independent[o.Name] = true
	}
}

// Add adds secret values.
func (s *Secrets) Add(values ...string) {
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
type Derived struct {
	current, previous worker.Taint
	secretFree        bool
}

// Update records the result of a render. found is nil if the render failed or used no secret.
func (d *Derived) Update(found *worker.Taint) {
	d.secretFree = found == nil
	if d.secretFree {
		return
	}
	if !slices.Equal(d.current.Strings, found.Strings) || !slices.Equal(d.current.Numbers, found.Numbers) {
		d.previous = d.current
	}
	d.current = *found
}

// SetDerived replaces the derived values.
func (s *Secrets) SetDerived(d Derived) {
	s.derived = slices.Concat(d.current.Strings, d.previous.Strings)
	s.numbers = slices.Concat(d.current.Numbers, d.previous.Numbers)
	s.secretFree = d.secretFree
	maps.Copy(s.independent, d.previous.Independent)
	maps.Copy(s.independent, d.current.Independent)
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
			if !ok || !IsSecret(addon.Name, v1alpha1.ValuesSource{Kind: v1alpha1.ValuesFromSecret, Name: u.GetName(), ValuesKey: key}) {
				continue
			}
			if random.IsRecordKey(key) {
				s.Add(random.Record{key: text}.Secrets()...)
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

// IsSecret reports whether a valuesFrom entry reads a secret. The type, host and port of a binding are not secret.
func IsSecret(addon string, src v1alpha1.ValuesSource) bool {
	if b, ok := servicesv1.BindingOf(addon, src); ok {
		return b.Key != servicesv1.KeyType && b.Key != servicesv1.KeyHost && b.Key != servicesv1.KeyPort
	}
	return src.Kind == v1alpha1.ValuesFromSecret
}

// Redactor returns a redactor that leaves object names intact unless they depend on a secret.
func (s *Secrets) Redactor() *redact.Redactor {
	r := redact.ForStatus(s.values, withCronJobNames(s.derived), s.addonName)
	r.PublicNames = maps.Clone(s.independent)
	for _, v := range s.values {
		if isNumber := strings.Trim(v, "0123456789") == ""; isNumber { // the worker traces only strings
			maps.DeleteFunc(r.PublicNames, func(name string, _ bool) bool { return strings.Contains(name, v) })
		}
	}
	return r
}

// withCronJobNames adds the shortened form of each string that could be the name of a scheduled Job.
func withCronJobNames(derived []string) []string {
	all := slices.Clip(derived)
	for _, text := range derived {
		if len(text) > content.LabelValueMaxLength {
			continue
		}
		if name := schedule.CronJobName(text); name != text {
			all = append(all, name)
		}
	}
	return all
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
	if found == nil {
		return
	}
	s.derived = append(s.derived, found.Strings...)
	s.numbers = append(s.numbers, found.Numbers...)
	for name, independent := range found.Independent {
		s.independent[name] = s.independent[name] || independent
	}
}
