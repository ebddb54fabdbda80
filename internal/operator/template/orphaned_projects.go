package template

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// An orphaned Argo CD project must not deploy to a namespace that another tenant has. No instance owns the orphan, so the
// instance of that tenant narrows it. It watches the orphans by destination, and so also sees one that is orphaned later.

// destinationKeys returns an index entry and a topic for each destination of a project.
func destinationKeys(project manifest.Object) (keys []string) {
	for _, destination := range template.Destinations(project) {
		keys = append(keys, fmt.Sprint("orphan with destination ", destination["namespace"]))
	}
	return keys
}

// orphanKeys returns the destinationKeys of an orphaned project, and none for any other object.
func (s scope) orphanKeys(u *unstructured.Unstructured) []string {
	if s.owned || u == nil {
		return nil
	}
	if o := (manifest.Object{Tree: u.Object}); template.IsProject(o) && template.OrphanedBy(u) != "" {
		return destinationKeys(o)
	}
	return nil
}

// narrowOrphanedProjects removes the destinations of the instance's tenant projects from the projects that its family has
// orphaned. It returns an error only while their cache loads. The status reports an orphan that cannot be updated.
func (p *pass) narrowOrphanedProjects(ctx context.Context, desired *render) error {
	for _, want := range desired.objects {
		if !template.IsTenantProject(p.instance, want) {
			continue
		}

		orphans, err := p.observer.orphansSharingDestinations(ctx, desired, want)
		if _, loading := errors.AsType[loadingError](err); loading {
			return err
		}
		if err != nil && !meta.IsNoMatchError(err) { // the instance's own projects need the same permission, and report it
			p.schedule().requeue(p.MaxRetryDelay)
		}

		for _, orphan := range orphans {
			if p.writer.access.reduce(ctx, orphan, template.WithoutDestinations(orphan, want)) != nil {
				p.schedule().requeue(p.MaxRetryDelay)
			}
		}
	}
	return nil
}

// orphansSharingDestinations returns the family's orphans that may deploy to a namespace of a project, and subscribes to them.
// It omits those that the instance is about to adopt.
func (ob *observer) orphansSharingDestinations(ctx context.Context, desired *render, project manifest.Object) (orphans manifest.Set, _ error) {
	for _, key := range destinationKeys(project) {
		store, err := ob.subscriber.readTopic(ctx, topic{scope{kind: project.ID().GVK()}, key}, func(*event) bool { return true })
		if err != nil {
			return nil, err
		}
		for _, u := range store.ByIndex(indexLabel, key) {
			orphan := manifest.Object{Tree: u.Object}
			id := orphan.QualifiedID()
			isKnown := slices.ContainsFunc(orphans, func(o manifest.Object) bool { return o.QualifiedID() == id })
			if !isKnown && !slices.Contains(desired.ids, id) && ob.applier.ownership.InFamily(template.OrphanedBy(u)) {
				orphans = append(orphans, orphan)
			}
		}
	}
	return orphans, nil
}
