package apply

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Report describes what Apply did. Lists are in apply order.
type Report struct {
	Applied   []manifest.ID // created or changed
	Created   []manifest.ID // subset of Applied
	Drifted   []Drift       // subset of Applied
	Unchanged []manifest.ID // up to date; no request was sent
	Rerun     []manifest.ID // deleted in order to be recreated
	Waiting   []manifest.ID // to be created once the previous object is deleted; includes Rerun
	Foreign   []manifest.ID // not controlled by the owner; if any, nothing was written, unless failures are isolated
	Refused   []Refusal     // rejected in the dry run or in the write
	Live      manifest.Set  // current state of the desired objects, except Waiting
}

// Complete reports whether every desired object is applied, so that it is safe to prune.
func (r Report) Complete() bool {
	return len(r.Waiting) == 0 && len(r.Foreign) == 0 && len(r.Refused) == 0
}

// Apply writes a changeset in order. If the changeset is not Accepted, it only corrects drift, unless failures are
// isolated.
//
// An error means that a request failed or that an object changed concurrently (fault.Conflict); the report then covers
// the writes so far. Foreign and refused objects are not errors.
func (c *Cluster) Apply(ctx context.Context, o Owner, changes *Changeset) (Report, error) {
	r := Report{
		Foreign:   changes.Foreign,
		Refused:   slices.Clone(changes.Refused),
		Unchanged: changes.unchanged,
		Waiting:   slices.Clone(changes.waiting),
	}
	live := maps.Clone(changes.live)
	steps := changes.steps
	if !changes.Accepted() && !c.Isolate {
		steps = c.driftRepairs(steps)
	}
	c.state(o.UID).dryRuns = nil // the writes invalidate them
	err := c.applySteps(ctx, o, steps, &r, live)
	slices.SortFunc(r.Waiting, manifest.CompareIDs)
	for _, want := range changes.desired {
		if u := live[c.id(want)]; u != nil {
			r.Live = append(r.Live, manifest.Object{Source: want.Source, Tree: u.Object})
		}
	}
	return r, err
}

// validate returns the reason why want must never be written for the owner, regardless of the caller's own checks. It
// returns "" if want is allowed.
func (c *Cluster) validate(o Owner, want manifest.Object) string {
	switch id := c.id(want); {
	case !c.manages(id.GVK()):
		return "KindNotAllowed"
	case c.reserved(id.Name):
		return "NameReserved"
	case !c.controls(o, id, want.Unstructured()):
		return "NotOwned"
	}
	return ""
}

// applySteps stops at the first failure, unless that is a refused drift repair or failures are isolated.
func (c *Cluster) applySteps(ctx context.Context, o Owner, steps []step, r *Report, live map[manifest.ID]*unstructured.Unstructured) error {
	for _, s := range steps {
		id := s.id
		var drifted *Drift
		if s.live != nil && !s.adopts {
			drifted = c.drift(s.want, s.live)
		} else if err := c.checkOwnerExists(ctx, o, s); err != nil {
			return err
		}

		written, err := c.send(ctx, o, &s)
		if s.rerun {
			// Whether an object is replaceable depends on its content, so that must not have changed.
			matchVersion := s.adopts || !s.changesJob()
			err = c.remove(ctx, o, id, s.live, matchVersion)
			if err != nil && !c.isolates(err) {
				return err
			}
		}

		refusal, err := c.interpret(err, s, "apply")
		if err != nil {
			return err
		}

		if refusal != nil {
			r.Refused = append(r.Refused, *refusal)
			if c.Isolate || c.isDrift(s) {
				continue
			}
			return nil
		}

		if s.rerun {
			delete(live, id)
			r.Rerun = append(r.Rerun, id)
			r.Waiting = append(r.Waiting, id)
			continue
		}

		if s.live != nil {
			if err := c.takeOver(ctx, written); err != nil {
				return err
			}
		}

		response, err := encode(written.Object)
		if err != nil {
			return err
		}
		c.state(o.UID).writes.Record(id, write{lastwrite.Of(written), response})
		live[id] = written
		r.addApplied(id, drifted, s.live == nil)
	}

	return nil
}

// send sends the step's patch, if any, and then applies its object unless that is to be replaced. It may set s.rerun.
func (c *Cluster) send(ctx context.Context, o Owner, s *step) (*unstructured.Unstructured, error) {
	if s.patch != nil {
		patched := s.live.DeepCopy()
		if err := c.patch(ctx, patched, s.patch); err != nil {
			return nil, err
		}
		if s.adopts {
			s.version = "" // it is ours now
		} else if s.version != "" {
			s.version = patched.GetResourceVersion()
		}
	}
	if s.rerun {
		return nil, nil
	}
	written, err := c.write(ctx, o, *s)
	if err != nil {
		// Without dry-run support, only the write reveals that the Job must be replaced.
		s.rerun = s.changesJob() && classify(err) == refused && c.refusal(s.want, s.live, err).Immutable
		return nil, err
	}
	return written, nil
}

// checkOwnerExists returns a conflict if the owner is deleted or terminating.
func (c *Cluster) checkOwnerExists(ctx context.Context, o Owner, s step) error {
	checks := []func(context.Context, Owner) (bool, error){c.OwnerExistsCached}
	if object.IsJob(s.want) || s.adopts { // an object adopted by a deleted owner would be garbage collected
		checks = append(checks, c.OwnerExists)
	}
	for _, check := range checks {
		if check == nil {
			continue
		}
		exists, err := check(ctx, o)
		switch {
		case err != nil:
			return RequestError(err, "get the owner of %s", s.id)
		case !exists:
			return conflictError(s.id)
		}
	}
	return nil
}

func (r *Report) addApplied(id manifest.ID, drifted *Drift, created bool) {
	r.Applied = append(r.Applied, id)
	if created {
		r.Created = append(r.Created, id)
	}
	if drifted != nil {
		r.Drifted = append(r.Drifted, *drifted)
	}
}

// absentVersion is a resource version that no object has. Server-side apply checks it on update and ignores it on
// create, which makes the apply create-only.
const absentVersion = "1"

// write force-applies one object. It fails with a conflict if the object was created or replaced since it was observed.
func (c *Cluster) write(ctx context.Context, o Owner, s step, opts ...client.PatchOption) (*unstructured.Unstructured, error) {
	response := &unstructured.Unstructured{}
	return response, c.writeInto(ctx, o, s, response, opts...)
}

func (c *Cluster) writeInto(ctx context.Context, o Owner, s step, response client.Object, opts ...client.PatchOption) error {
	u := &unstructured.Unstructured{Object: maps.Clone(s.want.Tree)}
	u.Object["metadata"] = maps.Clone(object.Map(u.Object["metadata"]))
	u.SetNamespace(c.namespace(o, s.id))
	if s.live == nil {
		u.SetResourceVersion(absentVersion)
	} else {
		u.SetUID(s.live.GetUID())
		u.SetResourceVersion(s.version)
	}
	body, err := json.Marshal(u.Object)
	if err != nil {
		return err
	}
	response.GetObjectKind().SetGroupVersionKind(s.id.GVK())
	response.SetNamespace(u.GetNamespace())
	response.SetName(s.id.Name)
	// Server-side apply always rejects unknown fields. Validation would parse the body again, only to find duplicate keys.
	opts = append(opts, client.FieldOwner(c.FieldManager), client.ForceOwnership, client.FieldValidation(metav1.FieldValidationIgnore))
	return c.Client.Patch(ctx, response, client.RawPatch(types.ApplyPatchType, escapeForYAML(body)), opts...)
}

// interpret turns the result of a write into a refusal or an error.
func (c *Cluster) interpret(err error, s step, verb string) (*Refusal, error) {
	switch classify(err) {
	case accepted:
		return nil, nil
	case refused:
		r := c.refusal(s.want, s.live, err)
		if s.adopts && r.Immutable && object.Is(s.want, "", "PersistentVolumeClaim") {
			r.Hint = "set the chart's values to match the existing PVC"
		}
		return &r, nil
	case conflict:
		return nil, conflictError(s.id)
	default:
		if c.isolates(err) {
			return new(c.refusal(s.want, s.live, err)), nil
		}
		return nil, RequestError(err, "%s %s", verb, s.id)
	}
}

// remove deletes u with background propagation, with preconditions on its UID and optionally its version. NotFound is
// not an error.
func (c *Cluster) remove(ctx context.Context, o Owner, id manifest.ID, u client.Object, matchVersion bool) error {
	preconditions := client.Preconditions{UID: new(u.GetUID())}
	if matchVersion {
		preconditions.ResourceVersion = new(u.GetResourceVersion())
	}
	err := c.Client.Delete(ctx, u.DeepCopyObject().(client.Object), preconditions, client.PropagationPolicy(metav1.DeletePropagationBackground))
	if apierrors.IsConflict(err) {
		return conflictError(id)
	}
	if client.IgnoreNotFound(err) != nil {
		return RequestError(err, "delete %s", id)
	}
	c.state(o.UID).writes.Record(id, write{Write: lastwrite.Deletion(u)})
	return nil
}
