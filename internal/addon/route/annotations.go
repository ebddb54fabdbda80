package route

import (
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
)

// Purpose is what an annotation in Chart.yaml affects.
type Purpose int

// The purposes.
const (
	// Behavior affects how the addon is installed or served.
	Behavior Purpose = iota
	// Display affects only what people read.
	Display
	// Suggestion suggests a part of a new addon's route.
	Suggestion
	// Restriction is a Suggestion without which more people would have access.
	Restriction
)

// Suggests reports whether an annotation with this purpose suggests a part of the route.
func (p Purpose) Suggests() bool { return p == Suggestion || p == Restriction }

// Annotations lists every annotation that zae reads in Chart.yaml.
var Annotations = map[string]Purpose{
	v1alpha1.ChartAnnotationAddon:           Behavior,
	v1alpha1.ChartAnnotationPrimary:         Behavior,
	v1alpha1.ChartAnnotationManifest:        Behavior,
	v1alpha1.ChartAnnotationAnyUser:         Behavior,
	v1alpha1.ChartAnnotationImageInputs:     Behavior,
	v1alpha1.ChartAnnotationIncludeFiles:    Behavior,
	v1alpha1.ChartAnnotationRedirectFetches: Behavior,
	v1alpha1.ChartAnnotationSignOutPath:     Behavior,
	v1alpha1.ChartAnnotationUserHeader:      Behavior,
	v1alpha1.ChartAnnotationTitle:           Display,
	v1alpha1.ChartAnnotationDescription:     Display,
	v1alpha1.ChartAnnotationIcon:            Display,
	v1alpha1.ChartAnnotationCategory:        Display,
	v1alpha1.ChartAnnotationClientHelp:      Display,
	v1alpha1.ChartAnnotationMode:            Suggestion,
	v1alpha1.ChartAnnotationPublicPaths:     Suggestion,
	v1alpha1.ChartAnnotationOIDCCallbacks:   Suggestion,
	v1alpha1.ChartAnnotationPassThrough:     Suggestion,
	v1alpha1.ChartAnnotationPasswords:       Suggestion,
	v1alpha1.ChartAnnotationAccess:          Restriction,
	v1alpha1.ChartAnnotationRoles:           Restriction,
	v1alpha1.ChartAnnotationSignInPaths:     Restriction,
}

// UnknownAnnotation is a key that seems to be meant for zae. Nearest is the known key that it resembles, if any.
type UnknownAnnotation struct{ Key, Nearest string }

// String returns the warning for a plan.
func (u UnknownAnnotation) String() string {
	text := "annotation " + display.Name(u.Key) + " is unknown and has no effect"
	if u.Nearest != "" {
		text += "; did you mean " + u.Nearest + "?"
	}
	return text
}

// UnknownAnnotations returns the unknown keys under zae's prefix, and those that misspell the prefix.
func UnknownAnnotations(annotations map[string]string) (unknown []UnknownAnnotation) {
	for _, key := range slices.Sorted(maps.Keys(annotations)) {
		if _, known := Annotations[key]; known {
			continue
		}
		nearest := display.Nearest(key, slices.Sorted(maps.Keys(Annotations)))
		if nearest != "" || strings.HasPrefix(key, v1alpha1.GroupVersion.Group+"/") {
			unknown = append(unknown, UnknownAnnotation{key, nearest})
		}
	}
	return unknown
}
