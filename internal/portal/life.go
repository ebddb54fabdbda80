package portal

import (
	"encoding/json"

	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// resource answers GET /api/portal/addon-charts/{name}/resource.
func (s *Server) resource(c *call, _ none) (apitype.Resource, error) {
	r, err := s.read(c.mayWait, c.name)
	if err != nil {
		return apitype.Resource{}, err
	}
	a := &r.addon
	out := apitype.Resource{
		APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindZaentrumAddon,
		Metadata: apitype.ResourceMeta{Name: a.Name, Namespace: a.Namespace},
		Spec:     apitype.ResourceSpec{Chart: wireChart(a.Spec.Chart), ValuesFrom: a.Spec.ValuesFrom, Suspend: a.Spec.Suspend},
	}
	if keep, said := a.Annotations[v1alpha1.AnnotationKeepValues]; said {
		out.Metadata.Annotations = map[string]string{v1alpha1.AnnotationKeepValues: keep}
	}
	out.Spec.Values, err = wireValues(a.Name, a.Spec.Values)
	return out, err
}

// history answers GET /api/portal/addon-charts/{name}/history.
func (s *Server) history(c *call, _ none) (apitype.History, error) {
	out := apitype.History{Name: c.name, Installs: []apitype.Install{}}
	r, err := s.read(c.mayWait, c.name)
	if err != nil {
		return out, err
	}
	for _, was := range r.addon.Status.History {
		one := apitype.Install{
			Chart: was.Chart, ValuesLeftOut: was.ValuesLeftOut, SecretRefs: secretRefs(was.ValuesFrom),
			InstalledAt: was.InstalledAt, Ready: was.Ready,
		}
		if one.Values, err = wireValues(c.name, was.Values); err != nil {
			return out, err
		}
		out.Installs = append(out.Installs, one)
	}
	return out, nil
}

// wireValues are plain values as the API shows them: an object, which is never null.
func wireValues(name string, values *runtime.RawExtension) (map[string]any, error) {
	out := map[string]any{}
	if values == nil {
		return out, nil
	}
	tree, err := plain(json.RawMessage(values.Raw))
	if err != nil {
		return out, fault.New(fault.Cluster, "cannot decode the values of addon %s", name)
	}
	if object, ok := tree.(map[string]any); ok && object != nil {
		out = object
	}
	return out, nil
}
