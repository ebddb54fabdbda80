package template

import (
	"errors"
	"slices"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// ErrKeysStay is the result of KeyInventory.Claims if a permission is missing. No key is replaced in that namespace.
var ErrKeysStay = errors.New("the keys of the namespace cannot be replaced")

// hasVolume reports whether a namespace has a PVC that stays, and that its keys may therefore open. For the keys of another
// tenant, the PVCs that the instance itself has created do not count.
func (in KeyInventory) hasVolume(namespace string, ofAnotherTenant bool) (bool, error) {
	claims, err := in.Claims(namespace)
	if errors.Is(err, ErrKeysStay) {
		return true, nil
	}
	if err != nil {
		return false, err
	}

	for _, claim := range slices.DeleteFunc(slices.Clone(claims), manifest.Object.IsTerminating) {
		manager := ManagerOf(claim.QualifiedID(), claim.Unstructured())
		if manager == in.Instance.Key() {
			if !ofAnotherTenant || Adopted(in.Instance, claim.Unstructured()) {
				return true, nil
			}
			continue
		}

		stays, err := in.outlastsManager(claim, manager)
		if stays || err != nil {
			return stays, err
		}
	}
	return false, nil
}

// outlastsManager reports whether a PVC of another instance, or of none, is not about to be pruned.
func (in KeyInventory) outlastsManager(claim manifest.Object, manager string) (bool, error) {
	id := claim.QualifiedID()
	live := claim.Unstructured()
	orphaned, invalid := Orphaned(live.GetAnnotations())
	adopted := !HasDeletionPolicy(live) && live.GetAnnotations()[templatesv1.AnnotationAdopted] != ""
	if manager == "" || orphaned || invalid != nil || adopted || slices.Contains(in.Rendered, id) {
		return true, nil //nolint:nilerr // an invalid policy blocks the deletion
	}
	return in.Renders(manager, func(other manifest.ID) bool { return other == id })
}
