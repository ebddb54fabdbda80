package service

import (
	"context"
	"fmt"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/kept"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// retainRecords keeps the records of the addons that used the service for as long as a datastore exists, because
// another service can adopt it with their data.
func (p *pass) retainRecords(ctx context.Context, primary servicesv1.ObjectReference) error {
	if !p.Service.Kind.IsDatastore() {
		return nil
	}
	objects, err := p.dataObjects(ctx, primary)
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

// retainRecordsOfTarget calls retainRecords for the datastore whose connection is published, if there is one.
func (p *pass) retainRecordsOfTarget(ctx context.Context) error {
	kind, name, published := strings.Cut(serviceplan.Applied(p.Service).Ref, "/")
	if !published {
		return nil
	}
	return p.retainRecords(ctx, servicesv1.ObjectReference{Kind: kind, Name: name})
}

// dataObjects returns the objects that represent a datastore: its custom resource, the PVCs of its release, or the
// user's Secret if it is external.
func (p *pass) dataObjects(ctx context.Context, primary servicesv1.ObjectReference) ([]client.Object, error) {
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
	pvcs, err := releaseVolumes(ctx, p.Scope, primary)
	if err != nil {
		return nil, err
	}
	objects := make([]client.Object, len(pvcs))
	for i := range pvcs {
		objects[i] = &pvcs[i]
	}
	return objects, nil
}
