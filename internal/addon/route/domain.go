package route

import "zaentrum.io/zae/api/v1alpha1"

// DomainHint is the fix for an installation without a domain for applications.
const DomainHint = "to set one: zae install --set apps.domain=DOMAIN"

// NoDomain explains why a built-in chart cannot be installed.
const NoDomain = "built-in charts need a domain for applications; " + DomainHint

// AsksForIsolation reports whether a chart's annotations name the isolated mode.
func AsksForIsolation(annotations map[string]string) bool {
	return ParseMode(annotations[v1alpha1.ChartAnnotationMode]) == v1alpha1.RouteIsolated
}
