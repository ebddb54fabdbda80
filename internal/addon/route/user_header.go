package route

import (
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
)

// ChartUserHeader returns the header from which a chart's application reads the user's name, or "" if it names no valid one.
func ChartUserHeader(annotations map[string]string) string {
	name := strings.TrimSpace(annotations[v1alpha1.ChartAnnotationUserHeader])
	if name == "" || !userHeader().MatchString(name) {
		return ""
	}
	return name
}
