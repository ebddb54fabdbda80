// Package templates implements the read-only endpoints for template instances.
package templates

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

const (
	defaultLimit, maxLimit = 100, 10_000
	// chunkSize limits how many instances are in memory at once, since their parameters can be large.
	chunkSize = 250
)

// Handlers serves the template instances in the platform's namespace.
type Handlers struct{ Cluster *cluster.Client }

// Get serves GET /api/portal/template-instances/{name}.
func (h *Handlers) Get(c *httpx.Call, _ httpx.Empty) (out apitype.TemplateInstance, _ error) {
	var instance templatesv1.TemplateInstance
	switch err := h.Cluster.API.Get(c.Ctx, client.ObjectKey{Namespace: h.Cluster.Namespace, Name: c.Name}, &instance); {
	case cluster.IsObjectMissing(err):
		return out, fault.New(fault.NotFound, "template instance %s not found", c.Name)
	case err != nil:
		return out, cluster.Templates.Fault(err, "get template instances")
	}
	children := childIndex{}
	if err := h.each(c.Ctx, children.add); err != nil {
		return out, err
	}
	out = document(&instance)
	children.count(&out.TemplateInstanceSummary, templatesv1.MaxDepth)
	return out, nil
}

// List serves GET /api/portal/template-instances.
func (h *Handlers) List(c *httpx.Call, _ httpx.Empty) (apitype.TemplateInstances, error) {
	out := apitype.TemplateInstances{Instances: []apitype.TemplateInstanceSummary{}}
	query := c.Request.URL.Query()
	limit, err := httpx.PositiveParam(query, "limit", defaultLimit, maxLimit)
	if err = cmp.Or(httpx.CheckQuery(c.Request, "q", "parent", "tree", "limit"), err); err != nil {
		return out, err
	}

	words := strings.Fields(strings.ToLower(query.Get("q")))
	children, found := childIndex{}, childIndex{}
	err = h.each(c.Ctx, func(doc apitype.TemplateInstance) {
		children.add(doc)
		if c.Viewer {
			doc.Outputs = nil // a search would reveal them
		}
		if !matches(doc, words) {
			return
		}
		found.add(doc)
		if query.Has("parent") && doc.Parent != query.Get("parent") {
			return
		}
		out.Instances = append(out.Instances, doc.TemplateInstanceSummary)
		if doc.Phase == string(templatesv1.PhaseFailed) {
			out.Failed++
		}
	})

	out.Matched = len(out.Instances)
	if query.Get("tree") == "true" {
		t := tree{all: children, found: found, nestedLeft: int(limit), rows: []apitype.TemplateInstanceSummary{}}
		out.Omitted = t.add(topLevel(out.Instances), 0, int(limit))
		out.Instances = t.rows
		return out, err
	}

	slices.SortFunc(out.Instances, func(a, b apitype.TemplateInstanceSummary) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.Name, b.Name))
	})
	out.Instances = out.Instances[:min(out.Matched, int(limit))]
	out.Omitted = out.Matched - len(out.Instances)
	for i := range out.Instances {
		children.count(&out.Instances[i], templatesv1.MaxDepth)
	}

	return out, err
}

func (h *Handlers) each(ctx context.Context, visit func(apitype.TemplateInstance)) error {
	for next := ""; ; {
		var list templatesv1.TemplateInstanceList
		if err := h.Cluster.API.List(ctx, &list, client.InNamespace(h.Cluster.Namespace), client.Limit(chunkSize), client.Continue(next)); err != nil {
			return cluster.Templates.Fault(err, "list template instances")
		}
		for i := range list.Items {
			visit(document(&list.Items[i]))
		}
		if next = list.Continue; next == "" {
			return nil
		}
	}
}

// rank orders instances by how much attention they need.
func rank(s apitype.TemplateInstanceSummary) int {
	switch {
	case s.Phase == string(templatesv1.PhaseFailed) || s.HeldDeletions+s.DataDeletions > 0:
		return 0
	case s.Parent == "":
		return 1
	default:
		return 2
	}
}

// matches reports whether doc contains all of the lower-case words.
func matches(doc apitype.TemplateInstance, words []string) bool {
	fields := []string{doc.Name, doc.Template, doc.Phase, doc.Message}
	for _, o := range doc.Outputs {
		fields = append(fields, o.Object, o.Name+"="+o.Value)
	}
	text := strings.ToLower(strings.Join(fields, " "))
	return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) })
}

func document(i *templatesv1.TemplateInstance) apitype.TemplateInstance {
	status := i.Status
	out := apitype.TemplateInstance{
		Name:                  i.Name,
		Template:              i.Spec.TemplateRef.Name,
		Parent:                strings.TrimPrefix(i.Parent(), i.Namespace+"/"),
		Phase:                 string(cmp.Or(status.Phase, templatesv1.PhasePending)),
		Message:               status.Message,
		Objects:               status.Objects,
		MessageRoutine:        status.MessageRoutine,
		Namespace:             i.Namespace,
		Outputs:               []apitype.TemplateOutput{},
		OutputsOmitted:        status.OutputsOmitted,
		AppliedObjects:        status.AppliedObjects,
		AppliedObjectsOmitted: status.AppliedObjectsOmitted,
		RandomOmitted:         status.RandomOmitted,
		KeepsData:             i.Parent() == "" && v1alpha1.DeletionKeepsData(i),
		AccessRemains:         status.AccessRemains,
	}

	if ready := meta.FindStatusCondition(status.Conditions, templatesv1.ConditionReady); ready != nil && status.Phase == templatesv1.PhaseFailed {
		out.Reason = ready.Reason
	}

	for _, fields := range status.Random {
		id := manifest.ID{Kind: fields.Kind, Namespace: fields.Namespace, Name: fields.Name}
		out.Random = append(out.Random, apitype.TemplateRandomFields{Object: id.String(), Kept: fields.Kept, Unkept: fields.Unkept})
	}

	if held := status.HeldPrune; held != nil {
		out.HeldDeletions = held.Count + held.Nested
		if held.Data != nil {
			out.DataDeletions, out.DataToDelete = held.Data.Count, held.Data.Objects
		}
	}

	if pending := status.PendingPrune; pending != nil {
		out.DataDeletions = pending.Data.Count
		out.DataToDelete = pending.Data.Objects
		if pending.BlockedBy == "" { // otherwise there is no deadline, and the message says why
			out.DeleteAfter = &pending.DeleteAfter
		}
	}

	for _, name := range slices.Sorted(maps.Keys(status.Outputs)) {
		for _, object := range slices.Sorted(maps.Keys(status.Outputs[name])) {
			out.Outputs = append(out.Outputs, apitype.TemplateOutput{Name: name, Object: object, Value: status.Outputs[name][object]})
		}
	}
	return out
}
