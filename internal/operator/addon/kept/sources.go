package kept

import (
	"context"
	"encoding/json"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// ResolveSources finds the record's secret inputs and bindings that a new addon can no longer use.
// serviceExists is called for each binding.
func (r *Record) ResolveSources(ctx context.Context, live client.Reader, addon client.ObjectKey, serviceExists func(servicesv1.Ref) (bool, error)) error {
	secrets, err := resources.ListLive(ctx, live, addon, resources.SecretKind)
	if err != nil {
		return err
	}
	secrets = slices.DeleteFunc(secrets, func(s *metav1.PartialObjectMetadata) bool { return !isOwnData(s, addon.Name) })

	isAvailable := func(source v1alpha1.ValuesSource) (bool, error) {
		if binding, bound := servicesv1.BindingOf(addon.Name, source); bound {
			return serviceExists(binding.Service)
		}
		return slices.ContainsFunc(secrets, func(s *metav1.PartialObjectMetadata) bool { return s.Name == source.Name }), nil
	}

	sources := slices.Clone(r.FailedInputs)
	for _, revision := range []*Revision{r.Revision, r.Inherited} {
		if revision == nil {
			continue
		}
		if revision.ValuesFrom == nil {
			revision.ValuesFrom = annotatedInputs(secrets)
		}
		sources = append(sources, revision.ValuesFrom...)
	}

	for _, source := range sources {
		available, err := isAvailable(source)
		if err != nil {
			return err
		}
		if !available {
			r.deleted = append(r.deleted, source)
		}
	}

	return nil
}

// annotatedInputs returns the secret inputs of a revision that release 0.9.0 or earlier recorded. If several Secrets have
// an input, the newest wins.
func annotatedInputs(secrets []*metav1.PartialObjectMetadata) (sources []v1alpha1.ValuesSource) {
	newestFirst := func(a, b *metav1.PartialObjectMetadata) int {
		return b.CreationTimestamp.Compare(a.CreationTimestamp.Time)
	}
	for _, secret := range slices.SortedStableFunc(slices.Values(secrets), newestFirst) {
		var paths []string
		_ = json.Unmarshal([]byte(secret.Annotations[v1alpha1.AnnotationKeptInputs]), &paths) // an unused Secret has none
		for _, path := range paths {
			if !slices.ContainsFunc(sources, func(s v1alpha1.ValuesSource) bool { return s.TargetPath == path }) {
				sources = append(sources, v1alpha1.ValuesSource{Kind: v1alpha1.ValuesFromSecret, Name: secret.Name, ValuesKey: path, TargetPath: path})
			}
		}
	}
	return sources
}
