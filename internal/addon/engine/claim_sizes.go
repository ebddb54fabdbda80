package engine

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// keepClaimSizes raises the size of each rendered PVC to that of the deployed one, if the request allows it. A PVC cannot
// shrink, so the cluster would otherwise refuse every revision from before it was expanded. It returns NAME=SIZE for
// each such PVC, with the rendered size.
func (c *Checked) keepClaimSizes(owned manifest.Set, r Request) (kept []string) {
	for i, o := range c.Objects {
		if !object.Is(o, "", "PersistentVolumeClaim") {
			continue
		}
		live, found := owned.Find(o.ID())
		rendered, valid := claimSize(o)
		deployed, _ := claimSize(live)
		claim := o.ID().Name + "=" + rendered.String()
		allowed := r.Reverts || slices.Contains(r.KeptClaims, claim)
		shrinks := found && valid && deployed.Cmp(rendered) > 0
		if !allowed || !shrinks {
			continue
		}
		// The rendered objects and the warnings are shared with the render cache.
		c.Objects = slices.Clone(c.Objects)
		c.Objects[i] = o.Clone()
		object.Child(c.Objects[i].Tree, "spec", "resources", "requests")["storage"] = deployed.String()
		c.Warnings = append(slices.Clip(c.Warnings),
			fmt.Sprintf("%s keeps its size of %s instead of %s, because a PVC cannot shrink", o.ID(), &deployed, &rendered))
		kept = append(kept, claim)
	}
	return kept
}

func claimSize(claim manifest.Object) (resource.Quantity, bool) {
	value, _, _ := unstructured.NestedFieldNoCopy(claim.Tree, "spec", "resources", "requests", "storage")
	size, err := resource.ParseQuantity(fmt.Sprint(value))
	return size, err == nil
}
