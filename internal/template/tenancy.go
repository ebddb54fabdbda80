package template

import (
	"encoding/json"
	"net/url"
	"slices"
	"strings"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
)

// AnnotationTenancy holds the Tenancy of the instance that last rendered the keys of a Secret. Their saved keys have it too.
const AnnotationTenancy = "templates.zaentrum.io/tenancy"

// Tenancy tells the tenants of instances apart. It holds a digest of each literal parameter, encoded like the query of a URL.
type Tenancy string

// TenancyOf omits lists, which state what an instance covers and not for whom. It omits secrets, because tenants can read
// the result.
func TenancyOf(instance *templatesv1.TemplateInstance) Tenancy {
	const digestLength = 12
	sensitive := strings.Split(instance.Annotations[templatesv1.AnnotationSensitiveParameters], ",")
	digests := url.Values{}
	for _, p := range instance.Spec.Parameters {
		if p.Value == nil || slices.Contains(sensitive, p.Name) {
			continue
		}
		var value any
		_ = json.Unmarshal(p.Value.Raw, &value) // the render reports an invalid value
		if _, isList := value.([]any); !isList {
			digests.Set(p.Name, object.Hash(value)[:digestLength])
		}
	}
	return Tenancy(digests.Encode())
}

// contradicts reports whether both set a parameter, to different values.
func (t Tenancy) contradicts(other Tenancy) bool {
	own := t.digests()
	for name, digests := range other.digests() {
		if own.Has(name) && !slices.Equal(own[name], digests) {
			return true
		}
	}
	return false
}

func (t Tenancy) digests() url.Values {
	digests, _ := url.ParseQuery(string(t)) // an edited annotation still yields its valid entries
	return digests
}
