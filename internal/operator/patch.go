package operator

import (
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
)

// OptimisticPatch returns a merge patch from o's current state that conflicts if o has changed on the server.
func OptimisticPatch(o client.Object) client.Patch {
	return client.MergeFromWithOptions(o.DeepCopyObject().(client.Object), client.MergeFromWithOptimisticLock{})
}

// SetFinalizer adds or removes a finalizer, and reports whether that changed o.
func SetFinalizer(o client.Object, name string, present bool) bool {
	if present {
		return controllerutil.AddFinalizer(o, name)
	}
	return controllerutil.RemoveFinalizer(o, name)
}
