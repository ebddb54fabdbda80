package template

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Result is the outcome of evaluating one instance.
type Result struct {
	Instance *templatesv1.TemplateInstance
	// Ancestors are the keys of the instances above this one, starting with the root.
	Ancestors []string
	// Err is why the instance failed. The fields below are then empty.
	Err        error
	Parameters *Parameters
	Objects    manifest.Set
	Random     Random
	// Nested holds the Templates and instances among Objects.
	Nested Resources
}

// Path returns the keys from the root down to this instance, which are the Ancestors of its children.
func (r Result) Path() []string { return append(slices.Clone(r.Ancestors), r.Instance.Key()) }

// OwnedIDs returns the unversioned IDs of the objects that the instance owns as a whole.
func (r Result) OwnedIDs() sets.Set[manifest.ID] {
	whole, _ := SplitPartial(r.Objects)
	return UnversionedIDs(whole)
}

// Evaluate resolves and renders an instance and checks its children. t is nil if the Template does not exist.
func (r Renderer) Evaluate(ctx context.Context, src Source, t *templatesv1.Template, instance *templatesv1.TemplateInstance, ancestors []string) Result {
	out := Result{Instance: instance, Ancestors: ancestors}
	if t == nil {
		return out.failed(fmt.Errorf("template %s does not exist", instance.TemplateKey()))
	}
	var err error
	if out.Parameters, err = Resolve(ctx, src, t, instance); err != nil {
		return out.failed(err)
	}
	if out.Objects, out.Random, err = r.Render(ctx, src, t, instance, out.Parameters); err != nil {
		return out.failed(err)
	}
	if out.Nested, err = FindResources(out.Objects); err != nil {
		return out.failed(redactedError{err, out.Parameters})
	}
	for _, child := range out.Nested.Instances {
		if err := CheckNesting(out.Path(), child.Key()); err != nil {
			return out.failed(err)
		}
	}
	return out
}

func (r Result) failed(err error) Result {
	return Result{Instance: r.Instance, Ancestors: r.Ancestors, Err: err}
}

// RenderTree evaluates the roots among in.Instances and, if recursive, their descendants, level by level. It adds the
// rendered objects to s and the rendered Templates to in.Templates, where the next level can read them.
func (r Renderer) RenderTree(ctx context.Context, s *Snapshot, in Resources, recursive bool) ([]Result, error) {
	var all, level []Result
	for _, instance := range Roots(in.Instances) {
		level = append(level, Result{Instance: instance})
	}

	owners := map[manifest.ID]string{}
	for len(level) > 0 {
		var group errgroup.Group
		group.SetLimit(2 * int(r.Workers.Stats().Max))
		for i, pending := range level {
			group.Go(func() error {
				level[i] = r.Evaluate(ctx, s, in.Templates[pending.Instance.TemplateKey()], pending.Instance, pending.Ancestors)
				return ctx.Err()
			})
		}

		if err := group.Wait(); err != nil {
			return nil, err
		}

		var next []Result
		for _, result := range level {
			if err := recordOwner(owners, result); err != nil {
				result = result.failed(err)
			}
			all = append(all, result)
			for _, child := range result.Nested.Instances {
				next = append(next, Result{Instance: child, Ancestors: result.Path()})
			}
		}

		if !recursive || len(next) == 0 {
			break
		}

		for _, result := range all[len(all)-len(level):] {
			maps.Copy(in.Templates, result.Nested.Templates)
			for _, o := range result.Objects {
				if !IsPartial(o) || s.objects[o.QualifiedID().Unversioned()] != nil {
					s.Add(o)
				}
			}
		}

		level = next
	}

	return all, nil
}

// recordOwner records an instance as the owner of its objects, unless another instance has rendered one of them.
func recordOwner(owners map[manifest.ID]string, r Result) error {
	whole, _ := SplitPartial(r.Objects)
	for _, o := range whole {
		if id := o.QualifiedID().Unversioned(); owners[id] != "" {
			return fmt.Errorf("%s is already rendered by instance %s", id, owners[id])
		}
	}
	for _, o := range whole {
		owners[o.QualifiedID().Unversioned()] = r.Instance.Key()
	}
	return nil
}

// Roots returns the instances whose parent is not among instances, sorted by namespace and name.
func Roots(instances []*templatesv1.TemplateInstance) []*templatesv1.TemplateInstance {
	present := map[string]bool{}
	for _, instance := range instances {
		present[instance.Key()] = true
	}
	roots := slices.DeleteFunc(slices.Clone(instances), func(i *templatesv1.TemplateInstance) bool { return present[i.Parent()] })
	slices.SortFunc(roots, func(a, b *templatesv1.TemplateInstance) int { return cmp.Compare(a.Key(), b.Key()) })
	return roots
}
