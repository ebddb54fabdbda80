package previews

import (
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

// ListKept serves GET /api/portal/addon-kept-objects.
func (h *Handlers) ListKept(c *httpx.Call, _ httpx.Empty) (apitype.KeptObjects, error) {
	out := apitype.KeptObjects{Objects: []v1alpha1.KeptObject{}}
	if err := h.checkLimit(c.Ctx); err != nil {
		return out, err
	}

	// The typed spec would send an empty addon and chart, which are invalid.
	request := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"listKept": true}}}
	request.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(v1alpha1.KindZaentrumAddonPreview))
	request.SetNamespace(h.Cluster.Namespace)
	request.SetGenerateName("kept-")

	if err := h.Cluster.API.Create(c.Ctx, request, cluster.FieldManager); apierrors.IsInvalid(err) {
		return out, fault.New(fault.Unavailable, "the installed ZaentrumAddonPreview CRD cannot list kept objects").
			WithHint("apply this release's CRDs, for example with zae install")
	} else if err != nil {
		return out, clusterFault(err, "create previews")
	}

	p := &v1alpha1.ZaentrumAddonPreview{
		Namespace: request.GetNamespace(), Name: request.GetName(), ResourceVersion: request.GetResourceVersion(),
	}
	defer h.delete(c.Ctx, p)

	result, err := h.wait(c.Ctx, p)
	if err != nil {
		return out, err
	}
	if result.Phase != v1alpha1.PhasePlanned {
		return out, fault.New(fault.Unavailable, "the operator cannot list kept objects: %s", result.Message).
			WithHint("check that the operator is up to date")
	}

	out.Objects = append(out.Objects, result.Kept...)
	return out, nil
}
