package previews

import (
	"cmp"
	"context"
	"maps"
	"reflect"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
	"zaentrum.io/zae/internal/values/valuecheck"
)

// maxPastedProblems limits the problems in one response.
const maxPastedProblems = 20

// checkPasted compares a values file with the planned chart, as the CLI does.
func (h *Handlers) checkPasted(c *httpx.Call, in apitype.PreviewRequest, planned *apitype.AddonChart) (*apitype.PastedResult, error) {
	file, secrets, err := h.pastedInput(c.Ctx, in)
	if err != nil {
		return nil, err
	}
	if isEncrypted(file.Values, secrets) {
		return refusal(valuecheck.Problem{Message: "the document is encrypted with SOPS", Hint: "paste the output of sops decrypt FILE"}), nil
	}
	if planned.Plan == nil || cmp.Or(planned.Plan.Chart.Digest, planned.Plan.ValuesSchema, planned.Plan.ValuesOutline) == "" {
		return nil, nil // the chart is unknown, and the plan reports why
	}
	if in.Pasted.Values == nil {
		return h.checkValues(c, in, file, planned.Plan)
	}

	// A preview's plain values are stored in the cluster, so the secrets are taken out before the file is planned.
	schema := schemaOf(planned.Plan)
	separated := file.SeparateSecrets(schema, in.Pasted.GuessedSecrets)
	if len(separated.Problems) > 0 {
		return refusal(separated.Problems...), nil
	}
	if len(separated.Suspected) > 0 && !in.Pasted.AllowPlainSecrets {
		return &apitype.PastedResult{Values: map[string]any{}, PlainSecrets: separated.Suspected}, nil
	}
	secretPaths := slices.Sorted(maps.Keys(separated.Secrets))
	file.Values = separated.Plain
	file.Secrets = append(file.Secrets, splitPaths(secretPaths)...)
	in = withSecrets(in, separated.Secrets)

	// The plan of a large chart has only the defaults beside its values, so the first one cannot check the file.
	plan, err := h.planWith(c, in, valuecheck.Retype(file.Values, file.Written, file.Stored, schema))
	if err != nil {
		return nil, err
	}
	result, err := h.checkValues(c, in, file, plan)
	if err != nil {
		return nil, err
	}
	result.Secrets = secretPaths
	return result, nil
}

// checkValues retypes and checks a file without secrets. plan includes the file's values.
func (h *Handlers) checkValues(c *httpx.Call, in apitype.PreviewRequest, file valuecheck.Input, plan *v1alpha1.Plan) (_ *apitype.PastedResult, err error) {
	schema := schemaOf(plan)
	asRead := file.Values
	file.Values = valuecheck.Retype(asRead, file.Written, file.Stored, schema)
	if !reflect.DeepEqual(file.Values, asRead) && file.HasSuspects(schema) { // a wrong type may have prevented the render
		if plan, err = h.planWith(c, in, file.Values); err != nil {
			return nil, err
		}
	}

	result := refusal(valuecheck.Check(file, schema, plan.IgnoredKeys)...)
	result.Values = file.Values
	return result, nil
}

// planWith plans a request with a file's plain values.
func (h *Handlers) planWith(c *httpx.Call, in apitype.PreviewRequest, tree map[string]any) (*v1alpha1.Plan, error) {
	preview, _, err := h.plan(c.Ctx, c.WriteCtx, c.Caller, withValues(in, tree))
	if err != nil {
		return nil, err
	}
	if preview.Addon.Plan == nil {
		return nil, fault.New(fault.NotReady, "the values cannot be checked: %s", preview.Addon.Message).WithHint("retry")
	}
	return preview.Addon.Plan, nil
}

func schemaOf(plan *v1alpha1.Plan) *inputs.Schema {
	schema, _ := inputs.DescribeWithOutline([]byte(plan.ValuesSchema), plan.ValuesOutline) // the plan reports the error
	return schema
}

// refusal returns a result that has only problems.
func refusal(problems ...valuecheck.Problem) *apitype.PastedResult {
	result := &apitype.PastedResult{Values: map[string]any{}}
	for _, problem := range problems[:min(len(problems), maxPastedProblems)] {
		result.Problems = append(result.Problems, apitype.PastedProblem{Message: problem.Message, Hint: problem.Hint, Keys: problem.Path.Keys()})
	}
	return result
}

// pastedInput returns the values file of a request, and the values of the request's secret inputs.
func (h *Handlers) pastedInput(ctx context.Context, in apitype.PreviewRequest) (file valuecheck.Input, secrets map[string]string, err error) {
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
		file, err = h.storedInput(ctx, in.Name)
		if err != nil {
			return file, nil, err
		}
		file.StoredSecrets = without(file.StoredSecrets, in.Patch.ClearSecrets)
	default:
		return file, nil, fault.New(fault.Invalid, "pasted requires create, or a patch with values")
	}
	if in.Pasted.Values != nil {
		plain = in.Pasted.Values
	}

	normalized, err := values.Normalize(plain)
	file.Values, _ = normalized.(map[string]any)
	file.Written = in.Pasted.Written
	file.Secrets = splitPaths(slices.AppendSeq(slices.Collect(maps.Keys(secrets)), maps.Keys(refs)))
	return file, secrets, err
}

func splitPaths(dotted []string) (paths [][]string) {
	for _, path := range dotted {
		paths = append(paths, strings.Split(path, "."))
	}
	return paths
}

func without(paths, omitted []string) []string {
	return slices.DeleteFunc(slices.Clone(paths), func(path string) bool { return slices.Contains(omitted, path) })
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

// withValues returns a copy of a create or patch request with a file's plain values.
func withValues(in apitype.PreviewRequest, tree map[string]any) apitype.PreviewRequest {
	merge := func(own map[string]any) map[string]any {
		if in.Pasted.Values == nil {
			return tree // the file is the request's own values
		}
		return values.Overlay(values.CloneTree(own), tree)
	}
	if in.Create != nil {
		in.Create = new(*in.Create)
		in.Create.Values = merge(in.Create.Values)
	} else {
		in.Patch = new(*in.Patch)
		in.Patch.Values = new(merge(*in.Patch.Values))
	}
	return in
}

// withSecrets returns a copy of a create or patch request in which secrets replace any other source of their inputs.
func withSecrets(in apitype.PreviewRequest, secrets map[string]string) apitype.PreviewRequest {
	replace := func(plain *map[string]any, typed *map[string]string, refs *map[string]apitype.SecretRef) {
		*plain = values.CloneTree(*plain)
		*refs = maps.Clone(*refs)
		for path := range secrets {
			values.Delete(*plain, strings.Split(path, "."))
			delete(*refs, path)
		}
		all := map[string]string{}
		maps.Copy(all, *typed)
		maps.Copy(all, secrets)
		*typed = all
	}
	if in.Create != nil {
		in.Create = new(*in.Create)
		replace(&in.Create.Values, &in.Create.SecretValues, &in.Create.SecretRefs)
		return in
	}
	in.Patch = new(*in.Patch)
	in.Patch.Values = new(*in.Patch.Values)
	in.Patch.ClearSecrets = without(in.Patch.ClearSecrets, slices.Collect(maps.Keys(secrets)))
	replace(in.Patch.Values, &in.Patch.SecretValues, &in.Patch.SecretRefs)
	return in
}

// isEncrypted also considers the values that the caller has moved to secret inputs.
func isEncrypted(tree map[string]any, secrets map[string]string) bool {
	document := values.CloneTree(tree)
	for path, text := range secrets {
		values.Set(document, strings.Split(path, "."), text)
	}
	return values.IsEncrypted(document)
}
