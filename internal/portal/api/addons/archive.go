package addons

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

// UploadArchive serves PUT /api/portal/addon-charts/{name}/archive.
func (s *Service) UploadArchive(c *httpx.Call, in apitype.ChartArchive) (apitype.Chart, error) {
	var zero apitype.Chart
	if err := chart.CheckName(c.Name); err != nil {
		return zero, err
	}
	archive, err := chart.NewArchive(in.Archive)
	if err != nil {
		return zero, err
	}
	src, err := chart.LocalSource(archive)
	if err != nil {
		return zero, err
	}
	object, err := chart.StoredObject(s.Cluster.Namespace, c.Name, src, in.Archive)
	if err != nil {
		return zero, err
	}
	audit.From(c.WriteCtx).SetNote(src.Digest)
	if err := s.Cluster.API.Create(c.WriteCtx, object, cluster.FieldManager); client.IgnoreAlreadyExists(err) != nil {
		return zero, cluster.Fault(err, "create the chart's ConfigMap")
	}
	return apitype.Chart(src), nil
}

// Archive serves GET /api/portal/addon-charts/{name}/archive.
func (s *Service) Archive(c *httpx.Call, _ httpx.Empty) (apitype.ChartArchive, error) {
	var zero apitype.ChartArchive
	r, err := s.Cluster.Get(c.Ctx, c.Name)
	if err != nil {
		return zero, err
	}
	src := r.Addon.Spec.Chart
	for _, used := range r.Addon.Status.Charts() {
		if v1alpha1.SameRef(used.Ref, src.Ref) && used.Version == src.Version {
			src.Digest = cmp.Or(src.Digest, used.Digest)
		}
	}
	var object corev1.ConfigMap
	err = s.Cluster.API.Get(c.Ctx, client.ObjectKey{Namespace: s.Cluster.Namespace, Name: chart.StoredName(c.Name, src)}, &object)
	if apierrors.IsNotFound(err) {
		return zero, fault.New(fault.NotFound, "the chart of addon %s is not stored in the cluster", c.Name)
	}
	if err != nil {
		return zero, cluster.Fault(err, "read the chart's ConfigMap")
	}
	return apitype.ChartArchive{Archive: object.BinaryData[chart.StoredKey]}, nil
}
