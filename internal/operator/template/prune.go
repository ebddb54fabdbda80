package template

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/apply/object"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/template"
)

// removal holds the objects to prune, grouped by deletion policy.
type removal struct{ deletes, orphans manifest.Set }

func (r removal) exceptKindsOf(ids []manifest.ID) removal {
	listed := func(o manifest.Object) bool {
		return slices.ContainsFunc(ids, func(id manifest.ID) bool { return id.GVK().GroupKind() == o.ID().GVK().GroupKind() })
	}
	return removal{slices.DeleteFunc(r.deletes, listed), slices.DeleteFunc(r.orphans, listed)}
}

func (p *pass) obsolete() manifest.Set { return p.cluster.Obsolete(p.owner, p.ids, p.observed) }

func classify(objects manifest.Set) (r removal, _ error) {
	slices.SortFunc(objects, func(a, b manifest.Object) int {
		x, y := a.QualifiedID(), b.QualifiedID()
		return cmp.Or(cmp.Compare(stage(x), stage(y)), manifest.CompareIDs(x, y))
	})
	for _, o := range objects {
		switch orphan, err := template.Orphaned(o.Unstructured().GetAnnotations()); {
		case err != nil:
			return removal{}, because("InvalidDeletionPolicy", fmt.Errorf("%s: %w", o.QualifiedID(), err))
		case orphan:
			r.orphans = append(r.orphans, o)
		default:
			r.deletes = append(r.deletes, o)
		}
	}
	return r, nil
}

// stage orders objects by dependency. Higher stages are removed first.
func stage(id manifest.ID) int {
	switch id.GVK().GroupKind().String() {
	case "Namespace", "CustomResourceDefinition.apiextensions.k8s.io":
		return 0
	case instanceKind.GroupKind().String():
		return 2
	default:
		return 1
	}
}

// hold guards against mass deletion. It returns the deletions that need approval, or nil if they may proceed.
func (p *pass) hold(deletes manifest.Set) *v1alpha1.HeldPrune {
	total := len(p.observed.Owned) - len(p.observed.Terminating)
	if p.status.Objects > 0 {
		// Objects created since the last prune do not count, or renaming everything would bypass the approval.
		total = min(total, p.status.Objects)
	}
	if !template.HoldsPrune(len(deletes), total) {
		return nil
	}
	var uids []types.UID // so that an old approval never covers recreated objects
	for _, o := range deletes {
		uids = append(uids, o.Unstructured().GetUID())
	}
	held := &v1alpha1.HeldPrune{Digest: object.Hash(uids), Count: len(deletes)}
	if p.instance.Annotations[v1alpha1.AnnotationApprovePrune] == held.Digest {
		return nil
	}
	for _, o := range first(deletes, maxListed) {
		held.Objects = append(held.Objects, p.redact(o.QualifiedID().String()))
	}
	return held
}

func (p *pass) prune(ctx context.Context, r removal) error {
	remove := func(objects manifest.Set, reason string) error {
		ids, err := p.cluster.Prune(ctx, p.owner, nil, &apply.Observation{Owned: objects})
		if action := strings.ToLower(reason); len(ids) > 0 {
			p.Telemetry.Changed(action, ids)
			p.event(corev1.EventTypeNormal, reason, action+" "+summarize(ids))
		}
		return because("PruneFailed", err)
	}
	if err := remove(r.orphans, "Orphaned"); err != nil {
		return err
	}
	return remove(r.deletes, "Pruned")
}
