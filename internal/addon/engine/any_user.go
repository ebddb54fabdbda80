package engine

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// dropFixedUser removes the user and groups of such a chart's pods if the namespace assigns them, and refuses others.
func (e *Engine) dropFixedUser(ctx context.Context, namespace string, annotations map[string]string, objects manifest.Set) error {
	if annotations[v1alpha1.ChartAnnotationAnyUser] != "true" || e.AssignsUsers == nil {
		return nil
	}
	if assigns, err := e.AssignsUsers(ctx, namespace); err != nil || !assigns {
		return err
	}
	for _, o := range objects {
		for _, field := range []string{"runAsUser", "runAsGroup", "fsGroup"} {
			unstructured.RemoveNestedField(o.Tree, "spec", "template", "spec", "securityContext", field)
		}
	}
	return nil
}
