package valueflags

import (
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// parseBinding parses --bind. Errors never include a connection URI that was passed by mistake.
func parseBinding(text string) (servicesv1.Binding, error) {
	path, source, ok := strings.Cut(text, "=")
	if !ok || strings.Trim(path, secretPathRunes) != "" || strings.Count(source, "/") != 1 {
		return servicesv1.Binding{}, fault.New(fault.Usage, "--bind needs PATH=KIND/NAME or PATH=KIND/NAME:KEY").
			WithHint("for example --bind database.url=postgres/main")
	}
	binding, err := servicesv1.ParseBinding(path, source)
	if err != nil {
		return binding, fault.New(fault.Usage, "--bind %s: %s", path, err)
	}
	return binding, nil
}

// RefArgs returns the flag and argument that make an addon's input read from ref.
func RefArgs(addon, path string, ref apitype.SecretRef) []string {
	if binding, ok := ref.Binding(addon, path); ok {
		return []string{"--bind", path + "=" + binding.Source()}
	}
	return []string{"--secret-ref", FormatRef(path, ref)}
}
