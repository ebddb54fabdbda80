package diff

import (
	"context"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// previewApply previews the spec that applying the file would store. The warning names the stored fields that are in that
// spec although the file omits them.
func (f resourceFile) previewApply(ctx context.Context, c *client.Client) (_ *client.Response[apitype.Preview], warning string, _ error) {
	got, err := c.Preview(ctx, f.PreviewRequest)
	if err != nil {
		return nil, "", err
	}
	var kept []string
	for _, stored := range got.Doc.Undeclared {
		path := append([]string{"spec"}, stored.Path...)
		parent, _, _ := unstructured.NestedFieldNoCopy(f.resource.Object, path...) // nil if the apply removes it
		kept = append(kept, addOmitted(parent, stored.Fields, strings.Join(path, "."))...)
	}
	if len(kept) == 0 {
		return got, "", nil
	}
	slices.Sort(kept)
	warning = "an apply keeps " + strings.Join(kept, ", ") + ", which the file has never set; to remove a field, first apply the file with it"
	request, err := requestFor(f.resource)
	if err == nil {
		got, err = c.Preview(ctx, request)
	}
	if err != nil {
		return nil, "", fault.From(err).WithHint("%s", warning)
	}
	return got, warning, nil
}

// addOmitted copies the stored fields that an object in the file omits into it, and returns their paths.
func addOmitted(inFile, stored any, path string) (added []string) {
	object, isObject := inFile.(map[string]any)
	if !isObject {
		return nil
	}
	fields, _ := stored.(map[string]any)
	for key, value := range fields {
		if own, set := object[key]; set {
			added = append(added, addOmitted(own, value, path+"."+key)...)
		} else {
			object[key] = value
			added = append(added, path+"."+key)
		}
	}
	return added
}
