package services

import (
	"context"
	"slices"
	"time"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const (
	controllerDown = "the services controller is down, so no change takes effect"
	// maxFirstReconcile is how long a running controller may take to notice a new service.
	maxFirstReconcile = time.Minute
)

func document(s *servicesv1.Service) apitype.Service {
	out := apitype.Service{Kind: s.Kind.Alias(), Name: s.Name, Generation: s.Generation, Spec: *s.Spec.DeepCopy(), Status: s.Status}
	// A stale Ready must not be mistaken for the result of the latest change.
	if s.Status.ObservedGeneration < s.Generation {
		out.Status.Phase = servicesv1.PhaseProgressing
		out.Status.Message = "waiting for the services controller"
	}
	if s.DeletionTimestamp != nil {
		out.Status.Phase = servicesv1.PhaseDeleting
	}
	out.Summary = out.Summarize()
	if s.Status.Phase == servicesv1.PhaseReady { // otherwise that upgrade may be running, or have failed
		out.Summary.PatchedVersion = serviceplan.PatchedVersion(s)
	}
	if out.Spec.Managed != nil {
		out.Spec.Managed.Overrides = nil
	}
	return out
}

// documents is like document, and adds what the addons and the controller's Lease reveal about each service.
func (h *Handlers) documents(ctx context.Context, all ...*servicesv1.Service) ([]apitype.Service, error) {
	var addons []*v1alpha1.ZaentrumAddon
	if slices.ContainsFunc(all, func(s *servicesv1.Service) bool { return len(s.Status.UsedBy) > 0 }) {
		var err error
		if addons, err = h.Cluster.List(ctx); err != nil {
			return nil, err
		}
	}
	down := h.ControllerDown(ctx)
	docs := []apitype.Service{}
	for _, s := range all {
		doc := document(s)
		doc.Summary.AddonBackup = lastAddonBackup(s, addons)
		ignored := s.Status.ObservedGeneration == 0 && h.Now().Sub(s.CreationTimestamp.Time) > maxFirstReconcile
		if down {
			doc.Summary.ControllerProblem = controllerDown
		} else if ignored {
			doc.Summary.ControllerProblem = "no services controller has reconciled it"
		}
		docs = append(docs, doc)
	}
	return docs, nil
}

// lastAddonBackup ignores the backups of an earlier service with the same name, those that have vanished, and those that
// lack the data that a database has lost.
func lastAddonBackup(s *servicesv1.Service, addons []*v1alpha1.ZaentrumAddon) (latest *apitype.ServiceAddonBackup) {
	since := s.CreationTimestamp
	for _, addon := range addons {
		backups := addon.Status.Backups
		if backups == nil || backups.Last == nil || !slices.Contains(s.Status.UsedBy, serviceplan.AddonPrefix+addon.Name) {
			continue
		}
		last := backups.Last
		hasData := slices.Contains(last.Data, s.Ref().String()) && !slices.Contains(backups.Missing, last.ID)
		if hasData && last.BeforeLoss == "" && !last.Time.Before(&since) {
			latest = &apitype.ServiceAddonBackup{Addon: addon.Name, Time: last.Time}
			since = last.Time
		}
	}
	return latest
}

// controllerWarnings warns that a plan will not be carried out.
func (h *Handlers) controllerWarnings(ctx context.Context) []string {
	if h.ControllerDown(ctx) {
		return []string{controllerDown}
	}
	return nil
}
