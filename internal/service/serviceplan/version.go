package serviceplan

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// VersionLatest is the version of a datastore whose image is not pinned.
const VersionLatest = "latest"

// firstUpgradableMeilisearch is the oldest version whose database a later one can upgrade in place.
const firstUpgradableMeilisearch = "1.12"

// versionNumbers returns nil unless version consists of numbers and dots.
func versionNumbers(version string) (numbers []int) {
	for part := range strings.SplitSeq(version, ".") {
		n, err := strconv.Atoi(part)
		if err != nil {
			return nil
		}
		numbers = append(numbers, n)
	}
	return numbers
}

// Older reports whether version a precedes b in their first few numbers. It compares only the numbers that both have.
func Older(a, b string, numbers int) bool {
	first, second := versionNumbers(a), versionNumbers(b)
	n := min(numbers, len(first), len(second))
	return slices.Compare(first[:n], second[:n]) < 0
}

// patchedVersions has, for each release line, the oldest version without a serious flaw that the default has fixed. Review it
// when a default changes. The first line of Redis also stands for older ones.
var patchedVersions = map[servicesv1.Kind][]string{
	servicesv1.KindPostgres: {"15.20", "16.16", "17.12", DefaultPostgresVersion},
	servicesv1.KindRedis:    {"7.2.11", "7.4.6", "8.0.4", "8.2.2"},
}

// PatchedVersion returns the version with the security fixes that a managed datastore lacks, or "" if none are known.
func PatchedVersion(s *servicesv1.Service) string {
	datastore := s.Status.Datastore
	if datastore == nil || s.Mode() != servicesv1.ModeManaged {
		return ""
	}
	return patchedVersionOf(s.Kind, datastore.Version)
}

func patchedVersionOf(kind servicesv1.Kind, version string) string {
	for i, patched := range patchedVersions[kind] {
		line := patched[:strings.LastIndex(patched, ".")+1]
		coversOlderLines := i == 0 && kind == servicesv1.KindRedis
		applies := coversOlderLines || strings.HasPrefix(version, line)
		if applies && Older(version, patched, 3) {
			return patched
		}
	}
	return ""
}

// CheckVersion returns an error if a datastore cannot change from the running version, which may be unknown, to another.
func CheckVersion(kind servicesv1.Kind, running, to string) error {
	// Redis images have no shorter tags, and Meilisearch's would change the engine on a restart.
	needsPatch := kind == servicesv1.KindRedis || kind == servicesv1.KindMeilisearch
	// The leading numbers that identify the format of the data.
	format := map[servicesv1.Kind]int{servicesv1.KindPostgres: 1, servicesv1.KindRedis: 2, servicesv1.KindMeilisearch: 3}[kind]
	switch {
	case to == "" || to == running:
		return nil
	case needsPatch && len(versionNumbers(to)) != 3:
		return fmt.Errorf("invalid version %q: use the form MAJOR.MINOR.PATCH", to)
	case kind == servicesv1.KindPostgres && Older(running, to, 1) && len(versionNumbers(to)) < 2:
		return fmt.Errorf("invalid version %q: a major upgrade needs the form MAJOR.MINOR", to)
	case kind == servicesv1.KindPostgres && Older(running, to, 1) && Older(to, "16", 1):
		return fmt.Errorf("CloudNativePG cannot upgrade to version %s; use version 16 or later", to)
	case Older(to, running, format):
		return fmt.Errorf("version %s cannot read the data of version %s; keep the version, or migrate to a new datastore", to, running)
	case kind == servicesv1.KindMeilisearch && Older(running, firstUpgradableMeilisearch, 2):
		return fmt.Errorf("a database of version %s cannot be upgraded in place; import a dump into a new service", running)
	}
	return nil
}

// versionEffect describes a change of version that CheckVersion accepts.
func versionEffect(kind servicesv1.Kind, running, to string) string {
	switch {
	case kind == servicesv1.KindPostgres && Older(running, to, 1):
		return "the database is unavailable while CloudNativePG runs pg_upgrade, and this cannot be undone; take a backup first"
	case kind == servicesv1.KindMeilisearch:
		return "the server restarts and upgrades its database in place, and this cannot be undone; take a snapshot first"
	case kind == servicesv1.KindRedis && Older(running, to, 2):
		return "each instance restarts, and this cannot be undone, because the format of the data changes"
	case kind == servicesv1.KindClickHouse && (running == VersionLatest || Older(to, running, 2)):
		return "each instance and Keeper restart; an older version may be unable to read the data"
	case kind == servicesv1.KindClickHouse:
		return "each instance and Keeper restart"
	}
	return "each instance restarts"
}
