package v1alpha1

import (
	"fmt"
	"slices"
	"strings"
)

// AnnotationSuperuserAccess on the connection Secret of a managed PostgreSQL makes CloudNativePG publish the superuser's
// password. A restore sets it while it creates and renames databases.
const AnnotationSuperuserAccess = "zaentrum.io/superuser-access"

// PermittedExtensions returns the PostgreSQL extensions that zae creates as a superuser: those that PostgreSQL marks as
// trusted, and three that only add types, functions and indexes. None gives access to files, programs or other servers.
// An extension follows those that it requires.
func PermittedExtensions() []string {
	return []string{
		"bloom", "btree_gin", "btree_gist", "citext", "cube", "dict_int", "earthdistance", "fuzzystrmatch", "hstore", "intarray",
		"isn", "lo", "ltree", "pg_trgm", "pgcrypto", "plpgsql", "seg", "tablefunc", "tcn", "tsm_system_rows", "tsm_system_time",
		"unaccent", "uuid-ossp", "vector",
	}
}

// ExtensionPermitted reports whether PermittedExtensions has name.
func ExtensionPermitted(name string) bool { return slices.Contains(PermittedExtensions(), name) }

// CheckExtensions returns an error that names the first extension that is not permitted.
func CheckExtensions(names []string) error {
	for _, name := range names {
		if !ExtensionPermitted(name) {
			return fmt.Errorf("extension %.64q is not permitted; use one of %s", name, strings.Join(PermittedExtensions(), ", "))
		}
	}
	return nil
}

// ResolveExtensions returns the permitted extensions among names, with those that they require, in creation order.
func ResolveExtensions(names []string) []string {
	return slices.DeleteFunc(PermittedExtensions(), func(name string) bool {
		required := name == "cube" && slices.Contains(names, "earthdistance")
		return !required && !slices.Contains(names, name)
	})
}

// ExtensionNames returns the list in Extensions. m may be nil.
func (m *Managed) ExtensionNames() []string {
	if m == nil || m.Extensions == nil {
		return nil
	}
	return *m.Extensions
}
