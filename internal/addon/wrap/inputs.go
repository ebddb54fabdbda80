package wrap

import (
	"fmt"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/render"
)

var (
	validRepository = lazy.Regexp(`^[A-Za-z0-9][A-Za-z0-9_.-]*((:[0-9]+)?(/[A-Za-z0-9_.-]+)+)?$`)
	validTag        = lazy.Regexp(`^[A-Za-z0-9_][A-Za-z0-9_.-]*(@sha256:[a-f0-9]{64})?$`)
)

// imageSchema allows other keys, because public charts read many that their values.yaml mentions only in comments.
const imageSchema = `{
  "type": "object",
  "properties": {
    %q: {
      "type": "object",
      "additionalProperties": true,
      "properties": {
        "image": {
          "type": "object",
          "additionalProperties": true,
          "properties": {
            "repository": {"type": "string", "title": "Image", "pattern": %q, "description": "The repository of the application's image."},
            "tag": {"type": %s, "title": "Version", "pattern": %q, "description": "The tag of the application's image."}
          }
        }
      }
    }
  }
}
`

// imageInputs returns a schema that declares the chart's image.repository and image.tag, or nil if it has no such values.
func (u Upstream) imageInputs() []byte {
	image := at[map[string]any](render.Defaults(u.Chart), "image")
	if !validRepository().MatchString(at[string](image, "repository")) {
		return nil
	}
	tagType, tagPattern := `"string"`, validTag().String()
	switch { // without a tag, charts use their appVersion
	case image["tag"] == nil:
		tagType = `["string", "null"]`
	case image["tag"] == "":
		tagPattern += "|^$"
	case !validTag().MatchString(at[string](image, "tag")):
		return nil
	}
	return fmt.Appendf(nil, imageSchema, u.Name, validRepository(), tagType, tagPattern)
}
