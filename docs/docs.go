// Package docs embeds documentation in the binary.
package docs

import _ "embed" // for go:embed

// OpenAPI is the API's OpenAPI 3.1 document in YAML. A test generates it from the server's routes and types.
//
//go:embed openapi.yaml
var OpenAPI []byte
