package addons

import (
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/portal/httpx"
)

// maxReleaseName is Helm's limit.
const maxReleaseName = 53

// checkAdopt validates a value for the adopt annotation. An empty value is valid.
func checkAdopt(value string) error {
	release, helm := strings.CutPrefix(value, v1alpha1.AdoptHelmPrefix)
	validRelease := helm && httpx.ValidName(release) && len(release) <= maxReleaseName
	if value == "" || value == v1alpha1.AdoptRestored || validRelease {
		return nil
	}
	return httpx.Invalid("adopt must be %s, or %s followed by a release name", v1alpha1.AdoptRestored, v1alpha1.AdoptHelmPrefix)
}

// adoptionUnplanned reports whether the plan predates the adopt annotation. observedGeneration cannot show this,
// because annotations do not change the generation.
func adoptionUnplanned(a *v1alpha1.ZaentrumAddon) bool {
	adopt := a.Annotations[v1alpha1.AnnotationAdopt]
	return adopt != "" && (a.Status.Plan == nil || a.Status.Plan.Adopt != adopt)
}

// adopts reports whether applying the addon may take over existing objects.
func adopts(a *v1alpha1.ZaentrumAddon) bool {
	if a.Annotations[v1alpha1.AnnotationAdopt] == "" {
		return false
	}
	return adoptionUnplanned(a) || len(a.Status.Plan.Changes.Adopted) > 0
}
