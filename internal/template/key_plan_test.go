package template

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// tenantInstance returns the instance home/NAME. A parameter is NAME=JSON.
func tenantInstance(name string, parameters ...string) *templatesv1.TemplateInstance {
	instance := &templatesv1.TemplateInstance{Namespace: "home", Name: name, UID: "uid"}
	instance.Annotations = map[string]string{templatesv1.AnnotationSensitiveParameters: "token"}
	for _, parameter := range parameters {
		name, value, _ := strings.Cut(parameter, "=")
		instance.Spec.Parameters = append(instance.Spec.Parameters, templatesv1.Parameter{Name: name, Value: &runtime.RawExtension{Raw: []byte(value)}})
	}
	return instance
}

// ownedBy marks an object as the controller does.
func ownedBy(o manifest.Object, instance string) manifest.Object {
	o.Unstructured().SetLabels(map[string]string{templatesv1.LabelOwner: "uid"})
	annotations := map[string]string{templatesv1.AnnotationOwner: instance, AnnotationObject: o.QualifiedID().String()}
	maps.Copy(annotations, o.Unstructured().GetAnnotations())
	annotations[templatesv1.AnnotationOwner] = instance
	o.Unstructured().SetAnnotations(annotations)
	return o
}

func TestPlanKeys_PassToAnotherTenantOnlyWithAVolume(t *testing.T) {
	t.Parallel()
	secrets, random := renderSecrets(t, newRenderer(t, DefaultLimits), "{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {key: {{ randAlpha 32 }} }}")
	ann := tenantInstance("ann", `tenant="ann"`, `names=["a"]`, `token="a"`)
	bob := tenantInstance("bob", `tenant="bob"`)
	claim := func(manager, metadata string) manifest.Object {
		o := decodeOne(t, "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: db, namespace: home, "+metadata+"}}")
		if manager == "" {
			return o
		}
		return ownedBy(o, "home/"+manager)
	}

	for name, test := range map[string]struct {
		next        *templatesv1.TemplateInstance
		annotations map[string]any
		claim       manifest.Object
		rendered    bool // by the next instance
		forbidden   bool
		withheld    bool
	}{
		"another tenant":                 {next: bob, withheld: true},
		"a renamed instance":             {next: tenantInstance("new", `tenant="ann"`)},
		"the same instance":              {next: tenantInstance("ann", `tenant="bob"`)},
		"other parameters":               {next: tenantInstance("new", `team="bob"`)},
		"another list":                   {next: tenantInstance("new", `tenant="ann"`, `names=["b"]`)},
		"another secret":                 {next: tenantInstance("new", `token="b"`)},
		"a Secret of an earlier release": {next: bob, annotations: map[string]any{AnnotationTenancy: ""}},
		"data":                           {next: bob, annotations: map[string]any{templatesv1.AnnotationData: "true"}},
		"the policy Orphan":              {next: bob, annotations: map[string]any{templatesv1.AnnotationDeletionPolicy: "Orphan"}},
		"an adoption":                    {next: bob, annotations: map[string]any{templatesv1.AnnotationAdopt: "home/bob"}},
		"no permission":                  {next: bob, forbidden: true},
		"a PVC of no instance":           {next: bob, claim: claim("", "")},
		"a deleted PVC":                  {next: bob, claim: claim("", "deletionTimestamp: '2027-01-01T00:00:00Z'"), withheld: true},
		"a PVC of a third instance":      {next: bob, claim: claim("storage", "")},
		"a PVC that is pruned":           {next: bob, claim: claim("ann", ""), withheld: true},
		"a PVC that is handed over":      {next: bob, claim: claim("ann", ""), rendered: true},
		"a PVC that is orphaned":         {next: bob, claim: claim("ann", "annotations: {templates.zaentrum.io/deletion-policy: Orphan}")},
		"a PVC that was adopted":         {next: bob, claim: claim("ann", "annotations: {templates.zaentrum.io/adopted: 'true'}")},
		"the next tenant's new PVC":      {next: bob, claim: claim("bob", ""), rendered: true, withheld: true},
		"a PVC that it has taken over":   {next: bob, claim: claim("bob", "annotations: {templates.zaentrum.io/adopted: 'true'}"), rendered: true},
	} {
		secret := secrets[0].Clone()
		RecordKeys(secret, random, ann)
		maps.Copy(annotationsOf(ownedBy(secret, ann.Key())), test.annotations)
		in := KeyInventory{
			Instance: test.next,
			Live:     map[manifest.ID]manifest.Object{secret.QualifiedID().Unversioned(): secret},
			Renders:  func(instance string, _ func(manifest.ID) bool) (bool, error) { return instance == "home/storage", nil },
			Claims: func(string) (manifest.Set, error) {
				if test.forbidden {
					return nil, ErrKeysStay
				}
				if test.claim.Tree == nil {
					return nil, nil
				}
				return manifest.Set{test.claim}, nil
			},
		}
		if test.rendered {
			in.Rendered = []manifest.ID{test.claim.QualifiedID()}
		}

		plan, err := random.PlanKeys(in)
		check(t, err)
		kept := HoldsKeys(plan.Preserved(secret))
		if got := len(plan.Withheld) > 0; got != test.withheld || kept == test.withheld {
			t.Errorf("%s: withheld = %t and kept = %t, want withheld = %t", name, got, kept, test.withheld)
		}
	}
}

func TestPlanKeys_SharedKeyReturnsToAnotherNamespace(t *testing.T) {
	t.Parallel()
	renderer := newRenderer(t, DefaultLimits)
	render := func(key string, namespaces string) (manifest.Set, Random) {
		return renderSecrets(t, renderer, `{{ $key := randAlpha 32 }}{{ range list `+namespaces+` }}
---
{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: {{ . }} }, stringData: {key: {{ `+key+` }} }}
{{ end }}`)
	}
	now := time.Unix(1000, 0)

	for name, test := range map[string]struct {
		change   func(*SavedKey)
		unshared bool // by the Template
		live     bool // in b
		want     string
	}{
		"to each":                {want: "[key of Secret/a/s key of Secret/b/s]"},
		"an unshared key":        {change: func(k *SavedKey) { k.Shared = false }},
		"that of another":        {change: func(k *SavedKey) { k.Instance = "home/other" }},
		"an inherited key":       {change: func(k *SavedKey) { k.InheritedFrom = "home/other" }},
		"an old key":             {change: func(k *SavedKey) { k.Time = now.Add(-KeyReturnPeriod - time.Second) }},
		"a superseded key":       {change: func(k *SavedKey) { k.Superseded = true }},
		"no longer shared":       {unshared: true},
		"a key with a live copy": {live: true},
	} {
		secrets, random := render("$key", `"a" "b"`)
		if test.unshared {
			secrets, random = render("randAlpha 32", `"a" "b"`)
		}
		saved := SavedKey{Secret: secretID("left", "s"), Field: "key", Value: "saved", Instance: "home/i", Time: now, Shared: true}
		if test.change != nil {
			test.change(&saved)
		}
		in := KeyInventory{Instance: tenantInstance("i"), Live: map[manifest.ID]manifest.Object{}, Saved: []SavedKey{saved}, Now: now}
		if test.live {
			in.Live[secrets[1].QualifiedID().Unversioned()] = secrets[1]
		}

		plan, err := random.PlanKeys(in)
		check(t, err)
		if got := fmt.Sprint(plan.Returning); strings.Trim(got, "[]") != strings.Trim(test.want, "[]") {
			t.Errorf("%s: %s return, want %q", name, got, test.want)
		}
	}
}
