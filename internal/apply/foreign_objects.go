package apply

import (
	"context"
	"crypto/sha256"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/manifest"
)

const pageSize = 250

// ForeignObjects lists the objects in the owner's namespace that it does not control, excluding terminating ones. Those
// with the OwnerLabel come from the cache and must not be modified; the rest come from the API server.
func (c *Cluster) ForeignObjects(ctx context.Context, o Owner, kinds ...schema.GroupVersionKind) (manifest.Set, error) {
	var out manifest.Set
	add := func(r Lister, gvk schema.GroupVersionKind, opts ...client.ListOption) (string, error) {
		items, next, err := listKind(ctx, r, gvk, append(opts, client.InNamespace(o.Namespace))...)
		for i := range items {
			if u := &items[i]; !controlledBy(u, o.UID) && u.GetDeletionTimestamp() == nil {
				out = append(out, manifest.Object{Tree: u.Object})
			}
		}
		return next, err
	}
	for _, gvk := range kinds {
		opts := []client.ListOption{client.Limit(pageSize)}
		if c.manages(gvk) {
			if _, err := add(c.Cache, gvk, client.HasLabels{c.OwnerLabel}, client.UnsafeDisableDeepCopy); err != nil {
				return nil, err
			}
			opts = append(opts, c.unowned())
		}
		next, err := add(c.Live, gvk, opts...)
		for next != "" {
			next, err = add(c.Live, gvk, append(opts, client.Continue(next))...)
		}
		if err != nil {
			return nil, err
		}
	}
	return out.InApplyOrder(), nil
}

// unowned selects objects without the OwnerLabel.
func (c *Cluster) unowned() client.ListOption {
	lacking, err := labels.NewRequirement(c.OwnerLabel, selection.DoesNotExist, nil)
	if err != nil { // an invalid key, which no object can have
		return client.MatchingLabelsSelector{Selector: labels.Everything()}
	}
	return client.MatchingLabelsSelector{Selector: labels.NewSelector().Add(*lacking)}
}

// Pod is the metadata of a foreign pod.
type Pod struct {
	Name   string
	Labels map[string]string
	// Owner is the pod's controller, if any, with a ReplicaSet resolved to its Deployment.
	Owner manifest.ID
}

// ForeignPods lists the active pods in the owner's namespace from the API server, sorted by name. It skips pods with
// the OwnerLabel, since ForeignObjects returns their workloads.
func (c *Cluster) ForeignPods(ctx context.Context, o Owner) ([]Pod, error) {
	var out []Pod
	for next := ""; ; {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(schema.GroupVersionKind{Version: "v1", Kind: "PodList"})
		err := c.Live.List(ctx, list, client.InNamespace(o.Namespace), c.unowned(), notFinished, client.Limit(pageSize), client.Continue(next))
		if err != nil {
			return nil, RequestError(err, "list pods")
		}
		for i := range list.Items {
			if pod := &list.Items[i]; pod.DeletionTimestamp == nil {
				out = append(out, Pod{Name: pod.Name, Labels: pod.Labels, Owner: ownerOfPod(pod)})
			}
		}
		if next = list.GetContinue(); next == "" {
			return out, nil
		}
	}
}

var notFinished = client.MatchingFieldsSelector{Selector: fields.AndSelectors(
	fields.OneTermNotEqualSelector("status.phase", "Succeeded"), fields.OneTermNotEqualSelector("status.phase", "Failed"),
)}

// ownerOfPod derives a Deployment's name from the ReplicaSet's, which avoids reading ReplicaSets.
func ownerOfPod(pod metav1.Object) manifest.ID {
	ref := metav1.GetControllerOfNoCopy(pod)
	if ref == nil {
		return manifest.ID{}
	}
	id := manifest.ID{APIVersion: ref.APIVersion, Kind: ref.Kind, Name: ref.Name}
	if hash := pod.GetLabels()["pod-template-hash"]; id.Kind == "ReplicaSet" && hash != "" {
		if name, ok := strings.CutSuffix(id.Name, "-"+hash); ok {
			id.Kind, id.Name = "Deployment", name
		}
	}
	return id
}

// MarkChecked records that input was found not to conflict with foreign objects. Only the last input is kept.
func (c *Cluster) MarkChecked(owner types.UID, input []byte) {
	c.state(owner).checked = sha256.Sum256(input)
}

// Checked reports whether input was the last one passed to MarkChecked.
func (c *Cluster) Checked(owner types.UID, input []byte) bool {
	return c.state(owner).checked == sha256.Sum256(input)
}
