package logs

import (
	"context"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/addons"
)

// Usage returns what an addon's volumes and containers use. An entry that cannot be measured says why.
func (s *Service) Usage(ctx context.Context, addon *v1alpha1.ZaentrumAddon) []apitype.Usage {
	if addon.Status.LastAppliedChart == nil {
		return nil
	}
	return append(diskUsage(addon), s.memoryUsage(ctx, addon.Name)...)
}

func diskUsage(addon *v1alpha1.ZaentrumAddon) (all []apitype.Usage) {
	var measured []v1alpha1.VolumeUsage
	unknown := "backups measure it, and they are off; run zae addon exec " + addon.Name + " -- df -h"
	if backups := addon.Status.Backups; backups != nil {
		measured, unknown = backups.Volumes, "the next backup measures it"
	}
	for _, database := range addons.Databases(addon) {
		all = append(all, databaseUsage(addon.Status.Backups, database.String()))
	}
	for _, claim := range addon.Status.VolumeClaims {
		usage := apitype.Usage{Resource: "disk", Name: claim, Unknown: unknown}
		for _, volume := range measured {
			if volume.Name == claim {
				usage.UsedBytes, usage.LimitBytes, usage.MeasuredAt, usage.Unknown = volume.UsedBytes, volume.TotalBytes, volume.MeasuredAt.UTC(), ""
			}
		}
		all = append(all, usage)
	}
	return all
}

func databaseUsage(backups *v1alpha1.AddonBackups, service string) apitype.Usage {
	if backups == nil {
		return apitype.Usage{Resource: "disk", Name: service, Unknown: "backups measure it, and they are off"}
	}
	for _, measured := range backups.Databases {
		if measured.Service == service {
			return apitype.Usage{Resource: "disk", Name: service, UsedBytes: measured.UsedBytes, LimitBytes: measured.VolumeBytes, MeasuredAt: measured.MeasuredAt.UTC()}
		}
	}
	return apitype.Usage{Resource: "disk", Name: service, Unknown: "the next backup measures it"}
}

func (s *Service) memoryUsage(ctx context.Context, addon string) (all []apitype.Usage) {
	_, pods, err := s.newFinder(addon).find(ctx)
	switch {
	case fault.CodeOf(err) == fault.Unavailable:
		return []apitype.Usage{{Resource: "memory", Unknown: "the API server may not read pods (chart value api.logs)"}}
	case err != nil:
		return []apitype.Usage{{Resource: "memory", Unknown: fault.From(err).Message}}
	}

	pods = slices.DeleteFunc(pods, func(p pod) bool { return p.Status.Phase != corev1.PodRunning })
	if len(pods) == 0 {
		return []apitype.Usage{{Resource: "memory", Unknown: "no pod is running"}}
	}

	metrics, unknown := s.podMetrics(ctx, addon)
	largest := map[string]apitype.Usage{}
	for _, p := range pods {
		for _, c := range p.Spec.Containers {
			usage := apitype.Usage{Resource: "memory", Name: p.workload + "/" + c.Name, LimitBytes: c.Resources.Limits.Memory().Value(), Unknown: unknown}
			for _, measured := range metrics[p.Name].Containers {
				if measured.Name == c.Name {
					usage.UsedBytes, usage.MeasuredAt, usage.Unknown = measured.Usage.Memory().Value(), metrics[p.Name].Timestamp.UTC(), ""
				}
			}
			if other, seen := largest[usage.Name]; !seen || usage.UsedBytes > other.UsedBytes {
				largest[usage.Name] = usage
			}
		}
	}

	for _, name := range slices.Sorted(maps.Keys(largest)) {
		all = append(all, largest[name])
	}
	return all
}

// podMetrics has the fields of the resource metrics API's PodMetrics that zae reads.
type podMetrics struct {
	Timestamp  metav1.Time `json:"timestamp"`
	Containers []struct {
		Name  string              `json:"name"`
		Usage corev1.ResourceList `json:"usage"`
	} `json:"containers"`
}

// podMetrics returns the metrics by pod name, and the explanation for a container that has none.
func (s *Service) podMetrics(ctx context.Context, addon string) (_ map[string]podMetrics, unknown string) {
	ctx, cancel := context.WithTimeout(ctx, s.Cluster.Timing.Timeouts.Usage)
	defer cancel()
	var list unstructured.UnstructuredList
	list.SetGroupVersionKind(schema.GroupVersionKind{Group: "metrics.k8s.io", Version: "v1beta1", Kind: "PodMetricsList"})
	switch err := s.Cluster.API.List(ctx, &list, client.InNamespace(s.Cluster.Namespace), client.MatchingLabels{v1alpha1.LabelAddon: addon}); {
	case meta.IsNoMatchError(err), apierrors.IsNotFound(err):
		return nil, "the cluster has no metrics-server"
	case apierrors.IsForbidden(err):
		return nil, "the API server may not read pod metrics; run zae install"
	case err != nil:
		return nil, "metrics-server is unavailable"
	}
	byPod := map[string]podMetrics{}
	for _, item := range list.Items {
		var metrics podMetrics
		if runtime.DefaultUnstructuredConverter.FromUnstructured(item.Object, &metrics) == nil {
			byPod[item.GetName()] = metrics
		}
	}
	return byPod, "metrics-server has not measured it yet"
}
