package service

import (
	"context"
	"fmt"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/kept"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// addonRecords manages the records of the removed addons that have left data in the service's datastore.
type addonRecords struct{ *scope.Scope }

func (p *pass) addonRecords() addonRecords { return addonRecords{p.Scope} }

// retain keeps the records for as long as a datastore exists, because another service can adopt it with the addons' data.
func (p addonRecords) retain(ctx context.Context, primary servicesv1.ObjectReference) error {
	if !p.Service.Kind.IsDatastore() {
		return nil
	}
	objects, err := dataObjects(ctx, p.Scope, primary)
	if err != nil {
		return err
	}
	for _, object := range objects {
		if object.GetDeletionTimestamp() != nil {
			continue
		}
		if err := kept.Retain(ctx, p.Live, p.Service.Ref(), object); err != nil {
			return fmt.Errorf("keep the records of the addons that used %s: %w", primary, err)
		}
	}
	return nil
}

// retainForTarget calls retain for the datastore whose connection is published, if there is one.
func (p addonRecords) retainForTarget(ctx context.Context) error {
	kind, name, published := strings.Cut(serviceplan.Applied(p.Service).Ref, "/")
	if !published {
		return nil
	}
	return p.retain(ctx, servicesv1.ObjectReference{Kind: kind, Name: name})
}

// dataObjects returns the objects that represent a datastore: its custom resource, the PVCs of its release, or the
// user's Secret if it is external.
func dataObjects(ctx context.Context, p *scope.Scope, primary servicesv1.ObjectReference) ([]client.Object, error) {
	if primary.Kind != serviceplan.KindRelease {
		live, err := p.GetObject(ctx, primary)
		if err != nil {
			return nil, err
		}
		if live == nil {
			return nil, nil
		}
		return []client.Object{live}, nil
	}
	pvcs, err := releaseVolumes(ctx, p, primary)
	if err != nil {
		return nil, err
	}
	objects := make([]client.Object, len(pvcs))
	for i := range pvcs {
		objects[i] = &pvcs[i]
	}
	return objects, nil
}
