package addons

import (
	"context"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/store"
)

// Delete serves DELETE /api/portal/addon-charts/{name}.
func (s *Service) Delete(c *httpx.Call, _ httpx.Empty) (apitype.DeleteAnswer, error) {
	out := apitype.DeleteAnswer{Name: c.Name, Removed: []string{}}
	keep, err := keepValues(c)
	if err != nil {
		return out, err
	}
	generation, err := queryGeneration(c)
	if err != nil {
		return out, err
	}
	// Read the rows first: the registrar on any replica may remove them as soon as the resource is deleted, and the
	// response must still list them.
	before, err := s.Store.Rows(c.Ctx, c.Name, store.SourceChart)
	if err != nil {
		return out, err
	}
	if out.Resource, err = s.deleteResource(c.WriteCtx, c.Name, keep, generation); err != nil {
		return out, err
	}
	out.KeptValues = out.Resource && keep
	audit.From(c.WriteCtx).SetDeleted(out.KeptValues)
	if out.Removed, err = s.Store.Remove(c.WriteCtx, c.Name, store.SourceChart); err != nil {
		return out, err
	}
	if out.Resource {
		out.Removed = append(out.Removed, before...)
		slices.Sort(out.Removed)
		out.Removed = slices.Compact(out.Removed)
	}
	if !out.Resource && len(out.Removed) == 0 {
		return out, httpx.AddonNotFound(c.Name)
	}
	return out, nil
}

func keepValues(c *httpx.Call) (bool, error) {
	values := c.Request.URL.Query()["keepValues"]
	switch {
	case len(values) == 0:
		return false, nil
	case values[0] == "true" || values[0] == "false":
		return values[0] == "true", nil
	}
	return false, httpx.Malformed("keepValues must be true or false")
}

func queryGeneration(c *httpx.Call) (*int64, error) {
	values := c.Request.URL.Query()["generation"]
	if len(values) == 0 {
		return nil, nil
	}
	n, err := strconv.ParseInt(values[0], 10, 64)
	if err != nil || n < 1 {
		return nil, httpx.Malformed("generation must be a positive integer").WithHint("send the generation you last read")
	}
	return &n, nil
}

// deleteResource records on the addon whether to keep its values, then deletes it. It reports whether the addon
// existed.
func (s *Service) deleteResource(ctx context.Context, name string, keep bool, generation *int64) (bool, error) {
	action := "delete addon " + name
	var first types.UID
	for attempt := range maxAttempts {
		if err := backoff(ctx, attempt); err != nil {
			return false, cluster.Fault(err, action)
		}
		r, err := s.Cluster.Get(ctx, name)
		if fault.CodeOf(err) == fault.NotFound {
			if first != "" && keep { // deleted concurrently, so the values may not have been kept
				return false, fault.New(fault.Conflict, "addon %s was deleted during the request", name)
			}
			return first != "", nil
		}
		if err != nil {
			return false, err
		}
		audit.From(ctx).SetBefore(&r.Addon)
		uid := r.Object.GetUID()
		if first != "" && uid != first {
			return false, fault.New(fault.Conflict, "addon %s was deleted and recreated during the request", name)
		}
		first = uid
		kept := r.Object.GetAnnotations()[v1alpha1.AnnotationKeepValues] == "true"
		if r.Addon.DeletionTimestamp != nil {
			// keepValues cannot safely change once the deletion has started.
			if kept != keep {
				return false, fault.New(fault.Deleting, "addon %s is being deleted with keepValues=%t", name, kept)
			}
			return true, nil
		}
		if err := checkGeneration(&r.Addon, generation); err != nil {
			return false, err
		}
		// Set the finalizer together with the annotation. The operator might not add it before the deletion below.
		held := controllerutil.ContainsFinalizer(r.Object, v1alpha1.FinalizerValues)
		if kept != keep || held != keep {
			r.SetAnnotation(v1alpha1.AnnotationKeepValues, strconv.FormatBool(keep))
			r.SetTrace(ctx) // deletion increments the generation
			if keep {
				controllerutil.AddFinalizer(r.Object, v1alpha1.FinalizerValues)
			} else {
				controllerutil.RemoveFinalizer(r.Object, v1alpha1.FinalizerValues)
			}
			if err := s.Cluster.Save(ctx, r); cluster.IsWriteConflict(err) {
				continue
			} else if err != nil {
				return false, s.Cluster.Diagnose(ctx, err, action)
			}
		}
		err = s.Cluster.Delete(ctx, r)
		switch {
		case err == nil:
			return true, nil
		case cluster.IsWriteConflict(err):
			continue
		}
		return false, s.Cluster.Diagnose(ctx, err, action)
	}
	return false, fault.New(fault.Conflict, "too many concurrent changes to addon %s", name)
}
