package cmdutil

import "zaentrum.io/zae/internal/base/lazy"

// AnnotationCatalogArg marks a command whose first argument can be a chart in the catalog.
const AnnotationCatalogArg = "catalog-argument"

var catalogName = lazy.Regexp(`^([a-z0-9-]+/)?[A-Za-z0-9][A-Za-z0-9._-]*$`)

// IsCatalogName reports whether an argument has the form NAME or SOURCE/NAME, unlike a reference or a host and path.
func IsCatalogName(arg string) bool { return catalogName().MatchString(arg) }
