package template

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// maxDryRuns limits the dry runs for one action on the same fields of one template's kind, unless --all is set.
const maxDryRuns = 10

// skipReason is why an object was not checked.
type skipReason string

const (
	skipForbidden    skipReason = "Forbidden"
	skipLimit        skipReason = "Limit"
	skipPartial      skipReason = "Partial"
	skipPrerequisite skipReason = "Prerequisite"
	skipStrict       skipReason = "Strict"
	skipUnreadable   skipReason = "Unreadable"
	skipUnavailable  skipReason = "Unavailable"
)

var skipExplanations = map[skipReason]string{
	skipForbidden:    "a dry run needs your permission to write",
	skipLimit:        "too many different changes; --all checks each",
	skipPartial:      "no dry run is sent for ownership: Fields",
	skipPrerequisite: "a namespace, role or CRD does not exist yet",
	skipStrict:       "valid, but sync: strict admits only the controller",
	skipUnreadable:   "finding conflicts needs your permission to read",
	skipUnavailable:  "the cluster could not complete the dry run",
}

// dryRunReport describes how much of a plan the API server has checked.
type dryRunReport struct {
	// Sent counts the objects that were sent, and Covered those whose change has a result.
	Sent    int `json:"sent"`
	Covered int `json:"covered"`
	// Unchecked counts the other changed objects.
	Unchecked map[skipReason]int `json:"unchecked,omitempty"`
}

// plannedWrite is a create, update or replacement.
type plannedWrite struct {
	templatesv1.Change
	want, live  manifest.Object // live is empty for a create
	replaceable bool
	skip        skipReason
}

// plannedWrites returns the objects that the controller would send for a plan.
func plannedWrites(plan templatesv1.Plan, existing existingObjects, after template.Result, ignoreFields []string) (writes []plannedWrite) {
	ignored, _ := ignore.Parse(ignoreFields) // validated before the render
	trees := withLiveKeys(after, existing.writable)
	for _, c := range plan.Changes {
		if !isWrite(c) {
			continue
		}
		id := changeID(c)
		w := plannedWrite{Change: c, want: manifest.Object{Tree: trees[id]}.Clone(), live: existing.writable[id]}
		object.Normalize(w.want)
		switch {
		case template.IsPartial(w.want):
			w.skip = skipPartial
		case existing.unreadable.Has(id):
			w.skip = skipUnreadable
		case w.live.Tree != nil:
			ignored.Preserve(w.want.Tree, w.live.Tree)
			after.Random.Preserve(w.want.Tree, w.live.Tree)
			w.replaceable = !after.Random.Keeps(w.want) && template.Replaceable(w.want, w.live, ignoreFields)
		}
		writes = append(writes, w)
	}
	return writes
}

func isWrite(c templatesv1.Change) bool {
	return slices.Contains([]templatesv1.Action{templatesv1.ActionCreate, templatesv1.ActionUpdate, templatesv1.ActionReplace}, c.Action)
}

// digest is equal for writes that set the same values. It ignores the items that a list already has.
func (w plannedWrite) digest() string {
	if w.live.Tree == nil {
		return object.Hash([]any{w.Name, apply.ChangedValues(nil, w.want.Tree)})
	}
	values := map[string]any{}
	for path, change := range apply.ChangedValues(apply.Project(w.live.Tree, w.want.Tree), w.want.Tree) {
		values[path] = change.To
		if _, added, isList := changedItems(change); isList {
			values[path] = added
		}
		if object.Is(w.want, "", "PersistentVolumeClaim") { // one size can grow one PVC and shrink another
			values[path] = change
		}
	}
	return object.Hash(values)
}

// verdict is the result of a dry run. The zero value means that the object is accepted.
type verdict struct {
	refusal *apply.Refusal
	skip    skipReason
}

// general reports whether a verdict also holds for equal changes. Permissions and admission can depend on the namespace.
func (v verdict) general() bool {
	if v.refusal != nil {
		return len(v.refusal.Paths) > 0
	}
	return v.skip == "" || v.skip == skipStrict
}

// dryRunGroup holds the dry runs to which maxDryRuns applies.
type dryRunGroup struct {
	sent     int
	lastSkip skipReason
	verdicts map[string]verdict // by digest
}

// dryRunner sends one of each set of equal changes to the API server, with the caller's credentials.
type dryRunner struct {
	client client.Client
	all    bool
	groups map[string]*dryRunGroup
	report dryRunReport
}

func newDryRunner(c client.Client, all bool) *dryRunner {
	return &dryRunner{client: c, all: all, groups: map[string]*dryRunGroup{}, report: dryRunReport{Unchecked: map[skipReason]int{}}}
}

// check records in d the writes that the cluster refuses.
func (r *dryRunner) check(ctx context.Context, d *instanceDiff) {
	for _, w := range d.writes {
		v := r.verdict(ctx, d, w)
		if v.skip != "" {
			r.report.Unchecked[v.skip]++
			continue
		}
		r.report.Covered++
		if v.refusal == nil {
			continue
		}
		refusal := *v.refusal
		refusal.ID = w.want.QualifiedID()
		refusal = template.WithQuotaAdvice(refusal, d.rendered, d.sync)
		message := d.redact(refusal.String())
		if d.sensitive && !refusal.Immutable && refusal.Quota == "" {
			message += " (details are hidden because they may contain a secret)"
		}
		d.Failures = append(d.Failures, templatesv1.ObjectFailure{Object: refusal.ID.String(), Reason: template.ReasonApplyFailed, Message: message})
	}
}

func (r *dryRunner) verdict(ctx context.Context, d *instanceDiff, w plannedWrite) verdict {
	if w.skip != "" {
		return verdict{skip: w.skip}
	}
	key := fmt.Sprintln(d.template, d.sensitive, w.APIVersion, w.Kind, w.Action, w.Fields, w.replaceable)
	if r.groups[key] == nil {
		r.groups[key] = &dryRunGroup{verdicts: map[string]verdict{}}
	}
	group := r.groups[key]
	digest := w.digest()
	if v, known := group.verdicts[digest]; known {
		return v
	}
	if group.sent >= maxDryRuns && !r.all {
		return verdict{skip: cmp.Or(group.lastSkip, skipLimit)}
	}
	group.sent++
	r.report.Sent++
	v := r.send(ctx, d, w)
	if v.general() {
		group.verdicts[digest] = v
	} else {
		group.lastSkip = v.skip
	}
	return v
}

// send uses the controller's field manager, so that fields which are no longer rendered are removed.
func (r *dryRunner) send(ctx context.Context, d *instanceDiff, w plannedWrite) verdict {
	id := w.want.QualifiedID()
	object.Child(w.want.Tree, "metadata", "labels")[templatesv1.LabelOwner] = string(d.owner.UID)
	annotations := object.Child(w.want.Tree, "metadata", "annotations")
	annotations[templatesv1.AnnotationOwner] = d.Instance
	annotations[template.AnnotationObject] = id.String()

	cluster := &apply.Cluster{
		Live:         r.client,
		Client:       client.NewDryRunClient(r.client),
		FieldManager: template.FieldManager,
		Kinds:        []schema.GroupVersionKind{id.GVK()},
		Ownership:    d.ownership,
		ShowMessages: !d.sensitive,
		Replaceable:  func(_, _ manifest.Object) bool { return w.replaceable },
	}

	observed := &apply.Observation{}
	if w.live.Tree != nil {
		observed.Owned = manifest.Set{w.live}
	}

	changes, err := cluster.DryRun(ctx, d.owner, manifest.Set{w.want}, observed, false)
	if _, denied := apply.MissingPermission(err); denied {
		return verdict{skip: skipForbidden}
	}
	if err != nil {
		return verdict{skip: skipUnavailable}
	}
	if len(changes.Refused) > 0 {
		return w.interpret(changes.Refused[0])
	}

	// The applier drops a create in a terminating namespace.
	dropped := w.live.Tree == nil && len(changes.Creates) == 0
	if dropped || !changes.Conclusive() {
		return verdict{skip: skipUnavailable}
	}
	return verdict{}
}

// interpret skips the refusals that the controller need not get.
func (w plannedWrite) interpret(refusal apply.Refusal) verdict {
	if refusal.Quota != "" { // a quota applies to every user
		return verdict{refusal: &refusal}
	}

	forbidden := refusal.Reason == string(metav1.StatusReasonForbidden)
	strict := w.live.Unstructured().GetLabels()[template.LabelStrict] != ""
	switch {
	case refusal.Reason == string(metav1.StatusReasonNotFound), refusal.Reason == "NotServed":
		return verdict{skip: skipPrerequisite}
	case forbidden && strict:
		return verdict{skip: skipStrict}
	case forbidden && refusal.ID.GVK().Group == rbacv1.GroupName: // the caller may not grant the role
		return verdict{skip: skipForbidden}
	case refusal.Immutable && w.replaceable: // the applier does not report why the create was refused
		return verdict{skip: skipUnavailable}
	}
	return verdict{refusal: &refusal}
}
