package operator

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// RestrictedContainer returns a container for one of zae's own Jobs that passes the restricted Pod Security level.
func RestrictedContainer(name, image, cpu string) corev1.Container {
	return corev1.Container{
		Name:  name,
		Image: image,
		Resources: corev1.ResourceRequirements{
			Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse(cpu), corev1.ResourceMemory: resource.MustParse("128Mi")},
			Limits:   corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("2Gi")},
		},
		SecurityContext: &corev1.SecurityContext{
			AllowPrivilegeEscalation: new(false),
			ReadOnlyRootFilesystem:   new(true),
			Capabilities:             &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		},
	}
}

// EscapeVariables keeps the kubelet from expanding variables in a container's command or environment.
func EscapeVariables(text string) string { return strings.ReplaceAll(text, "$", "$$") }

// HasExited is object.HasExited for the items of a list.
func HasExited(pod corev1.Pod) bool { return object.HasExited(&pod) }
