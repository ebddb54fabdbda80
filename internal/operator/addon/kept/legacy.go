package kept

import (
	"context"
	"encoding/json"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

// Releases up to 0.7.0 wrote these annotations instead of a record. They are read only for a name that has none.
const (
	annotationRoute    = "zaentrum.io/kept-route"
	annotationRevision = "zaentrum.io/kept-revision"
)

// FindLegacy builds a record from the annotations on an addon's own data and on the datastores that are named after it.
// It returns nil if there are none.
func FindLegacy(ctx context.Context, live client.Reader, addon client.ObjectKey, own []*metav1.PartialObjectMetadata) (*Record, error) {
	record := &Record{}
	// Datastores come first and win a tie, because their annotation was written at every apply.
	for _, kind := range servicesv1.Kinds() {
		if !kind.IsDatastore() {
			continue
		}

		ref := servicesv1.Ref{Kind: kind, Name: addon.Name}
		secret, err := getConnection(ctx, live, addon.Namespace, ref)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		if err := record.takeStricterRoute(secret); err != nil {
			return nil, err
		}

		record.Services = append(record.Services, ref.String())
	}

	for _, object := range own {
		if err := record.takeStricterRoute(object); err != nil {
			return nil, err
		}
		if err := record.takeLaterRevision(object); err != nil {
			return nil, err
		}
	}

	if record.Route == nil && record.Revision == nil {
		return nil, nil
	}
	return record, nil
}

func (r *Record) takeStricterRoute(o metav1.Object) error {
	text, found := o.GetAnnotations()[annotationRoute]
	if !found {
		return nil
	}
	route := &v1alpha1.Route{}
	if err := json.Unmarshal([]byte(text), route); err != nil || !validRoute(route) {
		return invalidf("the annotation %s of %s is not a route; correct or remove it", annotationRoute, o.GetName())
	}
	stricter := r.Route == nil || strictness(route) > strictness(r.Route)
	if route.Isolated() && stricter {
		r.Route = route
	}
	return nil
}

// strictness decides between annotations, which do not state when they were written.
func strictness(route *v1alpha1.Route) int {
	rank := map[v1alpha1.Access]int{v1alpha1.AccessPublic: -3, v1alpha1.AccessRoles: 1}[route.Access]
	if route.PassThrough {
		rank -= 2
	}
	return rank
}

func (r *Record) takeLaterRevision(o metav1.Object) error {
	text, found := o.GetAnnotations()[annotationRevision]
	if !found {
		return nil
	}
	var stored struct {
		Revision
		RemovedAt metav1.Time `json:"removedAt"`
	}
	if err := json.Unmarshal([]byte(text), &stored); err != nil || stored.RemovedAt.IsZero() || !stored.valid() {
		return invalidf("the annotation %s of %s is not a revision; correct or remove it", annotationRevision, o.GetName())
	}
	if r.UpdatedAt.Before(&stored.RemovedAt) {
		r.Revision = &stored.Revision
		r.UpdatedAt = stored.RemovedAt
	}
	return nil
}
