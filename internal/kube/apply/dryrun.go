package apply

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Changeset is the result of DryRun and the input to one Apply. Lists are in the order of the desired set.
type Changeset struct {
	// Creates are the objects that do not exist yet.
	Creates []manifest.ID
	// Changes are the existing objects that Apply would change or wait for.
	Changes []Change
	// Refused are the objects that the cluster rejects.
	Refused []Refusal
	// Foreign are objects that exist but are not controlled by the owner. If there are any, no dry run was sent, unless
	// failures are isolated.
	Foreign []manifest.ID

	desired   manifest.Set
	live      map[manifest.ID]*unstructured.Unstructured
	steps     []step
	unchanged []manifest.ID
	waiting   []manifest.ID
	notOwned  sets.Set[manifest.ID] // see Blocked
}

// Accepted reports whether the whole set can be applied.
func (r *Changeset) Accepted() bool { return len(r.Refused) == 0 && len(r.Foreign) == 0 }

// Conclusive reports whether every object is up to date or passed a dry run, which proves that none is foreign.
func (r *Changeset) Conclusive() bool {
	return r.Accepted() && len(r.waiting) == 0 && !slices.ContainsFunc(r.steps, func(s step) bool { return s.unknown })
}

// Change describes how Apply would change an existing object.
type Change struct {
	ID          manifest.ID
	Fields      []string // sorted paths, without values
	Rerun       bool     // the object is deleted and recreated
	Terminating bool     // already being deleted, and recreated afterwards
	Unknown     bool     // the cluster does not support a dry run
	Refused     bool     // the cluster rejects the change, so Fields is unknown
}

// step is an object that has to be written.
type step struct {
	id   manifest.ID
	want manifest.Object
	live *unstructured.Unstructured // nil: to be created
	dryRunResult
	refusal *Refusal
	foreign bool // found only if failures are isolated
	missing prerequisite
	version string // resourceVersion precondition, if any
	patch   []byte // sent before the apply; see resolveConflicts and keepEmptiedFields

	adopts, fromHelm bool
}

// dryRunResult is the cacheable part of an accepted dry run. It holds no values.
type dryRunResult struct {
	fields         []string
	rerun, unknown bool // as in Change
	sentAt         time.Time
}

// DryRun finds out whether the cluster accepts each object that is not up to date, and what would change. The objects
// must have passed through object.Prepare and object.Stamp. An accepted result is reused while the desired and live
// objects stay the same: for DryRunTTL, or with anyAge until the next Apply.
//
// An error means that a request failed or that an object changed concurrently (fault.Conflict).
func (c *Cluster) DryRun(ctx context.Context, o Owner, desired manifest.Set, obs *Observation, anyAge bool) (*Changeset, error) {
	r := &Changeset{desired: desired, live: map[manifest.ID]*unstructured.Unstructured{}}
	for _, want := range desired {
		if err := c.checkKind(want.ID().GVK()); err != nil {
			return nil, err
		}
		if reason := c.validate(o, want); reason != "" {
			r.Refused = append(r.Refused, Refusal{ID: c.id(want), Reason: reason})
		}
		if slices.Contains(obs.Foreign, c.id(want)) {
			r.Foreign = append(r.Foreign, c.id(want))
		}
	}

	if !r.Accepted() && !c.Isolate {
		return r, nil
	}

	failed := r.failed()
	owned := make(map[manifest.ID]*unstructured.Unstructured, len(obs.Owned))
	for _, obj := range obs.Owned {
		owned[c.id(obj)] = obj.Unstructured()
	}

	pods := c.Pods(o)
	changes := map[manifest.ID]Change{}
	for _, want := range desired {
		want = withoutEmptyPullSecrets(want)
		id := c.id(want)
		if failed.Has(id) {
			continue
		}

		u, exists := owned[id]
		s, upToDate, err := c.newStep(ctx, o, want, u)
		if err != nil {
			return nil, err
		}
		if upToDate && c.planRepair(ctx, o, want, &s) {
			upToDate = false
		}

		switch {
		case exists && u.GetDeletionTimestamp() != nil:
			r.waiting = append(r.waiting, id)
			changes[id] = Change{ID: id, Terminating: true, Rerun: object.IsJob(want)}
		case !exists && object.IsJob(want) && hasActivePod(pods, id.Name):
			// The previous Job is deleted but its pods still run. Two runs must not overlap.
			r.waiting = append(r.waiting, id)
		case upToDate:
			r.live[id] = u
			r.unchanged = append(r.unchanged, id)
		default:
			r.live[id] = u
			r.steps = append(r.steps, s)
		}
	}

	c.forgetRepairs(o, r.live)
	if err := c.dryRunSteps(ctx, o, r.steps, anyAge); err != nil {
		return nil, err
	}

	r.steps = deferDependents(r.steps)
	if c.Ownership != nil { // one terminating namespace must not block the others
		r.steps = slices.DeleteFunc(r.steps, func(s step) bool {
			return s.refusal != nil && s.refusal.Reason == string(corev1.NamespaceTerminatingCause)
		})
	}
	if c.Isolate {
		r.isolateFailures()
	}

	for _, s := range r.steps {
		if s.live == nil {
			r.Creates = append(r.Creates, s.id)
		}
		if s.refusal != nil {
			r.Refused = append(r.Refused, *s.refusal)
		}
		if change := s.change(); s.live != nil && change.visible() {
			changes[change.ID] = change
		}
	}

	for _, want := range desired {
		if change, ok := changes[c.id(want)]; ok {
			r.Changes = append(r.Changes, change)
		}
	}

	c.state(o.UID).dryRuns = cacheable(r.steps)
	return r, nil
}

func hasActivePod(pods []*corev1.Pod, job string) bool {
	return slices.ContainsFunc(pods, func(p *corev1.Pod) bool { return object.ActiveJob(p) == job })
}

// newStep returns the write that turns live, which may be nil, into want.
func (c *Cluster) newStep(ctx context.Context, o Owner, want manifest.Object, live *unstructured.Unstructured) (s step, upToDate bool, err error) {
	s = step{id: c.id(want), want: want, live: live}
	if live == nil {
		return s, false, nil
	}
	if c.upToDate(want, live) {
		return s, true, nil
	}
	if c.Preserve != nil || !c.controls(o, s.id, live) {
		s.version = live.GetResourceVersion()
		s.adopts = c.adopts(o, s.id, live)
		s.fromHelm = s.adopts && o.OriginOf(s.id, live).HelmRelease != ""
	}
	if c.Preserve == nil {
		return s, false, nil
	}
	if object.IsSecret(live.Object) { // the cache holds only digests
		live = live.DeepCopy()
		if err := c.Live.Get(ctx, client.ObjectKeyFromObject(live), live); err != nil {
			return s, false, RequestError(err, "get %s", s.id)
		}
	}
	s.want = want.Clone()
	c.Preserve(s.want.Tree, live.Object)
	return s, c.upToDate(s.want, live), nil
}

// DryRunConcurrency speeds up large sets; API Priority and Fairness still applies.
const DryRunConcurrency = 4

// dryRunSteps starts no new request after an error, and returns the first error in step order.
func (c *Cluster) dryRunSteps(ctx context.Context, o Owner, steps []step, anyAge bool) error {
	if c.SkipSingleCreateDryRun && len(steps) == 1 && steps[0].live == nil {
		return nil
	}
	var failed atomic.Bool
	errs := make([]error, len(steps))
	group := new(errgroup.Group)
	group.SetLimit(DryRunConcurrency)
	for i := range steps {
		if failed.Load() {
			break
		}
		group.Go(func() error {
			errs[i] = c.dryRunStep(ctx, o, &steps[i], anyAge)
			if errs[i] != nil {
				failed.Store(true)
			}
			return nil
		})
	}
	_ = group.Wait() // errors are in errs
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

func (s step) change() Change {
	return Change{ID: s.id, Fields: s.fields, Rerun: s.rerun, Unknown: s.unknown, Refused: s.refusal != nil}
}

// visible reports whether anything besides field ownership changes.
func (ch Change) visible() bool { return len(ch.Fields) > 0 || ch.Rerun || ch.Unknown || ch.Refused }

func (c *Cluster) dryRunStep(ctx context.Context, o Owner, s *step, anyAge bool) error {
	if cached := c.state(o.UID).dryRuns; len(cached) > 0 { // the key is expensive
		if result, ok := cached[s.key()]; ok && c.reusable(result, anyAge) {
			s.dryRunResult = result
			return nil
		}
	}
	s.sentAt = c.now()
	result, err := c.dryRunWrite(ctx, o, s)
	result, err = c.keepEmptiedFields(ctx, o, s, result, err)
	if c.mayConflict(*s, result, err) {
		resolved, failure := c.resolveConflicts(ctx, s)
		if failure != nil {
			return failure
		}
		if resolved != nil {
			result = resolved
			err = nil
		}
	}
	if err != nil {
		return c.handleDryRunError(ctx, o, s, err)
	}
	if s.live != nil {
		s.fields = ChangedFields(s.live.Object, result.Object)
	}
	return nil
}

// handleDryRunError records in s what a failed dry run means. It returns an error for a conflict or a failed request.
func (c *Cluster) handleDryRunError(ctx context.Context, o Owner, s *step, err error) error {
	switch {
	case isDryRunUnsupported(err):
		s.unknown = true
		return nil
	case s.changesJob() && isInvalidObject(err):
		return c.dryRunJobReplacement(ctx, o, s)
	case c.replaces(ctx, o, s, err):
		return nil
	case c.Isolate && s.live == nil && classify(err) == conflict:
		return c.checkForeign(ctx, o, s)
	}
	return c.recordRefusal(s, err)
}

// dryRunJobReplacement turns s into a rerun if the desired Job is valid, because most of a Job is immutable.
func (c *Cluster) dryRunJobReplacement(ctx context.Context, o Owner, s *step) error {
	result, err := c.dryRunJobCreate(ctx, o, s.want)
	if isDryRunUnsupported(err) || isQuotaExceeded(err) { // deleting the old Job frees the quota
		s.rerun = true
		return nil
	}
	if err != nil {
		return c.recordRefusal(s, err)
	}
	s.rerun = true
	s.fields = ChangedFields(withoutGeneratedFields(s.live.Object), withoutGeneratedFields(result.Object))
	return nil
}

// recordRefusal stores the error of a dry run in s if it is a refusal, and returns an error otherwise.
func (c *Cluster) recordRefusal(s *step, err error) error {
	s.missing = s.missingPrerequisite(err)
	s.refusal, err = c.interpret(err, *s, "dry-run")
	return err
}

func (c *Cluster) dryRunWrite(ctx context.Context, o Owner, s *step) (*unstructured.Unstructured, error) {
	if s.live == nil { // there is nothing to compare, so request the smallest response
		return nil, c.writeInto(ctx, o, *s, &metav1.PartialObjectMetadata{}, client.DryRunAll)
	}
	if s.fromHelm {
		return c.dryRunFromHelm(ctx, o, s)
	}
	return c.write(ctx, o, *s, client.DryRunAll)
}

// mayConflict reports whether the outcome of a dry run calls for resolveConflicts. Jobs are replaced instead.
func (c *Cluster) mayConflict(s step, result *unstructured.Unstructured, err error) bool {
	if s.live == nil || s.changesJob() {
		return false
	}
	if err != nil {
		return isInvalidObject(err) && !c.refusal(s.want, s.live, err).Immutable
	}
	_, found := s.withoutRenamedItems(result)
	return found
}

// withoutEmptyPullSecrets drops an empty imagePullSecrets from a ServiceAccount. That list is atomic, so applying it
// would keep removing the entry that OpenShift's controller adds.
func withoutEmptyPullSecrets(o manifest.Object) manifest.Object {
	if list, ok := o.Tree["imagePullSecrets"].([]any); ok && len(list) == 0 && object.Is(o, "", "ServiceAccount") {
		o.Tree = maps.Clone(o.Tree)
		delete(o.Tree, "imagePullSecrets")
	}
	return o
}

func (s step) changesJob() bool { return s.live != nil && object.IsJob(s.want) }

// dryRunJobCreate validates a Job under a generated name, since the existing Job still has the real name.
func (c *Cluster) dryRunJobCreate(ctx context.Context, o Owner, want manifest.Object) (*unstructured.Unstructured, error) {
	u := want.Clone().Unstructured()
	u.SetGenerateName(u.GetName() + "-")
	u.SetName("")
	u.SetNamespace(c.namespace(o, c.id(want)))
	return u, c.Client.Create(ctx, u, client.DryRunAll, client.FieldOwner(c.FieldManager))
}

// HasDryRuns reports whether DryRun may reuse a result for the owner. A reused result does not prove that an object is
// still absent, so the caller must then use Observe instead of ObserveCached.
func (c *Cluster) HasDryRuns(owner types.UID, anyAge bool) bool {
	for _, result := range c.state(owner).dryRuns {
		if c.reusable(result, anyAge) {
			return true
		}
	}
	return false
}

func (c *Cluster) reusable(result dryRunResult, anyAge bool) bool {
	return anyAge || c.now().Sub(result.sentAt).Abs() < c.DryRunTTL
}

func (c *Cluster) now() time.Time {
	if c.Now == nil {
		return time.Now()
	}
	return c.Now()
}

type dryRunKey struct {
	want [sha256.Size]byte
	live string // uid/resourceVersion; empty for a create
}

func (s step) key() dryRunKey {
	text, _ := json.Marshal(s.want.Tree) // an object that cannot be encoded is never accepted, so never cached
	key := dryRunKey{want: sha256.Sum256(text)}
	if s.live != nil {
		key.live = versionOf(s.live)
	}
	return key
}

// cacheable returns the results to reuse for an unchanged plan, capped to limit the memory used per owner.
func cacheable(steps []step) map[dryRunKey]dryRunResult {
	const maxObjects, maxFields = 2048, 256
	results := map[dryRunKey]dryRunResult{}
	for _, s := range steps {
		acceptedAsIs := s.refusal == nil && s.patch == nil
		if acceptedAsIs && len(s.fields) <= maxFields && len(results) < maxObjects {
			results[s.key()] = s.dryRunResult
		}
	}
	return results
}
