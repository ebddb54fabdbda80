package apply

import (
	"context"
	"crypto/sha256"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/kube/manifest"
)

const pageSize = 250

// ForeignObject summarizes an object for the guardrails. It is shared and must not be modified.
type ForeignObject struct {
	guard.Neighbor
	ID manifest.ID

	controller  types.UID
	terminating bool
	scheduled   bool // a CronJob controls it
}

func summarize(u *unstructured.Unstructured) *ForeignObject {
	o := manifest.Object{Tree: Unpack(u.Object)}
	f := &ForeignObject{ID: o.ID(), terminating: u.GetDeletionTimestamp() != nil}
	f.Neighbor = guard.Neighbor{Kind: f.ID.Kind, Name: f.ID.Name, Labels: guard.Selector(o.AsJob()), References: guard.References(o.AsJob())}
	if ref := metav1.GetControllerOfNoCopy(o.Unstructured()); ref != nil {
		f.controller = ref.UID
		f.scheduled = ref.Kind == manifest.CronJobKind
	}
	return f
}

// ForeignObjects lists the objects in the owner's namespace that it does not control, unordered and excluding
// terminating ones. Those with the OwnerLabel come from the cache, and the rest from a list request that started after
// the time since. A cached CronJob counts as a Job, and stands for its runs.
func (c *Cluster) ForeignObjects(ctx context.Context, o Owner, since time.Time, kinds ...schema.GroupVersionKind) ([]*ForeignObject, error) {
	var out []*ForeignObject
	for _, gvk := range kinds {
		uncached, err := c.objectLists.get(o.Namespace+"/"+gvk.String(), since, func() ([]*ForeignObject, error) {
			return c.listUncached(ctx, o.Namespace, gvk)
		})
		if err != nil {
			return nil, err
		}
		out = append(out, uncached...)

		if !c.manages(gvk) {
			continue
		}

		out, err = c.appendCached(ctx, out, o.Namespace, gvk)
		if err != nil {
			return nil, err
		}

		if cronJobs := gvk.GroupVersion().WithKind(manifest.CronJobKind); gvk.Kind == "Job" && c.manages(cronJobs) {
			out, err = c.appendCached(ctx, out, o.Namespace, cronJobs)
			if err != nil {
				return nil, err
			}
		}
	}

	return slices.DeleteFunc(out, func(f *ForeignObject) bool {
		controlled := o.UID != "" && f.controller == o.UID
		return f.terminating || controlled
	}), nil
}

// appendCached appends the objects with the OwnerLabel, except for the runs of CronJobs.
func (c *Cluster) appendCached(ctx context.Context, out []*ForeignObject, namespace string, gvk schema.GroupVersionKind) ([]*ForeignObject, error) {
	// This runs for every new addon over the objects of all others, so it avoids a selector, which copies their labels.
	items, _, err := listKind(ctx, c.Cache, gvk, client.InNamespace(namespace), client.UnsafeDisableDeepCopy)
	if err != nil {
		return nil, err
	}
	out = slices.Grow(out, len(items))
	for i := range items {
		u := &items[i]
		if _, labeled, _ := unstructured.NestedFieldNoCopy(u.Object, "metadata", "labels", c.OwnerLabel); !labeled {
			continue
		}
		f, _ := c.summaries.get(lastwrite.Of(u), time.Time{}, func() (*ForeignObject, error) { return summarize(u), nil })
		if !f.scheduled {
			out = append(out, f)
		}
	}
	return out, nil
}

func (c *Cluster) listUncached(ctx context.Context, namespace string, gvk schema.GroupVersionKind) ([]*ForeignObject, error) {
	opts := []client.ListOption{client.InNamespace(namespace), client.Limit(pageSize)}
	if c.manages(gvk) {
		opts = append(opts, c.unowned())
	}
	var out []*ForeignObject
	for token := ""; ; {
		items, next, err := listKind(ctx, c.Live, gvk, append(opts, client.Continue(token))...)
		if err != nil {
			return nil, err
		}
		for i := range items {
			out = append(out, summarize(&items[i]))
		}
		if next == "" {
			return out, nil
		}
		token = next
	}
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

// ForeignPods returns the active pods in the owner's namespace sorted by name, from a list request that started after
// the time since. It skips pods with the OwnerLabel, because ForeignObjects returns their workloads.
func (c *Cluster) ForeignPods(ctx context.Context, o Owner, since time.Time) ([]Pod, error) {
	return c.podLists.get(o.Namespace, since, func() ([]Pod, error) { return c.listPods(ctx, o.Namespace) })
}

func (c *Cluster) listPods(ctx context.Context, namespace string) ([]Pod, error) {
	var out []Pod
	for next := ""; ; {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(schema.GroupVersionKind{Version: "v1", Kind: "PodList"})
		err := c.Live.List(ctx, list, client.InNamespace(namespace), c.unowned(), notFinished, client.Limit(pageSize), client.Continue(next))
		if err != nil {
			return nil, RequestError(err, "list pods")
		}
		for i := range list.Items {
			if pod := &list.Items[i]; pod.DeletionTimestamp == nil {
				out = append(out, Pod{Name: pod.Name, Labels: pod.Labels, Owner: ownerOfPod(pod)})
			}
		}
		next = list.GetContinue()
		if next == "" {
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
			id.Kind = "Deployment"
			id.Name = name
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
