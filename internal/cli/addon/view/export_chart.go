package view

import (
	"context"

	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// maxClientSideArchive fits, in base64, the 256 KiB of annotations in which a client-side apply repeats an object.
const maxClientSideArchive = 190 << 10

// addChart adds the addon's chart if it is stored in the cluster.
func (x *export) addChart(ctx context.Context, c *client.Client, r *apitype.Resource) error {
	src := v1alpha1.ChartSource(r.Spec.Chart)
	hasRegistry := !chart.IsInternal(src.Ref)
	got, err := c.StoredChart(ctx, x.name)
	if code := fault.CodeOf(err); hasRegistry && (code == fault.NotFound || code == fault.Unavailable) {
		return nil
	}
	if err != nil {
		return err
	}
	archive, err := chart.NewArchive(got.Doc.Archive)
	if err != nil {
		return err
	}
	if src.Digest == "" {
		src.Digest = archive.Digest
	}
	object, err := chart.StoredObject(r.Metadata.Namespace, x.name, src, archive.Bytes)
	if err != nil {
		return err
	}
	x.archive = archive
	x.chart, err = runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	return err
}
