package addon

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// assignsUsers returns a check whether OpenShift assigns the users of a namespace's pods.
func assignsUsers(live client.Reader) func(context.Context, string) (bool, error) {
	return func(ctx context.Context, name string) (bool, error) {
		var namespace corev1.Namespace
		if err := live.Get(ctx, client.ObjectKey{Name: name}, &namespace); err != nil {
			return false, err
		}
		return namespace.Annotations["openshift.io/sa.scc.uid-range"] != "", nil
	}
}
