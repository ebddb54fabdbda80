package guard

import (
	"slices"
	"strings"

	"zaentrum.io/zae/internal/kube/manifest"
)

// minMillibytes is the smallest size, in bytes, that can be meant with the suffix m. Kubernetes itself prints 1.2Gi as
// 1288490188800m, and people copy that.
const minMillibytes = 1 << 20

// CheckByteUnits refuses sizes such as 768m, which is less than one byte. It skips those that the same object in deployed
// has too, so that no other change to a running addon is refused.
func CheckByteUnits(objects, deployed manifest.Set) []Finding {
	var found []Finding
	for _, o := range objects {
		if len(millibytes(o, false)) == 0 {
			continue
		}
		live, _ := deployed.Find(o.ID())
		existing := byteSizes(live, false)
		rule, _ := RuleByID("valid-object")
		for _, size := range millibytes(o, true) {
			if !slices.ContainsFunc(existing, size.sameQuantity) {
				h := size.hit("the suffix m means thousandths of a byte: write Mi for mebibytes")
				found = append(found, rule.finding(o.ID().Kind, o.ID().Name, o.Source, h))
			}
		}
	}
	return found
}

func millibytes(m manifest.Object, withPaths bool) []value {
	return slices.DeleteFunc(byteSizes(m, withPaths), func(size value) bool {
		if !strings.HasSuffix(size.text(), "m") {
			return true
		}
		q, valid := size.quantity()
		return !valid || q.Sign() <= 0 || q.CmpInt64(minMillibytes) >= 0
	})
}

// byteSizes returns the object's fields that hold an amount of memory or storage, whether they are set or not.
func byteSizes(m manifest.Object, withPaths bool) (sizes []value) {
	o := &object{id: m.ID(), root: value{raw: m.Tree, skipPaths: !withPaths}}
	var resources []value
	if o.id.Kind == kindClaim {
		resources = append(resources, o.root.at("spec", "resources"))
	}
	for _, owner := range append(o.containers(), o.pod()) {
		resources = append(resources, owner.at("resources"))
	}
	for _, r := range resources {
		for _, name := range []string{"memory", "storage", "ephemeral-storage"} {
			sizes = append(sizes, r.at("requests", name), r.at("limits", name))
		}
	}
	for _, volume := range o.pod().at("volumes").items() {
		sizes = append(sizes, volume.at("emptyDir", "sizeLimit"))
	}
	return sizes
}

func (v value) sameQuantity(other value) bool {
	q, _ := v.quantity()
	otherQ, _ := other.quantity()
	return q.Cmp(otherQ) == 0
}
