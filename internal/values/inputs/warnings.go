package inputs

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// Warning is a valid but probably unintended construct in a schema.
type Warning struct {
	Place string `json:"place"` // a JSON pointer or an input's path
	What  string `json:"what"`
	Fix   string `json:"fix"`
	// Kind is what programs act on.
	Kind WarningKind `json:"kind,omitempty"`
}

// WarningKind classifies a Warning.
type WarningKind int

// The kinds.
const (
	SecretLost WarningKind = iota // a secret cannot be set, or is not treated as one
	UnknownDialect
	ClosedRoot
	Unaddressable
	PathTooLong
	UnknownKeyword
)

// String returns "place: what".
func (w Warning) String() string { return w.Place + ": " + w.What }

// maxSecretPath is the maximum length of a secret input's path.
const maxSecretPath = 250

// Warnings returns a copy of the warnings for the chart's author.
func (s *Schema) Warnings() []Warning {
	if s == nil {
		return nil
	}
	return append([]Warning(nil), s.warnings...)
}

func warn(doc *node, g *graph, root view, inputs []Input) []Warning {
	var out []Warning
	add := func(kind WarningKind, place, what, fix string) {
		out = append(out, Warning{displayPath(place), what, fix, kind})
	}
	if _, known := dialectOf(doc); !known {
		add(UnknownDialect, "#/$schema", "names no known dialect, so the schema is read as draft-07", `write "http://json-schema.org/draft-07/schema#"`)
	}
	if root.closed() && !root.declares(v1alpha1.PlatformKey) {
		add(ClosedRoot, "#/additionalProperties", "Helm will reject the zaentrum values, although the operator exempts them from validation",
			"declare the property "+v1alpha1.PlatformKey+", or allow additional properties")
	}

	for _, s := range g.all {
		for _, key := range s.doc.Keys {
			if problem := misspelling(key); problem != "" {
				add(UnknownKeyword, s.pointer()+"/"+key, problem, "")
			}
		}

		if s.doc.Field("$ref") != nil {
			for _, keyword := range []string{"writeOnly", GenerateKeyword} {
				if s.doc.Field(keyword) != nil && (s.target != s || s.src.Field(keyword) == nil) {
					add(SecretLost, s.pointer()+"/"+keyword, "is ignored next to $ref in draft-07", `move it to the referenced schema, or wrap the $ref: "allOf": [{"$ref": …}]`)
				}
			}
		}
	}

	for _, in := range inputs {
		switch {
		case in.Unaddressable:
			add(Unaddressable, in.Path, "no dotted path can address this property", "use only letters, digits, _ and - in property names")
		case in.Secret && in.Type != TypeString:
			add(SecretLost, in.Path, "is a secret but not a string; secrets are always set as strings", `make it "type": "string"`)
		case in.HoldsSecrets:
			add(SecretLost, in.Path, "contains secrets that cannot be set: they are not separate inputs, and plain values must not contain secrets", "make each secret a string property of an object")
		case in.Secret && len(in.Path) > maxSecretPath:
			add(PathTooLong, in.Path, "the path is too long for a secret input", "shorten the path to at most 250 characters")
		}
	}

	return out
}

// closed reports whether the object has additionalProperties: false.
func (v view) closed() bool {
	return slices.ContainsFunc(v, func(s *subschema) bool { return s.src.Field("additionalProperties").IsFalse() })
}
