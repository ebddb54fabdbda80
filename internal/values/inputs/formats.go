package inputs

import (
	"sync"

	helmschema "github.com/santhosh-tekuri/jsonschema/v6"
)

// format returns the check for a format, or nil if the format is unknown.
func (m *meter) format(name string) func(any) bool {
	if name == "regex" {
		return func(v any) bool {
			pattern, isString := v.(string)
			return !isString || m.accept(pattern) == nil
		}
	}
	if name == "" || helmFormats()[name] == nil {
		return nil
	}
	validate := helmFormats()[name].Format.Validate
	return func(v any) bool { return validate(v) == nil }
}

// helmFormats holds a schema for each format, compiled by the major version of the validator that Helm uses. The two
// versions disagree on values such as "a@-b.example" and "P1Y1D", and Helm's exports its checks only through a schema.
var helmFormats = sync.OnceValue(func() map[string]*helmschema.Schema {
	properties := map[string]any{}
	for _, name := range []string{
		"date", "time", "date-time", "duration", "period", "uuid", "semver", "json-pointer", "relative-json-pointer",
		"ipv4", "ipv6", "hostname", "email", "uri", "iri", "uri-reference", "iri-reference", "uri-template",
	} {
		properties[name] = map[string]any{"format": name}
	}
	c := helmschema.NewCompiler()
	c.DefaultDraft(helmschema.Draft7)
	_ = c.AddResource(document, map[string]any{"properties": properties}) // the URL is a valid constant
	return c.MustCompile(document).Properties
})
