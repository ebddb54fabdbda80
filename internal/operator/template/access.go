package template

import (
	"context"
	"errors"
	"reflect"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// accessRevoker removes subjects from grants, and collects the access that a pass could not end.
type accessRevoker struct {
	applier   applier
	events    *eventLog
	remaining sets.Set[manifest.ID]
}

// narrow removes the subjects that none of the desired bindings has from a live binding.
func (a *accessRevoker) narrow(ctx context.Context, live manifest.Object, desired ...manifest.Object) {
	narrowed := template.Narrow(live, desired...)
	if len(template.Subjects(narrowed)) == len(template.Subjects(live)) {
		return
	}
	_ = a.reduce(ctx, live, narrowed) // the status reports the failure of the apply
}

// narrowProject removes the destinations, members and policies that want lacks from a live project.
func (a *accessRevoker) narrowProject(ctx context.Context, ignored ignore.Fields, live, want manifest.Object) {
	narrowed := template.NarrowProject(live, want)
	ignored.Preserve(narrowed.Tree, live.Tree)
	_ = a.reduce(ctx, live, narrowed) // the status reports the failure of the render or the apply
}

// reduce updates a grant to a version that admits fewer subjects. If that fails, it notes the remaining access.
func (a *accessRevoker) reduce(ctx context.Context, live, reduced manifest.Object) error {
	if reflect.DeepEqual(live.Tree, reduced.Tree) {
		return nil
	}

	_, refusal, err := a.applier.patch(ctx, live, reduced)
	if isConflict(err) { // a watch event triggers the next pass
		return err
	}
	if err == nil && refusal != nil {
		err = errors.New(refusal.String())
	}
	if err != nil {
		a.remaining.Insert(live.QualifiedID())
		return err
	}

	a.events.announce("Revoked", "removed subjects from ", []manifest.ID{live.QualifiedID()})
	return nil
}

// noteRemaining records objects that should have been updated or deleted, if they may grant access.
func (a *accessRevoker) noteRemaining(objects ...manifest.Object) {
	for _, o := range objects {
		if template.MayGrantAccess(o) {
			a.remaining.Insert(o.QualifiedID())
		}
	}
}
