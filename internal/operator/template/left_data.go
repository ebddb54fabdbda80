package template

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// leftData tracks the namespaces in which a root instance or its descendants orphan or hand over data.
type leftData struct {
	instances  instanceCache
	dataLeftIn *sharedSets
	schedule   scheduler
	store      *instanceStore
	instance   *templatesv1.TemplateInstance
	root       func() string
}

// note records where a plan leaves data. An externally deleted instance first does that for all its descendants, because
// their teardowns run in any order. A root also stores it, because no instance sees an orphan after a restart.
func (l *leftData) note(ctx context.Context, observed observation, pruned pruning) error {
	family := pruned.family
	left := pruned.Select(func(d prune.Decision) bool {
		return d.Action == prune.Orphan || (family.DeletedExternally() && d.Orphan && !d.Fields)
	})
	isDeletedRoot := family.RootDeleted && l.instance.Parent() == ""
	if isDeletedRoot || isDeletedChild(family) {
		// After an error, the plan deletes no child with data.
		if beneath, err := family.Kept(l.instance, observed.Owned); err == nil {
			left = append(left, beneath...)
		}
	}

	for _, o := range template.DataIn(left) {
		namespace := template.NamespaceOf(o.QualifiedID())
		if namespace != "" && l.dataLeftIn.add(l.root(), namespace) {
			l.schedule.wake(l.root())
		}
	}

	if !isDeletedRoot || slices.Equal(l.store.listLeftData(), template.CheckpointOf(l.instance).DataLeftIn) {
		return nil
	}
	return l.store.writeCheckpoint(ctx)
}

// namespaces returns the namespaces in which the instance's root or a descendant leaves data.
func (l *leftData) namespaces(ctx context.Context) sets.Set[string] {
	root := l.instances.get(ctx, l.root())
	if root == nil {
		return sets.New(template.AnyNamespace)
	}
	return l.dataLeftIn.get(root.Key()).Insert(template.CheckpointOf(root).DataLeftIn...)
}
