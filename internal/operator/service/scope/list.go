package scope

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// IndexUses indexes addons and services by the keys that they consume.
const IndexUses = "uses"

// Using selects the cached objects that consume k.
func Using(k Key) client.ListOption { return client.MatchingFields{IndexUses: k.String()} }

// ListServices lists the services of a kind.
func ListServices(ctx context.Context, from client.Reader, kind servicesv1.Kind, opts ...client.ListOption) ([]*servicesv1.Service, error) {
	list := NewList(kind)
	if err := from.List(ctx, list, append(opts, client.UnsafeDisableDeepCopy)...); err != nil {
		return nil, err
	}
	var out []*servicesv1.Service
	for i := range list.Items {
		s, err := servicesv1.FromUnstructured(&list.Items[i])
		if err != nil {
			return nil, err
		}
		out = append(out, s)
	}
	return out, nil
}

// NewList returns an empty list of services.
func NewList(kind servicesv1.Kind) *unstructured.UnstructuredList {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(servicesv1.GroupVersion.WithKind(string(kind) + "List"))
	return list
}
