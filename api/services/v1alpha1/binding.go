package v1alpha1

import (
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
)

// The keys of a connection Secret. Username, password and database are present only if the service has them.
const (
	KeyType     = "type"
	KeyURI      = "uri"
	KeyHost     = "host"
	KeyPort     = "port"
	KeyUsername = "username"
	KeyPassword = "password"
	KeyDatabase = "database"
)

// ConnectionKeys returns the keys that a connection Secret can have.
func ConnectionKeys() []string {
	return []string{KeyType, KeyURI, KeyHost, KeyPort, KeyUsername, KeyPassword, KeyDatabase}
}

// ConnectionSecretName returns the name of the service's connection Secret.
func (r Ref) ConnectionSecretName() string { return r.Name + "-" + r.Kind.Alias() + "-connection" }

// BindingSecretName returns the name of the values Secret that holds an addon's copy of the connection Secret.
func (r Ref) BindingSecretName(addon string) string {
	return v1alpha1.BindingSecretPrefix(addon) + r.Kind.Alias() + "." + r.Name
}

// Binding sets an addon's input from a service's connection Secret. It is declared by a valuesFrom entry that names the
// binding Secret.
//
// +kubebuilder:object:generate=false
type Binding struct {
	Path    string // the input's dotted path
	Service Ref
	Key     string
}

// ParseBinding parses the source of an input, KIND/NAME[:KEY]. The key defaults to uri.
func ParseBinding(path, source string) (Binding, error) {
	service, key, ok := strings.Cut(source, ":")
	if !ok {
		key = KeyURI
	}
	if !slices.Contains(ConnectionKeys(), key) { // the error omits source, which could be a URI with a password
		return Binding{}, fmt.Errorf("invalid binding: use KIND/NAME[:KEY], where KEY is one of %s", strings.Join(ConnectionKeys(), ", "))
	}
	ref, err := ParseRef(service)
	return Binding{path, ref, key}, err
}

// Source returns the form that ParseBinding accepts.
func (b Binding) Source() string { return b.Service.String() + ":" + b.Key }

// ValuesSource returns the valuesFrom entry that declares b.
func (b Binding) ValuesSource(addon string) v1alpha1.ValuesSource {
	return v1alpha1.ValuesSource{
		Kind:       v1alpha1.ValuesFromSecret,
		Name:       b.Service.BindingSecretName(addon),
		ValuesKey:  b.Key,
		TargetPath: b.Path,
	}
}

// BindingOf returns the binding that a valuesFrom entry declares, if any.
func BindingOf(addon string, src v1alpha1.ValuesSource) (Binding, bool) {
	ref, err := ParseRef(strings.Replace(strings.TrimPrefix(src.Name, v1alpha1.BindingSecretPrefix(addon)), ".", "/", 1))
	if err != nil || src.Kind != v1alpha1.ValuesFromSecret || src.Name != ref.BindingSecretName(addon) {
		return Binding{}, false
	}
	return Binding{src.TargetPath, ref, src.Key()}, true
}

// RevisionsInUse returns the revisions of an addon from the deployed one back to the last healthy one. Until a later
// revision is healthy, their pods may still serve, and an atomic install may restore them.
func RevisionsInUse(a *v1alpha1.ZaentrumAddon) []v1alpha1.Installation {
	for i, revision := range a.Status.History {
		if revision.Ready {
			return a.Status.History[:i+1]
		}
	}
	return a.Status.History
}

// Bindings returns the bindings of an addon's spec and of its [RevisionsInUse].
func Bindings(a *v1alpha1.ZaentrumAddon) []Binding {
	sources := a.Spec.ValuesFrom
	for _, revision := range RevisionsInUse(a) {
		sources = slices.Concat(sources, revision.ValuesFrom)
	}
	var out []Binding
	for _, src := range sources {
		if b, ok := BindingOf(a.Name, src); ok && !slices.Contains(out, b) {
			out = append(out, b)
		}
	}
	return out
}
