package previews

import (
	"cmp"
	"context"
	"maps"
	"reflect"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
	"zaentrum.io/zae/internal/values/valuecheck"
)

// maxPastedProblems limits the problems in one response.
const maxPastedProblems = 20

// checkPasted compares a request's values with the planned chart, as the CLI does with a values file.
func (h *Handlers) checkPasted(c *httpx.Call, in apitype.PreviewRequest, planned *apitype.AddonChart) (*apitype.PastedResult, error) {
	passed, secrets, err := h.pastedInput(c.Ctx, in)
	if err != nil {
		return nil, err
	}
	tree := passed.Values
	if isEncrypted(tree, secrets) {
		problem := apitype.PastedProblem{Message: "the document is encrypted with SOPS", Hint: "paste the output of sops decrypt FILE"}
		return &apitype.PastedResult{Values: tree, Problems: []apitype.PastedProblem{problem}}, nil
	}
	if planned.Plan == nil || cmp.Or(planned.Plan.ValuesSchema, planned.Plan.ValuesOutline) == "" {
		return nil, nil // the chart is unknown, and the plan reports why
	}

	schema, _ := inputs.DescribeWithOutline([]byte(planned.Plan.ValuesSchema), planned.Plan.ValuesOutline) // the plan reports the error
	passed.Values = valuecheck.Retype(tree, passed.Written, passed.Stored, schema)

	ignoredKeys := planned.Plan.IgnoredKeys
	if !reflect.DeepEqual(passed.Values, tree) && passed.HasSuspects(schema) { // a wrong type may have prevented the render
		replanned, _, err := h.plan(c.Ctx, c.WriteCtx, c.Caller, withValues(in, passed.Values))
		if err != nil {
			return nil, err
		}
		if replanned.Addon.Plan != nil {
			ignoredKeys = replanned.Addon.Plan.IgnoredKeys
		}
	}

	result := &apitype.PastedResult{Values: passed.Values}
	problems := valuecheck.Check(passed, schema, ignoredKeys)
	for _, problem := range problems[:min(len(problems), maxPastedProblems)] {
		result.Problems = append(result.Problems, apitype.PastedProblem{Message: problem.Message, Hint: problem.Hint})
	}
	return result, nil
}

// pastedInput returns what a request sets, and the values of its secret inputs.
func (h *Handlers) pastedInput(ctx context.Context, in apitype.PreviewRequest) (passed valuecheck.Input, secrets map[string]string, err error) {
	var plain map[string]any
	var refs map[string]apitype.SecretRef
	switch {
	case in.Create != nil:
		plain = in.Create.Values
		secrets = in.Create.SecretValues
		refs = in.Create.SecretRefs
	case in.Patch != nil && in.Patch.Values != nil:
		plain = *in.Patch.Values
		secrets = in.Patch.SecretValues
		refs = in.Patch.SecretRefs
		passed, err = h.storedInput(ctx, in.Name)
		if err != nil {
			return passed, nil, err
		}
	default:
		return passed, nil, fault.New(fault.Invalid, "pasted requires create, or a patch with values")
	}

	normalized, err := values.Normalize(plain)
	passed.Values, _ = normalized.(map[string]any)
	passed.Written = in.Pasted.Written
	for _, path := range slices.AppendSeq(slices.Collect(maps.Keys(secrets)), maps.Keys(refs)) {
		passed.Secrets = append(passed.Secrets, strings.Split(path, "."))
	}
	return passed, secrets, err
}

// storedInput returns an input that has only what an addon stores.
func (h *Handlers) storedInput(ctx context.Context, name string) (in valuecheck.Input, _ error) {
	stored, err := h.Cluster.Get(ctx, name)
	if err != nil {
		return in, err
	}
	spec := stored.Addon.Spec
	for _, source := range spec.ValuesFrom {
		if source.TargetPath != "" {
			in.StoredSecrets = append(in.StoredSecrets, source.TargetPath)
		}
	}
	if spec.Values == nil {
		return in, nil
	}
	decoded, err := values.DecodeJSON(spec.Values.Raw)
	in.Stored, _ = decoded.(map[string]any)
	return in, err
}

// withValues returns a copy of a create or patch request with other plain values.
func withValues(in apitype.PreviewRequest, tree map[string]any) apitype.PreviewRequest {
	if in.Create != nil {
		in.Create = new(*in.Create)
		in.Create.Values = tree
	} else {
		in.Patch = new(*in.Patch)
		in.Patch.Values = &tree
	}
	return in
}

// isEncrypted also considers the values that the page has moved to secret inputs.
func isEncrypted(tree map[string]any, secrets map[string]string) bool {
	document := values.CloneTree(tree)
	for path, text := range secrets {
		values.Set(document, strings.Split(path, "."), text)
	}
	return values.IsEncrypted(document)
}
