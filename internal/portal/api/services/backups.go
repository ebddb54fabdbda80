package services

import (
	"cmp"
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/idempotency"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// Backups serves GET /api/portal/backups.
func (h *Handlers) Backups(c *httpx.Call, _ httpx.Empty) (apitype.BackupList, error) {
	out := apitype.BackupList{Archives: []apitype.BackupArchive{}}
	archives, err := h.archives(c.Ctx)
	for _, a := range archives {
		if service := c.Request.URL.Query().Get("service"); service == "" || service == a.Spec.Service {
			out.Archives = append(out.Archives, apitype.BackupArchive{Name: a.Name, Spec: a.Spec, Status: a.Status})
		}
	}
	return out, err
}

// archives returns the namespace's archives, newest first.
func (h *Handlers) archives(ctx context.Context) ([]servicesv1.PostgresArchive, error) {
	var list servicesv1.PostgresArchiveList
	if err := h.Cluster.API.List(ctx, &list, client.InNamespace(h.Cluster.Namespace)); err != nil {
		return nil, cluster.Services.Fault(err, "list postgresarchives")
	}
	slices.SortFunc(list.Items, func(a, b servicesv1.PostgresArchive) int {
		return cmp.Or(b.CreationTimestamp.Compare(a.CreationTimestamp.Time), cmp.Compare(b.Name, a.Name))
	})
	return list.Items, nil
}

// RequestBackup serves POST /api/portal/services/{kind}/{name}/backups.
func (h *Handlers) RequestBackup(c *httpx.Call, _ httpx.Empty) (out apitype.BackupRequest, _ error) {
	ref, err := parseRef(c.Request.PathValue("kind"), c.Name)
	if err != nil {
		return out, err
	}
	audit.From(c.WriteCtx).SetService(ref.String(), apitype.ServiceChange{})
	err = retry.OnError(retry.DefaultBackoff, apierrors.IsConflict, func() (err error) {
		out, err = h.requestBackup(c.WriteCtx, ref)
		return err
	})
	return out, err
}

func (h *Handlers) requestBackup(ctx context.Context, ref servicesv1.Ref) (out apitype.BackupRequest, _ error) {
	s, err := h.Read(ctx, ref)
	switch {
	case err != nil:
		return out, err
	case s.DeletionTimestamp != nil:
		return out, fault.New(fault.Deleting, "service %s is being deleted", ref)
	case s.Kind != servicesv1.KindPostgres || (s.Mode() != servicesv1.ModeManaged && serviceplan.BackedUpCluster(s) == ""):
		return out, fault.New(fault.Invalid, "zae only backs up managed postgres services").
			WithHint("use the datastore's own backup tools")
	case s.Spec.Backup == nil:
		return out, fault.New(fault.Invalid, "service %s has no backup destination", ref).
			WithHint("run zae service update %s --backup-destination s3://BUCKET --backup-secret SECRET", ref)
	case s.Status.Backup == nil || s.Status.ObservedGeneration < s.Generation:
		return out, fault.New(fault.Conflict, "the backup settings of service %s are not in effect yet", ref).
			WithHint("run zae service status %s --wait", ref)
	}

	// A request that the controller has not started yet also serves this caller. Replacing it would strand its sender.
	request := s.Annotations[servicesv1.AnnotationBackupRequest]
	if request == "" || request == s.Status.Backup.Request {
		request = idempotency.NewSuffix()
		u := h.object(ref)
		u.SetResourceVersion(s.ResourceVersion)
		u.SetAnnotations(map[string]string{servicesv1.AnnotationBackupRequest: request})
		if err := h.Cluster.API.Patch(ctx, u, client.Merge, cluster.FieldManager); err != nil {
			return out, cluster.Fault(err, "back up service "+ref.String())
		}
	}

	archive := s.Status.Backup.Archive
	return apitype.BackupRequest{Archive: archive, Name: serviceplan.RequestedBackup(archive, request)}, nil
}

// resolveRestore returns the spec of a mutation. If it creates a service from a known archive, the settings that the
// request omits are taken from that archive.
func (h *Handlers) resolveRestore(ctx context.Context, m mutation) (map[string]any, error) {
	if _, ok := m.spec["restore"]; !ok || m.verb != verbCreate || m.ref.Kind != servicesv1.KindPostgres {
		return m.spec, nil
	}
	archives, err := h.archives(ctx)
	if err != nil {
		return nil, err
	}
	return serviceplan.ResolveRestore(m.spec, archives)
}

// planBackups adds the effects of a change on backups to its plan, or refuses a change that cannot work.
func (h *Handlers) planBackups(ctx context.Context, plan *serviceplan.Plan, current, desired *servicesv1.Service) error {
	s := cmp.Or(desired, current)
	if s.Kind != servicesv1.KindPostgres {
		return nil
	}
	var archives []servicesv1.PostgresArchive
	if plan.DeletesData || (current == nil && s.Spec.Restore != nil) {
		var err error
		// Only a service that uses backups depends on the CRD, which an upgrade with kubectl may not have installed.
		if archives, err = h.archives(ctx); err != nil && (current == nil || current.Spec.Backup != nil) {
			return err
		}
	}
	return plan.AddBackups(current, desired, archives, metav1.NewTime(h.Now()))
}
