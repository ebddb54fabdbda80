package route

import "zaentrum.io/zae/api/v1alpha1"

// ForbidsPassThrough reports whether a chart declares that its application checks no credentials. Passing requests through
// would then admit everyone, although the route names roles.
func ForbidsPassThrough(annotations map[string]string) bool {
	return keyword(annotations[v1alpha1.ChartAnnotationPassThrough]) == "never"
}
