package serviceplan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// Unmet describes the extensions and the locale that a chart needs, and that a database is not known to have.
func Unmet(s *servicesv1.Service, extensions []string, locale string) (warnings []string) {
	var has servicesv1.Managed
	if s.Mode() == servicesv1.ModeManaged {
		has = managed(s)
	}
	created := servicesv1.ResolveExtensions(has.ExtensionNames())
	missing := slices.DeleteFunc(slices.Clone(extensions), func(name string) bool { return slices.Contains(created, name) })
	if len(missing) > 0 {
		fix := "make sure that the database has them"
		if s.Mode() == servicesv1.ModeManaged && servicesv1.CheckExtensions(missing) == nil {
			fix = fmt.Sprintf("first run zae service update %s --extensions %s", s.Ref(), strings.Join(append(created, missing...), ","))
		}
		warnings = append(warnings, fmt.Sprintf("the chart needs the extensions %s in %s; %s", strings.Join(missing, ", "), s.Ref(), fix))
	}
	observed := cmp.Or(observedDatastore(s).Database, &servicesv1.Database{})
	if actual := cmp.Or(observed.ProviderLocale, observed.Collate, has.Locale, "unknown"); locale != "" && locale != actual {
		warnings = append(warnings, fmt.Sprintf("the chart needs the locale %s, and that of %s is %s", locale, s.Ref(), actual))
	}
	return warnings
}
