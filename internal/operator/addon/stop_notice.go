package addon

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// stopNotice is the time for the proxies to see an announcement, and for the requests that they have sent to finish.
const stopNotice = 200 * time.Millisecond

// announceRecreate is announceStop for the Deployments whose pods all stop when a plan is applied.
func (r *reconciler) announceRecreate(ctx context.Context, a *v1alpha1.ZaentrumAddon, prepared *engine.Previewed) {
	if prepared.Changeset == nil || !prepared.Changeset.Accepted() {
		return
	}
	r.announceStop(ctx, a, func(deployment string) bool {
		return slices.ContainsFunc(prepared.Plan.Details, func(d v1alpha1.PlanDetail) bool {
			return d.ID == v1alpha1.DetailPodsStopped && d.Object.Name == deployment && !prepared.Postpones(d.Object)
		})
	})
}

// announceStop makes the proxies hold requests before the pods of some Deployments are deleted. The kubelet learns of a
// deletion as early as they do, so an application that exits at once would drop a request. A failure delays no change.
func (r *reconciler) announceStop(ctx context.Context, a *v1alpha1.ZaentrumAddon, stops func(deployment string) bool) {
	if a.Namespace != r.directProxy {
		return
	}

	var pods []string
	for _, p := range r.engine.Cluster.Pods(owner(a)) {
		deployment := p.Labels[v1alpha1.LabelComponent]
		if deployment != "" && p.DeletionTimestamp == nil && stops(deployment) {
			pods = append(pods, p.Name)
		}
	}
	if len(pods) == 0 {
		return
	}

	slices.Sort(pods)
	if err := r.publishStoppingPods(ctx, a, strings.Join(pods, ",")); err != nil {
		r.logAddon(ctx, a, slog.LevelWarn, "cannot announce that pods will stop", slog.String("reason", err.Error()))
	}
}

// publishStoppingPods annotates the primary Service, and waits for stopNotice if that changes it.
func (r *reconciler) publishStoppingPods(ctx context.Context, a *v1alpha1.ZaentrumAddon, pods string) error {
	services, err := resources.Cached(ctx, r.client, client.ObjectKeyFromObject(a), "Service")
	if err != nil {
		return err
	}
	primary, found := services.Find(manifest.ID{APIVersion: "v1", Kind: "Service", Name: primaryService(a)})
	if !found {
		return nil
	}

	service := resources.MetadataOf(primary.Unstructured()).DeepCopy()
	if !metav1.IsControlledBy(service, a) || service.Annotations[object.AnnotationStoppingPods] == pods {
		return nil
	}

	before := client.MergeFrom(service.DeepCopy())
	metav1.SetMetaDataAnnotation(&service.ObjectMeta, object.AnnotationStoppingPods, pods)
	if err := r.client.Patch(ctx, service, before, client.FieldOwner(stopManager)); err != nil {
		return err
	}
	async.Sleep(ctx, stopNotice)
	return nil
}
