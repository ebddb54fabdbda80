package serviceplan

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// DefaultPostgresVersion is the version of the image that the bundled CloudNativePG runs by default.
const DefaultPostgresVersion = "18.7"

// ErrVersionWithImageCatalog refuses two settings that both select the image.
var ErrVersionWithImageCatalog = errors.New("managed.version cannot be combined with imageCatalogRef in managed.overrides")

// MatchesVersion reports whether a version is the requested one, which may omit its last numbers.
func MatchesVersion(version, requested string) bool {
	return strings.HasPrefix(version+".", requested+".")
}

// CheckPinned returns an error if a PostgreSQL version selects no fixed image. base is the version that runs without it.
func CheckPinned(base, requested string) error {
	if MatchesVersion(base, requested) || strings.Contains(requested, ".") {
		return nil
	}
	return fmt.Errorf("managed.version must include the minor version, such as %s.1, so that the image is pinned", requested)
}

// CheckPostgresImage returns the error with which the controller would block a new value of managed.version. Either
// service may be nil.
func CheckPostgresImage(current, desired *servicesv1.Service, capabilities []servicesv1.Capability) error {
	if desired == nil || desired.Kind != servicesv1.KindPostgres || desired.Mode() != servicesv1.ModeManaged {
		return nil
	}
	requested := managed(desired).Version
	kept := keepsDatastore(current, desired)
	if requested == "" || (kept && requested == managed(current).Version) {
		return nil
	}

	var overrides struct {
		ImageName       string `json:"imageName"`
		ImageCatalogRef any    `json:"imageCatalogRef"`
	}
	if raw := managed(desired).Overrides; raw != nil {
		if err := json.Unmarshal(raw.Raw, &overrides); err != nil {
			return fmt.Errorf("invalid managed.overrides: %w", err)
		}
	}
	if overrides.ImageCatalogRef != nil {
		return inField("managed.version", ErrVersionWithImageCatalog)
	}

	var running string
	if kept {
		running = observedDatastore(current).Version
	}
	if running == "" && (overrides.ImageName != "" || Restoring(desired) || hasAdoptedPostgres(capabilities)) {
		return nil // only the controller can find out which image the override, the archive or the operator selects
	}
	return inField("managed.version", CheckPinned(cmp.Or(running, DefaultPostgresVersion), requested))
}

func hasAdoptedPostgres(capabilities []servicesv1.Capability) bool {
	return slices.ContainsFunc(capabilities, func(c servicesv1.Capability) bool {
		return c.Name == Capability(servicesv1.KindPostgres) && c.Status.Provenance == servicesv1.ProvenanceAdopted
	})
}
