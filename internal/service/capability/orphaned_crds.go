package capability

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"

	"github.com/Masterminds/semver/v3"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/crdschema"
	"zaentrum.io/zae/internal/kube/helmrelease"
)

var errCRDsNewer = errors.New("pin a newer version in the catalog, install the operator yourself, or delete the CRDs if nothing uses them")

// crdUpdate is an existing CRD and what the pinned chart would replace it with.
type crdUpdate struct {
	live, pinned *apiextensionsv1.CustomResourceDefinition
}

// checkOrphanedCRDs refuses an install that would downgrade existing CRDs, or prune fields of their objects.
func (m *Manager) checkOrphanedCRDs(ctx context.Context, d *Descriptor, spec helmrelease.Spec, o *observation) error {
	if len(o.crds) == 0 {
		return nil
	}
	pinned, err := m.helm.CRDs(ctx, spec)
	if err != nil {
		return err
	}
	var updates []crdUpdate
	var problem string
	for _, crd := range pinned {
		u := crdUpdate{&apiextensionsv1.CustomResourceDefinition{}, crd}
		if err := m.kube.Get(ctx, client.ObjectKey{Name: crd.Name}, u.live); apierrors.IsNotFound(err) {
			continue
		} else if err != nil {
			return err
		}
		if problem, err = m.findPrunedField(ctx, u); err != nil {
			return fmt.Errorf("check the objects of CRD %s: %w", crd.Name, err)
		} else if problem != "" {
			break
		}
		updates = append(updates, u)
	}
	if problem = cmp.Or(problem, describeDowngrade(updates)); problem != "" {
		return fmt.Errorf("%s %s is not installed, because it %s; %w", d.ID, d.Chart.Version, problem, errCRDsNewer)
	}
	return nil
}

// findPrunedField describes the first field of an existing object that the pinned schema would drop, or returns "".
func (m *Manager) findPrunedField(ctx context.Context, u crdUpdate) (problem string, _ error) {
	for _, stored := range u.live.Status.StoredVersions {
		if crdschema.Of(u.pinned, stored) == nil {
			return fmt.Sprintf("lacks version %s, in which CRD %s stores its objects", stored, u.live.Name), nil
		}
	}

	resource := servedResource(u.live)
	pinned := crdschema.Of(u.pinned, resource.Version)
	if pinned == nil {
		return "", nil
	}

	var internal apiextensions.JSONSchemaProps
	if err := apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(pinned, &internal, nil); err != nil {
		return "", err
	}

	s, err := structural.NewStructural(&internal)
	if err != nil {
		return "", err
	}

	list := func(ctx context.Context, page metav1.ListOptions) (runtime.Object, error) {
		objects := &unstructured.UnstructuredList{}
		objects.SetGroupVersionKind(schema.GroupVersionKind{Group: resource.Group, Version: resource.Version, Kind: u.live.Spec.Names.Kind + "List"})
		return objects, m.kube.List(ctx, objects, client.Limit(page.Limit), client.Continue(page.Continue))
	}

	err = eachItem(ctx, list, func(o metav1.Object) {
		fields := pruning.PruneWithOptions(o.(*unstructured.Unstructured).Object, s, true, structural.UnknownFieldPathOptions{TrackUnknownFieldPaths: true})
		if len(fields) > 0 && problem == "" {
			problem = fmt.Sprintf("would drop %s from %s %s", fields[0], u.live.Spec.Names.Kind, path.Join(o.GetNamespace(), o.GetName()))
		}
	})
	return problem, err
}

// describeDowngrade returns why the pinned CRDs are older than the existing ones, or "". Few CRDs state the version of
// their operator. Without it, the pin is older if it lacks a field and either adds none or comes from an older
// generator.
func describeDowngrade(updates []crdUpdate) string {
	var lacking string
	adds, generator := false, 0
	for _, u := range updates {
		const label, annotation = "app.kubernetes.io/version", "controller-gen.kubebuilder.io/version"
		switch compareVersions(u.pinned.Labels[label], u.live.Labels[label]) {
		case -1:
			return fmt.Sprintf("is older than CRD %s, which is from version %s", u.live.Name, u.live.Labels[label])
		case +1:
			return ""
		}
		if dropped := crdschema.Dropped(u.live, u.pinned); len(dropped) > 0 && lacking == "" {
			lacking = fmt.Sprintf("is older than CRD %s: it lacks %s", u.live.Name, dropped[0])
		}
		adds = adds || len(crdschema.Dropped(u.pinned, u.live)) > 0
		generator = cmp.Or(generator, compareVersions(u.pinned.Annotations[annotation], u.live.Annotations[annotation]))
	}
	if generator > 0 || (generator == 0 && adds) {
		return ""
	}
	return lacking
}

// compareVersions returns 0 if either version is unknown.
func compareVersions(a, b string) int {
	left, leftErr := semver.NewVersion(a)
	right, rightErr := semver.NewVersion(b)
	if leftErr != nil || rightErr != nil {
		return 0
	}
	return left.Compare(right)
}
