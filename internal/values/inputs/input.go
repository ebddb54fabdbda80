package inputs

import "encoding/json"

// GenerateKeyword is the schema keyword that marks a generated input. Its value names a generator.
const GenerateKeyword = "x-zaentrum-generate"

// ServiceKeyword is the schema keyword that names the kind of service whose connection URI a secret input expects.
const ServiceKeyword = "x-zaentrum-service"

// Input types. TypeJSON covers arrays, maps, and values that can have several types.
const (
	TypeString  = "string"
	TypeInteger = "integer"
	TypeNumber  = "number"
	TypeBoolean = "boolean"
	TypeJSON    = "json"
)

// Input is a value that the user can or must set.
type Input struct {
	// Path is the dotted path in the values.
	Path string `json:"path"`
	// Group is the path of the group the input is in; empty at the root.
	Group string `json:"group,omitempty"`
	// Type is one of the types above.
	Type        string `json:"type"`
	Title       string `json:"title,omitempty"`
	Description string `json:"description,omitempty"`

	// Required means that the input and all its parents are required.
	Required bool `json:"required"`
	// RequiredInGroup means that the input is required whenever its parent is set.
	RequiredInGroup bool `json:"requiredInGroup"`
	// RequiredWhen describes a simple condition that makes the input required, such as "when tls.enabled is true".
	// Complex conditions are reported only by Validate.
	RequiredWhen string `json:"requiredWhen,omitempty"`
	// Conditional means that the input appears only under anyOf, oneOf, if or dependencies. It is never Required.
	Conditional bool `json:"conditional,omitempty"`

	// Default is the schema's default, which only the settings page's form applies. It is omitted for secrets.
	Default any `json:"default,omitempty"`
	// Enum lists the allowed values. Integers are int64.
	Enum []any `json:"enum,omitempty"`
	// Examples lists sample values. It is omitted for secrets.
	Examples []any `json:"examples,omitempty"`

	// Secret means that the input or one of its parents is writeOnly.
	Secret bool `json:"secret"`
	// ListOf is the item type of a TypeJSON input that is a list of one scalar type.
	ListOf string `json:"listOf,omitempty"`
	// MapOf is the value type of a TypeJSON input that is a map of one scalar type.
	MapOf string `json:"mapOf,omitempty"`
	// HoldsSecrets means that part of a TypeJSON input is writeOnly.
	HoldsSecrets bool `json:"holdsSecrets,omitempty"`
	// Generate names the generator that the operator uses when no value is set.
	Generate string `json:"generate,omitempty"`
	// Service is the kind of service, such as postgres, whose connection URI a secret input expects.
	Service string `json:"service,omitempty"`
	// ServiceSettings is the spec.managed of a service that is created for this input.
	ServiceSettings *ServiceSettings `json:"serviceSettings,omitempty"`
	// Unaddressable means that a key in the path is empty or contains a dot, so Path is ambiguous.
	Unaddressable bool `json:"unaddressable,omitempty"`
	// Keys is the exact path of an unaddressable input.
	Keys []string `json:"keys,omitempty"`

	// Constraints, for help text and early feedback. Validate is authoritative.
	Format           string      `json:"format,omitempty"`
	Pattern          string      `json:"pattern,omitempty"`
	MinLength        json.Number `json:"minLength,omitempty"`
	MaxLength        json.Number `json:"maxLength,omitempty"`
	Minimum          json.Number `json:"minimum,omitempty"`
	Maximum          json.Number `json:"maximum,omitempty"`
	ExclusiveMinimum json.Number `json:"exclusiveMinimum,omitempty"`
	ExclusiveMaximum json.Number `json:"exclusiveMaximum,omitempty"`
	MultipleOf       json.Number `json:"multipleOf,omitempty"`
}

// Group is an object that contains inputs.
type Group struct {
	// Path is the dotted path in the values; Path is never empty.
	Path string `json:"path"`
	// Keys is the exact path, set only if a key is empty or contains a dot.
	Keys        []string `json:"keys,omitempty"`
	Title       string   `json:"title,omitempty"`
	Description string   `json:"description,omitempty"`
	// Required means that the group and all its parents are required.
	Required bool `json:"required"`
	// Open means that the group also has a schema for arbitrary keys.
	Open bool `json:"open,omitempty"`
}
